// Toxiproxy's server with four more toxics: "request" and "answers", which understand Kafka's protocol, "capacity" and "idle".
// It can also record the requests of a service (tap.go).
package main

import (
	"flag"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/signal"
	"runtime"
	"runtime/debug"
	"syscall"

	"github.com/Shopify/toxiproxy/v2"
	"github.com/Shopify/toxiproxy/v2/toxics"
	"github.com/rs/zerolog"
)

func main() {
	host := flag.String("host", "localhost", "address of the API")
	port := flag.String("port", "8474", "port of the API")
	config := flag.String("config", "", "JSON file with the first proxies")
	tapPort := flag.String("tap-port", "", "port of the API of the tap, if there is one")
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

	// Each packet passes several goroutines. With a thread for every processor, waking those threads costs more than
	// the proxying itself. And the heap is so small that Go would collect it many times a second.
	runtime.GOMAXPROCS((runtime.GOMAXPROCS(0) + 1) / 2)
	debug.SetGCPercent(400)

	toxics.Register("request", new(requestToxic))
	toxics.Register("answers", new(responseToxic))
	toxics.Register("capacity", new(capacityToxic))
	toxics.Register("idle", new(idleToxic))
	toxics.Register("reset_tapped", new(tappedResetToxic))
	logger := zerolog.New(os.Stdout).With().Timestamp().Logger()
	if level, err := zerolog.ParseLevel(os.Getenv("LOG_LEVEL")); err == nil && level != zerolog.NoLevel {
		logger = logger.Level(level)
	}
	server := toxiproxy.NewServer(toxiproxy.NewMetricsContainer(nil), logger)
	if *config != "" {
		server.PopulateConfig(*config)
	}
	if *tapPort != "" {
		listener, err := net.Listen("tcp", net.JoinHostPort(*host, *tapPort))
		if err != nil {
			logger.Fatal().Err(err).Send()
		}
		go http.Serve(listener, newTap(server, net.IPv4(127, 0, 0, 1)))
	}
	if err := server.Listen(net.JoinHostPort(*host, *port)); err != nil {
		logger.Fatal().Err(err).Send()
	}
}
