package hub

import (
	"bytes"
	"fmt"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const (
	maxDigestCases = 8  // of a space; each needs a state of its own
	manyParents    = 63 // an operation with as many may have left out some of its host's heads
)

// beaconOracle checks the digests that hosts sign without a request.
type beaconOracle struct {
	History                    *model.History
	truthful, needed, liveness *report.Property

	changedAt map[sim.HostID]time.Duration // when a host with services last applied anything but an honest digest
}

func newBeaconOracle(env apps.Env, t *report.Table) apps.Oracle {
	c := &beaconOracle{
		History: env.History, changedAt: map[sim.HostID]time.Duration{},
		truthful: t.Safety("hub-digest-truthful", "A beacon's digest states the events that its causal past holds."),
		needed:   t.Safety("hub-digest-needed", "A beacon signs a digest only if a feed asks for digests and some activity is not covered."),
		liveness: t.Liveness("hub-digest-liveness", "If a feed asks for digests and a beacon may sign them, one covers all activity in the end."),
	}
	return apps.Oracle{OnApplied: c.onApplied, Finish: c.finish}
}

func (c *beaconOracle) onApplied(h sim.HostID, o *model.Operation, at time.Duration) {
	if c.History.Truth.Host(h).Service && (o == nil || !o.Honest || o.Kind != digestKind) {
		c.changedAt[h] = at
	}
}

func (c *beaconOracle) finish(_ *apps.Facts, end sim.End) {
	if len(c.changedAt) == 0 {
		return
	}
	for _, space := range c.History.Spaces {
		var signed []*model.Operation
		for _, o := range space.StoredOps() {
			if o.Kind == digestKind && o.Honest && c.History.RequestOf(o) == nil {
				signed = append(signed, o)
			}
		}
		stride := len(signed)/maxDigestCases + 1
		for i, o := range signed {
			if (len(signed)-1-i)%stride != 0 { // the last one shows whether beacons go quiet
				c.skipDigest(apps.SkipSampled)
			} else {
				c.checkDigest(o)
			}
		}
	}
	for _, k := range c.History.TakeSnapshot(end.At, end.View, true).Replicas {
		if c.History.Truth.Host(k.Host).Service && k.Set != nil && k.Schema >= apps.AppSchema {
			c.checkCoverage(k, end)
		}
	}
}

func (c *beaconOracle) skipDigest(why string) {
	c.truthful.Skip(why)
	c.needed.Skip(why)
}

// checkDigest checks a digest in the state of its causal past, which is all that its host had.
func (c *beaconOracle) checkDigest(o *model.Operation) {
	var parents []decode.Key
	for _, p := range o.Parents {
		parents = append(parents, p.ID)
	}
	s := apps.SceneOf(c.History, o.Space.SetAt(parents), truth.ReleaseIn(c.History.Truth.Host(o.Host), o.Life), o.Author)
	if s == nil || len(parents) >= manyParents {
		c.skipDigest(apps.SkipUnknownOps)
		return
	}
	where := report.At(o.At, o.Host).Ops(o.ID)
	c.truthful.Check()
	if why := misstates(o, s); why != "" {
		c.truthful.Fail(where, "host %d signed digest %s, but %s", o.Host, o, why)
	}
	why := activityOf(s).needsNoDigest()
	if requestedPeriod(s) == 0 {
		why = "no feed asks for digests"
	}
	if c.needed.Check(); why != "" {
		c.needed.Fail(where, "host %d signed digest %s, but %s", o.Host, o, why)
	}
}

// misstates says how an operation differs from a digest of all activity in a scene, or returns "".
func misstates(o *model.Operation, s *apps.Scene) string {
	changes, want := o.Changes(), apps.EncodeView(totalsOf(activityOf(s).events))
	if len(changes) != 2 || changes[0].Code != model.CreateNode || changes[0].Name != "Digest" {
		return "that is not just the creation of a Digest"
	}
	if got := (&element{Change: &changes[0], op: o}).initial("totals"); !bytes.Equal(got, want) {
		return fmt.Sprintf("it states %s, and its past holds %s", model.DiagnoseCBOR(got), model.DiagnoseCBOR(want))
	}
	return ""
}

// requestedPeriod returns the shortest period that a feed asks for, or 0.
func requestedPeriod(s *apps.Scene) (period time.Duration) {
	for _, feed := range s.All("Feed") {
		if p := time.Duration(digestSeconds(s, feed)) * time.Second; p != 0 && (period == 0 || p < period) {
			period = p
		}
	}
	return period
}

// checkCoverage checks the final replica of a host with services. The host may need two rounds of 1.5 periods each.
func (c *beaconOracle) checkCoverage(k model.Replica, end sim.End) {
	const slack = 2 * time.Second // for timers and commits
	s := apps.SceneOf(c.History, k.Set, k.Release, c.History.ActorAt(k.Host, end.At))
	if s == nil || requestedPeriod(s) == 0 {
		return
	}
	switch quiet := end.At - max(c.changedAt[k.Host], c.History.Truth.Calm); {
	case end.Cut != "":
		c.liveness.Skip(apps.SkipRunCut)
	case !c.History.Truth.InCore(k.Host):
		c.liveness.Skip(truth.SkipOutsideCore)
	case s.Role < model.RoleMember || k.Space.MayLoseRights(s.Key):
		c.liveness.Skip("the beacon may lack the right")
	case quiet < 3*requestedPeriod(s)+slack:
		c.liveness.Skip("digest not yet due")
	default:
		if c.liveness.Check(); activityOf(s).needsNoDigest() == "" {
			c.liveness.Fail(report.At(end.At, k.Host).Space(k.Space.ID), "host %d left activity without a digest for %v", k.Host, quiet)
		}
	}
}
