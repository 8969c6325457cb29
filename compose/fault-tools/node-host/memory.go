// Allocates memory until the other processes of the container have none left.
package main

import (
	"log"
	"os"
	"strconv"
	"time"
)

const (
	blockBytes = 4 << 20
	// By then, the kernel has killed a process of the container, if it ran out of memory.
	holdTime = time.Minute
)

func allocateMemory(arguments []string) {
	bytes, err := strconv.Atoi(arguments[0])
	if err != nil {
		log.Fatal(err)
	}
	var blocks [][]byte
	for total := 0; total < bytes; total += blockBytes {
		piece := make([]byte, blockBytes)
		// The kernel allocates a page when it is written.
		for page := 0; page < blockBytes; page += os.Getpagesize() {
			piece[page] = 1
		}
		blocks = append(blocks, piece)
	}
	time.Sleep(holdTime)
	log.Printf("held %d bytes of memory, but the kernel did not kill any process", len(blocks)*blockBytes)
}
