package authz

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Framing judges that honest hosts blame no device but one that has signed two operations for one place, and never an honest person's (I15).
type Framing struct {
	report.Builder
	*model.History
	blamed   map[decode.Key]bool // devices, once told
	told     map[informed]bool
	unproved []blaming
	unseen   map[sim.HostID][]decode.Key // what a host has admitted in this life and no sample has shown yet
}

// blaming is the first time that one honest host blamed a device.
type blaming struct {
	host   sim.HostID
	device decode.Key
	at     time.Duration
	event  string
	op     decode.Key   // one of the two, where the host said so
	unseen []decode.Key // of the host, then
}

func NewFraming(b *model.History) *Framing {
	return &Framing{Builder: report.Builder{CheckerName: "no-framing"}, History: b, blamed: map[decode.Key]bool{}, told: map[informed]bool{}, unseen: map[sim.HostID][]decode.Key{}}
}

// Name implements sim.Checker.
func (f *Framing) Name() string { return f.CheckerName }

// Wants implements sim.Checker.
func (f *Framing) Wants() sim.Kinds { return f.WantedEvents() }

// Observe implements sim.Checker.
func (f *Framing) Observe(e *sim.Event) {
	f.Record(e)
	switch n, _ := e.Effect.(*step.Note); {
	case e.Kind == sim.OnBoot:
		delete(f.unseen, e.Host)
	case n == nil:
	case n.Kind == step.NoteApplied && !f.LastNotedOp.Verified() && f.Truth.Host(e.Host).Honest:
		f.unseen[e.Host] = append(f.unseen[e.Host], n.Op)
	default:
		if device, ok := f.IsAccusation(e); ok {
			f.blame(blaming{e.Host, device, e.Key.At, e.ID(), n.Op, f.unseen[e.Host]})
		}
	}
}

// blamedBy asks a host which devices it blames.
func blamedBy(v sim.View, h sim.HostID) *model.OpSet {
	if a := v.Inspect(h, step.InspectBlamed); len(a) > 0 && a[0] == 1 {
		return &model.OpSet{IDs: a[1:]}
	}
	return &model.OpSet{}
}

// blame judges a device that is known to be an honest person's at once, and others when all is known.
func (f *Framing) blame(b blaming) {
	if f.told[informed{b.host, b.device}] {
		return
	}
	f.blamed[b.device], f.told[informed{b.host, b.device}] = true, true
	if who, known := f.DeviceOwner[b.device]; known && f.Identities[who] {
		f.Fail(b.at, b.event, "host %d blames device %s of the honest identity %s", b.host, decode.ShortID(b.device), decode.ShortID(who))
	} else {
		f.unproved = append(f.unproved, b)
	}
}

// lost tells whether a host may have had a proof that nobody can show any more: it lost an operation before a sample came.
func (f *Framing) lost(b blaming) bool {
	if named := f.Ops[b.op]; named.Verified() {
		return named.Chain.Device == b.device && slices.ContainsFunc(b.unseen, func(id decode.Key) bool { return !f.Ops[id].Verified() })
	}
	return slices.Contains(b.unseen, b.op)
}

// Sample implements sim.Checker.
func (f *Framing) Sample(at time.Duration, v sim.View) {
	for h := sim.HostID(1); int(h) <= v.Hosts(); h++ {
		if f.Truth.Host(h).Honest && v.Up(h) {
			f.Checked++
			if ids := f.unseen[h]; ids != nil { // a copy: blamings keep theirs
				f.unseen[h] = slices.DeleteFunc(slices.Clone(ids), func(id decode.Key) bool { return f.Ops[id].Verified() })
			}
			devices := blamedBy(v, h)
			for i := range devices.Size() {
				f.blame(blaming{host: h, device: devices.ID(i), at: at})
			}
		}
	}
}

// Verdict implements sim.Checker.
func (f *Framing) Verdict(end sim.End) sim.Verdict {
	f.TakeSnapshot(end.At, end.View, true) // which finds what liars wrote
	f.Sample(end.At, end.View)
	twins, seen := map[decode.Key]bool{}, map[model.ChainSeq]bool{}
	for _, id := range decode.SortedKeys(f.Ops) {
		if o := f.Ops[id]; o.Verified() {
			at := model.ChainSeq{Chain: o.Chain, Seq: o.Header.Seq}
			twins[o.Chain.Device], seen[at] = twins[o.Chain.Device] || seen[at], true
		}
	}
	excused := 0
	for _, b := range f.unproved {
		switch forked, known := twins[b.device]; {
		case forked:
		case f.lost(b) && !f.Identities[f.DeviceOwner[b.device]]:
			excused++
		case !known:
			f.Fail(b.at, b.event, "host %d blames device %s, of which nothing is known that it did", b.host, decode.ShortID(b.device))
		default:
			f.Fail(b.at, b.event, "host %d blames device %s, of which all that is known shows no fork", b.host, decode.ShortID(b.device))
		}
	}
	f.Metric("devices blamed", float64(len(f.blamed)), "")
	f.Metric("blames whose proof may be lost", float64(excused), "")
	told := report.Counts(f.Checked, "lists of the blamed", len(f.blamed), "devices in them, none honest and none without a fork")
	if excused > 0 {
		told += ", but for " + report.Counts(excused, "blames whose proof may be lost")
	}
	return f.Build(end, told)
}
