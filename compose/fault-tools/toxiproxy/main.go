// Toxiproxy's server with four more toxics: "request" and "answers", which understand Kafka's protocol, "capacity" and "idle".
package main

import (
	"flag"
	"fmt"
	"math/rand"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/Shopify/toxiproxy/v2"
	"github.com/Shopify/toxiproxy/v2/toxics"
	"github.com/rs/zerolog"
)

func main() {
	host := flag.String("host", "localhost", "address of the API")
	port := flag.String("port", "8474", "port of the API")
	config := flag.String("config", "", "JSON file with the first proxies")
	isVersion := flag.Bool("version", false, "print the version")
	flag.Parse()
	if *isVersion {
		fmt.Println("toxiproxy-server version", toxiproxy.Version)
		return
	}

	// The first process of a container ignores the signals that it does not handle.
	stop := make(chan os.Signal, 1)
	signal.Notify(stop, syscall.SIGTERM)
	go func() {
		<-stop
		os.Exit(0)
	}()

	rand.Seed(time.Now().UnixNano())
	toxics.Register("request", new(requestToxic))
	toxics.Register("answers", new(responseToxic))
	toxics.Register("capacity", new(capacityToxic))
	toxics.Register("idle", new(idleToxic))
	logger := zerolog.New(os.Stdout).With().Timestamp().Logger()
	if level, err := zerolog.ParseLevel(os.Getenv("LOG_LEVEL")); err == nil && level != zerolog.NoLevel {
		logger = logger.Level(level)
	}
	server := toxiproxy.NewServer(toxiproxy.NewMetricsContainer(nil), logger)
	if *config != "" {
		server.PopulateConfig(*config)
	}
	server.Listen(*host, *port)
}
