// Package upgrade checks the hosts that an upgrade of a charter leaves behind. It
// goes by the ids of the operations that hosts save and hold.
package upgrade

import (
	"maps"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Checker is the checker upgrade.
type Checker struct {
	report.Builder
	history *model.History
	props   properties

	upgrades []signed
	writes   []signed // that hosts of older releases have saved
	bootedAt map[sim.HostID]time.Duration
}

// signed is an operation of an honest host.
type signed struct {
	id, space decode.Key
	host      sim.HostID
	at        time.Duration
}

type properties struct{ refused, kept, handedIn *report.Property }

func declareProperties(t *report.Table) properties {
	return properties{
		refused: t.Safety("refused-by-old", "A host whose release does not know charter version 3 admits no upgrade."),
		kept: t.Safety("old-work-kept",
			"After an upgrade, a host still has what it saved under an older release, whether or not it has updated since."),
		handedIn: t.Liveness("old-work-handed-in",
			"What a host saves under an older release, before or after an upgrade, reaches the owner who upgraded."),
	}
}

// Applies reports whether a client may upgrade a space, and an honest host may run a release that does not know that.
func Applies(t *truth.Truth) bool {
	isOld := func(h truth.Host) bool { return h.Honest && !truth.AlwaysSpeaks(&h, feature.Upgrades.Release()) }
	return t.Rollout.UpgradesCharters && slices.ContainsFunc(t.Hosts, isOld)
}

// New returns the checker.
func New(h *model.History) *Checker {
	c := &Checker{Builder: report.Builder{CheckerName: "upgrade"}, history: h, bootedAt: map[sim.HostID]time.Duration{}}
	c.props = report.Declare(&c.Builder, declareProperties)
	return c
}

// Wants implements sim.Checker.
func (c *Checker) Wants() sim.Kinds { return c.history.WantedEvents() }

// Observe implements sim.Checker.
func (c *Checker) Observe(e *sim.Event) {
	c.history.Record(e)
	if e.Kind == sim.OnBoot {
		c.bootedAt[e.Host] = e.Key.At
	}
	note, isNote := e.Effect.(*step.Note)
	if !isNote || !c.history.Truth.Host(e.Host).Honest {
		return
	}
	isOld := func() bool { return c.history.Truth.LacksUpgrades(e.Host, e.Life) }
	switch note.Kind {
	case step.NoteAuthored:
		if space, isUpgrade := model.IsUpgradeBytes(note.Data); isUpgrade {
			c.upgrades = append(c.upgrades, signed{note.Op, space, e.Host, e.Key.At})
		}
	case step.NoteSaved:
		if o := c.history.Ops[note.Op]; o != nil && isOld() {
			c.writes = append(c.writes, signed{o.ID, decode.ToKey(o.Header.Space), e.Host, e.Key.At})
		}
	case step.NoteApplied, step.NoteRefused:
		if slices.ContainsFunc(c.upgrades, func(u signed) bool { return u.id == note.Op }) && isOld() {
			c.checkRefused(e, note)
		}
	}
}

func (c *Checker) checkRefused(e *sim.Event, note *step.Note) {
	c.Checked++
	c.props.refused.Check()
	if note.Kind == step.NoteApplied {
		c.props.refused.Fail(report.On(e, e.Host).Ops(note.Op), "host %d admitted the upgrade %s under an older release", e.Host, decode.ShortID(note.Op))
	}
}

// Sample implements sim.Checker.
func (c *Checker) Sample(time.Duration, sim.View) {}

// Verdict implements sim.Checker.
func (c *Checker) Verdict(end sim.End) sim.Verdict {
	sets := replicas{end.View, map[replica]*model.OpSet{}}
	for _, w := range c.writes {
		i := slices.IndexFunc(c.upgrades, func(u signed) bool { return u.space == w.space })
		if i >= 0 {
			c.checkWrite(w, c.upgrades[i].host, sets, end)
		}
	}
	return c.Build(end, report.Counts(len(c.upgrades), "upgrades", len(c.writes), "writes of older releases"))
}

// checkWrite checks that its author and an owner have a write at the end.
func (c *Checker) checkWrite(w signed, owner sim.HostID, sets replicas, end sim.End) {
	t, own := c.history.Truth, sets.of(w.host, w.space)
	where := report.At(end.At, w.host).Space(w.space).Ops(w.id)
	switch {
	case own == nil:
		c.props.kept.Skip("host down")
		return
	case !t.Works(w.host, truth.DiskContents|truth.KnownFormat, 0, truth.Forever):
		c.props.kept.Skip("a fault has struck its disk")
		return
	}
	c.Checked++
	c.props.kept.Check()
	if !own.Has(w.id) {
		c.props.kept.Fail(where, "host %d no longer has operation %s, which it saved at %v", w.host, decode.ShortID(w.id), w.at)
		return
	}
	p, owners := c.props.handedIn, sets.of(owner, w.space)
	switch {
	case owners != nil && owners.Has(w.id):
		p.Check()
	case owners == nil || t.FaultLastsOn(w.host) || t.FaultLastsOn(owner):
		p.Skip(truth.SkipOutsideCore)
	case end.Cut != "" || t.Due(w.at, slices.Max(slices.Sorted(maps.Values(c.bootedAt)))) > end.At:
		p.Skip("not due by the end")
	case t.Rollout.Minimum != 0:
		p.Skip(truth.SkipRetired)
	default:
		p.Check()
		p.Fail(where.Missing(end.At), "operation %s, which host %d saved at %v, never reached host %d", decode.ShortID(w.id), w.host, w.at, owner)
	}
}

// replicas has the ids of hosts' operations at one time.
type replicas struct {
	view sim.View
	sets map[replica]*model.OpSet
}

type replica struct {
	host  sim.HostID
	space decode.Key
}

// of returns nil if the host shows none.
func (r replicas) of(h sim.HostID, space decode.Key) *model.OpSet {
	key := replica{h, space}
	if r.sets[key] == nil {
		ids, shown := model.InspectSpace(r.view, h, step.InspectOps, space)
		if shown {
			r.sets[key] = &model.OpSet{IDs: slices.Clone(ids)}
		}
	}
	return r.sets[key]
}
