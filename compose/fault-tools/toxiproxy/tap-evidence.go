// The events of src/model/cluster/wire.ts, with numbers for APIs, errors and the brokers that a response names. Equal
// observations become one event until kafka-chaos takes them.
package main

import (
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"
)

const (
	// Between two takes. More events are a gap.
	maxEvents = 2000
	// Further client ids count as one client, because some services invent an id for each connection.
	maxClients   = 100
	otherClients = "(further clients)"
	maxTopics    = 100
	// Further groups replace the last one, because some services invent a group at each start.
	maxGroupsOfClient = 10
)

type event map[string]any

func (e event) add(field string) {
	count, _ := e[field].(int)
	e[field] = count + 1
}

// A partition, or the key of a coordinator.
type source struct {
	name      string
	partition int32
}

// In the place of a partition.
const ofGroup, ofTransaction = -1, -2

func (s source) String() string {
	switch s.partition {
	case ofGroup:
		return "group"
	case ofTransaction:
		return "transaction"
	}
	return fmt.Sprintf("%s-%d", s.name, s.partition)
}

type eventKey struct {
	kind    string
	service string
	parts   [4]any
}

type fetchSession struct {
	broker string
	id     int32
}

type evidence struct {
	sync.Mutex
	began         time.Time
	events        map[eventKey]event
	hasGap        bool
	heldBytes     int
	parties       map[string]*party
	conversations map[*conversation]bool
	// It has an entry for each broker.
	isRefusing map[string]bool
	topicNames recent[[16]byte, string]
	sessions   recent[fetchSession, map[source]int64]
	producers  recent[int64, bool]
}

// A party is the tested service, which has no name, or another service of its Compose project.
type party struct {
	*evidence
	service    string
	open       map[string]int
	openWrites int
	// By client id: an entry for each of its groups. The first also has the settings that belong to no group.
	clients     map[string][]event
	generations recent[string, int32]
	told        recent[source, int32]
	// Name and version, by client id. Some libraries send them on only one of their connections.
	software recent[string, [2]string]
	// The sources that it reads or writes. Many clients ask for the leaders of all topics.
	used recent[source, bool]
}

func newEvidence() *evidence {
	e := &evidence{began: time.Now(), events: map[eventKey]event{}, parties: map[string]*party{}}
	e.conversations, e.isRefusing = map[*conversation]bool{}, map[string]bool{}
	e.getParty("")
	return e
}

func (e *evidence) getParty(service string) *party {
	if e.parties[service] == nil {
		e.parties[service] = &party{evidence: e, service: service, open: map[string]int{}, clients: map[string][]event{}}
	}
	return e.parties[service]
}

func (e *evidence) now() int64 { return int64(time.Since(e.began)) }

type batch struct {
	NowNs  int64   `json:"nowNs"`
	Events []event `json:"events"`
}

// take returns the events since the last call. A run calls it with the step "start" for a new service or "continue" for
// a running one, then with "poll", and at last with "end".
func (e *evidence) take(step string) batch {
	e.Lock()
	defer e.Unlock()
	if step == "start" || step == "continue" {
		e.events, e.hasGap = map[eventKey]event{}, false
		for _, p := range e.parties {
			p.beginRun(step == "start")
		}
	}
	for c := range e.conversations {
		e.hasGap = e.hasGap || c.isBlind
		if step == "end" {
			for _, q := range c.calls {
				c.noteCall(c.broker, q, stillOpen)
			}
		}
	}
	taken := []event{}
	for _, each := range e.events {
		taken = append(taken, each)
	}
	if e.hasGap {
		taken = append(taken, event{"kind": "wire-gap"})
	}
	e.events, e.hasGap = map[eventKey]event{}, false
	return batch{e.now(), taken}
}

func (p *party) beginRun(isNewService bool) {
	if isNewService {
		p.software, p.generations = recent[string, [2]string]{}, recent[string, int32]{}
		p.clients, p.told, p.used = map[string][]event{}, recent[source, int32]{}, recent[source, bool]{}
	}
	for id, entries := range p.clients {
		for index, client := range entries {
			p.note("wire-client", client, id, index)
		}
	}
	for broker := range p.isRefusing {
		if p.service == "" || p.open[broker] > 0 {
			p.noteConnections(broker)
		}
	}
}

// note sets fields of the event that the key identifies.
func (p *party) note(kind string, fields event, keyParts ...any) event {
	key := eventKey{kind: kind, service: p.service}
	copy(key.parts[:], keyParts)
	found := p.events[key]
	if found == nil {
		found = event{"kind": kind}
		if p.service != "" {
			found["isOther"], found["service"] = true, p.service
		}
		if len(p.events) < maxEvents {
			p.events[key] = found
		} else {
			p.hasGap = true
		}
	}
	maps.Copy(found, fields)
	return found
}

func (e *evidence) setRefusing(broker string, isRefusing bool) {
	e.Lock()
	defer e.Unlock()
	if before, isKnown := e.isRefusing[broker]; isKnown && before == isRefusing {
		return
	}
	e.isRefusing[broker] = isRefusing
	for _, p := range e.parties {
		p.noteConnections(broker)
	}
}

