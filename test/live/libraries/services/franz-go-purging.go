// Subscribes again if the topic was recreated.
package main

import (
	"context"
	"errors"
	"log"
	"os"
	"os/signal"
	"syscall"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()

	options := []kgo.Opt{
		kgo.SeedBrokers(servers...),
		kgo.ConsumerGroup("billing"),
		kgo.ConsumeTopics("orders"),
		kgo.WithLogger(kgo.BasicLogger(os.Stderr, kgo.LogLevelInfo, nil)),
	}
	client := must(kgo.NewClient(options...))
	defer client.Close()

	// Automatic commits include the orders of a poll only after the next poll has begun.
	for ctx.Err() == nil {
		fetches := client.PollFetches(ctx)
		if err := fetches.Err(); err != nil && ctx.Err() == nil {
			log.Println("cannot read:", err)
			if errors.Is(err, kerr.UnknownTopicID) {
				client.PurgeTopicsFromClient("orders")
				client.AddConsumeTopics("orders")
			}
		}
		var invoices []*kgo.Record
		fetches.EachRecord(func(order *kgo.Record) {
			invoices = append(invoices, &kgo.Record{Topic: "invoices", Key: order.Key, Value: order.Value})
		})
		if err := client.ProduceSync(context.Background(), invoices...).FirstErr(); err != nil {
			log.Fatalln("cannot write:", err)
		}
	}
	if err := client.CommitUncommittedOffsets(context.Background()); err != nil {
		log.Println("cannot commit:", err)
	}
}
