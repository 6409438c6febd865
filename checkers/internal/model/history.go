// Package model holds the history that all checkers share (operations, requests and snapshots of replicas) and the
// reference model that derives admission, rights and state from it, independently of the node.
package model

import (
	"crypto/hpke"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// History is what the checkers of a run know together: the operations and what follows from them, the clients'
// requests, and which hosts lost a disk. Every checker passes it every event, and it records each once. It learns an
// operation from its author's note or, failing that, from the first honest host that has it.
//
// Keep it in a named field. A struct that embeds it compiles a wrapper for each of its many methods.
type History struct {
	Vocabulary Vocabulary
	Truth      truth.Index
	Conns      *Connections
	CBOR       cbor.DecMode // for one operation or request
	WideCBOR   cbor.DecMode // for whole states and views, which are larger
	Spaces     []*Space     // in the order of Truth.Spaces
	SpaceByID  map[decode.Key]*Space
	Ops        map[decode.Key]*Operation
	packs      []openedPack // the most recently read
	PackReader packReader
	disks      diskContents
	operands
	Identities  map[decode.Key]bool       // those known before the run; true if only honest hosts have it
	DeviceOwner map[decode.Key]decode.Key // by device: the identity that certified it

	Seeds        map[decode.Key]decode.Key      // private keys, by identity
	exchangeKeys map[decode.Key]hpke.PrivateKey // by seed

	HasByzantine      bool     // some host is not honest
	byzantineRequests [][]byte // the bodies of the requests to such hosts

	RequestByID        map[RequestID]*Request
	Requests           []*Request
	DiskLostAt         map[sim.HostID]time.Duration    // the last boot that found strict commits gone, or could not see them
	movedAt            map[sim.HostID]time.Duration    // see noteLateRollback
	unreadableIn       map[sim.HostID]uint32           // the last boot in which the host refused to open its disk
	HasStrictCommits   map[sim.HostID]bool             // the disk holds a strict commit
	CommitRefusedAt    map[sim.HostID]sim.Key          // the last commit that the disk refused
	LeftOffDisk        map[sim.HostID]bool             // it has evicted an operation, or its storage budget had no room for one
	leftOffDisks       map[decode.Key]container.Bitset // by operation: the hosts that evicted it, or had no room for it
	evictedAt          map[sim.HostID]time.Duration    // when it last evicted one
	gaps               map[sim.HostID]*diskGaps        // while a host boots, or shows an excerpt
	bootedAt           map[sim.HostID]time.Duration    // the latest boot
	DiskFullAt         map[sim.HostID]sim.Key          // the last one that it refused for lack of space
	validating         map[sim.HostID][]truth.Pause    // see noteValidation; in order
	sessions           map[sim.HostID][]Session
	device             map[sim.HostID]decode.Key    // the key that signed its saved operations
	deviceSince        map[sim.HostID]time.Duration // when the first of them was saved
	certified          map[sim.HostID][]appliedCheckpoint
	appliedEarly       map[decode.Key][]earlyApplication // by operation
	applied            []appliedOps                      // by host
	unresolved         []*Operation                      // signed by honest hosts, after an operation that no snapshot has shown
	lacks              map[sim.HostID]Lacks
	ownWrites          map[sim.HostID]*OwnWrites
	Lives              map[sim.HostID]uint32
	DeviceChanges      []DeviceChange
	PlacementProposals []*PlacementProposal
	Forces             []*Force

	last        eventKey
	LastNotedOp *Operation // the subject of the last note; nil if unknown
	snap        Snapshot
	sets        [2]map[uint64][]*OpSet // the sets of the current snapshot and of the previous one
	ReplyError  string                 // a clause on what is wrong with the last reply, or ""
}

// eventKey identifies the last event that was recorded.
type eventKey struct {
	key   sim.Key
	index int
	kind  sim.Kinds
	host  sim.HostID
}

func keyOf(e *sim.Event) eventKey { return eventKey{e.Key, e.Index, e.Kind, e.Host} }

// NewHistory returns a history that holds the genesis of each space.
func NewHistory(t *truth.Truth, v Vocabulary) *History {
	b := &History{
		disks:      newDiskContents(),
		Vocabulary: v, Conns: NewConnections(t),
		Truth: truth.Index{Truth: t},
		CBOR:  decode.NewDecMode(decode.MaxDepth+4, 1<<17), WideCBOR: decode.NewDecMode(step.MaxReplyDepth, math.MaxInt32),
		SpaceByID: map[decode.Key]*Space{}, Ops: map[decode.Key]*Operation{}, RequestByID: map[RequestID]*Request{},
		Identities: map[decode.Key]bool{}, DeviceOwner: map[decode.Key]decode.Key{},
		Seeds: map[decode.Key]decode.Key{}, exchangeKeys: map[decode.Key]hpke.PrivateKey{}, applied: make([]appliedOps, len(t.Hosts)+1),
		DiskLostAt: map[sim.HostID]time.Duration{}, movedAt: map[sim.HostID]time.Duration{}, HasStrictCommits: map[sim.HostID]bool{},
		CommitRefusedAt: map[sim.HostID]sim.Key{}, DiskFullAt: map[sim.HostID]sim.Key{}, LeftOffDisk: map[sim.HostID]bool{},
		leftOffDisks: map[decode.Key]container.Bitset{}, evictedAt: map[sim.HostID]time.Duration{},
		bootedAt: map[sim.HostID]time.Duration{}, deviceSince: map[sim.HostID]time.Duration{},
		sessions: map[sim.HostID][]Session{}, device: map[sim.HostID]decode.Key{}, ownWrites: map[sim.HostID]*OwnWrites{},
		unreadableIn: map[sim.HostID]uint32{}, validating: map[sim.HostID][]truth.Pause{},
		gaps: map[sim.HostID]*diskGaps{}, Lives: map[sim.HostID]uint32{}, sets: [2]map[uint64][]*OpSet{{}, {}},
	}
	for i, s := range t.Spaces {
		sp := newSpace(s.ID, i)
		sp.vocabulary = &b.Vocabulary
		sp.history = b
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
	for i := range t.Hosts { // an identity that a Byzantine host shares is not honest
		if !t.Hosts[i].Honest {
			b.Identities[t.Hosts[i].Identity], b.HasByzantine = false, true
		}
	}
	delete(b.Identities, decode.Key{})
	return b
}

// WantedEvents returns the kinds of events that every checker must pass to Record.
func (b *History) WantedEvents() sim.Kinds {
	return sim.OnNote | sim.OnRequest | sim.OnReply | sim.OnBoot | sim.OnCrash | sim.OnCommitted
}

// Record records an event, unless another checker has already passed it.
func (b *History) Record(e *sim.Event) {
	if m := &b.last; m.index == e.Index && m.key == e.Key && m.kind == e.Kind && m.host == e.Host {
		return
	}
	b.last = eventKey{e.Key, e.Index, e.Kind, e.Host}
	b.recordDisk(e)
	honest := b.Truth.Host(e.Host).Honest
	switch e.Kind {
	case sim.OnNote:
		switch n := e.Effect.(*step.Note); n.Kind {
		case step.NoteAuthored:
			b.onAuthored(e, n, honest)
		case step.NoteAgent:
			if in := AgentRequest(e); in != nil && honest {
				b.onRequest(e, in)
			}
		case step.NotePayloads:
			b.notePayloads(e.Host, n)
		case step.NoteDurable:
			b.noteStorage(e.Host, n)
		case step.NoteSaved:
			if o := b.Ops[n.Op]; o != nil && o.Host == e.Host {
				o.markStored()
				b.OwnWritesOf(e.Host).settle(o)
			}
		case step.NoteApplied:
			o := b.Ops[n.Op]
			o.markStored()
			b.applied[e.Host].add(n.Op, o)
			b.noteValidation(e)
		case step.NoteTask:
			if r := b.RequestByID[RequestID{e.Host, uint64(n.N)}]; r != nil && n.Text == step.TaskSubmitted {
				r.Applied = b.AppliedBy(r.Host, r.Space)
			}
		}
		b.LastNotedOp = b.Ops[e.Effect.(*step.Note).Op]
		b.trackPlacements(e, e.Effect.(*step.Note))
		b.noteGaps(e.Host, e.Effect.(*step.Note))
		b.noteCheckpoint(e)
	case sim.OnRequest:
		if honest {
			b.onRequest(e, e.Input.(*step.Request))
		} else {
			b.byzantineRequests = append(b.byzantineRequests, slices.Clone(e.Input.(*step.Request).Body))
		}
	case sim.OnReply:
		if honest {
			b.onReply(e, e.Effect.(*step.Reply))
		}
	case sim.OnBoot:
		b.onHostDown(e.Host, e.Key.At)
		delete(b.ownWrites, e.Host)
		delete(b.lacks, e.Host)
		b.applied[e.Host] = appliedOps{}
		b.forgetCheckpoints(e)
		b.Lives[e.Host] = e.Life
		b.signInAtBoot(e)
		b.expectGaps(e)
	case sim.OnCrash:
		b.endSession(e)
		b.onHostDown(e.Host, e.Key.At)
	}
}

func (b *History) onAuthored(e *sim.Event, n *step.Note, honest bool) {
	o := b.Learn(n.Data)
	if o == nil || !honest || o.Honest {
		return
	}
	o.Honest, o.Host, o.Life, o.At = true, e.Host, e.Life, e.Key.At
	o.Request, o.Signer = uint64(n.N), b.SignedIn(e.Host)
	b.noteSigned(e, o)
	b.disks.noteSigned(o)
	o.OpsKnown = b.CountApplied(e.Host, decode.ToKey(o.Header.Space))
	canResolve := true // until a snapshot shows a Byzantine parent, the history may have a forged copy of it, or none
	for _, id := range append([][]byte{o.Header.Prev}, o.Header.Deps...) {
		parent := b.Ops[decode.ToKey(id)]
		if parent != nil && parent.Kind != "space.create" {
			o.KnownParents = append(o.KnownParents, parent)
		}
		canResolve = canResolve && (id == nil || parent != nil && parent.Resolved)
	}
	if !canResolve || !b.Resolve(o) {
		b.unresolved = append(b.unresolved, o)
	}
	if was, ever := b.device[e.Host]; ever && was != o.Chain.Device {
		b.DeviceChanges = append(b.DeviceChanges, DeviceChange{o, was, b.mayHaveLostDevice(e.Host, e.Key.At)})
	}
}

// MayHaveLostDisk reports whether a host may have lost what was on its disk at the given time, or what it wrote later.
func (b *History) MayHaveLostDisk(h sim.HostID, since time.Duration) bool {
	return b.MayHaveLostWrite(h, since) || b.Truth.RestoreUndoes(h, since, truth.Forever)
}

// MayHaveLostWrite reports whether a host may have lost what it had committed by the given time. A later backup has that.
func (b *History) MayHaveLostWrite(h sim.HostID, committed time.Duration) bool {
	at, ever := b.DiskLostAt[h]
	return ever && at >= committed || b.Truth.DiskDamaged(h, committed, truth.Forever) || b.Truth.RestoreUndoes(h, committed, committed)
}

// mayHaveLostDevice reports whether a host may have lost its device key by now, other than with its whole disk.
func (b *History) mayHaveLostDevice(h sim.HostID, now time.Duration) bool {
	since := b.deviceSince[h]
	return b.Truth.DiskDamaged(h, 0, now) || b.Truth.RestoreUndid(h, since, since, now)
}

// Learn decodes an operation and adopts it.
func (b *History) Learn(raw []byte) *Operation {
	if len(raw) == 0 {
		return nil
	}
	return b.Adopt(b.OpenOp(raw))
}

// Adopt stores a decoded operation unless a copy that is at least as valid is known, and returns the stored one.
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
	b.decodeKeyFields(o)
	if o.RefuseReason == "" && o.Header.Seq == 1 {
		b.DeviceOwner[o.Chain.Device] = decode.ToKey(o.Header.Identity)
	}
	if o.RefuseReason == "" {
		b.noteEarlyCheckpoint(o)
	}
}

// DescribeOp describes an operation by its kind and, if its signatures prove one, its author.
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

// fetch asks a host for the bytes of an operation that it claims to have.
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

// Resolve links an operation to its causal parents and validates it against them. It returns false while an ancestor is
// unknown.
func (b *History) Resolve(o *Operation) bool {
	if o.Resolved || o.RefuseReason != "" {
		return true
	}
	h := &o.Header
	parents := make([]*Operation, 0, len(h.Deps)+1)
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
		parents = append(parents, c)
	}
	o.Resolved, o.Parents = true, parents
	o.Space = b.SpaceByID[decode.ToKey(h.Space)]
	switch {
	case refused:
		o.RefuseReason, o.RefuseDetail = step.RefuseCause, "a causal parent is inadmissible"
	case o.Space == nil:
		o.RefuseReason, o.RefuseDetail = step.RefuseSpace, "there is no such space"
	default:
		b.validate(o)
	}
	return true
}

