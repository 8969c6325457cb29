package main

import (
	"encoding/binary"
	"testing"
	"time"

	"github.com/Shopify/toxiproxy/v2/stream"
	"github.com/Shopify/toxiproxy/v2/toxics"
)

// Only a failing test waits this long.
const testTimeout = 10 * time.Second

type statefulToxic interface {
	toxics.Toxic
	toxics.StatefulToxic
}

// A pipe runs a toxic for one direction of a connection, like Toxiproxy does.
type pipe struct {
	t             testing.TB
	toxic         statefulToxic
	stub          *toxics.ToxicStub
	input, output chan *stream.StreamChunk
	stopped       chan struct{}
	received      []byte
}

func newPipe(t testing.TB, toxic statefulToxic) *pipe {
	p := &pipe{t: t, toxic: toxic, input: make(chan *stream.StreamChunk), output: make(chan *stream.StreamChunk, 1000)}
	p.stub = toxics.NewToxicStub(p.input, p.output)
	p.stub.State = toxic.NewState()
	p.start()
	t.Cleanup(p.interrupt)
	return p
}

func (p *pipe) start() {
	stopped := make(chan struct{})
	p.stopped = stopped
	go func() {
		defer close(stopped)
		p.toxic.Pipe(p.stub)
	}()
}

// interrupt returns when the toxic has handled its input so far, and has stopped.
func (p *pipe) interrupt() {
	select {
	case p.stub.Interrupt <- struct{}{}:
		<-p.stopped
	case <-p.stopped:
	case <-time.After(testTimeout):
		p.t.Fatal("the toxic cannot be interrupted")
	}
}

func (p *pipe) heal() {
	p.interrupt()
	p.toxic.(toxics.CleanupToxic).Cleanup(p.stub)
}

func (p *pipe) write(chunks ...[]byte) {
	p.t.Helper()
	for _, data := range chunks {
		select {
		case p.input <- &stream.StreamChunk{Data: data}:
		case <-p.stopped:
		case <-time.After(testTimeout):
			p.t.Fatal("the toxic does not read")
		}
	}
}

// receive returns false if the toxic has closed the connection.
func (p *pipe) receive() bool {
	p.t.Helper()
	select {
	case chunk := <-p.output:
		if chunk != nil {
			p.received = append(p.received, chunk.Data...)
		}
		return chunk != nil
	case <-time.After(testTimeout):
		p.t.Fatalf("the toxic sent nothing after %x", p.received)
		return false
	}
}

func (p *pipe) read(count int) []byte {
	p.t.Helper()
	for len(p.received) < count {
		if !p.receive() {
			p.t.Fatalf("the connection was closed after %x", p.received)
		}
	}
	data := p.received[:count]
	p.received = p.received[count:]
	return data
}

func (p *pipe) expect(data []byte) {
	p.t.Helper()
	expectBytes(p.t, p.read(len(data)), data)
}

func (p *pipe) expectClosed() {
	p.t.Helper()
	for p.receive() {
	}
	expectBytes(p.t, p.received, nil)
}

// expectSilence also shows that the toxic keeps its state when Toxiproxy restarts it.
func (p *pipe) expectSilence() {
	p.t.Helper()
	p.interrupt()
	if p.stub.Closed() || len(p.output) > 0 || len(p.received) > 0 {
		p.t.Fatalf("closed: %t, chunks: %d, bytes: %x", p.stub.Closed(), len(p.output), p.received)
	}
	p.start()
}

// expectMarked reads a request that differs only in its correlation id, and returns that id.
func (p *pipe) expectMarked(frame []byte) uint32 {
	p.t.Helper()
	got := p.read(len(frame))
	expectBytes(p.t, got[:8], frame[:8])
	expectBytes(p.t, got[12:], frame[12:])
	if got[8] != idPrefix {
		p.t.Fatalf("%x is not marked", got)
	}
	return binary.BigEndian.Uint32(got[8:])
}

func connect(t *testing.T, settings string) (r *rule, requests, responses *pipe) {
	r = newRule(t, settings)
	return r, newPipe(t, &requestToxic{r}), newPipe(t, &responseToxic{})
}

