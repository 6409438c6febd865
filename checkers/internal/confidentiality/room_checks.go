package confidentiality

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// spaceAtEnd is what the checks of rooms need to know of a space at the end.
type spaceAtEnd struct {
	*model.Space
	union    container.Bitset // the operations of all honest replicas
	authz    *model.AuthzResult
	last     *model.Snapshot
	cutShort bool
	core     *spaceAtEnd // the same for the operations that have reached the core
}

// held reports whether an operation exists and takes effect at the end.
func (s *spaceAtEnd) held(o *model.Operation) bool {
	return o.Index >= 0 && s.union.Has(o.Index) && !s.authz.VoidOrBeyondPolicy(o)
}

// checkRooms checks all writes in closed rooms, and all denials of them.
func (c *Checker) checkRooms(last *model.Snapshot, union []container.Bitset, cutShort bool) {
	if len(c.rooms.writes) == 0 {
		return
	}
	coreUnion := c.History.CoreUnion(last)
	for _, space := range c.History.Spaces {
		c.collectChanges(space)
		s := &spaceAtEnd{space, union[space.Number], space.AuthorizeSet(union[space.Number]), last, cutShort, nil}
		s.core = new(*s)
		s.core.union = coreUnion[space.Number]
		s.core.authz = space.AuthorizeSet(s.core.union)
		for _, w := range c.rooms.writes {
			if w.Space == s.ID {
				c.checkRoomWrite(s, w)
			}
		}
	}
}

// whyNotSecret returns the reason why a signed write need not be secret, or "".
func (c *Checker) whyNotSecret(w *roomWrite) string {
	switch {
	case !w.signed.Stored():
		return apps.SkipUnknownOps
	case w.room == nil:
		return ""
	case w.room.contested:
		return "the channel has had several rooms"
	case w.parent != nil && !w.parent.signed.Private():
		return "it refers to what was written in plaintext"
	case !c.knewOf(w, w.room.created):
		return "the writer did not know of the room"
	case !w.isEncryptedForRoom() && !c.History.StaysValid(w.room.created, w.Host, w.At):
		return "the room may have been invalidated"
	}
	return ""
}

func (c *Checker) checkRoomWrite(s *spaceAtEnd, w *roomWrite) {
	c.checkMemberMayWrite(s, w)
	if w.signed == nil {
		return
	}
	encrypted := c.props.roomWritesEncrypted
	skip := c.whyNotSecret(w)
	if !apps.Promised(c.History.Truth.Host(w.Host), w.Life) {
		skip = apps.SkipNotPromised
	}
	if skip != "" {
		encrypted.Skip(skip)
		return
	}
	if w.hasCanary {
		c.checkRoomSecret(s, w)
	}
	encrypted.Check()
	if !w.signed.Private() {
		encrypted.Fail(apps.OnRequest(w.At, w.Request).Ops(w.signed.ID).Known(c.plaintextDefect(w)),
			"host %d signed request %d (%s) as operation %s, which every member of the space can read", w.Host, w.ID, w.Kind, w.signed)
		return
	}
	c.checkRoomKey(s, w)
	switch {
	case w.room == nil:
	case s.core.held(w.signed) && s.core.held(w.room.created):
		c.checkRoomHistory(s.core, w)
	case s.held(w.signed) && s.held(w.room.created):
		c.props.roomHistory.Skip(truth.SkipNotInCore)
	}
}

// checkRoomSecret checks where the canaries of a write were found.
func (c *Checker) checkRoomSecret(s *spaceAtEnd, w *roomWrite) {
	p := c.props.roomSecrets
	p.Check()
	for _, d := range w.shownTo {
		if c.isOutsider(s, w, d.reader) && !c.mayReadCopy(d) {
			p.Fail(c.withRoomRemoval(c.shownIn(d), s, w, d.reader).Known(c.plaintextDefect(w)),
				"host %d showed %s to %s, who is not in its room", d.host, d.name, decode.ShortID(d.reader))
		}
	}
	if w.leak != "" {
		p.Fail(w.leakedAt.Known(c.plaintextDefect(w)), "%s", w.leak)
	}
}

