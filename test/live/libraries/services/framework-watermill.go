package main

import (
	"context"

	"github.com/IBM/sarama"
	"github.com/ThreeDotsLabs/watermill"
	"github.com/ThreeDotsLabs/watermill-kafka/v3/pkg/kafka"
	"github.com/ThreeDotsLabs/watermill/message"
	"github.com/ThreeDotsLabs/watermill/message/router/plugin"
)

func bill(order *message.Message) ([]*message.Message, error) {
	key, _ := kafka.MessageKeyFromCtx(order.Context())
	invoice := message.NewMessage(watermill.NewUUID(), order.Payload)
	invoice.Metadata.Set("customer", string(key))
	return []*message.Message{invoice}, nil
}

func getCustomer(_ string, invoice *message.Message) (string, error) {
	return invoice.Metadata.Get("customer"), nil
}

func main() {
	logger := watermill.NewStdLogger(false, false)

	reading := kafka.DefaultSaramaSubscriberConfig()
	reading.Consumer.Offsets.Initial = sarama.OffsetOldest
	// An order should be committed when it is acknowledged, and not by a timer.
	reading.Consumer.Offsets.AutoCommit.Enable = false
	subscriber := must(kafka.NewSubscriber(kafka.SubscriberConfig{
		Brokers:               servers,
		ConsumerGroup:         "billing",
		Unmarshaler:           kafka.DefaultMarshaler{},
		OverwriteSaramaConfig: reading,
	}, logger))

	writing := kafka.DefaultSaramaSyncPublisherConfig()
	writing.Producer.RequiredAcks = sarama.WaitForAll
	publisher := must(kafka.NewPublisher(kafka.PublisherConfig{
		Brokers:               servers,
		Marshaler:             kafka.NewWithPartitioningMarshaler(getCustomer),
		OverwriteSaramaConfig: writing,
	}, logger))

	router := must(message.NewRouter(message.RouterConfig{}, logger))
	router.AddPlugin(plugin.SignalsHandler)
	router.AddHandler("bill", "orders", subscriber, "invoices", publisher, bill)
	must(router, router.Run(context.Background()))
}
