package main

import (
	"bufio"
	"os"
	"strings"
	"time"
)

// Prints the clocks and the processor times of the machine for each line of the input.
func reportMachine([]string) {
	bootID := readFirstLine("/proc/sys/kernel/random/boot_id")
	began := time.Now()
	for lines := bufio.NewScanner(input); lines.Scan(); {
		printJSON(map[string]any{
			"systemMs":    float64(time.Now().UnixMicro()) / 1000,
			"monotonicMs": float64(time.Since(began).Microseconds()) / 1000,
			"stat":        readFirstLine("/proc/stat"),
			"bootId":      bootID,
		})
	}
}

func readFirstLine(path string) string {
	content, _ := os.ReadFile(path)
	line, _, _ := strings.Cut(string(content), "\n")
	return line
}
