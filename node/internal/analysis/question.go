package analysis

import (
	"cmp"
	"encoding/binary"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Schema is the schema of the first release that runs analyses.
const Schema = 5

// The compute kernels, whose inputs and outputs package gpu defines.
const (
	Reach      = "bfs.u32"
	Components = "components.u32"
	Ranks      = "pagerank.u32"
	rankStep   = "pagerank.step"
)

// The limits of those kernels.
const (
	MaxVertices = 1 << 17
	maxEdges    = 1 << 19
	MaxDepth    = 1024
	MaxRounds   = 64
)

const (
	defaultRounds = 20
	totalRank     = 1 << 30
)

// The directions in which Reach follows edges.
const (
	Out  = "out"
	In   = "in"
	Both = "both"
)

// Question is what a request asks about a graph.
type Question struct {
	*Graph
	Kernel string // Reach, Components or Ranks

	// Weights, unless nil, has the vertices that the result may list. Ranks orders them by weight times rank.
	Weights map[op.Element]uint32

	Source    op.Element // of Reach
	Direction string     // of Reach; "" means Out
	Depth     uint32     // of Reach; 0 means MaxDepth
	Rounds    uint32     // of Ranks; 0 means defaultRounds
	Limit     int        // of each list in the result
}

// Job is a question in the form in which a private task runs it.
type Job struct {
	Name   string
	Input  []byte
	Steps  uint32 // at least 1
	Legend []byte // for Result
}

// Job encodes the question. If stepwise is set, each round of Ranks is a step of its own, so that the job can be bisected.
func (q *Question) Job(stepwise bool) (Job, error) {
	from, to := q.directedEdges()
	if len(q.Vertices) > MaxVertices || len(from) > maxEdges {
		return Job{}, step.DenyLimit.Errorf("the graph has %d vertices and %d edges; the limits are %d and %d",
			len(q.Vertices), len(from), MaxVertices, maxEdges)
	}
	nodes := uint32(max(len(q.Vertices), 1)) // a kernel takes no empty graph
	header := []uint32{nodes, uint32(len(from))}
	job := Job{Name: q.Kernel, Steps: 1}
	l := legend{Kernel: q.Kernel, Vertices: len(q.Vertices), Edges: len(q.From), Limit: q.Limit, Words: int(nodes)}
	switch rounds := cmp.Or(q.Rounds, defaultRounds); {
	case q.Kernel == Reach:
		source := slices.Index(q.Vertices, q.Source)
		if source < 0 {
			return Job{}, step.DenyNotFound.Errorf("the element to start from is no vertex of the analysed graph")
		}
		l.Depth = cmp.Or(q.Depth, MaxDepth)
		header = append(header, uint32(source), l.Depth)
	case q.Kernel == Ranks && stepwise:
		job.Name = rankStep
		job.Steps = rounds
		header = append(header, 0) // the steps so far
		l.Offset = len(header)
		header = append(header, slices.Repeat([]uint32{totalRank / nodes}, int(nodes))...)
		l.Words = len(header) + 2*len(from)
	case q.Kernel == Ranks:
		header = append(header, rounds)
	}
	for _, word := range slices.Concat(header, from, to) {
		job.Input = binary.LittleEndian.AppendUint32(job.Input, word)
	}
	l.Listed = q.listed()
	job.Legend = codec.Encode(&l)
	return job, nil
}

func (q *Question) directedEdges() (from, to []uint32) {
	switch q.Direction {
	case In:
		return q.To, q.From
	case Both:
		return slices.Concat(q.From, q.To), slices.Concat(q.To, q.From)
	}
	return q.From, q.To
}

func (q *Question) listed() (all []vertex) {
	for i, e := range q.Vertices {
		weight, weighted := q.Weights[e]
		if weighted || q.Weights == nil {
			all = append(all, vertex{Number: uint32(i), Element: e, Weight: weight})
		}
	}
	return all
}
