// Package chaos is the part of the examples that does not depend on a client library: the environment that kafka-chaos
// provides, and the lines that it reads. See docs/guides/clients.md and docs/guides/services.md.
package chaos

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"os"
	"os/signal"
	"regexp"
	"syscall"
)

// Tasks are what an example can do with its library.
type Tasks struct {
	// Produce sends each record without waiting for the previous one, and reports the result with Sent.
	Produce func(records <-chan Record) error
	// Consume reads Topic in a consumer group until ctx is done, and reports each record with Delivered.
	Consume func(ctx context.Context) error
	// Service copies Input to Output, at least once, until ctx is done.
	Service func(ctx context.Context) error
}

// Record is a record that kafka-chaos wants to have written.
type Record struct {
	Partition int32
	Value     string
}

// Run runs the task that the command line names. Without an argument, it runs the service.
func Run(tasks Tasks) {
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM, syscall.SIGINT)
	defer stop()
	if err := runTask(ctx, stop, tasks); err != nil {
		log.Fatal(err)
	}
}

func runTask(ctx context.Context, stop func(), tasks Tasks) error {
	if err := checkSecurity(); err != nil {
		return err
	}
	if len(os.Args) == 1 {
		return tasks.Service(ctx)
	}
	records := make(chan Record)
	go func() {
		readRecords(records)
		close(records)
		stop()
	}()
	switch os.Args[1] {
	case "produce":
		return tasks.Produce(records)
	case "consume":
		return tasks.Consume(ctx)
	}
	return fmt.Errorf("unknown task %q; use produce or consume, or no argument for the service", os.Args[1])
}

// readRecords returns when kafka-chaos closes standard input.
func readRecords(records chan<- Record) {
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var record Record
		if err := json.Unmarshal(lines.Bytes(), &record); err != nil {
			log.Fatal(err)
		}
		records <- record
	}
}

type line map[string]any

// A logger writes each line as a whole, even if several goroutines report at once.
var stdout = log.New(os.Stdout, "", 0)

func report(event line) {
	text, _ := json.Marshal(event)
	stdout.Printf("%s", text)
}

// Ready reports that the client has started.
func Ready() { report(line{"name": "startup_complete"}) }

// Assigned reports that the group has assigned partitions to the consumer.
func Assigned() { report(line{"name": "partitions_assigned"}) }

// Revoked reports that the group has taken partitions from the consumer.
func Revoked() { report(line{"name": "partitions_revoked"}) }

// Sent reports that Kafka has acknowledged a record, or that the library has given up with err.
func Sent(partition int32, offset int64, value []byte, err error) {
	if err != nil {
		report(line{"name": "producer_send_error", "value": string(value), "exception": nameError(err), "message": err.Error()})
		return
	}
	report(line{"name": "producer_send_success", "value": string(value), "partition": partition, "offset": offset})
}

// nameError turns the innermost error into a name such as "connection_refused", because most errors in Go share a few types.
func nameError(err error) string {
	for errors.Unwrap(err) != nil {
		err = errors.Unwrap(err)
	}
	return regexp.MustCompile(`\W+`).ReplaceAllString(err.Error(), "_")
}

// Delivered reports a record that the consumer has received.
func Delivered(partition int32, offset int64, value []byte) {
	report(line{"name": "record_data", "value": string(value), "partition": partition, "offset": offset})
}