// validate derives an operation's author and rights past from its parents, checks it, and adds it to its space if it is
// admissible.
func (b *History) validate(o *Operation) {
	if o.Header.Seq == 1 {
		o.Author = decode.ToKey(o.Header.Identity)
	} else {
		o.Author = o.Parents[0].Author
	}
	for _, c := range o.Parents {
		if c.Space == o.Space {
			o.RightsPast = o.RightsPast.Union(c.rightsThrough())
			o.CheckpointsPast = o.CheckpointsPast.Union(c.checkpointsThrough())
		}
	}
	if why := b.argumentError(o); why != "" {
		o.RefuseReason, o.RefuseDetail = step.RefuseBody, why
		return
	}
	rightsOp, err := b.DecodeRightsOp(o)
	if err != nil {
		o.RefuseReason, o.RefuseDetail = step.RefuseBody, err.Error()
		return
	}
	o.Rights = rightsOp
	if o.RefuseReason, o.RefuseDetail = b.admit(o); o.RefuseReason == "" {
		o.Space.add(o)
	}
}

// rightsThrough returns the rights operations in the causal past of a child of o: those of o, and o if it is one.
func (o *Operation) rightsThrough() container.Bitset {
	if o.Rights == nil {
		return o.RightsPast
	}
	return o.RightsPast.With(o.Rights.Number)
}
