// Calls Consume only once.
package main

import (
	"context"
	"log"
	"os/signal"
	"syscall"
	"time"

	"github.com/IBM/sarama"
)

type billing struct{ producer sarama.SyncProducer }

func (billing) Setup(sarama.ConsumerGroupSession) error   { return nil }
func (billing) Cleanup(sarama.ConsumerGroupSession) error { return nil }

func (b billing) ConsumeClaim(session sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	for {
		select {
		case order, isOpen := <-claim.Messages():
			if !isOpen || !b.writeInvoice(session.Context(), order) {
				return nil
			}
			session.MarkMessage(order, "")
		case <-session.Context().Done():
			return nil
		}
	}
}

// writeInvoice retries until the session ends, and reports whether Kafka has the invoice.
func (b billing) writeInvoice(ctx context.Context, order *sarama.ConsumerMessage) bool {
	key, value := sarama.ByteEncoder(order.Key), sarama.ByteEncoder(order.Value)
	for ctx.Err() == nil {
		_, _, err := b.producer.SendMessage(&sarama.ProducerMessage{Topic: "invoices", Key: key, Value: value})
		if err == nil {
			return true
		}
		log.Println("cannot write:", err)
		time.Sleep(time.Second)
	}
	return false
}

func newConfig() *sarama.Config {
	config := sarama.NewConfig()
	// Old releases default to the protocol of Kafka 0.8, which has no consumer groups.
	if !config.Version.IsAtLeast(sarama.V1_0_0_0) {
		config.Version = sarama.V1_0_0_0
	}
	return config
}

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	sarama.Logger = log.Default()

	writing := newConfig()
	writing.Producer.RequiredAcks = sarama.WaitForAll
	writing.Producer.Return.Successes = true
	setFields("PRODUCER_SETTINGS", writing)
	producer := must(sarama.NewSyncProducer(servers, writing))
	defer producer.Close()

	reading := newConfig()
	reading.Consumer.Offsets.Initial = sarama.OffsetOldest
	setFields("CONSUMER_SETTINGS", reading)
	group := must(sarama.NewConsumerGroup(servers, "billing", reading))
	defer group.Close()

	if err := group.Consume(ctx, []string{"orders"}, billing{producer}); err != nil {
		log.Fatalln("cannot read:", err)
	}
	<-ctx.Done()
}
