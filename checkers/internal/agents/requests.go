package agents

import (
	"bytes"
	"maps"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// read is a query of an agent, with what its host had applied.
type read struct {
	*model.Request
	applied model.Applied
}

// onRequest checks a request q that a host makes for a run.
func (c *Checker) onRequest(e *sim.Event, r *run, q *model.Request) {
	c.requests++
	if c.props.faithfulCalls.Check(); !r.last.isCall() || r.served || !c.sameRequest(r.last.Data, q.Body) {
		c.props.faithfulCalls.Fail(on(e, r), "host %d made a request %s that the agent of request %d (run_agent) did not ask for",
			r.Host, q.Kind, r.ID)
	}
	r.served, r.waiting = true, awaited{reply: true}
	proposes := r.last != nil && r.last.Action == "propose"
	row, _ := c.catalog.Lookup(q.Kind)
	allowed := row.ForAgents && row.ReadOnly != proposes
	if c.props.allowedRequests.Check(); !allowed || q.Subscribes || proposes && r.ReadOnly {
		c.props.allowedRequests.Fail(on(e, r), "host %d served a request %s that the agent of request %d (run_agent) may not make",
			r.Host, q.Kind, r.ID)
	}
	if c.props.ownSpace.Check(); q.Space != r.Space {
		c.props.ownSpace.Fail(on(e, r).Space(q.Space), "host %d served %s in space %s for the agent of request %d (run_agent), of space %s",
			r.Host, q.Kind, decode.ShortID(q.Space), r.ID, decode.ShortID(r.Space))
	}
	if c.props.ownUser.Check(); q.Identity != r.Identity {
		c.props.ownUser.Fail(on(e, r), "host %d served %s as %s for the agent of request %d (run_agent), which %s started",
			r.Host, q.Kind, decode.ShortID(q.Identity), r.ID, decode.ShortID(r.Identity))
	}
	if q.Kind == "post_hint" || q.Kind == "send_message" {
		c.postings = append(c.postings, posting{q, r.answers})
	}
	if !proposes {
		c.reads = append(c.reads, read{q, c.History.AppliedBy(r.Host, q.Space)})
	}
}

// sameRequest reports whether a request has the fields of an agent's call, apart from its space.
func (c *Checker) sameRequest(call, request []byte) bool {
	var a, b map[string]cbor.RawMessage
	if c.History.WideCBOR.Unmarshal(call, &a) != nil || c.History.WideCBOR.Unmarshal(request, &b) != nil {
		return false
	}
	delete(a, "space")
	delete(b, "space")
	return maps.EqualFunc(a, b, func(x, y cbor.RawMessage) bool { return bytes.Equal(x, y) })
}

// onAnswer records the first reply to an agent's request.
func (c *Checker) onAnswer(r *run, reply *step.Reply) {
	if !r.waiting.reply || int(reply.Request&0xff) != len(r.answers)+1 {
		return
	}
	status := byte(answered)
	if reply.Status == step.Denied {
		status = denied
	}
	r.waiting, r.answers = awaited{}, append(r.answers, append([]byte{status}, reply.Body...))
	if q := c.History.RequestByID[model.RequestID{Host: r.Host, ID: reply.Request}]; q != nil && reply.Status == step.Accepted {
		r.signed = append(r.signed, q.Op[:])
	}
}

// checkReadRights checks that the user had a role at each answered query, by the rights operations that the host had
// applied. A host whose disk has gaps may answer from an excerpt instead.
func (c *Checker) checkReadRights() {
	p := c.props.readRights
	for _, q := range c.reads {
		s := c.History.SpaceByID[q.Space]
		if q.FirstStatus != step.Shown || s == nil || len(s.RightsOps) == 0 {
			continue
		}
		hasRole := s.HasRole(q.Identity, model.RoleGuest, q.RepliedAt)
		if hasRole == model.Unknown && (q.Life == 1 || !c.History.LeftOffDisk[q.Host]) {
			hasRole = q.applied.HasRole(q.Identity, model.RoleGuest)
		}
		if hasRole == model.Unknown {
			p.Skip("the host's rights operations are not known")
			continue
		}
		if p.Check(); hasRole == model.No {
			p.Fail(report.At(q.At, q.Host).Event(q.Event).Space(q.Space), "host %d answered %s for an agent of %s, who had no role in space %s",
				q.Host, q.Kind, decode.ShortID(q.Identity), decode.ShortID(q.Space))
		}
	}
}
