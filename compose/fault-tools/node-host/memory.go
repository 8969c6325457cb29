// Allocates memory until the other processes of the container have none left.
package main

import (
	"log"
	"os"
	"strconv"
	"time"
)

const (
	bite = 4 << 20
	// By then, the kernel has killed a process of the container, if it ran out of memory.
	holding = time.Minute
)

func eat(arguments []string) {
	bytes, err := strconv.Atoi(arguments[0])
	if err != nil {
		log.Fatal(err)
	}
	var eaten [][]byte
	for total := 0; total < bytes; total += bite {
		piece := make([]byte, bite)
		// The kernel allocates a page when it is written.
		for page := 0; page < bite; page += os.Getpagesize() {
			piece[page] = 1
		}
		eaten = append(eaten, piece)
	}
	time.Sleep(holding)
	log.Printf("held %d bytes, and nobody was killed", len(eaten)*bite)
}
