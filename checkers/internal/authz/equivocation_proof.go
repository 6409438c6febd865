package authz

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Evidence judges what follows an equivocation (I14). Who holds both sides of a fork blames the device; once one honest host does, the
// proof reaches all that hold the space as soon as an operation would; and with the proof the harm ends: nothing from the fork on has effect.
// What lies behind forks is kept all the same, since honest operations may follow it. It is counted, and nothing bounds it.
type Evidence struct {
	report.Builder
	*model.History
	boots  map[sim.HostID]time.Duration
	found  map[decode.Key]time.Duration // when a device was first blamed
	told   map[informed]bool
	delays []time.Duration // from then until each host did
}

type informed struct {
	host   sim.HostID
	device decode.Key
}

func NewEvidence(b *model.History) *Evidence {
	return &Evidence{Builder: report.Builder{CheckerName: "evidence"}, History: b, boots: map[sim.HostID]time.Duration{}, found: map[decode.Key]time.Duration{}, told: map[informed]bool{}}
}

// Name implements sim.Checker.
func (p *Evidence) Name() string { return p.CheckerName }

// Wants implements sim.Checker.
func (p *Evidence) Wants() sim.Kinds { return p.WantedEvents() }

// Observe implements sim.Checker.
func (p *Evidence) Observe(e *sim.Event) {
	if p.Record(e); e.Kind == sim.OnBoot {
		p.boots[e.Host] = e.Key.At
	}
	if device, ok := p.IsAccusation(e); ok && !p.told[informed{e.Host, device}] {
		container.KeepEarliest(p.found, device, e.Key.At)
		p.told[informed{e.Host, device}], p.delays = true, append(p.delays, e.Key.At-p.found[device])
	}
}

// Sample implements sim.Checker.
func (p *Evidence) Sample(at time.Duration, v sim.View) { p.judge(p.TakeSnapshot(at, v, false), v) }

func (p *Evidence) judge(s *model.Snapshot, v sim.View) {
	for _, k := range s.Replicas {
		if k.Set == nil || len(k.Space.ForkedSeqs) == 0 {
			continue
		}
		devices := blamedBy(v, k.Host)
		for _, f := range k.Space.Forks(k.Set.Members) {
			if p.Checked++; !devices.Has(f.Chain.Device) {
				p.Fail(s.At, "", "host %d holds two operations with seq %d of device %s and does not blame it", k.Host, f.Seq, decode.ShortID(f.Chain.Device))
			}
		}
		ids, _ := model.InspectSpace(v, k.Host, step.InspectVoid, k.Space.ID)
		for _, o := range k.Set.Ops {
			if k.Set.Authz.Forked(o) && (o.Rights == nil || o.Rights.Named != nil && !o.Rights.Genesis && !o.Rights.Revoke && !o.Rights.EndsGrants()) && !(&model.OpSet{IDs: ids}).Has(o.ID) {
				p.Fail(s.At, "", "host %d holds the proof against device %s, and lets operation %s (%s) behind the fork take effect", k.Host, decode.ShortID(o.Chain.Device), o, o.Kind)
			}
		}
	}
}

// Verdict implements sim.Checker.
func (p *Evidence) Verdict(end sim.End) sim.Verdict {
	last := p.TakeSnapshot(end.At, end.View, true)
	p.judge(last, end.View)
	union, forks, ops, bytes := p.HonestUnion(last), 0, 0, 0
	for _, s := range p.Spaces {
		if len(s.ForkedSeqs) == 0 {
			continue
		}
		v := s.AuthorizeSet(union[s.Number])
		for _, i := range union[s.Number].Members() {
			if o := s.Ops[i]; v.Forked(o) {
				ops, bytes = ops+1, bytes+len(o.Bytes)
			}
		}
		for _, f := range s.Forks(union[s.Number]) {
			forks++
			p.spread(s, f, last, end)
		}
	}
	p.Metric("chains forked", float64(forks), "")
	p.Metric("operations behind forks", float64(ops), "")
	p.Metric("bytes behind forks", float64(bytes), "B")
	p.Percentiles("time until a proof is held", p.delays, len(p.delays))
	told := report.Counts(forks, "chains forked", len(p.delays), "proofs held")
	if n := len(p.delays); n > 0 {
		told += ", the last after " + p.delays[n-1].Round(time.Millisecond).String() + ", " + report.Counts(ops, "operations behind forks", bytes, "bytes")
	}
	return p.Build(end, told)
}

// spread judges that a fork is known to all who hold its space, once all that liars did has had the time.
func (p *Evidence) spread(s *model.Space, f model.Fork, last *model.Snapshot, end sim.End) {
	shown := time.Duration(0) // by when honest hosts held both sides
	for _, o := range s.Ops {
		if o.Chain == f.Chain && o.Header.Seq == f.Seq {
			shown = max(shown, o.AdmittedAt)
		}
	}
	for _, k := range last.Replicas {
		if due := p.Truth.Due(shown, p.boots[k.Host]); k.Space == s && end.Cut == "" && due <= end.At && !blamedBy(end.View, k.Host).Has(f.Chain.Device) {
			p.Fail(due, "", "honest hosts held both sides of a fork of device %s by %v, and the proof never reached host %d", decode.ShortID(f.Chain.Device), shown, k.Host)
		}
	}
}
