// Uses NewWriter, which is the only way to get a writer before 0.4.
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

	writing := kafka.WriterConfig{
		Brokers:      servers,
		Topic:        "invoices",
		Balancer:     &kafka.Hash{},
		RequiredAcks: -1,
		BatchSize:    1,
		ErrorLogger:  log.Default(),
	}
	setFields("PRODUCER_SETTINGS", &writing)
	writer := kafka.NewWriter(writing)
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
		order, err := reader.FetchMessage(ctx)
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
		if err := reader.CommitMessages(ctx, order); err != nil {
			log.Println("cannot commit:", err)
		}
	}
}
