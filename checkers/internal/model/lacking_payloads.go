package model

import (
	"bytes"
	"maps"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// A host may hold an operation without some of its payloads, before it has the proof of their erasure. So its state follows from
// what it says it lacks, and the finality checker compares that with what is erased.

// Lack names the payloads that a host's copy of an operation lacks.
type Lack struct {
	Op       decode.Key
	Payloads string // their indexes, ascending, a byte each
}

// Lacks is what a host has said of its copies, in order. It is never modified.
type Lacks []Lack

// LacksOf returns what a host has said since its boot.
func (b *History) LacksOf(h sim.HostID) Lacks { return slices.Clip(b.lacks[h]) }

// LacksPayloads reports whether a host has last said that its copy of an operation lacks any.
func (b *History) LacksPayloads(h sim.HostID, id decode.Key) bool {
	for _, x := range slices.Backward(b.lacks[h]) {
		if x.Op == id {
			return x.Payloads != ""
		}
	}
	return false
}

func (b *History) notePayloads(h sim.HostID, n *step.Note) {
	if b.lacks == nil {
		b.lacks = map[sim.HostID]Lacks{}
	}
	b.lacks[h] = append(b.lacks[h], Lack{n.Op, string(n.Data)})
}

// Among returns the last word on each of some operations, ascending by id. It leaves out those that lack nothing.
func (l Lacks) Among(has func(decode.Key) bool) Lacks {
	last := slices.Clone(l)
	slices.Reverse(last)
	slices.SortStableFunc(last, func(a, b Lack) int { return bytes.Compare(a.Op[:], b.Op[:]) })
	last = slices.CompactFunc(last, func(a, b Lack) bool { return a.Op == b.Op })
	return slices.DeleteFunc(last, func(x Lack) bool { return x.Payloads == "" || !has(x.Op) })
}

// Lacks returns what a host lacks that has dropped exactly the erased payloads, in the form of Among.
func (x *Erasures) Lacks() (all Lacks) {
	for _, id := range slices.SortedFunc(maps.Keys(x.Erased), comparePayloads) {
		if len(all) == 0 || all[len(all)-1].Op != decode.Key(id[:32]) {
			all = append(all, Lack{Op: decode.Key(id[:32])})
		}
		all[len(all)-1].Payloads += string(id[32:])
	}
	return all
}

// Exceed reports whether a host lacks a payload of some operations that is not among the erased ones.
func (l Lacks) Exceed(erased map[PayloadID]*Checkpoint, has func(decode.Key) bool) bool {
	for _, x := range l.Among(has) {
		for _, index := range []byte(x.Payloads) {
			if erased[PayloadID(append(x.Op[:], index))] == nil {
				return true
			}
		}
	}
	return false
}

// Of returns the indexes that an operation lacks. The list must be in the form of Among.
func (l Lacks) Of(id decode.Key) string {
	i, found := slices.BinarySearchFunc(l, id, func(x Lack, id decode.Key) int { return bytes.Compare(x.Op[:], id[:]) })
	if !found {
		return ""
	}
	return l[i].Payloads
}

// CopyOf returns an operation as the hosts of a set read it. If they lack payloads, that is another Operation, of which only the
// body may be used.
func (k *OpSet) CopyOf(o *Operation) *Operation {
	if len(o.Holes) == 0 {
		return o
	}
	lacking := k.Lacks.Of(o.ID)
	if lacking == "" {
		return o
	}
	if o.copies == nil {
		o.copies = map[string]*Operation{}
	}
	if o.copies[lacking] == nil {
		o.copies[lacking] = k.Space.history.without(o, lacking)
	}
	return o.copies[lacking]
}

func (b *History) without(o *Operation, lacking string) *Operation {
	var parts [][]byte
	_ = b.CBOR.Unmarshal(o.Bytes, &parts)
	skeleton, payloads := SplitBody(parts[1])
	if o.Sealed != nil {
		skeleton, payloads = o.Plaintext(), o.DecryptedPayloads(payloads)
	}
	for i := range payloads {
		if strings.IndexByte(lacking, byte(i)) >= 0 {
			payloads[i].Bytes = nil
		}
	}
	copied := *o
	copied.RawBody, _ = b.fillSkeleton(skeleton, payloads)
	copied.Reading, copied.lacking = nil, lacking
	return &copied
}
