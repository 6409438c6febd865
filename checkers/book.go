package checkers

import (
	"math"
	"strings"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// book is what all checkers know together: the operations with what follows from them, the requests of persons, and who
// lost a disk. Every checker shows it every event; it takes each once. Operations are learned from the notes of their
// authors and, where no honest host signed them, from the first honest host that holds them.
type book struct {
	truth  *Truth
	cbor   cbor.DecMode // of what one operation or request says
	wide   cbor.DecMode // of whole states and views, which hold many
	spaces []*space     // as in the Truth
	byID   map[key]*space
	ops    map[key]*operation
	packs  []openedPack // read lately
	reader pack
	people map[key]bool // identities known before the run; true for those of honest hosts alone
	owner  map[key]key  // of a device: the identity that certified it

	seeds map[key]key // of identities

	liars bool // some host is not honest

	asked     map[asking]*request
	order     []*request
	lost      map[sim.HostID]time.Duration // when it was last found to have lost a disk with strict commits
	wrote     map[sim.HostID]bool          // has strict commits on its disk
	refused   map[sim.HostID]sim.Key       // when its disk last refused a commit
	full      map[sim.HostID]sim.Key       // when it last did for want of room
	signedIn  map[sim.HostID]key           // whose identity the host has
	device    map[sim.HostID]key           // with which it signed what is on its disk
	lives     map[sim.HostID]uint32
	strangers []stranger
	placings  []*placing

	last  mark
	noted *operation // of which the last note told; nil if of none that is known
	snap  snapshot
	sets  [2]map[uint64][]*set // the sets of the running snapshot, and of the one before
	odd   string               // what is wrong with the reply that was seen last; empty if nothing is
}

// mark identifies the last event that the book took.
type mark struct {
	key   sim.Key
	index int
	kind  sim.Kinds
	host  sim.HostID
}

func newBook(t *Truth) *book {
	b := &book{
		truth: t, cbor: decoding(maxDepth+4, 1<<17), wide: decoding(64, math.MaxInt32), byID: map[key]*space{}, ops: map[key]*operation{}, people: map[key]bool{},
		owner: map[key]key{}, seeds: map[key]key{}, asked: map[asking]*request{}, lost: map[sim.HostID]time.Duration{}, wrote: map[sim.HostID]bool{}, refused: map[sim.HostID]sim.Key{}, full: map[sim.HostID]sim.Key{}, signedIn: map[sim.HostID]key{}, device: map[sim.HostID]key{},
		lives: map[sim.HostID]uint32{}, sets: [2]map[uint64][]*set{{}, {}},
	}
	for i, s := range t.Spaces {
		sp := newSpace(s.ID, i)
		b.spaces = append(b.spaces, sp)
		b.byID[s.ID] = sp
		if g := b.learn(s.Genesis); g != nil {
			sp.genesis = g.id
			b.resolve(g)
			if g.rule != nil {
				for _, who := range g.rule.named {
					b.people[who] = false
				}
			}
		}
	}
	for i := range t.Hosts {
		b.people[t.Hosts[i].Identity] = t.Hosts[i].Honest
		b.seeds[t.Hosts[i].Identity] = t.Hosts[i].Seed
	}
	for i := range t.Hosts { // an identity that a liar has too is not honest
		if !t.Hosts[i].Honest {
			b.people[t.Hosts[i].Identity], b.liars = false, true
		}
	}
	delete(b.people, key{})
	return b
}

// wants are the events that the book must see, whoever shows them.
func (b *book) wants() sim.Kinds {
	return sim.OnNote | sim.OnRequest | sim.OnReply | sim.OnBoot | sim.OnCrash | sim.OnCommitted
}

// observe takes an event in, unless another checker has shown it already.
func (b *book) observe(e *sim.Event) {
	if m := &b.last; m.index == e.Index && m.key == e.Key && m.kind == e.Kind && m.host == e.Host {
		return
	}
	b.last = mark{e.Key, e.Index, e.Kind, e.Host}
	honest := b.truth.host(e.Host).Honest
	switch e.Kind {
	case sim.OnNote:
		switch n := e.Effect.(*step.Note); n.Kind {
		case step.NoteAuthored:
			b.authored(e, n, honest)
		case step.NoteSaved:
			if o := b.ops[n.Op]; o != nil && o.host == e.Host {
				b.device[e.Host] = o.chain.device
			}
		}
		b.noted = b.ops[e.Effect.(*step.Note).Op]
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
			b.refused[e.Host] = e.Key
			if in.Err == step.QuotaExceeded {
				b.full[e.Host] = e.Key
			}
		} else if in.Strict {
			b.wrote[e.Host] = true
		}
	case sim.OnBoot:
		b.down(e.Host, e.Key.At)
		b.lives[e.Host] = e.Life
		delete(b.signedIn, e.Host)
		if in := e.Input.(*step.Boot); len(in.Disk) == 0 && b.wrote[e.Host] {
			b.lost[e.Host] = e.Key.At
			delete(b.wrote, e.Host)
			delete(b.device, e.Host)
		}
	case sim.OnCrash:
		b.down(e.Host, e.Key.At)
	}
}

