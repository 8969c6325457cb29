package main

import (
	"context"
	"log"
	"sync/atomic"
	"time"

	"github.com/segmentio/kafka-go"
	"github.com/zeromicro/go-queue/kq"
)

var writer = &kafka.Writer{
	Addr:         kafka.TCP(servers...),
	Topic:        "invoices",
	Balancer:     &kafka.Hash{},
	RequiredAcks: kafka.RequireAll,
	BatchTimeout: 5 * time.Millisecond,
}

var orders atomic.Int64

func bill(ctx context.Context, key, order string) error {
	// Stands for a credit check, which only some orders need.
	if orders.Add(1)%10 == 0 {
		log.Println("checking", order)
		time.Sleep(4 * time.Second)
	}
	for {
		err := writer.WriteMessages(ctx, kafka.Message{Key: []byte(key), Value: []byte(order)})
		if err == nil {
			return nil
		}
		log.Println("cannot write:", err)
		time.Sleep(time.Second)
	}
}

func main() {
	config := kq.KqConf{
		Brokers:    servers,
		Group:      "billing",
		Topic:      "orders",
		Offset:     "first",
		Consumers:  1,
		Processors: 8,
		MinBytes:   1,
		MaxBytes:   1 << 20,
	}
	setFields("CONSUMER_SETTINGS", &config)
	queue := kq.MustNewQueue(config, kq.WithHandle(bill))
	defer queue.Stop()
	queue.Start()
}
