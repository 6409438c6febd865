package compute

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// channelID identifies an attempt between two hosts, whichever of them sends.
type channelID struct {
	low, high sim.HostID
	attempt   uint64
}

// channel is the encryption of one attempt in a sealed space.
type channel struct {
	requester, worker decode.Key
	epochs            []byte
	key               *model.TaskKey                  // nil if the checker cannot derive it
	judged            map[sim.HostID]*model.Operation // by sender: the revocation with which it was last recorded
}

// sealedSend is content of a task that an honest host sent in a sealed space.
type sealedSend struct {
	at         report.Violation
	space      *model.Space
	sender     sim.HostID
	reader     decode.Key       // the identity that can decrypt it
	revocation *model.Operation // of the reader's rights, if the sender had applied one
}

// unseal returns the message that a frame of a sealed space stands for, or nil if nobody can read it. It checks the
// frames that honest hosts send.
func (v *privateTasks) unseal(e *sim.Event, s *model.Space, peer sim.HostID, outer *decode.TaskMessage) *decode.TaskMessage {
	if outer.Type == "decline" || outer.Type == "cancel" {
		return outer
	}
	id := channelID{min(e.Host, peer), max(e.Host, peer), outer.ID}
	c := v.channels[id]
	if c == nil && outer.Type == "assign" {
		c = &channel{requester: decode.ToKey(outer.User), worker: decode.ToKey(outer.Worker), epochs: outer.Epochs}
		c.key = v.History.ChannelKey(s, c.requester, c.worker, c.epochs)
		put(&v.channels, id, c)
	}
	var m *decode.TaskMessage
	if c != nil {
		plain, genuine := c.key.Open(outer.Box, outer.Context())
		m = &decode.TaskMessage{Epochs: c.epochs}
		if !genuine || v.History.CBOR.Unmarshal(plain, m) != nil {
			m = nil
		}
	}
	if e.Kind == sim.OnSend {
		v.checkSealedSend(e, s, peer, c, outer, m != nil)
	}
	return m
}

// checkSealedSend checks that a frame is encrypted for the other end alone, and records that identity.
func (v *privateTasks) checkSealedSend(e *sim.Event, s *model.Space, peer sim.HostID, c *channel, outer *decode.TaskMessage, opens bool) {
	p, at := v.p.membersOnly, report.On(e, e.Host, peer).Space(s.ID)
	switch {
	case outer.Box != nil && (c == nil || c.key == nil):
		p.Skip("key unknown")
		return
	case !opens:
		p.Check()
		p.Fail(at, "host %d sent host %d a message (%s) of a sealed task that is not encrypted for its two users", e.Host, peer, outer.Type)
		return
	}
	reader := c.requester
	if outer.FromRequester() {
		reader = c.worker
	}
	revocation := v.hosts[e.Host].revoked[spaceIdentity{s.ID, reader}]
	before, judged := c.judged[e.Host]
	if !judged || before != revocation {
		put(&c.judged, e.Host, revocation)
		v.sealedSends = append(v.sealedSends, sealedSend{at, s, e.Host, reader, revocation})
	}
}

// checkSealedSends checks at the end, when all rights operations are known, that the readers were members.
func (v *privateTasks) checkSealedSends() {
	p := v.p.membersOnly
	for _, x := range v.sealedSends {
		switch r := x.revocation; {
		case x.space.HasRole(x.reader, model.RoleMember, truth.Forever) == model.No:
			p.Check()
			p.Fail(x.at, "host %d gave data of a sealed task to %s, who was never a member", x.sender, decode.ShortID(x.reader))
		case r == nil:
			p.Check()
		default:
			p.FailUnless(v.excuse.revocation.If(!x.space.Removes(r, x.reader)), x.at.Ops(r.ID),
				"host %d gave data of a sealed task to %s after it had applied revocation %s",
				x.sender, decode.ShortID(x.reader), r)
		}
	}
}

// unlocks reports whether a host has been able to decrypt a sealed task since a time: its own user is signed in, and
// has every key from which the task may derive.
func (v *privateTasks) unlocks(host sim.HostID, t *task, since time.Duration) bool {
	h, user := &v.hosts[host], v.History.Truth.Host(host).Identity
	if !v.History.SignedInSince(host, user, since) || truth.SchemaIn(v.History.Truth.Host(host), h.life) < model.SealedComputeSchema {
		return false
	}
	fromGraph := t.request == nil || t.readsGraph()
	return !fromGraph || !slices.ContainsFunc(t.space.Epochs, func(e *model.KeyEpoch) bool { return !v.History.HoldsFromStart(user, e) })
}
