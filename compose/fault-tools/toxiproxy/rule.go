package main

import (
	"bytes"
	"encoding/json"
	"regexp"
	"slices"
	"sync"
	"time"
)

// What a request fault does, and to which requests. src/model/cluster/requests.ts explains the fields.
type settings struct {
	Name          string              `json:"name"`
	APIs          []int16             `json:"apis"`
	Clients       []string            `json:"clients"`
	Spared        string              `json:"spared"`
	Contains      [][][]byte          `json:"contains"`
	Do            string              `json:"do"`
	Times         int                 `json:"times"`
	DelayMs       int                 `json:"delayMs"`
	Hangs         bool                `json:"hangs"`
	Error         int16               `json:"error"`
	ErrorCases    map[int16]errorCase `json:"errorCases"`
	StoredAnswers map[int16][]byte    `json:"storedAnswers"`
}

// What happened to the requests of the clients that match one pattern.
type tally struct {
	Matched int `json:"matched"`
	// The requests for which the fault has taken effect: a response only counts as lost after the broker has sent it.
	Done  int     `json:"done"`
	First *sample `json:"first"`
}

type sample struct {
	API     int16  `json:"api"`
	Version int16  `json:"version"`
	Client  string `json:"client"`
	AtMs    int64  `json:"atMs"`
}

// All links of a fault share one rule, so that "times" counts across all of them.
type rule struct {
	settings
	clients []*regexp.Regexp
	spared  *regexp.Regexp
	ended   chan struct{}
	endOnce sync.Once

	lock    sync.Mutex
	tallies []tally
	// The requests that did not match, by client and API.
	passed map[string]map[int16]int
}

const maxPassedClients = 50

var rules sync.Map

func findRule(data []byte) (*rule, error) {
	r := &rule{ended: make(chan struct{}), passed: map[string]map[int16]int{}}
	err := json.Unmarshal(data, &r.settings)
	if err != nil {
		return nil, err
	}
	if r.spared, err = regexp.Compile(r.Spared); err != nil {
		return nil, err
	}
	for _, pattern := range r.Clients {
		client, err := regexp.Compile(pattern)
		if err != nil {
			return nil, err
		}
		r.clients = append(r.clients, client)
	}
	r.tallies = make([]tally, len(r.clients))
	known, _ := rules.LoadOrStore(r.Name, r)
	return known.(*rule), nil
}

// A hit is a request that a rule has selected.
type hit struct {
	rule  *rule
	tally *tally
}

// done records that the fault has taken effect.
func (h *hit) done() {
	h.rule.lock.Lock()
	defer h.rule.lock.Unlock()
	h.tally.Done++
}

// cancel records that the fault cannot take effect, so that the rule selects another request.
func (h *hit) cancel() {
	h.rule.lock.Lock()
	defer h.rule.lock.Unlock()
	if h.tally.Matched--; h.tally.Matched == 0 {
		h.tally.First = nil
	}
}

// take counts a request. It returns nil if the rule does not select it.
func (r *rule) take(q request) *hit {
	if r.spared.MatchString(q.client) {
		return nil
	}
	r.lock.Lock()
	defer r.lock.Unlock()
	for index, client := range r.clients {
		t := &r.tallies[index]
		if (r.Times > 0 && t.Matched >= r.Times) || !client.MatchString(q.client) || !r.selects(q) {
			continue
		}
		t.Matched++
		if t.First == nil {
			t.First = &sample{q.api, q.version, q.client, time.Now().UnixMilli()}
		}
		return &hit{r, t}
	}
	if r.passed[q.client] == nil && len(r.passed) < maxPassedClients {
		r.passed[q.client] = map[int16]int{}
	}
	if byAPI := r.passed[q.client]; byAPI != nil {
		byAPI[q.api]++
	}
	return nil
}

func (r *rule) selects(q request) bool {
	isWanted := slices.Contains(r.APIs, q.api)
	for _, spellings := range r.Contains {
		isFound := false
		for _, each := range spellings {
			isFound = isFound || isWanted && bytes.Contains(q.rest, each)
		}
		isWanted = isFound
	}
	switch r.Do {
	case "lose-request", "delay-request":
		return isWanted
	case "old-answer":
		return isWanted && r.StoredAnswers[q.version] != nil
	case "error":
		return isWanted && q.expectsResponse() && r.ErrorCases[q.api].fits(q) && refuse(q, r.Error) != nil
	}
	return isWanted && q.expectsResponse()
}

func (r *rule) delay() time.Duration {
	return time.Duration(r.DelayMs) * time.Millisecond
}

func (r *rule) end() {
	r.endOnce.Do(func() { close(r.ended) })
}

func (r *rule) report() ([]byte, error) {
	r.lock.Lock()
	defer r.lock.Unlock()
	return json.Marshal(map[string]any{"tallies": r.tallies, "passed": r.passed})
}