func (p *party) noteConnections(broker string) event {
	e := p.note("wire-connections", event{"broker": broker, "open": p.open[broker]}, broker)
	if e["opened"] == nil {
		e["opened"], e["failed"] = 0, 0
	}
	delete(e, "isRefusing")
	if p.isRefusing[broker] {
		e["isRefusing"] = true
	}
	return e
}

func (p *party) noteCall(broker string, q *call, how outcome) {
	toNs := p.now()
	e := p.note("wire-requests", event{"broker": broker, "api": q.api, "outcome": how}, broker, q.api, how)
	if e["count"] == nil || toNs-q.fromNs > e["toNs"].(int64)-e["fromNs"].(int64) {
		e["fromNs"], e["toNs"] = q.fromNs, toNs
	}
	e.add("count")
	for _, topic := range q.topics {
		topics, _ := e["topics"].([]string)
		e["topics"] = addTopic(topics, topic)
	}
	if isCommit := q.errors != nil; !isCommit {
		return
	}
	for s, offset := range q.offsets {
		own := how
		if code, isAnswered := q.errors[s]; isAnswered {
			own = code
		}
		commit := event{"group": q.group, "source": s.String(), "offset": offset, "outcome": own}
		commit["fromNs"], commit["toNs"], commit["openWrites"] = q.fromNs, toNs, q.openWrites
		if q.api == txnOffsetCommit {
			commit["isTransactional"] = true
		}
		p.note("wire-commit", commit, q.group, s, own, q.api)
	}
}

func addTopic(topics []string, topic string) []string {
	if len(topics) >= maxTopics || slices.Contains(topics, topic) {
		return topics
	}
	return append(topics, topic)
}

func (p *party) noteGeneration(group string, generation int32) {
	// With the newer protocols, the members reach an epoch one after the other.
	if known, _ := p.generations.get(group); generation > known {
		p.generations.set(group, generation)
		p.note("wire-generation", event{"group": group, "generation": generation, "atNs": p.now()}, group, generation)
	}
}

// A Fetch request names no group. findGroup returns "" unless its client id has joined exactly one.
func (p *party) findGroup(clientID string) (group string) {
	if entries := p.clients[clientID]; len(entries) == 1 {
		group, _ = entries[0]["group"].(string)
	}
	return group
}

func (p *party) noteFetch(s source, group string, offset, atNs int64) {
	e := p.note("wire-fetch", nil, s, group)
	if group != "" {
		e["group"] = group
	}
	if e["offset"] == nil || offset < e["offset"].(int64) {
		e["source"], e["offset"], e["atNs"] = s.String(), offset, atNs
	}
	if e["highest"] == nil || offset > e["highest"].(int64) {
		e["highest"] = offset
	}
}

func (p *party) tell(about source, broker int32) {
	before, isKnown := p.told.get(about)
	if broker < 0 || isKnown && before == broker {
		return
	}
	p.told.set(about, broker)
	if isUsed, _ := p.used.get(about); isUsed || about.partition < 0 {
		name := about.String()
		p.note("wire-told", event{"about": name, "broker": broker, "atNs": p.now()}, name, broker)
	}
}

func (p *party) noteClient(id string, facts event) {
	if p.clients[id] == nil && len(p.clients) >= maxClients {
		id = otherClients
	}
	index := slices.IndexFunc(p.clients[id], func(each event) bool {
		return facts["group"] == nil || each["group"] == nil || each["group"] == facts["group"]
	})
	if index < 0 && len(p.clients[id]) < maxGroupsOfClient {
		p.clients[id] = append(p.clients[id], event{"clientId": id})
	}
	if index < 0 {
		index = len(p.clients[id]) - 1
	}
	client := p.clients[id][index]
	for name, value := range facts {
		if known := client[name]; known == nil || replaces(name, known, value) {
			client[name] = value
			p.note("wire-client", client, id, index)
		}
	}
}

// Producers can share a client id, and then the weakest guarantee counts. Some libraries compute the timeout of each
// request from a deadline.
func replaces(name string, known, value any) bool {
	switch name {
	case "acks":
		// Without its sign, -1 is the highest value.
		return uint16(value.(int16)) < uint16(known.(int16))
	case "isIdempotent":
		return known == true && value == false
	case "fetchWaitMs", "produceTimeoutMs":
		return value.(int32) > known.(int32)
	}
	return known != value
}

// recent is a map that forgets the keys that have not been used for long.
type recent[K comparable, V any] struct{ young, old map[K]V }

const recentKeys = 10_000

func (r *recent[K, V]) set(key K, value V) {
	if r.young == nil || len(r.young) >= recentKeys {
		r.young, r.old = map[K]V{}, r.young
	}
	r.young[key] = value
}

func (r *recent[K, V]) get(key K) (V, bool) {
	value, isKnown := r.young[key]
	if !isKnown {
		if value, isKnown = r.old[key]; isKnown {
			r.set(key, value)
		}
	}
	return value, isKnown
}
