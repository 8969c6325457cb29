package main

import (
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"time"
)

// A rule is a line of the rules file: DELAY_MS OPERATIONS DIRECTORY, such as "200 flushes ." or "stall writes d1". Directories are relative
// to the data directory. The last line is "end", so that a file that is being written is recognized.
// With "fail" in place of the delay, the operations end with an I/O error.
type rule struct {
	delay      time.Duration
	operations string
	directory  string
	isFailing  bool
}

const (
	stalled = time.Duration(1<<63 - 1)
	// How soon a waiting operation notices that the rules have changed.
	recheck = 5 * time.Millisecond
)

type rules struct {
	file  string
	mutex sync.Mutex
	last  []rule
}

// wait blocks an operation for as long as the rules require, even if they change in the meantime. It returns whether the
// operation must fail.
func (r *rules) wait(operations, path string) bool {
	for start := time.Now(); ; {
		delay, isFailing := r.find(operations, path)
		left := delay - time.Since(start)
		if left <= 0 {
			return isFailing
		}
		if left > recheck {
			left = recheck
		}
		time.Sleep(left)
	}
}

func (r *rules) find(operations, path string) (delay time.Duration, isFailing bool) {
	for _, each := range r.read() {
		if each.operations != operations || !isInside(path, each.directory) {
			continue
		}
		isFailing = isFailing || each.isFailing
		if each.delay > delay {
			delay = each.delay
		}
	}
	return
}

func isInside(path, directory string) bool {
	directory = filepath.Clean(directory)
	return directory == "." || path == directory || strings.HasPrefix(path, directory+"/")
}

func (r *rules) read() []rule {
	content, err := os.ReadFile(r.file)
	r.mutex.Lock()
	defer r.mutex.Unlock()
	lines := strings.Split(strings.TrimSpace(string(content)), "\n")
	if err != nil || lines[len(lines)-1] != "end" {
		return r.last
	}
	r.last = nil
	for _, line := range lines[:len(lines)-1] {
		fields := strings.SplitN(line, " ", 3)
		// An invalid line is ignored, because a crash of this program would kill the node.
		if len(fields) < 3 {
			continue
		}
		if fields[0] == "stall" {
			r.last = append(r.last, rule{stalled, fields[1], fields[2], false})
		} else if fields[0] == "fail" {
			r.last = append(r.last, rule{0, fields[1], fields[2], true})
		} else if milliseconds, err := strconv.Atoi(fields[0]); err == nil {
			r.last = append(r.last, rule{time.Duration(milliseconds) * time.Millisecond, fields[1], fields[2], false})
		}
	}
	return r.last
}