var (
	selected    = requestFrame(heartbeat, 1, 7, "app", []byte("group"))
	unselected  = requestFrame(fetch, 11, 8, "app", []byte("topic"))
	apiVersions = classic(blob(classic(int16(18), int16(0), int32(0), nullText{})))
)

func join(first, second []byte) []byte { return classic(raw(first), raw(second)) }

func TestFindsARequestThatArrivesByteByByte(t *testing.T) {
	_, requests, _ := connect(t, `"do": "lose-answer"`)
	requests.write(unselected)
	for index := range selected {
		requests.write(selected[index : index+1])
	}
	requests.expect(unselected)
	requests.expectMarked(selected)
}

func TestFindsRequestsAfterStartingInTheMiddleOfOne(t *testing.T) {
	_, requests, _ := connect(t, `"do": "lose-answer"`)
	requests.write([]byte{0, 0}, []byte("the end of a long request"), selected)
	requests.expect([]byte("\x00\x00the end of a long request"))
	requests.expectMarked(selected)
}

func TestPassesOnWhatIsNotARequest(t *testing.T) {
	for name, data := range notRequests {
		t.Run(name, func(t *testing.T) {
			_, requests, responses := connect(t, `"do": "lose-request"`)
			for _, each := range [][]byte{data, unselected, data} {
				requests.write(each)
				requests.expect(each)
				responses.write(each)
				responses.expect(each)
			}
		})
	}
}

func TestATruncatedRequestTakesNoMemoryAndEndsWithItsConnection(t *testing.T) {
	_, requests, _ := connect(t, `"do": "lose-request"`)
	allocated := allocatedBy(func() {
		requests.write(header(100<<20, heartbeat, 1, 0))
		requests.expectSilence()
	})
	if allocated > 1<<20 {
		t.Errorf("allocated %d bytes", allocated)
	}
	close(requests.input)
	requests.expectClosed()
}

func TestHealingPassesOnATruncatedRequest(t *testing.T) {
	_, requests, _ := connect(t, `"do": "lose-request"`)
	requests.write(selected[:16])
	requests.heal()
	requests.expect(selected[:16])
}

func TestALostRequestClosesTheConnection(t *testing.T) {
	r, requests, _ := connect(t, `"do": "lose-request"`)
	requests.write(unselected, join(selected, unselected))
	requests.expect(unselected)
	requests.expectClosed()
	expectTally(t, r, 1, 1)
}

func TestALostRequestHangsUntilTheFaultIsHealed(t *testing.T) {
	_, requests, _ := connect(t, `"do": "lose-request", "hangs": true`)
	requests.write(join(selected, unselected), unselected)
	requests.expectSilence()
	requests.heal()
	requests.expectClosed()
}

func TestADelayedRequestKeepsItsPlaceAndOutlivesItsClient(t *testing.T) {
	r, requests, _ := connect(t, `"do": "delay-request", "delayMs": 30`)
	start := time.Now()
	requests.write(join(selected, unselected))
	close(requests.input)
	requests.expect(join(selected, unselected))
	if waited := time.Since(start); waited < 30*time.Millisecond {
		t.Errorf("arrived after %v", waited)
	}
	requests.expectClosed()
	expectTally(t, r, 1, 1)
}

func TestHealingReleasesADelayedRequest(t *testing.T) {
	_, requests, _ := connect(t, `"do": "delay-request", "delayMs": 600000`)
	requests.write(join(selected, unselected))
	requests.expectSilence()
	requests.heal()
	requests.expect(join(selected, unselected))
}

func TestTheClientGetsOneResponseToARepeatedRequest(t *testing.T) {
	r, requests, responses := connect(t, `"do": "repeat-request", "delayMs": 1`)
	requests.write(join(selected, unselected))
	close(requests.input)
	requests.expect(join(selected, unselected))
	toCopy := responseFrame(requests.expectMarked(selected), "to the copy")
	requests.expectClosed()
	responses.write(join(responseFrame(7, "first"), toCopy[:10]), join(toCopy[10:], responseFrame(9, "next")))
	responses.expect(join(responseFrame(7, "first"), responseFrame(9, "next")))
	expectTally(t, r, 1, 1)
}

