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

// Framing checks that honest hosts blame a device only if it signed two operations for one chain position, and never
// blame a device of an honest identity (I15).
type Framing struct {
	report.Builder
	History  *model.History
	props    framingProperties
	blamed   map[decode.Key]bool // devices
	seen     map[blameKey]bool
	unproven []blame                     // to be checked at the end, when all operations are known
	unseen   map[sim.HostID][]decode.Key // operations that a host admitted since its boot and no sample has shown
}

// blameKey identifies one host's blame of one device.
type blameKey struct {
	host   sim.HostID
	device decode.Key
}

// blame is the first time that an honest host blamed a device.
type blame struct {
	blameKey
	at     time.Duration
	event  string
	op     decode.Key   // one side of the fork, if the host named it
	unseen []decode.Key // the host's unseen operations at that time
}

func (b blame) violation() report.Violation { return report.At(b.at, b.host).Event(b.event) }

// NewFraming returns the no-framing checker.
func NewFraming(h *model.History) *Framing {
	f := &Framing{
		Builder: report.Builder{CheckerName: "no-framing"}, History: h,
		blamed: map[decode.Key]bool{}, seen: map[blameKey]bool{}, unseen: map[sim.HostID][]decode.Key{},
	}
	f.props = report.Declare(&f.Builder, declareFramingProperties)
	return f
}

// Wants implements sim.Checker.
func (f *Framing) Wants() sim.Kinds { return f.History.WantedEvents() }

// Observe implements sim.Checker.
func (f *Framing) Observe(e *sim.Event) {
	f.History.Record(e)
	switch n, _ := e.Effect.(*step.Note); {
	case e.Kind == sim.OnBoot:
		delete(f.unseen, e.Host)
	case n == nil:
	case n.Kind == step.NoteApplied && !f.History.LastNotedOp.Verified() && f.History.Truth.Host(e.Host).Honest:
		f.unseen[e.Host] = append(f.unseen[e.Host], n.Op)
	default:
		if device, ok := f.History.IsAccusation(e); ok {
			f.onBlame(blame{blameKey{e.Host, device}, e.Key.At, e.ID(), n.Op, f.unseen[e.Host]})
		}
	}
}

// blamedBy asks a host which devices it blames. The result is only a sorted list of keys.
func blamedBy(v sim.View, h sim.HostID) *model.OpSet {
	if a := v.Inspect(h, step.InspectBlamed); len(a) > 0 && a[0] == 1 {
		return &model.OpSet{IDs: a[1:]}
	}
	return &model.OpSet{}
}

// onBlame fails at once if the device is known to belong to an honest identity, and otherwise defers the blame.
func (f *Framing) onBlame(b blame) {
	if f.seen[b.blameKey] {
		return
	}
	f.blamed[b.device], f.seen[b.blameKey] = true, true
	f.props.honestNotBlamed.Check()
	if owner, known := f.History.DeviceOwner[b.device]; known && f.History.Identities[owner] {
		f.props.honestNotBlamed.Fail(b.violation(), "host %d blamed device %s of the honest identity %s",
			b.host, decode.ShortID(b.device), decode.ShortID(owner))
	} else {
		f.unproven = append(f.unproven, b)
	}
}

// proofMayBeLost reports whether a host may have had a proof that nobody can show any more, because it lost an
// operation before a sample saw it.
func (f *Framing) proofMayBeLost(b blame) bool {
	if named := f.History.Ops[b.op]; named.Verified() {
		return named.Chain.Device == b.device &&
			slices.ContainsFunc(b.unseen, func(id decode.Key) bool { return !f.History.Ops[id].Verified() })
	}
	return slices.Contains(b.unseen, b.op)
}

// Sample implements sim.Checker.
func (f *Framing) Sample(at time.Duration, v sim.View) {
	for h := sim.HostID(1); int(h) <= v.Hosts(); h++ {
		if f.History.Truth.Host(h).Honest && v.Up(h) {
			f.Checked++
			if ids := f.unseen[h]; ids != nil { // filter a copy: earlier blames share the slice
				f.unseen[h] = slices.DeleteFunc(slices.Clone(ids), func(id decode.Key) bool { return f.History.Ops[id].Verified() })
			}
			devices := blamedBy(v, h)
			for i := range devices.Size() {
				f.onBlame(blame{blameKey: blameKey{h, devices.ID(i)}, at: at})
			}
		}
	}
}

// checkProofs checks each deferred blame against all known operations, and returns how many it had to excuse.
func (f *Framing) checkProofs() (excused int) {
	hasForked, positions := map[decode.Key]bool{}, map[model.ChainSeq]bool{}
	for _, id := range decode.SortedKeys(f.History.Ops) {
		if o := f.History.Ops[id]; o.Verified() {
			position := model.ChainSeq{Chain: o.Chain, Seq: o.Header.Seq}
			hasForked[o.Chain.Device] = hasForked[o.Chain.Device] || positions[position]
			positions[position] = true
		}
	}
	prop := f.props.provenBlame
	for _, b := range f.unproven {
		forked, known := hasForked[b.device]
		if !forked && f.proofMayBeLost(b) && !f.History.Identities[f.History.DeviceOwner[b.device]] {
			excused++
			prop.Skip("proof may be lost")
			continue
		}
		prop.Check()
		if !known {
			prop.Fail(b.violation(), "host %d blamed device %s, which signed no known operation",
				b.host, decode.ShortID(b.device))
		} else if !forked {
			prop.Fail(b.violation(), "host %d blamed device %s, whose known operations contain no fork",
				b.host, decode.ShortID(b.device))
		}
	}
	return excused
}

// Verdict implements sim.Checker.
func (f *Framing) Verdict(end sim.End) sim.Verdict {
	f.History.TakeSnapshot(end.At, end.View, true) // learns the operations of Byzantine hosts
	f.Sample(end.At, end.View)
	excused := f.checkProofs()
	f.Metric("devices blamed", float64(len(f.blamed)), "")
	f.Metric("blames whose proof may be lost", float64(excused), "")
	summary := report.Counts(f.Checked, "blame lists checked", len(f.blamed), "devices blamed, each for a real fork")
	if excused > 0 {
		summary += ", except for " + report.Counts(excused, "blames whose proof may be lost")
	}
	return f.Build(end, summary)
}
