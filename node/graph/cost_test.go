package graph

import (
	"bytes"
	"fmt"
	"runtime"
	"slices"
	"testing"

	"github.com/fxamacker/cbor/v2"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// chat generates a day of a space: messages in channels, some edited or with reactions, and a shared text.
func chat(n int) []signed {
	authors := make([]*author, 20)
	for i := range authors {
		authors[i] = newAuthor(i + 1)
	}
	var ops []signed
	clock := uint64(0)
	write := func(i int, ms ...op.Mutation) op.ID {
		a := authors[i%len(authors)]
		a.clock, a.graph = clock, New(func(*op.Operation) bool { return false })
		s := a.write(op.SendMessage, ms...)
		clock++
		ops = append(ops, s)
		return s.op.ID
	}
	value := func(s string) cbor.RawMessage { return appendText(nil, s) }
	channel := op.ElementOf(write(0, op.Mutation{Code: op.CreateNode, Type: "channel"}, op.Mutation{Code: op.CreateNode, Type: "doc"}), 0)
	doc := channel
	doc[32] = 1
	last, anchor := channel, op.Anchor{Nil: true}
	for i := 1; i < n; i++ {
		switch i % 10 {
		case 1:
			write(i, op.Mutation{Code: op.Register, Element: last, Prop: "text", Value: value("as it was meant")})
		case 2:
			write(i, op.Mutation{Code: op.SetAdd, Element: last, Prop: "reactions", Value: value("+1")})
		case 3, 4:
			id := write(i, op.Mutation{Code: op.Text, Element: doc, Prop: "body", Edits: []op.TextEdit{{Insert: true, Left: anchor, Right: op.Anchor{Nil: true}, Text: "word ", N: 5}}})
			anchor = op.Anchor{Op: id, Offset: 4}
		default:
			last = op.ElementOf(write(i,
				op.Mutation{Code: op.CreateNode, Type: "message"},
				op.Mutation{Code: op.CreateRelation, Type: "in", From: op.Own(0), To: channel},
				op.Mutation{Code: op.Register, Element: op.Own(0), Prop: "text", Value: value(fmt.Sprint("message number ", i, " of many"))}), 0)
		}
	}
	return ops
}

// TestCost checks the per-operation cost of a thousand nodes in one process, beyond the operation itself.
func TestCost(t *testing.T) {
	const nodes, n = 100, 1000
	ops := chat(n)
	heap := func() uint64 {
		runtime.GC()
		var m runtime.MemStats
		runtime.ReadMemStats(&m)
		return m.HeapAlloc
	}
	before := heap()
	graphs := make([]*Graph, nodes)
	for i := range graphs {
		graphs[i] = New(all)
		for _, s := range ops {
			graphs[i].Apply(s.op, s.author, false)
		}
		graphs[i].Drain()
	}
	each := (heap() - before) / (nodes * n)
	for _, g := range graphs {
		g.State()
	}
	with := (heap() - before) / (nodes * n)
	t.Logf("%d B an operation, %d B with the canonical state of %d B", each, with, len(graphs[0].State()))
	if each > 500 {
		t.Errorf("%d B an operation, want at most 500", each)
	}
	runtime.KeepAlive(graphs)
}

// countingLog counts how often a graph reads an operation.
type countingLog struct {
	ownLog
	reads int
}

func (l *countingLog) Op(number uint32) *op.Operation {
	l.reads++
	return l.ownLog.Op(number)
}

// TestLateOperationsCostTheSame applies operations that are slightly out of order. The work for each must not grow with
// the size of the graph.
func TestLateOperationsCostTheSame(t *testing.T) {
	reads := func(n int) float64 {
		ops, log := chat(n), new(countingLog)
		for batch := range slices.Chunk(ops[1:], 4) {
			slices.Reverse(batch)
		}
		numbering, g := Over(&log.ownLog, all), Over(log, all)
		for _, s := range ops {
			numbering.number(s.op)
			g.Apply(s.op, s.author, false)
		}
		return float64(log.reads) / float64(n)
	}
	if few, many := reads(200), reads(2000); many > 1.05*few {
		t.Errorf("an operation costs %.1f reads, and %.1f in a graph of ten times the size", few, many)
	}
}

// TestInspectAllocations checks that encoding the index allocates nothing for each element.
func TestInspectAllocations(t *testing.T) {
	g := New(all)
	for _, s := range chat(500) {
		g.Apply(s.op, s.author, false)
	}
	if n := testing.AllocsPerRun(1, func() { g.AppendIndex(nil) }); n > 30 {
		t.Errorf("%v allocations for the index of %d elements", n, g.visible)
	}
}

// TestInspectUsingScratch inspects replicas with equal states through one buffer. All but the first must allocate far less
// than a state, no result may change when the buffer is reused, and a concealed graph must not write to it.
func TestInspectUsingScratch(t *testing.T) {
	ops := chat(500)
	replica := func() *Graph {
		g := New(all)
		for _, s := range ops[:len(ops)-1] {
			g.Apply(s.op, s.author, false)
		}
		g.Inspect()
		g.Apply(ops[len(ops)-1].op, ops[len(ops)-1].author, false)
		return g
	}
	var scratch []byte
	first, second, concealed := replica().InspectUsing(&scratch), replica(), replica()
	want := bytes.Clone(first)
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	got := second.InspectUsing(&scratch)
	runtime.ReadMemStats(&after)
	if n := after.TotalAlloc - before.TotalAlloc; n > uint64(len(want)/4) {
		t.Errorf("%d B allocated for a state of %d B that another replica has", n, len(want))
	}
	clear(scratch)
	concealed.Conceal()
	for i, state := range [][]byte{first, got, concealed.InspectUsing(&scratch)} {
		if !bytes.Equal(state, want) {
			t.Errorf("state %d differs", i)
		}
	}
	if bytes.Count(scratch, []byte{0}) != len(scratch) {
		t.Error("a concealed graph wrote to the buffer")
	}
}

func BenchmarkApply(b *testing.B) {
	ops := chat(1000)
	b.ReportAllocs()
	for b.Loop() {
		g := New(all)
		for _, s := range ops {
			g.Apply(s.op, s.author, false)
		}
	}
	b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N*len(ops)), "ns/op-applied")
}

func BenchmarkState(b *testing.B) {
	ops := chat(1000)
	g := New(all)
	for _, s := range ops {
		g.Apply(s.op, s.author, false)
	}
	g.State()
	b.Run("one changed", func(b *testing.B) {
		for b.Loop() {
			g.touch(g.byType[0][0])
			g.State()
		}
	})
	b.Run("all changed", func(b *testing.B) {
		for b.Loop() {
			for e := range g.elements() {
				g.touch(e)
			}
			g.State()
		}
	})
}
