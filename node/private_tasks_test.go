package node

import (
	"bytes"
	"fmt"
	"math"
	"math/bits"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

func taskInput(n, size int) []byte { return append(fmt.Appendf(nil, "%08d", n), make([]byte, size)...) }

// Whichever step a worker gets wrong, the referee computes only that one, and the evidence convinces a third node.
func TestBisectionFindsEveryStep(t *testing.T) {
	for _, c := range []struct{ steps, size int }{{2, 8}, {5, 8}, {8, 8}, {3, 40 << 10}} {
		states := [][]byte{taskInput(0, c.size)}
		for range c.steps {
			states = append(states, mix(states[len(states)-1]))
		}
		for wrong := 1; wrong <= c.steps; wrong++ {
			g := newTaskStage(t, 2)
			g.cheats = func(p *peer, input []byte) bool { return p == g.workers[0] && bytes.Equal(input, states[wrong-1]) }
			g.wantOutput(g.run(states[0], "verify", "bisection", "steps", c.steps), states[c.steps])
			if rounds, most := g.notes[step.TaskRound], bits.Len(uint(c.steps-1))+2; rounds > most || g.runs[g.validator] != 1 {
				t.Errorf("step %d of %d: %d rounds and %d jobs of the referee, want at most %d and 1", wrong, c.steps, rounds, g.runs[g.validator], most)
			}

			g.tick(time.Second)
			before := g.runs[g.workers[0]]
			g.do(g.workers[1], "run_task", map[string]any{"name": "mix", "input": []byte("x"), "quorum": 1})
			if g.runs[g.workers[0]] != before {
				t.Errorf("step %d of %d: another requester still draws the convicted worker", wrong, c.steps)
			}
		}
	}
}

// A wrong result that was accepted unchecked is replaced when its worker is convicted, even after a restart.
func TestConvictionRevisitsOldResults(t *testing.T) {
	g := newTaskStage(t, 2)
	g.cheats = func(p *peer, _ []byte) bool { return p == g.workers[0] }
	var ids [][]byte
	wrong := 0
	for n := range 12 {
		r := g.last(g.run(taskInput(n, 0), "quorum", 1))
		if ids = append(ids, r.Task); !bytes.Equal(r.Output, mix(taskInput(n, 0))) {
			wrong++
		}
	}
	g.restart(g.requester)
	g.tick(2 * time.Second)
	g.wantOutput(g.run([]byte("caught"), "verify", "adaptive"), mix([]byte("caught")))
	revised := 0
	for n, id := range ids {
		status := g.do(g.requester, "task_status", map[string]any{"task": id})
		if g.wantOutput(status, mix(taskInput(n, 0))); g.last(status).Revised {
			revised++
		}
	}
	if wrong == 0 || revised != wrong {
		t.Errorf("%d results were wrong and %d were revised", wrong, revised)
	}
}

func TestLargeTransfersResume(t *testing.T) {
	const chunks = 20
	for _, broken := range []string{"input", "output"} {
		g := newTaskStage(t, 1)
		input, sent, lost := taskInput(0, chunks*16<<10-100), 0, false
		g.onFrame = func(_ *peer, m taskMessage) bool {
			if m.Type == broken {
				sent++
			}
			return !lost && sent > chunks/2
		}
		request := g.run(input, "quorum", 1)
		lost = true
		g.cutLinks(g.requester)
		g.tick(2 * time.Second)
		if g.wantOutput(request, mix(input)); sent <= chunks || sent > chunks+4 || g.runs[g.workers[0]] != 1 {
			t.Errorf("%s: %d chunks were sent for %d, and the job ran %d times", broken, sent, chunks, g.runs[g.workers[0]])
		}
	}
}

func TestTaskSurvivesItsRequesterAndItsWorker(t *testing.T) {
	g := newTaskStage(t, 1)
	g.paused = true
	id := g.last(g.run([]byte("input"), "quorum", 1)).Task
	g.restart(g.requester)
	g.tick(2 * time.Second)
	g.restart(g.workers[0])
	g.resume()
	status := g.do(g.requester, "task_status", map[string]any{"task": id})
	g.tick(3 * time.Second)
	g.wantOutput(status, mix([]byte("input")))

	g.requester.signIn("w0")
	g.wantDenial(g.do(g.requester, "task_status", map[string]any{"task": id}), step.DenyNotFound)
}

func TestTasksEnd(t *testing.T) {
	g := newTaskStage(t, 1)
	g.onFrame = func(p *peer, _ taskMessage) bool { return p != g.requester }
	late, retried, cancelled := g.run(nil, "deadline", 700), g.run(nil, "lease", 200, "retries", 0), g.run(nil)
	id := g.last(cancelled).Task
	if r := g.last(g.do(g.requester, "cancel_task", map[string]any{"task": id})); r.State != "cancelled" {
		t.Errorf("cancel_task replied %+v", r)
	}
	g.tick(700 * time.Millisecond)
	g.wantDenial(late, step.DenyDeadline)
	g.wantDenial(retried, step.DenyNoQuorum)
	g.wantDenial(cancelled, step.DenyCancelled)

	g.restart(g.requester)
	g.wantDenial(g.do(g.requester, "task_status", map[string]any{"task": id}), step.DenyCancelled)
	g.wantDenial(g.do(g.requester, "cancel_task", map[string]any{"task": id}), step.DenyNoChange)
	if g.notes[step.TaskResumed] != 0 {
		t.Error("a task that had ended was resumed")
	}
}

func TestTaskThatCannotBeSavedDoesNotRun(t *testing.T) {
	g := newTaskStage(t, 1)
	g.requester.held = true
	request := g.run(nil, "quorum", 1)
	for g.requester.disked(step.QuotaExceeded) {
	}
	g.tick(time.Second)
	if g.wantDenial(request, step.DenyStorage); g.runs[g.workers[0]] != 0 {
		t.Error("the task ran")
	}
}

func TestWorkerRunsByPriority(t *testing.T) {
	g := newTaskStage(t, 1)
	var order []byte
	g.paused, g.cheats = true, func(_ *peer, input []byte) bool { order = append(order, input[0]); return false }
	for _, priority := range []byte{1, 2, 9, 0, 5} {
		g.run([]byte{priority}, "quorum", 1, "priority", priority)
	}
	if g.resume(); !slices.Equal(order, []byte{1, 9, 5, 2, 0}) {
		t.Errorf("the jobs ran in the order %v", order)
	}
}

// Each limit keeps both sorts of task from running, also after a restart, until it is met.
func TestUserLimits(t *testing.T) {
	for name, c := range map[string]struct {
		terms map[string]any
		meet  func(*taskStage, *peer)
	}{
		"kinds":   {map[string]any{"kinds": []string{"inference"}}, func(g *taskStage, w *peer) { g.do(w, "set_terms", nil) }},
		"hours":   {map[string]any{"hours": []int{86000, 1}}, func(_ *taskStage, w *peer) { w.now.Wall += 86100 * time.Second }},
		"battery": {map[string]any{"battery": 50}, func(g *taskStage, w *peer) { g.do(w, "power_status", map[string]any{"battery": 50, "charging": false}) }},
	} {
		g := newTaskStage(t, 1)
		w := g.workers[0]
		g.do(w, "set_terms", c.terms)
		g.restart(w)
		g.do(w, "power_status", map[string]any{"battery": 49, "charging": false})
		g.tick(2 * time.Second)
		request := g.run([]byte("private"), "quorum", 1)
		g.do(g.requester, "submit_task", map[string]any{"kernel": "mix", "quorum": 2, "workers": 2})
		if g.tick(2 * time.Second); g.runs[w] != 0 {
			t.Errorf("%s: the worker ran %d jobs", name, g.runs[w])
		}
		c.meet(g, w)
		g.tick(6 * time.Second)
		if g.wantOutput(request, mix([]byte("private"))); g.runs[w] != 2 {
			t.Errorf("%s: once the limit was met, the worker ran %d jobs, want 2", name, g.runs[w])
		}
	}
}

func TestShareMakesAWorkerRest(t *testing.T) {
	g := newTaskStage(t, 1)
	w := g.workers[0]
	g.do(w, "set_terms", map[string]any{"share": 25})
	g.paused = true
	g.run([]byte("a"), "quorum", 1)
	g.run([]byte("b"), "quorum", 1)
	g.tick(time.Second)
	g.resume()
	if g.tick(2950 * time.Millisecond); g.runs[w] != 1 {
		t.Error("the worker rested for less than three times the length of its job")
	}
	if g.tick(50 * time.Millisecond); g.runs[w] != 2 {
		t.Error("the worker did not go on after its rest")
	}
}

func TestInvalidTaskRequestsNameTheField(t *testing.T) {
	g := newTaskStage(t, 0)
	for _, c := range []struct {
		field string
		value any
		more  []any
	}{
		{"name", "fetch", nil}, {"input", make([]byte, 8<<20+1), nil}, {"steps", 4097, nil}, {"steps", 2, []any{"name", "embed"}},
		{"verify", "vote", nil}, {"verify", "bisection", nil}, {"quorum", 17, nil}, {"quorum", 2, []any{"verify", "adaptive"}},
		{"audit", 100, nil}, {"audit", 1001, []any{"verify", "adaptive"}}, {"referee", "none", []any{"verify", "validator"}},
		{"compare", "exact", []any{"name", "embed"}}, {"tolerance", 0.001, []any{"name", "embed"}}, {"tolerance", 0.1, nil},
		{"tolerance", math.NaN(), []any{"name", "embed"}}, {"priority", 10, nil}, {"priority", -1, nil}, {"deadline", 86400001, nil},
		{"lease", 99, nil}, {"retries", 65, nil}, {"devices", make([]string, 17), nil},
	} {
		r := g.last(g.run(nil, append(c.more, c.field, c.value)...))
		if r.Code != string(step.DenyInvalid) || !strings.Contains(r.Why, c.field) {
			t.Errorf("%s: %.20v: the reply is %s %q", c.field, c.value, r.Code, r.Why)
		}
	}
	for _, terms := range []map[string]any{{"share": 0}, {"share": 101}, {"battery": 101}, {"hours": []int{5, 5}}, {"kinds": []string{}}, {"kinds": []string{"gpu"}}, {"shar": 5}} {
		g.wantDenial(g.do(g.validator, "set_terms", terms), step.DenyInvalid)
	}
}

// FuzzTaskMessage replaces one field of one message in a bisection with large states. No node may panic, and since
// signatures cannot be forged, nobody but the cheater may be convicted and no wrong output accepted.
func FuzzTaskMessage(f *testing.F) {
	fields := []string{"type", "job", "claim", "data", "hash", "size", "offset", "node", "step", "proof", "lease", "user", "reason"}
	for n := range uint8(24) {
		f.Add(n, n*5, []byte{n})
	}
	f.Fuzz(func(t *testing.T, nth, field uint8, value []byte) {
		if cbor.Wellformed(value) != nil {
			return
		}
		g := newTaskStage(t, 3)
		input := taskInput(0, 17<<10)
		g.cheats = func(p *peer, state []byte) bool { return p == g.workers[0] && bytes.Equal(state, mix(input)) }
		g.intercept = func(p *peer, e step.Effect) bool {
			if n, ok := e.(*step.Note); ok && n.Text == step.TaskConvicted && !bytes.Equal(n.Data, keyBytes("w0")) {
				t.Errorf("%s convicted an honest worker", p.name)
			}
			if send, ok := e.(*step.Send); ok && wire.Class(send.Bytes) == wire.ClassTask {
				if nth--; nth == math.MaxUint8 {
					send.Bytes = withField(t, send.Bytes, fields[int(field)%len(fields)], value)
				}
			}
			return g.onEffect(p, e)
		}
		request := g.run(input, "verify", "bisection", "steps", 4, "lease", 100)
		if g.tick(time.Second); g.last(request).State == "done" {
			g.wantOutput(request, mix(mix(mix(mix(input)))))
		}
	})
}

func withField(t *testing.T, frame []byte, field string, value cbor.RawMessage) []byte {
	f, err := wire.Decode(wire.V3, frame, new(wire.Holder))
	var m map[string]cbor.RawMessage
	if err != nil || cbor.Unmarshal(f.(*wire.Task).Body, &m) != nil {
		t.Fatal("a malformed task frame")
	}
	m[field] = value
	body := codec.Encode(m)
	if len(body) > wire.MaxTaskBody {
		return frame
	}
	return wire.Append(nil, wire.V3, &wire.Task{Space: f.(*wire.Task).Space, Body: body})
}