func (b *book) authored(e *sim.Event, n *step.Note, honest bool) {
	o := b.learn(n.Data)
	if o == nil || !honest || o.honest {
		return
	}
	o.honest, o.host, o.life, o.at, o.request, o.signer = true, e.Host, e.Life, e.Key.At, uint64(n.N), b.signedIn[e.Host]
	for _, id := range append([][]byte{o.head.Prev}, o.head.Deps...) {
		if cause := b.ops[array(id)]; cause != nil && cause.kind != "space.create" {
			o.direct = append(o.direct, cause)
		}
	}
	if was, ever := b.device[e.Host]; ever && was != o.chain.device && !b.truth.damaged(e.Host, 0, e.Key.At) {
		b.strangers = append(b.strangers, stranger{o, was})
	}
}

// lacks tells whether a host may have lost what was on its disk at an instant.
func (b *book) lacks(h sim.HostID, since time.Duration) bool {
	at, ever := b.lost[h]
	return ever && at >= since || b.truth.damaged(h, since, forever)
}

// learn opens bytes, and keeps the operation unless a better copy is known.
func (b *book) learn(raw []byte) *operation {
	if len(raw) == 0 {
		return nil
	}
	return b.adopt(b.open(raw))
}

// adopt keeps an opened operation unless a better copy is known, and gives the one that is kept.
func (b *book) adopt(o *operation) *operation {
	if o.id == (key{}) {
		return nil
	}
	if known := b.ops[o.id]; known != nil && (known.reason == "" || o.reason != "") {
		return known
	}
	b.keep(o)
	return o
}

func (b *book) keep(o *operation) {
	if o.number = len(b.ops); b.ops[o.id] != nil {
		o.number = b.ops[o.id].number
	}
	b.ops[o.id] = o
	b.decipher(o)
	if o.reason == "" && o.head.Seq == 1 {
		b.owner[o.chain.device] = array(o.head.Identity)
	}
}

// signed tells an operation's kind and its author, as far as its signatures prove who that is.
func (b *book) signed(o *operation) string {
	who, known := o.author, o.author != key{}
	if !known && o.reason != step.RefuseMalformed && o.reason != step.RefuseSignature {
		who, known = b.owner[o.chain.device]
	}
	by := "by an unknown device"
	if known {
		by = "by " + short(who)
	}
	return strings.TrimSpace(o.kind + " " + by)
}

// fetch asks a host for the bytes of an operation that it says it holds.
func (b *book) fetch(v sim.View, h sim.HostID, id key) *operation {
	answer := v.Inspect(h, about(step.InspectOp, id))
	if len(answer) < 2 || answer[0] != 1 {
		return nil
	}
	o := b.open(answer[1:])
	if o.id != id {
		return nil
	}
	b.keep(o)
	return o
}

// resolve finds an operation's causes and what follows from them. It returns false while one of them is not known.
func (b *book) resolve(o *operation) bool {
	if o.resolved || o.reason != "" {
		return true
	}
	h := &o.head
	causes := make([]*operation, 0, len(h.Deps)+1)
	refused := false
	for i := -1; i < len(h.Deps); i++ {
		id := h.Prev
		if i >= 0 {
			id = h.Deps[i]
		} else if id == nil {
			continue
		}
		c := b.ops[array(id)]
		if c == nil || !b.resolve(c) {
			return false
		}
		refused = refused || c.reason != ""
		causes = append(causes, c)
	}
	o.resolved, o.causes = true, causes
	o.space = b.byID[array(h.Space)]
	switch {
	case refused:
		o.reason, o.detail = step.RefuseCause, "a cause of it may not be admitted"
	case o.space == nil:
		o.reason, o.detail = step.RefuseSpace, "there is no such space"
	default:
		b.place(o)
	}
	return true
}

// place fills in what follows from the causes, judges the operation, and gives an admissible one its place in the space.
func (b *book) place(o *operation) {
	if o.head.Seq == 1 {
		o.author = array(o.head.Identity)
	} else {
		o.author = o.causes[0].author
	}
	for _, c := range o.causes {
		if c.space == o.space {
			o.past = o.past.union(c.below())
		}
	}
	if why := b.unfit(o); why != "" {
		o.reason, o.detail = step.RefuseBody, why
		return
	}
	rule, err := b.readRule(o)
	if err != nil {
		o.reason, o.detail = step.RefuseBody, err.Error()
		return
	}
	o.rule = rule
	if o.reason, o.detail = b.admit(o); o.reason == "" {
		o.space.add(o)
	}
}

// below is the rights operations in the past of whatever names o as a cause.
func (o *operation) below() bitset {
	if o.rule == nil {
		return o.past
	}
	return o.past.with(o.rule.number)
}
