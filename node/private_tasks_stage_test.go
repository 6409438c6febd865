package node

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"testing"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// taskReply holds the fields of any reply about a private task.
type taskReply struct {
	Task, Output         []byte
	State, Checked, Code string
	Why                  string
	Revised              bool
}

// taskMessage holds the fields of a task frame that the tests look at.
type taskMessage struct {
	Type, Reason string
	Offset       int
}

// taskStage has a requester, a validator and some workers. Its only kernel, "mix", changes the start of its input.
type taskStage struct {
	*stage
	requester, validator *peer
	workers              []*peer
	serial               uint64

	replies map[uint64][]taskReply
	runs    map[*peer]int
	notes   map[string]int // of the requester, by text
	cheats  func(*peer, []byte) bool
	fails   func(*peer, []byte) bool
	onFrame func(*peer, taskMessage) (drop bool)
	parked  []flight // results of jobs, while paused
	paused  bool
}

func mix(input []byte) []byte {
	out, sum := bytes.Clone(input), sha256.Sum256(input)
	copy(out, sum[:])
	return out
}

// newTaskStage returns a stage of the first node release that has private tasks.
func newTaskStage(t testing.TB, workers int) *taskStage { return newTaskStageOf(t, 3, workers) }

func newTaskStageOf(t testing.TB, release uint8, workers int) *taskStage {
	founders := []string{"val:owner", "req:member"}
	for i := range workers {
		founders = append(founders, fmt.Sprintf("w%d:member", i))
	}
	g := &taskStage{stage: newStage(t, founders...), replies: map[uint64][]taskReply{}, runs: map[*peer]int{}, notes: map[string]int{}, serial: 10}
	g.intercept = g.onEffect
	join := func(name, profile string, contacts ...string) *peer {
		p := g.add(name, release, contacts...)
		p.cfg.Self, p.cfg.Profile = p.addr, profile
		p.cfg.Kernels = map[string]step.KernelInfo{
			"mix":   {Kind: step.KindKernel, Compare: step.CompareExact, Iterable: true},
			"embed": {Kind: step.KindInference, Compare: step.CompareTolerance, Tolerance: 0.01},
		}
		p.boot()
		p.signIn(name)
		g.settle()
		if profile != "" {
			g.do(p, "consent", map[string]any{"on": true})
			g.do(p, "set_terms", map[string]any{"validator": name == "val"})
		}
		return p
	}
	g.validator, g.requester = join("val", "laptop"), join("req", "", "val")
	for i := range workers {
		g.workers = append(g.workers, join(fmt.Sprintf("w%d", i), "laptop", "val"))
	}
	g.tick(2 * time.Second)
	return g
}

func (g *taskStage) onEffect(p *peer, e step.Effect) bool {
	switch e := e.(type) {
	case *step.Run:
		g.runs[p]++
		out := mix(e.Input)
		if g.cheats != nil && g.cheats(p, e.Input) {
			out[0]++
		}
		done := &step.JobDone{ID: e.ID, Out: out}
		if g.fails != nil && g.fails(p, e.Input) {
			done = &step.JobDone{ID: e.ID, Err: "the job has failed"}
		}
		if f := (flight{p, p.life, done}); g.paused {
			g.parked = append(g.parked, f)
		} else {
			g.flights = append(g.flights, f)
		}
	case *step.Reply:
		var r taskReply
		if err := cbor.Unmarshal(e.Body, &r); err != nil {
			g.t.Fatal(err)
		}
		g.replies[e.Request] = append(g.replies[e.Request], r)
	case *step.Note:
		if e.Kind == step.NoteTask && p == g.requester {
			g.notes[e.Text]++
		}
	case *step.Send:
		if g.onFrame == nil || wire.Class(e.Bytes) != wire.ClassTask {
			return false
		}
		var m taskMessage
		f, err := wire.Decode(wire.V3, e.Bytes, new(wire.Holder))
		if err != nil || cbor.Unmarshal(f.(*wire.Task).Body, &m) != nil {
			g.t.Fatalf("%s sent a malformed task frame", p.name)
		}
		return g.onFrame(p, m)
	default:
		return false
	}
	return true
}

// resume delivers the results of the jobs that ran while the stage was paused.
func (g *taskStage) resume() {
	g.flights, g.parked, g.paused = append(g.flights, g.parked...), nil, false
	g.settle()
}

// do sends a request, and returns its id.
func (g *taskStage) do(p *peer, request string, fields map[string]any) uint64 {
	g.serial++
	p.ask(g.serial, request, fields)
	g.settle()
	return g.serial
}

// run submits a task. fields are pairs of name and value.
func (g *taskStage) run(input []byte, fields ...any) uint64 {
	m := map[string]any{"name": "mix", "input": input}
	for i := 0; i < len(fields); i += 2 {
		m[fields[i].(string)] = fields[i+1]
	}
	return g.do(g.requester, "run_task", m)
}

func (g *taskStage) last(request uint64) taskReply {
	g.t.Helper()
	all := g.replies[request]
	if len(all) == 0 {
		g.t.Fatalf("request %d has no reply", request)
	}
	return all[len(all)-1]
}

func (g *taskStage) wantOutput(request uint64, want []byte) {
	g.t.Helper()
	if r := g.last(request); r.State != "done" || !bytes.Equal(r.Output, want) {
		g.t.Fatalf("the task is %q %s with output %.8x, want %.8x", r.State, r.Why, r.Output, want)
	}
}

func (g *taskStage) wantDenial(request uint64, code step.DenialCode) {
	g.t.Helper()
	if r := g.last(request); r.Code != string(code) {
		g.t.Fatalf("the last reply has state %q and code %q (%s), want code %q", r.State, r.Code, r.Why, code)
	}
}

func (g *taskStage) restart(p *peer) {
	p.crash()
	g.settle()
	p.boot()
	p.signIn(p.name)
	g.settle()
}

// cutLinks resets all connections of a peer.
func (g *taskStage) cutLinks(p *peer) {
	for c := step.Conn(1); c < p.next; c++ {
		if e, ok := p.conns[c]; ok {
			delete(p.conns, c)
			delete(e.peer.conns, e.conn)
			g.fly(p, &step.ConnDown{Conn: c, Reason: step.Reset})
			g.fly(e.peer, &step.ConnDown{Conn: e.conn, Reason: step.Reset})
		}
	}
	g.settle()
}
