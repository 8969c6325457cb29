// Takes no settings, because releases before 1.0 have other names for them.
package main

import (
	"context"
	"log"
	"os"
	"os/signal"
	"syscall"

	"github.com/twmb/franz-go/pkg/kgo"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()

	client := must(kgo.NewClient(
		kgo.SeedBrokers(servers...),
		kgo.ConsumerGroup("billing"),
		kgo.ConsumeTopics("orders"),
		kgo.WithLogger(kgo.BasicLogger(os.Stderr, kgo.LogLevelInfo, nil)),
	))
	defer client.Close()

	for ctx.Err() == nil {
		fetches := client.PollFetches(ctx)
		for _, failure := range fetches.Errors() {
			log.Println("cannot read:", failure.Err)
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
