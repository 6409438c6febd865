package analysis

import (
	"cmp"
	"encoding/binary"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// legend is what the requester keeps in order to read a job's output. It is stored with the task, so that the result is that
// of the state at the request, also after a restart.
type legend struct {
	Kernel   string   `cbor:"kernel"`
	Vertices int      `cbor:"vertices"`
	Edges    int      `cbor:"edges"`
	Words    int      `cbor:"words"`  // of the output
	Offset   int      `cbor:"offset"` // of the word of vertex 0
	Depth    uint32   `cbor:"depth"`
	Limit    int      `cbor:"limit"`
	Listed   []vertex `cbor:"listed"` // in order of creation
}

type vertex struct {
	_       struct{} `cbor:",toarray"`
	Number  uint32
	Element op.Element
	Weight  uint32 // 0 if the question has no weights
}

// Result is the answer to a question.
type Result struct {
	Vertices int `cbor:"vertices"`
	Edges    int `cbor:"edges"`
	Count    int `cbor:"count"` // of the items, before the limit
	Items    any `cbor:"items"` // a list of reached, group or ranked
}

type reached struct {
	Element  op.Element `cbor:"element"`
	Distance uint32     `cbor:"distance"`
}

type group struct {
	Size     int          `cbor:"size"`
	Elements []op.Element `cbor:"elements"`
}

type ranked struct {
	Element  op.Element `cbor:"element"`
	Rank     uint32     `cbor:"rank"`
	Activity uint32     `cbor:"activity,omitempty"`
	Score    uint64     `cbor:"score,omitempty"`
}

// Read returns the result that a job's output stands for. It returns nil if the output has the wrong size, which only a
// Byzantine worker that was not checked can cause.
func Read(encodedLegend, output []byte) *Result {
	var l legend
	err := codec.Lenient.Decode(encodedLegend, &l)
	if err != nil || len(output) != 4*l.Words || l.Offset < 0 || l.Offset > len(output)/4 || l.Limit < 0 {
		return nil
	}
	output = output[4*l.Offset:]
	values := make([]uint32, len(l.Listed))
	for i, v := range l.Listed {
		if v.Number >= uint32(len(output)/4) {
			return nil
		}
		values[i] = binary.LittleEndian.Uint32(output[4*v.Number:])
	}
	switch l.Kernel {
	case Reach:
		return resultOf(&l, l.reached(values))
	case Components:
		return resultOf(&l, l.groups(values))
	}
	return resultOf(&l, l.ranked(values))
}

func resultOf[T any](l *legend, items []T) *Result {
	return &Result{Vertices: l.Vertices, Edges: l.Edges, Count: len(items), Items: append([]T{}, items[:min(len(items), l.Limit)]...)}
}

// reached lists the vertices other than the source that are within the depth, nearest first.
func (l *legend) reached(distances []uint32) (all []reached) {
	for i, distance := range distances {
		if 0 < distance && distance <= l.Depth {
			all = append(all, reached{l.Listed[i].Element, distance})
		}
	}
	slices.SortStableFunc(all, func(a, b reached) int { return cmp.Compare(a.Distance, b.Distance) })
	return all
}

// groups lists the vertices that have the same label, the largest group first.
func (l *legend) groups(labels []uint32) (all []group) {
	index := map[uint32]int{}
	for i, label := range labels {
		_, known := index[label]
		if !known {
			index[label] = len(all)
			all = append(all, group{})
		}
		g := &all[index[label]]
		g.Size++
		if g.Size <= l.Limit {
			g.Elements = append(g.Elements, l.Listed[i].Element)
		}
	}
	slices.SortStableFunc(all, func(a, b group) int { return cmp.Compare(b.Size, a.Size) })
	return all
}

// ranked lists the vertices by score if they have weights, and else by rank.
func (l *legend) ranked(ranks []uint32) (all []ranked) {
	for i, rank := range ranks {
		v := l.Listed[i]
		all = append(all, ranked{v.Element, rank, v.Weight, uint64(v.Weight) * uint64(rank)})
	}
	slices.SortStableFunc(all, func(a, b ranked) int { return cmp.Or(cmp.Compare(b.Score, a.Score), cmp.Compare(b.Rank, a.Rank)) })
	return all
}
