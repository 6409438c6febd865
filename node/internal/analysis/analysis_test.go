package analysis

import (
	"errors"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// chain returns a path of n vertices.
func chain(n int) *Graph {
	g := &Graph{}
	for i := range n {
		g.Vertices = append(g.Vertices, op.Element{byte(i), byte(i >> 8), byte(i >> 16)})
		if i > 0 {
			g.AddEdge(i-1, i)
		}
	}
	return g
}

func TestLimits(t *testing.T) {
	dense := chain(2)
	for len(dense.From) < maxEdges {
		dense.AddEdge(0, 1)
	}
	for _, c := range []struct {
		name     string
		question Question
		denied   bool
	}{
		{"no vertex", Question{Graph: chain(0), Kernel: Components}, false},
		{"most vertices", Question{Graph: chain(MaxVertices), Kernel: Components}, false},
		{"one vertex more", Question{Graph: chain(MaxVertices + 1), Kernel: Components}, true},
		{"most edges", Question{Graph: dense, Kernel: Reach}, false},
		{"most edges, in both directions", Question{Graph: dense, Kernel: Reach, Direction: Both}, true},
	} {
		job, err := c.question.Job(false)
		denial, denied := errors.AsType[*step.Denial](err)
		if denied != c.denied || denied && denial.Code != step.DenyLimit {
			t.Errorf("%s: want a denial for the limit: %t, got %v", c.name, c.denied, err)
		}
		vertices := len(c.question.Vertices)
		result := Read(job.Legend, make([]byte, 4*max(vertices, 1)))
		if !denied && (result == nil || result.Vertices != vertices) {
			t.Errorf("%s: want a result about %d vertices, got %+v", c.name, vertices, result)
		}
	}
}

// FuzzRead gives Read what a Byzantine worker may return.
func FuzzRead(f *testing.F) {
	for _, kernel := range []string{Reach, Components, Ranks} {
		for _, stepwise := range []bool{false, true} {
			job, err := (&Question{Graph: chain(3), Kernel: kernel, Limit: 2}).Job(stepwise)
			if err != nil {
				f.Fatal(err)
			}
			f.Add(job.Legend, job.Input)
			f.Add(job.Legend, job.Input[:12])
			f.Add(job.Legend, job.Input[:11])
		}
	}
	f.Fuzz(func(t *testing.T, legend, output []byte) {
		result := Read(legend, output)
		if result != nil && len(output)%4 != 0 {
			t.Errorf("an output of %d bytes gave %+v", len(output), result)
		}
		codec.Encode(result)
	})
}
