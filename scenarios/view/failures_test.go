package view

import (
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// deafNode is a node with a bug: after 1.2 s it ignores the operations that it is sent.
type deafNode struct{ sim.Process }

func (d deafNode) Step(now step.Now, in step.Input, out *step.Effects) {
	if p, ok := in.(*step.Packet); ok && now.Mono > 1200*time.Millisecond {
		if class := wire.Class(p.Bytes); class == wire.ClassPush || class == wire.ClassGossip {
			return
		}
	}
	d.Process.Step(now, in, out)
}

const deafHost = 3

// openFile runs a scenario's file with seed 1, and with some excuses off.
func openFile(path string, set scenarios.Settings, noExcuse ...string) (*Viewer, error) {
	text, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	s, err := scenarios.Parse(path, text)
	if err != nil {
		return nil, err
	}
	s.NoExcuse, set.Seed = noExcuse, 1
	return Open(path, func(set scenarios.Settings) (*scenarios.Outcome, error) { return scenarios.Run(s, set) }, set)
}

// shared returns a function that opens a run once for all tests.
func shared(open func() (*Viewer, error)) func(testing.TB) *Viewer {
	once := sync.OnceValues(open)
	return func(t testing.TB) *Viewer {
		t.Helper()
		v, err := once()
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
}

// deaf fails delivery and convergence, because one host has the bug of deafNode.
var deaf = shared(func() (*Viewer, error) {
	plant := func(h sim.HostID, s sim.Seat) sim.Seat {
		if honest := s.New; h == deafHost {
			s.New = func(life uint32) sim.Process { return deafNode{honest(life)} }
		}
		return s
	}
	return openFile("testdata/small.yaml", scenarios.Settings{Seat: plant})
})

// misdirected fails policy: a host refuses a valid operation, and the excuse for that is off.
var misdirected = shared(func() (*Viewer, error) {
	return openFile("../testdata/excuses/policy/misdirected.yaml", scenarios.Settings{}, "policy/misdirected")
})

// explained waits for an explanation.
func explained(t *testing.T, v *Viewer, checker string) explanationResponse {
	t.Helper()
	get(v, "/api/explanation", "checker", checker)
	v.explanations.running.Wait()
	return ask[explanationResponse](t, v, "/api/explanation", "checker", checker)
}

func (l linkedText) plain() string {
	var b strings.Builder
	for _, part := range l {
		b.WriteString(part.Text)
	}
	return b.String()
}

// firstOperation returns the id of the first operation that a text links to, or "".
func (l linkedText) firstOperation() string {
	for _, part := range l {
		if part.Op != "" {
			return part.Op
		}
	}
	return ""
}
