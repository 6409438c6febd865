// Package model holds the history that all checkers share (operations, requests and snapshots of replicas) and the
// reference model that derives admission, rights and state from it, independently of the node.
package model

import (
	"math"
	"strings"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// History is what all checkers know together: the operations with what follows from them, the requests of persons, and who
// lost a disk. Every checker shows it every event; it takes each once. Operations are learned from the notes of their
// authors and, where no honest host signed them, from the first honest host that holds them.
type History struct {
	Truth       truth.Index
	CBOR        cbor.DecMode // of what one operation or request says
	WideCBOR    cbor.DecMode // of whole states and views, which hold many
	Spaces      []*Space     // as in the Truth
	SpaceByID   map[decode.Key]*Space
	Ops         map[decode.Key]*Operation
	packs       []openedPack // read lately
	PackReader  pack
	Identities  map[decode.Key]bool       // identities known before the run; true for those of honest hosts alone
	DeviceOwner map[decode.Key]decode.Key // of a device: the identity that certified it

	Seeds map[decode.Key]decode.Key // of identities

	HasByzantine bool // some host is not honest

	RequestByID        map[RequestID]*Request
	Requests           []*Request
	DiskLostAt         map[sim.HostID]time.Duration // when it was last found to have lost a disk with strict commits
	HasStrictCommits   map[sim.HostID]bool          // has strict commits on its disk
	CommitRefusedAt    map[sim.HostID]sim.Key       // when its disk last refused a commit
	DiskFullAt         map[sim.HostID]sim.Key       // when it last did for want of room
	SignedIn           map[sim.HostID]decode.Key    // whose identity the host has
	device             map[sim.HostID]decode.Key    // with which it signed what is on its disk
	Lives              map[sim.HostID]uint32
	DeviceChanges      []DeviceChange
	PlacementProposals []*PlacementProposal

	last        mark
	LastNotedOp *Operation // of which the last note told; nil if of none that is known
	snap        Snapshot
	sets        [2]map[uint64][]*OpSet // the sets of the running snapshot, and of the one before
	ReplyError  string                 // what is wrong with the reply that was seen last; empty if nothing is
}

// mark identifies the last event that the book took.
type mark struct {
	key   sim.Key
	index int
	kind  sim.Kinds
	host  sim.HostID
}

func NewHistory(t *truth.Truth) *History {
	b := &History{
		Truth: truth.Index{Truth: t}, CBOR: decode.NewDecMode(decode.MaxDepth+4, 1<<17), WideCBOR: decode.NewDecMode(64, math.MaxInt32), SpaceByID: map[decode.Key]*Space{}, Ops: map[decode.Key]*Operation{}, Identities: map[decode.Key]bool{},
		DeviceOwner: map[decode.Key]decode.Key{}, Seeds: map[decode.Key]decode.Key{}, RequestByID: map[RequestID]*Request{}, DiskLostAt: map[sim.HostID]time.Duration{}, HasStrictCommits: map[sim.HostID]bool{}, CommitRefusedAt: map[sim.HostID]sim.Key{}, DiskFullAt: map[sim.HostID]sim.Key{}, SignedIn: map[sim.HostID]decode.Key{}, device: map[sim.HostID]decode.Key{},
		Lives: map[sim.HostID]uint32{}, sets: [2]map[uint64][]*OpSet{{}, {}},
	}
	for i, s := range t.Spaces {
		sp := newSpace(s.ID, i)
		b.Spaces = append(b.Spaces, sp)
		b.SpaceByID[s.ID] = sp
		if g := b.Learn(s.Genesis); g != nil {
			sp.Genesis = g.ID
			b.Resolve(g)
			if g.Rights != nil {
				for _, who := range g.Rights.Named {
					b.Identities[who] = false
				}
			}
		}
	}
	for i := range t.Hosts {
		b.Identities[t.Hosts[i].Identity] = t.Hosts[i].Honest
		b.Seeds[t.Hosts[i].Identity] = t.Hosts[i].Seed
	}
	for i := range t.Hosts { // an identity that a liar has too is not honest
		if !t.Hosts[i].Honest {
			b.Identities[t.Hosts[i].Identity], b.HasByzantine = false, true
		}
	}
	delete(b.Identities, decode.Key{})
	return b
}

// WantedEvents are the events that the book must see, whoever shows them.
func (b *History) WantedEvents() sim.Kinds {
	return sim.OnNote | sim.OnRequest | sim.OnReply | sim.OnBoot | sim.OnCrash | sim.OnCommitted
}

// Record takes an event in, unless another checker has shown it already.
func (b *History) Record(e *sim.Event) {
	if m := &b.last; m.index == e.Index && m.key == e.Key && m.kind == e.Kind && m.host == e.Host {
		return
	}
	b.last = mark{e.Key, e.Index, e.Kind, e.Host}
	honest := b.Truth.Host(e.Host).Honest
	switch e.Kind {
	case sim.OnNote:
		switch n := e.Effect.(*step.Note); n.Kind {
		case step.NoteAuthored:
			b.authored(e, n, honest)
		case step.NoteSaved:
			if o := b.Ops[n.Op]; o != nil && o.Host == e.Host {
				b.device[e.Host] = o.Chain.Device
			}
		}
		b.LastNotedOp = b.Ops[e.Effect.(*step.Note).Op]
		b.places(e, e.Effect.(*step.Note))
	case sim.OnRequest:
		if honest {
			b.request(e, e.Input.(*step.Request))
		}
	case sim.OnReply:
		if honest {
			b.reply(e, e.Effect.(*step.Reply))
		}
	case sim.OnCommitted:
		if in := e.Input.(*step.Committed); in.Err != 0 {
			b.CommitRefusedAt[e.Host] = e.Key
			if in.Err == step.QuotaExceeded {
				b.DiskFullAt[e.Host] = e.Key
			}
		} else if in.Strict {
			b.HasStrictCommits[e.Host] = true
		}
	case sim.OnBoot:
		b.down(e.Host, e.Key.At)
		b.Lives[e.Host] = e.Life
		delete(b.SignedIn, e.Host)
		if in := e.Input.(*step.Boot); len(in.Disk) == 0 && b.HasStrictCommits[e.Host] {
			b.DiskLostAt[e.Host] = e.Key.At
			delete(b.HasStrictCommits, e.Host)
			delete(b.device, e.Host)
		}
	case sim.OnCrash:
		b.down(e.Host, e.Key.At)
	}
}

func (b *History) authored(e *sim.Event, n *step.Note, honest bool) {
	o := b.Learn(n.Data)
	if o == nil || !honest || o.Honest {
		return
	}
	o.Honest, o.Host, o.Life, o.At, o.Request, o.Signer = true, e.Host, e.Life, e.Key.At, uint64(n.N), b.SignedIn[e.Host]
	for _, id := range append([][]byte{o.Header.Prev}, o.Header.Deps...) {
		if cause := b.Ops[decode.ToKey(id)]; cause != nil && cause.Kind != "space.create" {
			o.KnownParents = append(o.KnownParents, cause)
		}
	}
	if was, ever := b.device[e.Host]; ever && was != o.Chain.Device && !b.Truth.DiskDamaged(e.Host, 0, e.Key.At) {
		b.DeviceChanges = append(b.DeviceChanges, DeviceChange{o, was})
	}
}

// MayHaveLostDisk tells whether a host may have lost what was on its disk at an instant.
func (b *History) MayHaveLostDisk(h sim.HostID, since time.Duration) bool {
	at, ever := b.DiskLostAt[h]
	return ever && at >= since || b.Truth.DiskDamaged(h, since, truth.Forever)
}

// Learn opens bytes, and keeps the operation unless a better copy is known.
func (b *History) Learn(raw []byte) *Operation {
	if len(raw) == 0 {
		return nil
	}
	return b.Adopt(b.OpenOp(raw))
}

// Adopt keeps an opened operation unless a better copy is known, and gives the one that is kept.
func (b *History) Adopt(o *Operation) *Operation {
	if o.ID == (decode.Key{}) {
		return nil
	}
	if known := b.Ops[o.ID]; known != nil && (known.RefuseReason == "" || o.RefuseReason != "") {
		return known
	}
	b.keep(o)
	return o
}

func (b *History) keep(o *Operation) {
	if o.Number = len(b.Ops); b.Ops[o.ID] != nil {
		o.Number = b.Ops[o.ID].Number
	}
	b.Ops[o.ID] = o
	b.decipher(o)
	if o.RefuseReason == "" && o.Header.Seq == 1 {
		b.DeviceOwner[o.Chain.Device] = decode.ToKey(o.Header.Identity)
	}
}

// DescribeOp tells an operation's kind and its author, as far as its signatures prove who that is.
func (b *History) DescribeOp(o *Operation) string {
	who, known := o.Author, o.Author != decode.Key{}
	if !known && o.RefuseReason != step.RefuseMalformed && o.RefuseReason != step.RefuseSignature {
		who, known = b.DeviceOwner[o.Chain.Device]
	}
	by := "by an unknown device"
	if known {
		by = "by " + decode.ShortID(who)
	}
	return strings.TrimSpace(o.Kind + " " + by)
}

// fetch asks a host for the bytes of an operation that it says it holds.
func (b *History) fetch(v sim.View, h sim.HostID, id decode.Key) *Operation {
	answer := v.Inspect(h, InspectQuery(step.InspectOp, id))
	if len(answer) < 2 || answer[0] != 1 {
		return nil
	}
	o := b.OpenOp(answer[1:])
	if o.ID != id {
		return nil
	}
	b.keep(o)
	return o
}

// Resolve finds an operation's causes and what follows from them. It returns false while one of them is not known.
func (b *History) Resolve(o *Operation) bool {
	if o.Resolved || o.RefuseReason != "" {
		return true
	}
	h := &o.Header
	causes := make([]*Operation, 0, len(h.Deps)+1)
	refused := false
	for i := -1; i < len(h.Deps); i++ {
		id := h.Prev
		if i >= 0 {
			id = h.Deps[i]
		} else if id == nil {
			continue
		}
		c := b.Ops[decode.ToKey(id)]
		if c == nil || !b.Resolve(c) {
			return false
		}
		refused = refused || c.RefuseReason != ""
		causes = append(causes, c)
	}
	o.Resolved, o.Parents = true, causes
	o.Space = b.SpaceByID[decode.ToKey(h.Space)]
	switch {
	case refused:
		o.RefuseReason, o.RefuseDetail = step.RefuseCause, "a cause of it may not be admitted"
	case o.Space == nil:
		o.RefuseReason, o.RefuseDetail = step.RefuseSpace, "there is no such space"
	default:
		b.place(o)
	}
	return true
}

// place fills in what follows from the causes, judges the operation, and gives an admissible one its place in the space.
func (b *History) place(o *Operation) {
	if o.Header.Seq == 1 {
		o.Author = decode.ToKey(o.Header.Identity)
	} else {
		o.Author = o.Parents[0].Author
	}
	for _, c := range o.Parents {
		if c.Space == o.Space {
			o.RightsPast = o.RightsPast.Union(c.below())
		}
	}
	if why := b.unfit(o); why != "" {
		o.RefuseReason, o.RefuseDetail = step.RefuseBody, why
		return
	}
	rule, err := b.DecodeRightsOp(o)
	if err != nil {
		o.RefuseReason, o.RefuseDetail = step.RefuseBody, err.Error()
		return
	}
	o.Rights = rule
	if o.RefuseReason, o.RefuseDetail = b.admit(o); o.RefuseReason == "" {
		o.Space.add(o)
	}
}

// below is the rights operations in the past of whatever names o as a cause.
func (o *Operation) below() container.Bitset {
	if o.Rights == nil {
		return o.RightsPast
	}
	return o.RightsPast.With(o.Rights.Number)
}
