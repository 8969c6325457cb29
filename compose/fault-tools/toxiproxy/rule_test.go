package main

import (
	"encoding/json"
	"fmt"
	"reflect"
	"testing"
)

var ruleCount int

// newRule reads JSON, like the API does. By default, the rule matches the heartbeats of all clients.
func newRule(t testing.TB, settings string) *rule {
	t.Helper()
	ruleCount++
	name := fmt.Sprint("rule-", ruleCount)
	r, err := findRule([]byte(fmt.Sprintf(`{"name": %q, "apis": [12], "clients": [""], "spared": "^probe", %s}`, name, settings)))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { rules.Delete(name) })
	return r
}

func from(client string) request { return request{api: heartbeat, version: 1, client: client} }

func expectTally(t *testing.T, r *rule, matched, done int) {
	t.Helper()
	r.lock.Lock()
	defer r.lock.Unlock()
	if got := r.tallies[0]; got.Matched != matched || got.Done != done {
		t.Errorf("matched %d and completed %d, want %d and %d", got.Matched, got.Done, matched, done)
	}
}

func TestSelectsRequests(t *testing.T) {
	with := func(body string) request { return request{api: heartbeat, rest: []byte(body)} }
	// In base64: ("a" or "b") and "c".
	const contains = `"do": "lose-request", "contains": [["YQ==", "Yg=="], ["Yw=="]]`
	acksZero := produceRequest(t, 9, 0)
	for _, each := range []struct {
		name, settings string
		request        request
		isSelected     bool
	}{
		{"a listed API", `"apis": [12, 3]`, from("app"), true},
		{"another API", `"apis": [3]`, from("app"), false},
		{"a matching client", `"clients": ["^app"]`, from("app-1"), true},
		{"another client", `"clients": ["^app"]`, from("my-app"), false},
		{"a spared client", `"do": "lose-request"`, from("probe-1"), false},
		{"the first spelling", contains, with("ac"), true},
		{"the second spelling", contains, with("cb"), true},
		{"only the first text", contains, with("ab"), false},
		{"only the last text", contains, with("c"), false},
		{"the texts in another API", contains + `, "apis": [3]`, with("ac"), false},
		{"acks=0 to lose", `"apis": [0], "do": "lose-request"`, acksZero, true},
		{"acks=0 to delay", `"apis": [0], "do": "delay-request"`, acksZero, true},
		{"acks=0 has no response to lose", `"apis": [0], "do": "lose-answer"`, acksZero, false},
		{"acks=0 gets no error", `"apis": [0], "do": "error"`, acksZero, false},
		{"acks=1 gets an error", `"apis": [0], "do": "error"`, produceRequest(t, 9, 1), true},
		{"an API without an error response", `"apis": [1], "do": "error"`, request{api: fetch}, false},
		{"a stored response", `"do": "old-answer", "storedAnswers": {"1": "YQ=="}`, from("app"), true},
		{"a stored response of another version", `"do": "old-answer", "storedAnswers": {"2": "YQ=="}`, from("app"), false},
	} {
		if isSelected := newRule(t, each.settings).take(each.request) != nil; isSelected != each.isSelected {
			t.Errorf("%s: selected is %t", each.name, isSelected)
		}
	}
}

func TestCountsTimesForEachClientPattern(t *testing.T) {
	r := newRule(t, `"clients": ["^a", "^b"], "times": 2`)
	var taken []bool
	for _, client := range []string{"a1", "a2", "a1", "b", "b", "b"} {
		taken = append(taken, r.take(from(client)) != nil)
	}
	if want := []bool{true, true, false, true, true, false}; !reflect.DeepEqual(taken, want) {
		t.Errorf("got %v", taken)
	}
}

func TestReportsWhatMatchedAndWhatPassed(t *testing.T) {
	r := newRule(t, `"clients": ["^a", "^b"]`)
	r.take(from("a1")).done()
	for _, client := range []string{"a2", "other", "other", "probe"} {
		r.take(from(client))
	}
	r.tallies[0].First.AtMs = 5
	report, _ := json.Marshal(&requestToxic{r})
	const want = `{"passed":{"other":{"12":2}},"tallies":[` +
		`{"matched":2,"done":1,"first":{"api":12,"version":1,"client":"a1","atMs":5}},{"matched":0,"done":0,"first":null}]}`
	if string(report) != want {
		t.Errorf("got %s", report)
	}
}

func TestRemembersALimitedNumberOfClients(t *testing.T) {
	r := newRule(t, `"apis": []`)
	for index := range 1000 {
		r.take(from(fmt.Sprint(index)))
	}
	if len(r.passed) != maxPassedClients {
		t.Errorf("remembers %d clients", len(r.passed))
	}
}

func TestAllLinksOfAFaultShareOneRule(t *testing.T) {
	first := newRule(t, `"times": 1`)
	if second, _ := findRule([]byte(fmt.Sprintf(`{"name": %q}`, first.Name))); second != first {
		t.Error("the second link has its own rule")
	}
}

func TestRejectsInvalidSettings(t *testing.T) {
	for _, settings := range []string{`{`, `{"times": "once"}`, `{"clients": ["("]}`, `{"spared": "("}`} {
		if _, err := findRule([]byte(settings)); err == nil {
			t.Errorf("accepted %s", settings)
		}
	}
}
