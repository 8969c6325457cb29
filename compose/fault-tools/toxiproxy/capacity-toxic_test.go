package main

import (
	"testing"
	"time"
)

func TestWireCarriesChunksOneAfterTheOther(t *testing.T) {
	var shared wire
	now := time.Now()
	first := shared.reserve(1_000_000, 10_000_000, now)
	second := shared.reserve(500_000, 10_000_000, now)
	if took := first.Sub(now); took != 100*time.Millisecond-wireSlack {
		t.Errorf("the first chunk took %v", took)
	}
	if took := second.Sub(first); took != 50*time.Millisecond {
		t.Errorf("the second chunk took %v after the first", took)
	}
}

func TestIdleWireSavesUpOnlyItsSlack(t *testing.T) {
	var shared wire
	now := time.Now()
	shared.reserve(1, 1_000_000, now)
	later := now.Add(time.Minute)
	if took := shared.reserve(1_000_000, 1_000_000, later).Sub(later); took != time.Second-wireSlack {
		t.Errorf("a second of data took %v", took)
	}
}
