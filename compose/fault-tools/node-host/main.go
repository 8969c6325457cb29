// The host program runs in the container that owns the network of a node, and keeps that network alive. kafka-chaos
// also runs its commands there: to test the links of the node, and to fill, free and clear its disk.
//
//	host [PORT:SERVER_PORT …]            keeps the network alive, and forwards each port to its server
//	host ask WITHIN_MS QUIET_MS ADDRESS=BYTES …
//	                                     sends bytes, given in hex, to addresses, and prints the responses
//	host fill DIRECTORY                  fills the file system
//	host free DIRECTORY                  frees the space again
//	host space DIRECTORY                 prints the size and the free space
//	host clear DIRECTORY                 deletes all files in the directory
//	host eat BYTES                       allocates memory in its container, and holds it for a minute
//	host certificate ADDRESS             prints the certificate of a service, as PEM
//	host packets RULE …                  drops or rejects packets in this network until it exits
//	host intercept                       sends connections of this network through Toxiproxy until its input is closed
package main

import (
	"encoding/json"
	"log"
	"os"
	"os/signal"
	"strings"
	"syscall"
)

func main() {
	log.SetFlags(0)
	arguments := os.Args[1:]
	if len(arguments) > 0 {
		if command, known := commands[arguments[0]]; known {
			command(arguments[1:])
			return
		}
	}
	for _, ports := range arguments {
		port, serverPort, _ := strings.Cut(ports, ":")
		listen(port, serverPort)
	}
	waitForSignal()
}

func waitForSignal() {
	stop := make(chan os.Signal, 1)
	signal.Notify(stop, os.Interrupt, syscall.SIGTERM)
	<-stop
}

var commands = map[string]func(arguments []string){
	"ask":   ping,
	"fill":  fill,
	"free":  free,
	"space": printSpace,
	"clear": clearAll,
	"eat":   allocateMemory,

	"packets":     packets,
	"intercept":   intercept,
	"certificate": certificate,
}

func printJSON(value any) {
	if err := json.NewEncoder(os.Stdout).Encode(value); err != nil {
		log.Fatal(err)
	}
}
