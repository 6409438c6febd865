package authz

import (
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/internal/measure/delays"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Evidence checks what follows an equivocation (I14). A host that has both sides of a fork blames the device and
// invalidates the chain from the fork on, and the proof reaches every replica of the space as an operation would.
// Hosts still store the operations after a fork, since honest ones may depend on them. Nothing bounds their number or
// size, so they are only measured.
type Evidence struct {
	report.Builder
	History    *model.History
	props      evidenceProperties
	bootedAt   map[sim.HostID]time.Duration
	firstBlame map[decode.Key]time.Duration // by device
	seen       map[blameKey]bool
	delays     []delays.Sample // from the first blame of a device to each host's
}

// NewEvidence returns the evidence checker.
func NewEvidence(h *model.History) *Evidence {
	c := &Evidence{
		Builder: report.Builder{CheckerName: "evidence"}, History: h,
		bootedAt: map[sim.HostID]time.Duration{}, firstBlame: map[decode.Key]time.Duration{}, seen: map[blameKey]bool{},
	}
	c.props = report.Declare(&c.Builder, declareEvidenceProperties)
	return c
}

// Wants implements sim.Checker.
func (c *Evidence) Wants() sim.Kinds { return c.History.WantedEvents() }

// Observe implements sim.Checker.
func (c *Evidence) Observe(e *sim.Event) {
	if c.History.Record(e); e.Kind == sim.OnBoot {
		c.bootedAt[e.Host] = e.Key.At
	}
	if device, ok := c.History.IsAccusation(e); ok && !c.seen[blameKey{e.Host, device}] {
		container.KeepEarliest(c.firstBlame, device, e.Key.At)
		c.seen[blameKey{e.Host, device}] = true
		c.delays = append(c.delays, delays.Work{Host: e.Host, Begin: c.firstBlame[device]}.EndingAt(e.Key.At))
	}
}

// Sample implements sim.Checker.
func (c *Evidence) Sample(at time.Duration, v sim.View) {
	c.checkSnapshot(c.History.TakeSnapshot(at, v, false), v)
}

// checkSnapshot checks that each replica has acted on the forks in its set.
func (c *Evidence) checkSnapshot(s *model.Snapshot, v sim.View) {
	for _, k := range s.Replicas {
		if k.Set == nil || len(k.Space.ForkedSeqs) == 0 {
			continue
		}
		blamed := blamedBy(v, k.Host)
		for _, f := range k.Space.Forks(k.Set.Members) {
			c.Checked++
			c.props.forkDetection.Check()
			if !blamed.Has(f.Chain.Device) {
				c.props.forkDetection.Fail(report.At(s.At, k.Host).Space(k.Space.ID).Ops(k.Set.Branches(f)...),
					"host %d had two operations of device %s with sequence number %d and did not blame it",
					k.Host, decode.ShortID(f.Chain.Device), f.Seq)
			}
		}
		ids, _ := model.InspectSpace(v, k.Host, step.InspectVoid, k.Space.ID)
		invalidated := model.OpSet{IDs: ids}
		for _, o := range k.Set.Ops {
			if !k.Set.Authz.Forked(o) || survivesFork(o.Rights) {
				continue
			}
			c.props.forkInvalidation.Check()
			if !invalidated.Has(o.ID) {
				c.props.forkInvalidation.Fail(report.At(s.At, k.Host).Ops(o.ID),
					"host %d had proof of a fork by device %s and let operation %s (%s) of the forked part take effect",
					k.Host, decode.ShortID(o.Chain.Device), o, o.Kind)
			}
		}
	}
}

// survivesFork reports whether an operation keeps its effect in a forked chain: the genesis and appointments do, and so do
// rights operations that only take rights away. The argument is nil for a write.
func survivesFork(r *model.RightsOp) bool {
	return r != nil && (r.Named == nil || r.Genesis || r.Revoke || r.EndsGrants() || r.Appoints())
}

// Verdict implements sim.Checker.
func (c *Evidence) Verdict(end sim.End) sim.Verdict {
	last := c.History.TakeSnapshot(end.At, end.View, true)
	c.checkSnapshot(last, end.View)
	union, forks := c.History.HonestUnion(last), 0
	var forked model.OpVolume
	for _, s := range c.History.Spaces {
		if len(s.ForkedSeqs) == 0 {
			continue
		}
		authz := s.AuthorizeSet(union[s.Number])
		for _, i := range union[s.Number].Members() {
			if o := s.Ops[i]; authz.Forked(o) {
				forked.Add(o)
			}
		}
		for _, f := range s.Forks(union[s.Number]) {
			forks++
			c.checkProofDelivered(s, f, last, end)
		}
	}
	c.Metric("chains forked", float64(forks), "")
	c.Metric("operations behind forks", float64(forked.Ops), "")
	c.Metric("bytes behind forks", float64(forked.Bytes), "B")
	c.Percentiles("time until a proof is held", c.delays, len(c.delays))
	summary := report.Counts(forks, "forked chains", len(c.delays), "proofs received")
	if n := len(c.delays); n > 0 { // Percentiles has sorted them
		summary += fmt.Sprintf(", the slowest after %v, %d operations (%d bytes) after forks",
			c.delays[n-1].Took.Round(time.Millisecond), forked.Ops, forked.Bytes)
	}
	return c.Build(end, summary)
}

// checkProofDelivered checks that every replica of a space blames the device of a fork at the end, provided that the
// last of the fork's operations has had time to spread.
func (c *Evidence) checkProofDelivered(s *model.Space, f model.Fork, last *model.Snapshot, end sim.End) {
	provenAt := time.Duration(0) // when honest hosts had all sides
	for _, o := range s.Ops {
		if o.Chain == f.Chain && o.Header.Seq == f.Seq {
			provenAt = max(provenAt, o.AdmittedAt)
		}
	}
	prop := c.props.proofDelivery
	inCore := slices.ContainsFunc(s.Forks(c.History.CoreUnion(last)[s.Number]), func(x model.Fork) bool { return x.Chain == f.Chain })
	for _, k := range last.Replicas {
		if k.Space == s && !c.seen[blameKey{k.Host, f.Chain.Device}] {
			c.countUnproven(k.Host, f.Chain.Device, inCore, end.View)
		}
		switch due := c.History.Truth.Due(provenAt, c.bootedAt[k.Host]); {
		case k.Space != s:
		case end.Cut != "":
			prop.Skip("run cut short")
		case !c.History.Truth.InCore(k.Host):
			prop.Skip(truth.SkipOutsideCore)
		case !inCore:
			prop.Skip(truth.SkipNotInCore)
		case due > end.At:
			prop.Skip("not due by the end")
		default:
			prop.Check()
			if !blamedBy(end.View, k.Host).Has(f.Chain.Device) {
				prop.Fail(report.At(due, k.Host).Missing(0),
					"honest hosts had both sides of a fork by device %s at %v, but the proof never reached host %d",
					decode.ShortID(f.Chain.Device), provenAt, k.Host)
			}
		}
	}
}

// countUnproven counts a running host that never reported the proof against a device, once for all of its forks.
func (c *Evidence) countUnproven(h sim.HostID, device decode.Key, inCore bool, v sim.View) {
	c.seen[blameKey{h, device}] = true
	cause := c.History.CauseAt(h, delays.Open)
	switch {
	case blamedBy(v, h).Has(device):
		cause = delays.Unobserved
	case !inCore:
		cause = delays.OutsideCore
	}
	c.Miss("time until a proof is held", delays.Work{Host: h, Begin: c.firstBlame[device]}, cause)
}
