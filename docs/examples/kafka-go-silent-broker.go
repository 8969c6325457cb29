// Shows that a consumer group of kafka-go never tries its second broker while the first one is silent.
// Usage, in the folder go: go run ../kafka-go-silent-broker.go
package main

import (
	"io"
	"log"
	"net"
	"time"

	"github.com/segmentio/kafka-go"
)

// listen accepts connections and never responds, like a broker that hangs.
func listen(name string) string {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		log.Fatal(err)
	}
	go func() {
		for {
			connection, err := listener.Accept()
			if err != nil {
				log.Fatal(err)
			}
			log.Println("the consumer asks the", name, "broker")
			go io.Copy(io.Discard, connection)
		}
	}()
	return listener.Addr().String()
}

func main() {
	brokers := []string{listen("first"), listen("second")}
	kafka.NewReader(kafka.ReaderConfig{Brokers: brokers, GroupID: "billing", Topic: "orders"})
	time.Sleep(time.Minute)
}
