// Package kept checks that saved work stays saved. It takes what users wrote and removed from package prose, and what they
// are shown from the nodes' views. It never asks the model whether an operation may have lost its effect.
//
// Of those texts:
//   - One is final after the reply "final", unless an owner forces a checkpoint that may miss it, or Byzantine beacons certify
//     conflicting ones. Under charter versions 1 and 2, it counts as final once it has been durable for a minute and its host does not
//     show it as invalidated.
//   - An element's creator and admins are entitled to remove it. The removal of a container excuses only the remover's own texts,
//     unless that is an admin; others' texts must be shown, or their container be in the trash.
//   - Three readers of a space are asked for each, and for a text in a room its author and the room's creator.
//   - A tab that was over its budget is asked for its user's texts after it restarts.
package kept

import (
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/prose"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Checker is the checker kept.
type Checker struct {
	report.Builder
	history *model.History
	props   properties

	proseFields map[string][]string // by request
	bootedAt    map[sim.HostID]time.Duration
	ageing      []*model.Request        // durable under an old charter, and not yet for standInAge; oldest first
	aged        map[*model.Request]bool // durable for that long, and not then invalidated
	crowded     map[sim.HostID]bool     // it had no room to pin an essential operation
	auditedLife map[sim.HostID]uint32   // the last in which its user's own texts were sought
}

type properties struct {
	final, durable, own *report.Property
	excuses             excuses
}

func declareProperties(t *report.Table) properties {
	x := declareExcuses(t)
	return properties{
		excuses: x,
		final: t.Safety("final-text-shown",
			"At the end, a text that was final is in its readers' application views, unless an entitled user asked to remove or replace it, or its container is in the trash.",
			x.sourceChanged, x.linked, x.retention, x.disksLost, x.byzantine),
		durable: t.Safety("durable-text-recoverable",
			"The same holds for a text that was only durable, except that its author's `view_invalidated` may list the write instead.",
			x.sourceChanged, x.linked, x.retention, x.disksLost, x.byzantine),
		own: t.Safety("own-text-shown",
			"After a restart, a tab that was over its storage budget shows the texts that it accepted from its user, also before it has caught up.",
			x.byzantine, x.ownDisk, x.refused, x.crowded, x.rightLost, x.quota),
	}
}

// firstRelease is the node release from which hosts have view_invalidated.
const firstRelease = 5

// standInAge is for how long a write must have been durable to count as final under a charter that makes nothing final.
const standInAge = time.Minute

// Applies reports whether some honest host may have the views that the checker reads.
func Applies(t *truth.Truth) bool { return truth.Index{Truth: t}.ProtocolInUse(firstRelease) }

// New returns the checker.
func New(h *model.History) *Checker {
	c := &Checker{
		Builder: report.Builder{CheckerName: "kept"}, history: h, proseFields: prose.FieldsOf(),
		bootedAt: map[sim.HostID]time.Duration{}, aged: map[*model.Request]bool{},
		crowded: map[sim.HostID]bool{}, auditedLife: map[sim.HostID]uint32{},
	}
	c.props = report.Declare(&c.Builder, declareProperties)
	return c
}

// Wants implements sim.Checker.
func (c *Checker) Wants() sim.Kinds { return c.history.WantedEvents() }

// Observe implements sim.Checker.
func (c *Checker) Observe(e *sim.Event) {
	c.history.Record(e)
	switch e.Kind {
	case sim.OnBoot:
		c.bootedAt[e.Host] = e.Key.At
	case sim.OnNote:
		if n := e.Effect.(*step.Note); n.Kind == step.NoteWithheld && n.N == step.WithheldPin {
			c.crowded[e.Host] = true
		}
	case sim.OnReply:
		c.onReply(e.Host, e.Effect.(*step.Reply))
	}
}

func (c *Checker) onReply(h sim.HostID, reply *step.Reply) {
	if reply.Status != step.Durable {
		return
	}
	r := c.history.RequestByID[model.RequestID{Host: h, ID: reply.Request}]
	if r == nil || c.proseFields[r.Kind] == nil {
		return
	}
	space := c.history.SpaceByID[r.Space]
	if space != nil && space.CharterVersion() < truth.CharterWithCheckpoints {
		c.ageing = append(c.ageing, r)
	}
}

// Sample implements sim.Checker. It finds the writes that have been durable for standInAge, and that their own host does not
// show as invalidated. One whose host is down waits for the next sample.
func (c *Checker) Sample(at time.Duration, v sim.View) {
	c.checkOwnWork(at, v)
	type replica struct {
		reader
		space decode.Key
	}
	shown := map[replica]losses{}
	c.ageing = slices.DeleteFunc(c.ageing, func(r *model.Request) bool {
		if at < r.DurableAt+standInAge || !v.Up(r.Host) {
			return false
		}
		own := replica{reader{r.Host, r.Identity}, r.Space}
		if _, asked := shown[own]; !asked {
			shown[own] = own.readLosses(v, r.Space)
		}
		c.aged[r] = shown[own].role != "" && shown[own].reasons[r.Op] == "" && holds(v, r.Host, r.Op)
		return true
	})
}

// holds reports whether a host has an operation.
func holds(v sim.View, h sim.HostID, op decode.Key) bool {
	return len(v.Inspect(h, model.InspectQuery(step.InspectOp, op))) > 1
}

// Verdict implements sim.Checker.
func (c *Checker) Verdict(end sim.End) sim.Verdict {
	for _, space := range c.history.Spaces {
		if len(space.RightsOps) > 0 {
			c.newAudit(space, end).run()
		}
	}
	return c.Build(end, fmt.Sprintf("%d saved texts sought in their readers' views", c.Checked))
}