// checkRoomKey checks who has the key of a write. A Byzantine member can give it to anyone, but a key that a Byzantine outsider
// made must not be used.
func (c *Checker) checkRoomKey(s *spaceAtEnd, w *roomWrite) {
	p, shares := c.props.roomKeys, w.signed.Sealed.Epoch.Shares
	p.Check()
	for i, share := range shares {
		holders := share.KeyShare.To
		if !share.Honest {
			holders = nil
		}
		if i == 0 {
			holders = append(slices.Clone(holders), share.Author)
		}
		for _, holder := range holders {
			if share.Stored() && c.isOutsider(s, w, holder) {
				p.Fail(c.withRoomRemoval(apps.OnRequest(w.At, w.Request), s, w, holder).Ops(w.signed.ID, share.ID),
					"host %d encrypted request %d (%s) under a key that %s, who is not in its room, holds through operation %s",
					w.Host, w.ID, w.Kind, decode.ShortID(holder), share)
			}
		}
	}
}

// checkRoomHistory checks that the certain members of a room have the key of a write at the end. Under `sealed: joined` that
// concerns only those whom the writer knew as members.
func (c *Checker) checkRoomHistory(s *spaceAtEnd, w *roomWrite) {
	p, epoch := c.props.roomHistory, w.signed.Sealed.Epoch
	role := s.authz.RoleIn(s.authz.RightsOps)
	var members []model.Replica
	for _, k := range s.last.Replicas {
		user := c.History.SignedIn(k.Host)
		if k.Space == s.Space && k.Set != nil && role(user) > 0 && c.additionOf(s, w.room, user) != nil {
			members = append(members, k)
		}
	}
	available := slices.ContainsFunc(members, func(k model.Replica) bool {
		user := c.History.SignedIn(k.Host)
		if !c.History.Truth.InCore(k.Host) {
			return false
		}
		return k.Schema >= model.PrivateSchema && role(user) >= model.RoleMember && !s.HasScopedGrant(user) &&
			(s.Quota == 0 || s.FoundedVersion() > 1) && c.History.HasEpochKey(k.Set.Members, user, epoch)
	})
	for _, k := range members {
		user := c.History.SignedIn(k.Host)
		secretHistory := s.RightsOps[0].Secrecy == model.JoinedHistory && !c.lasting(w.signed)
		switch {
		case c.History.HasEpochKey(s.union, user, epoch):
			p.Check()
		case secretHistory && (!c.knewOf(w, c.additionOf(s, w.room, user)) || s.MayLoseRights(user) || s.RoleAt(w.signed, s.PastOf(w.signed))(user) == 0):
		case s.cutShort:
			p.Skip(apps.SkipRunCut)
		case !c.History.Truth.InCore(k.Host):
			p.Skip(truth.SkipOutsideCore)
		case hasBadEnvelope(epoch, user):
			p.Skip(skipBadEnvelope)
		case !available:
			p.Skip(skipNoKeyHolder)
		default:
			p.Check()
			p.Fail(report.At(s.last.At, k.Host, w.Host).Ops(w.signed.ID),
				"%s at host %d is a member of room %.6x, and at the end cannot read request %d (%s) of host %d",
				decode.ShortID(user), k.Host, w.room.id, w.ID, w.Kind, w.Host)
		}
	}
}

// checkMemberMayWrite checks a write by a user whom the host has shown to be a member of its room.
func (c *Checker) checkMemberMayWrite(s *spaceAtEnd, w *roomWrite) {
	shownAt, shown := c.rooms.shownMember[membership{w.room, w.Host, w.Life, w.Identity}]
	if !shown || shownAt > w.At {
		return
	}
	p := c.props.roomMembersWrite
	switch {
	case w.DenialCode != step.DenyPrivate:
		p.Check()
	case w.room.contested || c.mayBeRemoved(s, w) || c.isLeaving(s, w):
		p.Skip("the user may have been removed")
	case s.MayLoseRights(w.Identity) || s.MayLoseRights(w.room.creator()) || c.mayLoseAddition(s, w):
		p.Skip("rights may have changed")
	default:
		p.Check()
		p.Fail(apps.OnRequest(w.At, w.Request), "host %d denied request %d (%s) of a member of room %.6x: %s",
			w.Host, w.ID, w.Kind, w.room.id, w.DenialReason)
	}
}
