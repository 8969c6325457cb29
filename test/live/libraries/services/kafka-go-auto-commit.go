// Leaves the commits to ReadMessage, and writes the invoices to Kafka.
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
		BatchSize:    1,
		ErrorLogger:  log.Default(),
	}
	setFields("PRODUCER_SETTINGS", writer)
	defer writer.Close()

	reading := kafka.ReaderConfig{
		Brokers:        servers,
		GroupID:        "billing",
		Topic:          "orders",
		MinBytes:       1,
		MaxBytes:       1 << 20,
		CommitInterval: time.Second,
		ErrorLogger:    log.Default(),
	}
	setFields("CONSUMER_SETTINGS", &reading)
	reader := kafka.NewReader(reading)
	defer reader.Close()

	for ctx.Err() == nil {
		order, err := reader.ReadMessage(ctx)
		if err != nil {
			log.Println("cannot read:", err)
			continue
		}
		for writer.WriteMessages(ctx, kafka.Message{Key: order.Key, Value: order.Value}) != nil {
			if ctx.Err() != nil {
				return
			}
			time.Sleep(time.Second)
		}
	}
}
