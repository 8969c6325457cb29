// Leaves the commits to ReadMessage, and stores the invoices in a file.
package main

import (
	"context"
	"log"
	"os"

	"github.com/segmentio/kafka-go"
)

func main() {
	invoices := must(os.OpenFile("invoices.txt", os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600))
	config := kafka.ReaderConfig{Brokers: servers, GroupID: "billing", Topic: "orders"}
	setFields("CONSUMER_SETTINGS", &config)
	orders := kafka.NewReader(config)
	for {
		if order, err := orders.ReadMessage(context.Background()); err == nil {
			must(invoices.Write(append(order.Value, '\n')))
		} else {
			log.Println("error while reading:", err)
		}
	}
}
