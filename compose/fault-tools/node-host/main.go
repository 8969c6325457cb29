// The host program runs in the container that owns the network of a node, and keeps that network alive. kafka-chaos
// also runs its commands there: to test the links of the node, and to fill, free and clear its disk.
//
//	host [PORT:SERVER_PORT …]            keeps the network alive, and forwards each port to its server
//	host ask WITHIN_MS QUIET_MS ADDRESS=BYTES …
//	                                     sends bytes, given in hex, to addresses, and prints the responses
//	host ask-later WAIT_MS …             like ask, but leaves each connection idle for this time first
//	host fill DIRECTORY                  fills the file system
//	host free DIRECTORY                  frees the space again
//	host space DIRECTORY                 prints the size and the free space
//	host clear DIRECTORY                 deletes all files in the directory
//	host eat BYTES                       allocates memory in its container, and holds it for a minute
//	host machine                         prints the time and the processor times for each line of its input
//	host certificate ADDRESS             prints the certificate of a service, as PEM
//	host packets RULE …                  drops or rejects packets in this network until it exits
//	host packets "dns ACTION"            loses, rejects or delays the DNS lookups of this network until it exits
//	host try-rules RULE …                prints which of the rules the kernel refuses
//	host lookup WITHIN_MS NAME           looks up a name, and prints the outcome
//	host intercept                       sends connections of this network through Toxiproxy until its input is closed
//	host gateway PROJECT SERVICE ROUTE…  forwards each port to its addresses in turn, and prints who connects
//	host freeze PID                      freezes a process until it exits
//	host kill PID                        kills a process, even process 1 of its container
//	host idle UNUSED_MS                  keeps a container in a pod alive until no command has visited it for this time
//	host visit SILENT_MS COMMAND …       runs a command until its input is closed, or has no line for this time
package main

import (
	"encoding/json"
	"io"
	"log"
	"os"
	"os/signal"
	"strings"
	"syscall"
)

func main() {
	log.SetFlags(0)
	arguments := os.Args[1:]
	if len(arguments) > 0 && arguments[0] == "visit" {
		visit(arguments[1:])
		return
	}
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

	"ask-later":   pingLater,
	"machine":     reportMachine,
	"packets":     packets,
	"try-rules":   tryRules,
	"lookup":      lookup,
	"intercept":   intercept,
	"gateway":     gateway,
	"certificate": certificate,

	"freeze": freeze,
	"kill":   kill,
	"idle":   idle,
}

// The input of a command.
var input io.Reader = os.Stdin

func printJSON(value any) {
	if err := json.NewEncoder(os.Stdout).Encode(value); err != nil {
		log.Fatal(err)
	}
}
