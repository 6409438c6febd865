package model

import (
	"bytes"
	"encoding/binary"
	"encoding/hex"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// OpSet is the operations that some honest hosts hold of one space. What follows from a set is computed once for all of them.
type OpSet struct {
	Space   *Space
	IDs     []byte // 32 bytes each, ascending
	Ops     []*Operation
	Members container.Bitset // by index in the space
	Invalid []InvalidOp      // what does not belong
	Authz   *AuthzResult
	Holders int // in the running snapshot

	Traced, Vetted bool // convergence, and policy, have looked at each of its operations

	states    []*ReferenceState
	TextEdits map[PropertyRef][]*Operation // of texts; nil until somebody watches one
	Missing   []*Operation                 // of what was due by the end
	heads     []byte
	void      []byte
}

// InvalidOp is an id of a set that cannot be admitted: its bytes, its signature, its causes or its author forbid it.
type InvalidOp struct {
	ID     decode.Key
	Op     *Operation // nil where the host cannot show its bytes
	Reason string     // a step.Refuse… reason; "missing" for no bytes, "gap" for a cause that is not in the set
	Detail string
}

func (s *OpSet) Size() int { return len(s.IDs) / 32 }

// ID returns the i-th id.
func (s *OpSet) ID(i int) decode.Key { return decode.Key(s.IDs[32*i:]) }

// Has looks an id up.
func (s *OpSet) Has(id decode.Key) bool {
	lo, hi := 0, s.Size()
	for lo < hi {
		mid := (lo + hi) / 2
		if bytes.Compare(s.IDs[32*mid:32*mid+32], id[:]) < 0 {
			lo = mid + 1
		} else {
			hi = mid
		}
	}
	return lo < s.Size() && s.ID(lo) == id
}

// Snapshot is what the honest hosts that are up hold of the spaces that they are interested in.
type Snapshot struct {
	At       time.Duration
	final    bool
	taken    bool
	Replicas []Replica // by host, then by space
	up       int
}

// Replica is one host's set of one space.
type Replica struct {
	Host   sim.HostID
	Space  *Space
	Set    *OpSet // nil where the host does not answer, or not with ids
	Schema uint8
}

// TakeSnapshot asks every honest host that is up for its sets, once an instant for all checkers.
func (b *History) TakeSnapshot(at time.Duration, v sim.View, final bool) *Snapshot {
	if b.snap.taken && b.snap.At == at && b.snap.final == final {
		return &b.snap
	}
	b.sets[1], b.sets[0] = b.sets[0], map[uint64][]*OpSet{}
	b.snap = Snapshot{At: at, final: final, taken: true, Replicas: b.snap.Replicas[:0]}
	for h := sim.HostID(1); int(h) <= v.Hosts(); h++ {
		t := b.Truth.Host(h)
		if !t.Honest || !v.Up(h) {
			continue
		}
		b.snap.up++
		for _, id := range t.Spaces {
			if s := b.SpaceByID[id]; s != nil {
				ids, ok := InspectSpace(v, h, step.InspectOps, s.ID)
				k := Replica{Host: h, Space: s, Schema: truth.SchemaIn(t, b.Lives[h])}
				if ok && len(ids)%32 == 0 {
					k.Set = b.intern(v, h, s, ids)
				}
				b.snap.Replicas = append(b.snap.Replicas, k)
			}
		}
	}
	return &b.snap
}

// InspectSpace asks a host about a space and strips the layout version.
func InspectSpace(v sim.View, h sim.HostID, query string, space decode.Key) ([]byte, bool) {
	a := v.Inspect(h, InspectQuery(query, space))
	if len(a) == 0 || a[0] != 1 {
		return nil, false
	}
	return a[1:], true
}

// intern finds the set with these ids, or makes it. The hash only sorts; equality is of the ids.
func (b *History) intern(v sim.View, h sim.HostID, s *Space, ids []byte) *OpSet {
	hash := uint64(s.Number)
	for i := 0; i+8 <= len(ids); i += 32 {
		hash = hash*0x9e3779b97f4a7c15 + binary.LittleEndian.Uint64(ids[i:])
	}
	for gen := range b.sets {
		for _, k := range b.sets[gen][hash] {
			if k.Space == s && bytes.Equal(k.IDs, ids) {
				if gen > 0 {
					k.Holders = 0
					b.sets[0][hash] = append(b.sets[0][hash], k)
				}
				k.Holders++
				return k
			}
		}
	}
	k := &OpSet{Space: s, IDs: bytes.Clone(ids), Holders: 1}
	b.sets[0][hash] = append(b.sets[0][hash], k)
	b.FillSet(v, h, k)
	return k
}

// FillSet opens the operations of a new set and finds what does not belong in it.
func (b *History) FillSet(v sim.View, h sim.HostID, k *OpSet) {
	s := k.Space
	var fresh []*Operation
	for i := range k.Size() {
		id := k.ID(i)
		o := b.Ops[id]
		if o == nil || o.RefuseReason == step.RefuseMalformed || o.RefuseReason == step.RefuseSignature {
			o = b.fetch(v, h, id)
		}
		if o == nil {
			k.Invalid = append(k.Invalid, InvalidOp{id, nil, "missing", "the host does not show bytes with this id"})
		} else if !o.Resolved {
			fresh = append(fresh, o)
		}
	}
	for _, o := range fresh {
		b.Resolve(o)
	}
	var rules container.Bitset
	for i := range k.Size() {
		o := b.Ops[k.ID(i)]
		switch {
		case o == nil:
		case o.RefuseReason != "":
			k.Invalid = append(k.Invalid, InvalidOp{o.ID, o, o.RefuseReason, o.RefuseDetail})
		case !o.Resolved:
			k.Invalid = append(k.Invalid, InvalidOp{o.ID, o, "gap", "a cause of it is not in the set"})
		case o.Space != s:
			k.Invalid = append(k.Invalid, InvalidOp{o.ID, o, step.RefuseSpace, "it belongs to another space"})
		default:
			b.unseal(o)
			if k.Ops = append(k.Ops, o); !o.Admitted {
				o.Admitted, o.AdmittedAt = true, b.snap.At
			}
			k.Members.Add(o.Index)
			if o.Rights != nil {
				rules.Add(o.Rights.Number)
			}
		}
	}
	for _, o := range k.Ops {
		for _, c := range o.Parents {
			if !k.Members.Has(c.Index) {
				k.Invalid = append(k.Invalid, InvalidOp{o.ID, o, "gap", "its cause " + c.String() + " is not in the set"})
			}
		}
	}
	k.Authz = s.Authorize(rules, s.Forks(k.Members)).over(k.Members)
}

// VoidIDs are the ids of the operations that take no effect, ascending.
func (k *OpSet) VoidIDs() []byte {
	if k.void == nil {
		k.void = []byte{}
		for _, o := range k.Ops {
			if k.Authz.IsVoid(o) {
				k.void = append(k.void, o.ID[:]...)
			}
		}
	}
	return k.void
}

// Frontier are the ids that no operation of the set names as a cause, ascending.
func (k *OpSet) Frontier() []byte {
	if k.heads == nil {
		named := make(container.Bitset, len(k.Members))
		for _, o := range k.Ops {
			for _, c := range o.Parents {
				named.Add(c.Index)
			}
		}
		k.heads = []byte{}
		for _, o := range k.Ops {
			if !named.Has(o.Index) {
				k.heads = append(k.heads, o.ID[:]...)
			}
		}
	}
	return k.heads
}

// InspectQuery is a query with an argument.
func InspectQuery(query string, arg decode.Key) string {
	return query + " " + hex.EncodeToString(arg[:])
}

// HonestUnion is everything that the honest hosts hold together, by space and index.
func (b *History) HonestUnion(s *Snapshot) []container.Bitset {
	all := make([]container.Bitset, len(b.Spaces))
	seen := map[*OpSet]bool{}
	for i := range s.Replicas {
		if k := &s.Replicas[i]; k.Set != nil && !seen[k.Set] {
			seen[k.Set] = true
			all[k.Space.Number] = all[k.Space.Number].Union(k.Set.Members)
		}
	}
	return all
}

// OpVolume is of operations.
type OpVolume struct{ Ops, Bytes int }

func (v *OpVolume) Add(o *Operation) { v.Ops++; v.Bytes += len(o.Bytes) }
