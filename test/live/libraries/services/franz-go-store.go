// Writes the invoices to a store over HTTP. With the argument "store", the program is that store.
package main

import (
	"bytes"
	"context"
	"io"
	"log"
	"net/http"
	"os"
	"slices"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

func main() {
	if slices.Contains(os.Args, "store") {
		serveStore()
	}
	// The store may start later than the service.
	writeWithRetries(nil)
	client := must(kgo.NewClient(
		kgo.SeedBrokers(servers...),
		kgo.ConsumerGroup("billing"),
		kgo.ConsumeTopics("orders"),
		kgo.SessionTimeout(10*time.Second),
	))
	go bill(client)
	// Stands for other work that keeps the process alive, such as a web server.
	select {}
}

// Automatic commits include the orders of a poll only after the next poll has begun.
func bill(client *kgo.Client) {
	for {
		for _, order := range client.PollFetches(context.Background()).Records() {
			invoice := append(slices.Clone(order.Value), '\n')
			if !slices.Contains(os.Args, "stops-after-error") {
				writeWithRetries(invoice)
			} else if !write(invoice) {
				return
			}
		}
	}
}

func writeWithRetries(invoice []byte) {
	for !write(invoice) {
		time.Sleep(time.Second)
	}
}

func write(invoice []byte) bool {
	store := http.Client{Timeout: 2 * time.Second}
	response, err := store.Post("http://store:8080", "text/plain", bytes.NewReader(invoice))
	if err != nil {
		log.Println("error while storing an invoice:", err)
		return false
	}
	response.Body.Close()
	return true
}

func serveStore() {
	invoices := must(os.OpenFile("/invoices.txt", os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600))
	http.HandleFunc("/", func(_ http.ResponseWriter, request *http.Request) {
		if invoice, err := io.ReadAll(request.Body); err == nil {
			must(invoices.Write(invoice))
		}
	})
	log.Fatalln(http.ListenAndServe(":8080", nil))
}
