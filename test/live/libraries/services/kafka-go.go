package main

import (
	"context"
	"log"
	"os/signal"
	"syscall"
	"time"

	"github.com/segmentio/kafka-go"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()

	writer := &kafka.Writer{
		Addr:         kafka.TCP(servers...),
		Topic:        "invoices",
		Balancer:     &kafka.Hash{},
		RequiredAcks: kafka.RequireAll,
		// By default, each call of WriteMessages waits a second for more messages.
		BatchTimeout: 10 * time.Millisecond,
		Transport:    kafka.DefaultTransport,
		ErrorLogger:  log.Default(),
	}
	setFields("PRODUCER_SETTINGS", writer)
	defer writer.Close()

	config := kafka.ReaderConfig{
		Brokers:     servers,
		GroupID:     "billing",
		Topic:       "orders",
		Dialer:      kafka.DefaultDialer,
		ErrorLogger: log.Default(),
	}
	setFields("CONSUMER_SETTINGS", &config)
	reader := kafka.NewReader(config)
	defer reader.Close()

	for ctx.Err() == nil {
		if orders := fetchOrders(reader); len(orders) > 0 && writeInvoices(ctx, writer, orders) {
			if err := reader.CommitMessages(context.Background(), orders...); err != nil {
				log.Println("cannot commit:", err)
			}
		}
	}
}

// fetchOrders collects a batch, because a write and a commit for each order would be too slow.
func fetchOrders(reader *kafka.Reader) (orders []kafka.Message) {
	ctx, cancel := context.WithTimeout(context.Background(), 100*time.Millisecond)
	defer cancel()
	for len(orders) < 100 && ctx.Err() == nil {
		if order, err := reader.FetchMessage(ctx); err == nil {
			orders = append(orders, order)
		} else if ctx.Err() == nil {
			log.Println("cannot read:", err)
		}
	}
	return orders
}

// writeInvoices retries until the service stops, and reports whether Kafka has the invoices.
func writeInvoices(ctx context.Context, writer *kafka.Writer, orders []kafka.Message) bool {
	var invoices []kafka.Message
	for _, order := range orders {
		invoices = append(invoices, kafka.Message{Key: order.Key, Value: order.Value})
	}
	for ctx.Err() == nil {
		err := writer.WriteMessages(context.Background(), invoices...)
		if err == nil {
			return true
		}
		log.Println("cannot write:", err)
		time.Sleep(time.Second)
	}
	return false
}