func TestTheCopyOfARequestWaitsWhileOthersPass(t *testing.T) {
	r, requests, _ := connect(t, `"do": "repeat-request", "delayMs": 600000`)
	requests.write(selected, unselected)
	requests.expect(join(selected, unselected))
	time.Sleep(20 * time.Millisecond)
	requests.expectSilence()
	expectTally(t, r, 1, 0)
}

func TestRecognizesAResponseAsSoonAsItsHeaderHasArrived(t *testing.T) {
	_, requests, responses := connect(t, `"do": "delay-answer"`)
	requests.write(selected)
	response := responseFrame(requests.expectMarked(selected), "body")
	responses.write(response[:8], response[8:])
	responses.expect(responseFrame(7, "body"))
}

func TestReplacesAResponseAndKeepsTheRequestFromTheBroker(t *testing.T) {
	for settings, content := range map[string]string{
		`"do": "error", "error": 27`:                         "\x00\x00\x00\x00\x00\x1b",
		`"do": "old-answer", "storedAnswers": {"1": "b2xk"}`: "old",
	} {
		r, requests, responses := connect(t, settings)
		requests.write(selected)
		id := requests.expectMarked(apiVersions)
		expectTally(t, r, 1, 0)
		responses.write(join(responseFrame(id, "versions"), responseFrame(8, "next")))
		responses.expect(join(responseFrame(7, content), responseFrame(8, "next")))
		expectTally(t, r, 1, 1)
	}
}

func TestALostResponseClosesTheConnection(t *testing.T) {
	r, requests, responses := connect(t, `"do": "lose-answer"`)
	requests.write(selected)
	id := requests.expectMarked(selected)
	expectTally(t, r, 1, 0)
	responses.write(join(responseFrame(6, "earlier"), responseFrame(id, "lost")))
	responses.expect(responseFrame(6, "earlier"))
	responses.expectClosed()
	expectTally(t, r, 1, 1)
}

func TestALostResponseHangsUntilTheFaultIsHealed(t *testing.T) {
	_, requests, responses := connect(t, `"do": "lose-answer", "hangs": true`)
	requests.write(selected)
	responses.write(responseFrame(requests.expectMarked(selected), "lost"), responseFrame(8, "next"))
	responses.expectSilence()
	requests.heal()
	responses.expectClosed()
}

func TestADelayedResponseGetsItsCorrelationIDBack(t *testing.T) {
	r, requests, responses := connect(t, `"do": "delay-answer", "delayMs": 30`)
	requests.write(selected)
	start := time.Now()
	responses.write(responseFrame(requests.expectMarked(selected), "late"), responseFrame(8, "next"))
	responses.expect(join(responseFrame(7, "late"), responseFrame(8, "next")))
	if waited := time.Since(start); waited < 30*time.Millisecond {
		t.Errorf("arrived after %v", waited)
	}
	expectTally(t, r, 1, 1)
}

func TestHealingReleasesADelayedResponse(t *testing.T) {
	_, requests, responses := connect(t, `"do": "delay-answer", "delayMs": 600000`)
	requests.write(selected)
	responses.write(responseFrame(requests.expectMarked(selected), "late"))
	responses.expectSilence()
	requests.heal()
	responses.expect(responseFrame(7, "late"))
}

func TestIgnoresACorrelationIDAfterAnInvalidSize(t *testing.T) {
	_, requests, responses := connect(t, `"do": "error"`)
	requests.write(selected)
	id := requests.expectMarked(apiVersions)
	for _, size := range []int32{-1, 3, 100<<20 + 1} {
		responses.write(classic(size, id))
		responses.expect(classic(size, id))
	}
}

func TestASecondFaultLeavesAMarkedRequestAlone(t *testing.T) {
	_, first, _ := connect(t, `"do": "lose-answer"`)
	_, second, _ := connect(t, `"do": "lose-request"`)
	first.write(selected)
	marked := first.read(len(selected))
	second.write(marked)
	second.expect(marked)
}
