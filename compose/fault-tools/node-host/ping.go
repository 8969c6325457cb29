// Sends bytes to several addresses at the same time, and prints the responses.
package main

import (
	"encoding/hex"
	"errors"
	"io"
	"log"
	"net"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"
)

// The response from one address. Times are in milliseconds since the start of the connection; null if it did not happen.
type reading struct {
	Address string `json:"address"`
	// The first reaction: refused, unreachable, silent, closed, reset or bytes.
	Answer    string   `json:"answer"`
	ConnectMs *float64 `json:"connectMs"`
	FirstMs   *float64 `json:"firstMs"`
	LastMs    *float64 `json:"lastMs"`
	ClosedMs  *float64 `json:"closedMs"`
	Reset     bool     `json:"reset"`
	Bytes     int      `json:"bytes"`
	Reads     int      `json:"reads"`
	// The beginning of the response as text.
	Text string `json:"text"`
}

const textLimit = 2048

func ping(arguments []string) {
	pingAll(0, arguments)
}

func pingLater(arguments []string) {
	pingAll(milliseconds(arguments[0]), arguments[1:])
}

func pingAll(wait time.Duration, arguments []string) {
	within, quiet := milliseconds(arguments[0]), milliseconds(arguments[1])
	readings := make([]reading, len(arguments)-2)
	var all sync.WaitGroup
	for index, argument := range arguments[2:] {
		address, hexBytes, _ := strings.Cut(argument, "=")
		payloadBytes, err := hex.DecodeString(hexBytes)
		if err != nil {
			log.Fatal(err)
		}
		all.Add(1)
		go func(found *reading) {
			defer all.Done()
			*found = pingOne(address, payloadBytes, wait, within, quiet)
		}(&readings[index])
	}
	all.Wait()
	printJSON(readings)
}

func milliseconds(text string) time.Duration {
	count, err := strconv.Atoi(text)
	if err != nil {
		log.Fatal(err)
	}
	return time.Duration(count) * time.Millisecond
}

// pingOne reads until the connection is closed, until no data has arrived for the duration "quiet", or until the timeout
// "within" has expired. The timeout includes "wait", the time between connecting and sending.
func pingOne(address string, payloadBytes []byte, wait, within, quiet time.Duration) reading {
	began := time.Now()
	found := reading{Address: address, Answer: "silent"}
	connection, err := net.DialTimeout("tcp", address, within)
	if err != nil {
		found.Answer = "unreachable"
		if errors.Is(err, syscall.ECONNREFUSED) {
			found.Answer = "refused"
		}
		return found
	}
	defer connection.Close()
	found.ConnectMs = millisecondsSince(began)
	time.Sleep(wait)
	connection.SetDeadline(began.Add(within))
	found.exchange(connection, payloadBytes, began, within, quiet)
	return found
}

func (found *reading) exchange(connection net.Conn, payloadBytes []byte, began time.Time, within, quiet time.Duration) {
	_, err := connection.Write(payloadBytes)
	var text []byte
	buffer := make([]byte, 64*1024)
	for err == nil {
		var count int
		count, err = connection.Read(buffer)
		if count == 0 {
			continue
		}
		if found.FirstMs == nil {
			found.FirstMs = millisecondsSince(began)
			found.Answer = "bytes"
		}
		found.LastMs = millisecondsSince(began)
		if silence := time.Now().Add(quiet); silence.Before(began.Add(within)) {
			connection.SetDeadline(silence)
		}
		found.Bytes += count
		found.Reads++
		if len(text) < textLimit {
			text = append(text, buffer[:count]...)
		}
	}
	var timeout net.Error
	if !errors.As(err, &timeout) || !timeout.Timeout() {
		found.ClosedMs = millisecondsSince(began)
		found.Reset = !errors.Is(err, io.EOF)
		if found.FirstMs == nil {
			found.Answer = "closed"
			if found.Reset {
				found.Answer = "reset"
			}
		}
	}
	if len(text) > textLimit {
		text = text[:textLimit]
	}
	found.Text = strings.ToValidUTF8(string(text), "?")
}

func millisecondsSince(began time.Time) *float64 {
	return new(float64(time.Since(began).Microseconds()) / 1000)
}
