package finality

import (
	"bytes"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/internal/measure/delays"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// verdictKey is an operation with the first checkpoint that covers it. It has several only after a conflict or a forced one.
type verdictKey struct {
	op *model.Operation
	by *model.Checkpoint
}

// verdict is what the first sample of a final operation showed.
type verdict struct {
	invalidated bool
	host        sim.HostID
	at          time.Duration
}

func describe(invalidated bool) string {
	if invalidated {
		return "invalidated"
	}
	return "in effect"
}

// checkVerdicts compares what each replica says about its final operations with what was seen before.
func (c *Checker) checkVerdicts(s *model.Snapshot, v sim.View) {
	checked := map[*model.OpSet][]byte{} // the invalidated operations of a replica with that set
	for _, k := range s.Replicas {
		if k.Set == nil || len(k.Set.Authz.Chain) == 0 {
			continue
		}
		ids, _ := model.InspectSpace(v, k.Host, step.InspectVoid, k.Space.ID)
		before, isChecked := checked[k.Set]
		if isChecked && bytes.Equal(ids, before) {
			continue
		}
		checked[k.Set] = bytes.Clone(ids)
		void := model.OpSet{IDs: ids}
		for _, o := range k.Set.Ops {
			by := k.Set.Authz.Chain.Covering(o)
			if by != nil {
				c.checkVerdict(verdictKey{o, by}, verdict{void.Has(o.ID), k.Host, s.At})
			}
		}
	}
}

func (c *Checker) checkVerdict(key verdictKey, now verdict) {
	first, isKnown := c.verdicts[key]
	if !isKnown {
		c.verdicts[key] = now
		return
	}
	c.props.verdictStays.Check()
	if now.invalidated != first.invalidated {
		where := report.At(now.at, now.host, first.host).Space(key.op.Space.ID).Ops(key.op.ID)
		c.props.verdictStays.Fail(where.Want("%s", describe(first.invalidated)).Got("%s", describe(now.invalidated)),
			"operation %s (%s) is final at height %d, but host %d treated it otherwise than host %d did at %v",
			key.op, key.op.Kind, key.by.Height, now.host, first.host, first.at)
	}
}

// finalReply is a reply final or invalidated.
type finalReply struct {
	request     *model.Request
	where       report.Violation
	at          time.Duration
	invalidated bool
	Op          decode.Key `cbor:"op"`
	Height      uint64     `cbor:"height"`
}

// shownView is a reply to view_finality.
type shownView struct {
	request     *model.Request
	Checkpoints bool     `cbor:"checkpoints"`
	Height      uint64   `cbor:"height"`
	TimeMS      int64    `cbor:"time"`
	Voters      []uint32 `cbor:"voters"`
	Quorum      int      `cbor:"quorum"`
}

func (c *Checker) onReply(e *sim.Event, out *step.Reply) {
	r := c.History.RequestByID[model.RequestID{Host: e.Host, ID: out.Request}]
	switch {
	case r == nil:
	case out.Status == step.Final || out.Status == step.Invalidated:
		reply := finalReply{request: r, where: report.On(e, e.Host).Request(r.ID), at: e.Key.At, invalidated: out.Status == step.Invalidated}
		_ = c.History.CBOR.Unmarshal(out.Body, &reply) // a malformed one names no operation
		c.replies = append(c.replies, reply)
	case out.Status == step.Shown && r.Kind == "view_finality":
		view := shownView{request: r}
		_ = c.History.CBOR.Unmarshal(out.Body, &view) // a malformed one shows no checkpoints
		c.views = append(c.views, view)
	case out.Status == step.Shown && r.Kind == "view_charter":
		c.recordCharter(e, r, out.Body)
	}
}

// checkReplies checks the third replies that were given, and that none is missing.
func (c *Checker) checkReplies(last *model.Snapshot, end sim.End) {
	answered := map[*model.Request]bool{}
	var took []delays.Sample
	for _, reply := range c.replies {
		answered[reply.request] = true
		took = append(took, reply.request.Work().EndingAt(reply.at))
		c.checkReply(reply)
	}
	sets := map[voterKey]*model.OpSet{}
	for _, k := range last.Replicas {
		sets[voterKey{k.Host, k.Space}] = k.Set
	}
	asked := 0
	for _, r := range c.History.Requests {
		s, o := c.History.SpaceByID[r.Space], c.History.Ops[r.Op]
		if r.WantsFinal && !answered[r] {
			c.countNotFinal(r, s)
		}
		if !r.WantsFinal || r.DurableAt == 0 || o == nil || !s.HasCheckpoints() || s.MayBeBeforeUpgrade(o) {
			continue
		}
		asked++
		switch p, set := c.props.replied, sets[voterKey{r.Host, s}]; {
		case answered[r]:
			p.Check()
		case r.HostDown:
			p.Skip("host down")
		case set == nil || set.Authz.Chain.Certified().Covering(o) == nil:
			p.Skip("its host has no checkpoint that covers it")
		default:
			isEncrypted := o.Sealed != nil || r.Kind == "create_room" // whose title may be
			excuse := c.props.excuses.otherUser.If(isEncrypted && c.History.SignedIn(r.Host) != r.Identity)
			if excuse == nil && c.mayLackRoomChange(set, r, o) {
				excuse = c.props.excuses.keyMissing
			}
			p.FailUnless(excuse, report.At(end.At, r.Host).Request(r.ID).Ops(o.ID).Missing(end.At),
				"host %d had a checkpoint that covers operation %s, and never told request %d (%s)", r.Host, o, r.ID, r.Kind)
		}
	}
	if asked > 0 || c.HasMisses("time until final") {
		c.Percentiles("time until final", took, asked)
	}
}

// mayLackRoomChange reports whether a write's checkpoint covers a sealed operation that may precede the write's verdict, and whose
// key its user lacks in a set. The host cannot know then whether that removes the user from a room. Where the history is
// secret, text that the user cannot read excuses nothing.
func (c *Checker) mayLackRoomChange(set *model.OpSet, r *model.Request, write *model.Operation) bool {
	space, cut := set.Space, set.Authz.Chain.Certified().Covering(write).Cut
	isSecretHistory := func(o *model.Operation) bool {
		return space.RightsOps[0].Secrecy == model.JoinedHistory && len(o.Payloads) > 0
	}
	return space.Sealed() && slices.ContainsFunc(set.Ops, func(o *model.Operation) bool {
		switch {
		case o.Sealed == nil || o.Private() || !cut.Has(o.Index) || isSecretHistory(o):
			return false
		case space.PastOf(o).Has(write.Index):
			return false
		}
		return !c.History.CanRead(set.Members, r.Identity, o)
	})
}

// countNotFinal counts a request without its third reply, if it is a write in a space that can give one.
func (c *Checker) countNotFinal(r *model.Request, s *model.Space) {
	isWrite := r.DurableAt != 0 || r.AwaitsDurability()
	if !isWrite || s == nil || !s.HasCheckpoints() {
		return
	}
	o := c.History.Ops[r.Op]
	if o == nil || !s.MayBeBeforeUpgrade(o) {
		c.Miss("time until final", r.Work(), c.History.WhyUnfinished(r))
	}
}

func (c *Checker) checkReply(reply finalReply) {
	p, r, o := c.props.truthfulReply, reply.request, c.History.Ops[reply.Op]
	p.Check()
	if o == nil || reply.Op != r.Op || !c.History.Resolve(o) || o.Index < 0 {
		p.Fail(reply.where, "host %d gave request %d (%s) a final verdict on an operation that is not its own", r.Host, r.ID, r.Kind)
		return
	}
	var candidates []*model.Checkpoint
	for _, x := range o.Space.Checkpoints[min(1, len(o.Space.Checkpoints)):] {
		if x.Height == reply.Height && (x.Cut.Has(o.Index) || o.Proves == x) && !isSignedAfter(x, reply.at) {
			candidates = append(candidates, x)
		}
	}
	agrees := func(x *model.Checkpoint) bool {
		if o.IsForce() {
			return x.Extends(o.Proves) != reply.invalidated
		}
		seen, isSampled := c.verdicts[verdictKey{o, x}]
		if !isSampled || seen.invalidated == reply.invalidated {
			return true
		}
		mayBreakRule := o.Space.BreachesAtWorst(model.Proposal{ID: o.ID, Author: o.User, Kind: o.Kind, Changes: o.Changes()}) != nil
		return reply.invalidated && (mayBreakRule || c.mayLoseAtReaders(reply, o))
	}
	switch {
	case candidates == nil:
		p.Fail(reply.where.Ops(o.ID), "host %d told request %d (%s) that operation %s is covered at height %d, but no such checkpoint existed",
			r.Host, r.ID, r.Kind, o, reply.Height)
	case !slices.ContainsFunc(candidates, agrees):
		p.Fail(reply.where.Ops(o.ID).Want("%s", describe(!reply.invalidated)).Got("%s", describe(reply.invalidated)),
			"host %d gave request %d (%s) another verdict on operation %s than the replicas have", r.Host, r.ID, r.Kind, o)
	}
}

// mayLoseAtReaders reports whether a room or its readers' policy may have refused the operation of a reply, or that which gives
// a new room its title may be invalidated. The verdicts of the replicas are those of the space's rights alone.
func (c *Checker) mayLoseAtReaders(reply finalReply, o *model.Operation) bool {
	if o.HasPolicyForReaders() && c.History.IsValid(o, model.AnyHost, reply.at) != model.Yes {
		return true
	}
	return o.MayBeRefusedByRoom(reply.at) || c.History.IsValid(reply.request.Sequel, model.AnyHost, reply.at) != model.Yes
}

// isSignedAfter reports whether all certificates of a checkpoint are known to be later than a time.
func isSignedAfter(x *model.Checkpoint, at time.Duration) bool {
	return !slices.ContainsFunc(x.Certificates, func(o *model.Operation) bool { return !o.Honest || o.At <= at })
}

// checkViews checks the replies to view_finality.
func (c *Checker) checkViews() {
	for _, view := range c.views {
		r := view.request
		s := c.History.SpaceByID[r.Space]
		isShown := func(x *model.Checkpoint) bool {
			sameVoters := slices.EqualFunc(x.Voters.Members, view.Voters, func(m model.Voter, addr uint32) bool { return m.Addr == addr })
			existed := x.Height == 0 || !isSignedAfter(x, r.RepliedAt)
			return existed && sameVoters && x.Height == view.Height && x.TimeMS == view.TimeMS && x.Voters.Quorum == view.Quorum
		}
		c.props.truthfulView.Check()
		mayLackThem := !s.HasCheckpoints() || len(s.Upgrades()) > 0
		if !view.Checkpoints && !mayLackThem || view.Checkpoints && !slices.ContainsFunc(s.Checkpoints, isShown) {
			c.props.truthfulView.Fail(report.At(r.RepliedAt, r.Host).Event(r.Event).Request(r.ID),
				"host %d showed a checkpoint of height %d with %d of the voters %v, which was not certified", r.Host, view.Height, view.Quorum, view.Voters)
		}
	}
}
