package convergence

import (
	"bytes"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// viewPatches checks subscriptions with patches against their twins: earlier subscriptions to the same whole view, in the
// same boot. A node updates subscriptions in the order of their requests.
type viewPatches struct {
	property *report.Property
	whole    map[twinKey]*model.Request
	pairs    []*patchedView
	byID     map[model.RequestID]*patchedView
}

type twinKey struct {
	host   sim.HostID
	life   uint32
	fields string
}

// patchedView is a subscription with patches, and its twin or nil.
type patchedView struct {
	*model.Request
	twin      *model.Request
	firstTwin []byte // what the twin showed when the subscription began, until it shows something else
}

func newViewPatches(t *report.Table, x excuses) viewPatches {
	return viewPatches{
		property: t.Safety("app-patches", "The patches of a subscription add up to the view that a subscription without patches shows.", x.hostDown),
		whole:    map[twinKey]*model.Request{}, byID: map[model.RequestID]*patchedView{},
	}
}

// onShown follows a reply to a subscription of an application, and returns the reply with the whole view.
func (v *viewPatches) onShown(e *sim.Event, r *model.Request, reply *step.Reply) *step.Reply {
	p, known := v.byID[r.RequestID]
	if !known {
		v.begin(r)
		return reply
	}
	if p == nil {
		return reply
	}
	switch {
	case r.PatchError != nil:
		v.property.Check()
		v.property.Fail(apps.OnRequest(e.Key.At, r), "host %d sent a patch for request %d (%s) that does not apply: %v", r.Host, r.ID, r.Kind, r.PatchError)
	case p.twin == nil || p.twin.Ended():
		// This cannot be narrower: only a twin shows the whole view in the same step, and a checker can neither subscribe nor
		// inspect a node between samples. The patch had to apply, and the application's NAME-views checks the sum.
		v.property.Skip("no subscription to the whole view; the sum is compared with a rebuilt view instead")
	default:
		p.firstTwin = nil
		v.compare(apps.OnRequest(e.Key.At, r), p, nil)
	}
	return &step.Reply{Request: reply.Request, Status: reply.Status, Body: r.LastView}
}

func (v *viewPatches) begin(r *model.Request) {
	fields := apps.As[apps.Values](r.Body)
	delete(fields, "patches")
	key := twinKey{r.Host, r.Life, string(apps.EncodeView(fields))}
	if !r.Patched {
		v.whole[key], v.byID[r.RequestID] = r, nil
		return
	}
	p := &patchedView{Request: r, twin: v.whole[key]}
	v.byID[r.RequestID] = p
	if p.twin != nil {
		p.firstTwin = bytes.Clone(p.twin.LastView)
		v.pairs = append(v.pairs, p)
	}
}

// finish finds patches that never came. A twin that has shown nothing new may have been one update behind from the start.
func (v *viewPatches) finish(end sim.End, x *excuses) {
	for _, p := range v.pairs {
		switch {
		case p.Ended() || p.twin.Ended():
			v.property.Skip(apps.SkipEnded)
		case !bytes.Equal(p.firstTwin, p.twin.LastView):
			v.compare(apps.OnRequest(end.At, p.Request), p, x.hostDown.If(p.twin.CrashedWhileShowing()))
		}
	}
}

func (v *viewPatches) compare(where report.Violation, p *patchedView, excuse *report.Excuse) {
	if bytes.Equal(p.LastView, p.twin.LastView) {
		v.property.Check()
		return
	}
	v.property.FailUnless(excuse, apps.WithDifference(where, p.twin.LastView, p.LastView),
		"host %d sent patches for request %d (%s) that do not add up to the view of request %d", p.Host, p.ID, p.Kind, p.twin.ID)
}
