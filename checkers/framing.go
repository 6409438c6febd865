package checkers

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// framing judges that honest hosts blame no device but one that has signed two operations for one place, and never an honest person's (I15).
type framing struct {
	tally
	*book
	blamed   map[key]bool // devices, once told
	told     map[informed]bool
	unproved []blaming
	unseen   map[sim.HostID][]key // what a host has admitted in this life and no sample has shown yet
}

// blaming is the first time that one honest host blamed a device.
type blaming struct {
	host   sim.HostID
	device key
	at     time.Duration
	event  string
	op     key   // one of the two, where the host said so
	unseen []key // of the host, then
}

func newFraming(b *book) *framing {
	return &framing{tally: tally{name: "no-framing"}, book: b, blamed: map[key]bool{}, told: map[informed]bool{}, unseen: map[sim.HostID][]key{}}
}

// Name implements sim.Checker.
func (f *framing) Name() string { return f.name }

// Wants implements sim.Checker.
func (f *framing) Wants() sim.Kinds { return f.wants() }

// Observe implements sim.Checker.
func (f *framing) Observe(e *sim.Event) {
	f.observe(e)
	switch n, _ := e.Effect.(*step.Note); {
	case e.Kind == sim.OnBoot:
		delete(f.unseen, e.Host)
	case n == nil:
	case n.Kind == step.NoteApplied && !f.noted.verified() && f.truth.host(e.Host).Honest:
		f.unseen[e.Host] = append(f.unseen[e.Host], n.Op)
	default:
		if device, ok := f.blames(e); ok {
			f.blame(blaming{e.Host, device, e.Key.At, e.ID(), n.Op, f.unseen[e.Host]})
		}
	}
}

// verified tells whether an operation is known, and its device signed it.
func (o *operation) verified() bool {
	return o != nil && o.reason != step.RefuseMalformed && o.reason != step.RefuseSignature
}

// blames tells whether an event is an honest host's note that it blames a device.
func (b *book) blames(e *sim.Event) (device key, ok bool) {
	n, ok := e.Effect.(*step.Note)
	if !ok || n.Kind != step.NoteBlamed || len(n.Data) != len(device) {
		return device, false
	}
	return key(n.Data), b.truth.host(e.Host).Honest
}

// blamedBy asks a host which devices it blames.
func blamedBy(v sim.View, h sim.HostID) *set {
	if a := v.Inspect(h, step.InspectBlamed); len(a) > 0 && a[0] == 1 {
		return &set{ids: a[1:]}
	}
	return &set{}
}

// blame judges a device that is known to be an honest person's at once, and others when all is known.
func (f *framing) blame(b blaming) {
	if f.told[informed{b.host, b.device}] {
		return
	}
	f.blamed[b.device], f.told[informed{b.host, b.device}] = true, true
	if who, known := f.owner[b.device]; known && f.people[who] {
		f.fail(b.at, b.event, "host %d blames device %s of the honest identity %s", b.host, short(b.device), short(who))
	} else {
		f.unproved = append(f.unproved, b)
	}
}

// lost tells whether a host may have had a proof that nobody can show any more: it lost an operation before a sample came.
func (f *framing) lost(b blaming) bool {
	if named := f.ops[b.op]; named.verified() {
		return named.chain.device == b.device && slices.ContainsFunc(b.unseen, func(id key) bool { return !f.ops[id].verified() })
	}
	return slices.Contains(b.unseen, b.op)
}

// Sample implements sim.Checker.
func (f *framing) Sample(at time.Duration, v sim.View) {
	for h := sim.HostID(1); int(h) <= v.Hosts(); h++ {
		if f.truth.host(h).Honest && v.Up(h) {
			f.checked++
			if ids := f.unseen[h]; ids != nil { // a copy: blamings keep theirs
				f.unseen[h] = slices.DeleteFunc(slices.Clone(ids), func(id key) bool { return f.ops[id].verified() })
			}
			devices := blamedBy(v, h)
			for i := range devices.size() {
				f.blame(blaming{host: h, device: devices.id(i), at: at})
			}
		}
	}
}

// Verdict implements sim.Checker.
func (f *framing) Verdict(end sim.End) sim.Verdict {
	f.look(end.At, end.View, true) // which finds what liars wrote
	f.Sample(end.At, end.View)
	twins, seen := map[key]bool{}, map[chainSeq]bool{}
	for _, id := range sortedKeys(f.ops) {
		if o := f.ops[id]; o.verified() {
			at := chainSeq{o.chain, o.head.Seq}
			twins[o.chain.device], seen[at] = twins[o.chain.device] || seen[at], true
		}
	}
	excused := 0
	for _, b := range f.unproved {
		switch forked, known := twins[b.device]; {
		case forked:
		case f.lost(b) && !f.people[f.owner[b.device]]:
			excused++
		case !known:
			f.fail(b.at, b.event, "host %d blames device %s, of which nothing is known that it did", b.host, short(b.device))
		default:
			f.fail(b.at, b.event, "host %d blames device %s, of which all that is known shows no fork", b.host, short(b.device))
		}
	}
	f.metric("devices blamed", float64(len(f.blamed)), "")
	f.metric("blames whose proof may be lost", float64(excused), "")
	told := counts(f.checked, "lists of the blamed", len(f.blamed), "devices in them, none honest and none without a fork")
	if excused > 0 {
		told += ", but for " + counts(excused, "blames whose proof may be lost")
	}
	return f.verdict(end, told)
}
