package main

import (
	"context"
	"log"
	"os"
	"os/signal"
	"syscall"

	"github.com/twmb/franz-go/pkg/kgo"
)

// Go cannot look up a function by its name.
var optionsByName = map[string]any{
	"Balancers":              balancers,
	"DialTimeout":            kgo.DialTimeout,
	"FetchMaxWait":           kgo.FetchMaxWait,
	"HeartbeatInterval":      kgo.HeartbeatInterval,
	"MetadataMaxAge":         kgo.MetadataMaxAge,
	"MetadataMinAge":         kgo.MetadataMinAge,
	"ProduceRequestTimeout":  kgo.ProduceRequestTimeout,
	"RebalanceTimeout":       kgo.RebalanceTimeout,
	"RecordDeliveryTimeout":  kgo.RecordDeliveryTimeout,
	"RecordRetries":          kgo.RecordRetries,
	"RequestRetries":         kgo.RequestRetries,
	"RequestTimeoutOverhead": kgo.RequestTimeoutOverhead,
	"RetryTimeout":           kgo.RetryTimeout,
	"SessionTimeout":         kgo.SessionTimeout,
}

func balancers(names []string) kgo.Opt {
	known := map[string]kgo.GroupBalancer{
		"cooperative-sticky": kgo.CooperativeStickyBalancer(),
		"range":              kgo.RangeBalancer(),
	}
	var chosen []kgo.GroupBalancer
	for _, name := range names {
		chosen = append(chosen, known[name])
	}
	return kgo.Balancers(chosen...)
}

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()

	options := []kgo.Opt{
		kgo.SeedBrokers(servers...),
		kgo.ConsumerGroup("billing"),
		kgo.ConsumeTopics("orders"),
		kgo.WithLogger(kgo.BasicLogger(os.Stderr, kgo.LogLevelInfo, nil)),
	}
	options = append(options, callOptions[kgo.Opt]("PRODUCER_SETTINGS", optionsByName)...)
	options = append(options, callOptions[kgo.Opt]("CONSUMER_SETTINGS", optionsByName)...)
	client := must(kgo.NewClient(options...))
	defer client.Close()

	// Automatic commits include the orders of a poll only after the next poll has begun.
	for ctx.Err() == nil {
		fetches := client.PollFetches(ctx)
		if err := fetches.Err(); err != nil && ctx.Err() == nil {
			log.Println("cannot read:", err)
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
