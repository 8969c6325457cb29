package main

import (
	"math/rand"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

func newRules(t *testing.T, content string) *rules {
	r := &rules{file: filepath.Join(t.TempDir(), "rules")}
	rewrite(t, r, content)
	return r
}

func rewrite(t *testing.T, r *rules, content string) {
	if err := os.WriteFile(r.file, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
}

func expectDelay(t *testing.T, r *rules, operations, path string, want time.Duration) {
	t.Helper()
	if got, _ := r.find(operations, path); got != want {
		t.Errorf("%s of %s: got %v, want %v", operations, path, got, want)
	}
}

func TestAppliesTheLongestMatchingDelay(t *testing.T) {
	r := newRules(t, "200 flushes .\n500 flushes d1/\n300 flushes d1\nstall writes my logs\nend\n")
	expectDelay(t, r, "flushes", "d2/0.log", 200*time.Millisecond)
	expectDelay(t, r, "flushes", "d1/orders-0/0.log", 500*time.Millisecond)
	expectDelay(t, r, "flushes", "d1", 500*time.Millisecond)
	expectDelay(t, r, "flushes", "d10/0.log", 200*time.Millisecond)
	expectDelay(t, r, "writes", "d1/0.log", 0)
	expectDelay(t, r, "writes", "my logs/0.log", stalled)
}

func TestKeepsTheLastRulesUntilTheFileIsComplete(t *testing.T) {
	r := newRules(t, "200 writes .\nend\n")
	for _, partial := range []string{"", "9 wri", "9 writes .\n", "9 writes .\nen"} {
		expectDelay(t, r, "writes", "a", 200*time.Millisecond)
		rewrite(t, r, partial)
	}
	expectDelay(t, r, "writes", "a", 200*time.Millisecond)
	os.Remove(r.file)
	expectDelay(t, r, "writes", "a", 200*time.Millisecond)
	rewrite(t, r, "end\n")
	expectDelay(t, r, "writes", "a", 0)
}

func TestFailsOnlyInsideTheDirectoryUntilTheRuleIsRemoved(t *testing.T) {
	r := newRules(t, "fail writes log-2\n0 writes .\nend\n")
	for path, want := range map[string]bool{"log-2/orders-0/0.log": true, "log-1/orders-1/0.log": false} {
		if got := r.wait("writes", path); got != want {
			t.Errorf("%s fails: got %t", path, got)
		}
	}
	rewrite(t, r, "end\n")
	if r.wait("writes", "log-2/orders-0/0.log") {
		t.Error("a write fails without a rule")
	}
}

func TestIgnoresInvalidLines(t *testing.T) {
	r := newRules(t, "200\n\n200 writes\nsoon writes .\n7 writes .\nend\n")
	expectDelay(t, r, "writes", "a", 7*time.Millisecond)
}

func TestSurvivesRandomFiles(t *testing.T) {
	random := rand.New(rand.NewSource(1))
	words := []string{"200", "-1", "99999999999999999999", "stall", "writes", ".", "..", "end", " ", " ", "\n", "\x00"}
	r := newRules(t, "")
	for range 300 {
		var content strings.Builder
		for count := random.Intn(20); count > 0; count-- {
			content.WriteString(words[random.Intn(len(words))])
		}
		rewrite(t, r, content.String()+"\nend\n")
		if delay, _ := r.find("writes", "a"); delay < 0 {
			t.Fatalf("%q: got %v", content.String(), delay)
		}
	}
}

func TestWaitsForTheDelay(t *testing.T) {
	r := newRules(t, "30 writes .\nend\n")
	start := time.Now()
	r.wait("writes", "a")
	if waited := time.Since(start); waited < 30*time.Millisecond {
		t.Errorf("waited %v", waited)
	}
}

func TestAStallEndsWhenItsRuleIsRemoved(t *testing.T) {
	r := newRules(t, "stall writes .\nend\n")
	done := make(chan struct{})
	go func() {
		r.wait("writes", "a")
		close(done)
	}()
	select {
	case <-done:
		t.Fatal("the write did not stall")
	case <-time.After(30 * time.Millisecond):
	}
	rewrite(t, r, "end\n")
	select {
	case <-done:
	case <-time.After(10 * time.Second):
		t.Fatal("the write is still stalled")
	}
}
