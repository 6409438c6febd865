package confidentiality

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// checkOperations checks the key shares and the writes that honest hosts signed in a space.
func (c *Checker) checkOperations(s *model.Space) {
	byNonce := map[string]*model.Operation{}
	for _, o := range s.Ops {
		switch {
		case !o.Honest:
		case o.KeyShare != nil:
			c.checkShare(o)
		case o.Sealed != nil:
			c.props.sealedWrites.Check()
			c.checkSealed(o)
			c.props.uniqueNonces.Check()
			nonce := string(o.Sealed.Epoch.Name[:]) + string(o.Sealed.Nonce)
			if earlier := byNonce[nonce]; earlier != nil {
				c.props.uniqueNonces.Fail(report.At(o.At).Ops(earlier.ID, o.ID),
					"operations %s and %s were sealed with the same key and nonce", earlier, o)
			}
			byNonce[nonce] = o
		case o.Kind == "compute.offer" || o.Kind == model.TermsKind: // they tell of a device, and of no task
		case o.Certificate != nil: // it has only ids, a time and signatures
		case o.Erasure != nil: // it has only ids, which beacons must read
		case s.Sealed() && o.Rights == nil && o.Kind != model.PlaceKind:
			c.props.sealedWrites.Check()
			c.props.sealedWrites.Fail(report.At(o.At, o.Host).Ops(o.ID),
				"host %d signed operation %s (%s) of a sealed space without sealing it", o.Host, o, o.Kind)
		}
	}
}

// checkShare checks that each recipient of a key share has a role in its causal past and can open its envelope.
func (c *Checker) checkShare(o *model.Operation) {
	role := o.Space.RoleAt(o, o.Space.PastOf(o))
	for _, recipient := range o.KeyShare.To {
		c.envelopes++
		c.props.keysForMembers.Check()
		if role(recipient) == 0 {
			c.props.keysForMembers.Fail(c.onShareTo(o, recipient),
				"host %d gave the key of epoch %s to %s, which has no role in the causal past of that share, operation %s",
				o.Host, decode.ShortID(o.KeyShare.Epoch.Name), decode.ShortID(recipient), o)
			continue
		}
		if _, known := c.History.Seeds[recipient]; !known {
			c.props.validEnvelopes.Skip("recipient's private key unknown")
			continue
		}
		c.props.validEnvelopes.Check()
		if !c.History.ShareGivesKey(o, recipient) {
			c.props.validEnvelopes.Fail(report.At(o.At, o.Host).Ops(o.ID),
				"host %d made an envelope for %s in operation %s that does not contain the key of its epoch",
				o.Host, decode.ShortID(recipient), o)
		}
	}
}

// onShareTo returns the violation by a share for an outsider. It names the outsider's grant, if the host was still saving one.
func (c *Checker) onShareTo(share *model.Operation, outsider decode.Key) report.Violation {
	v := withRevocation(report.At(share.At, share.Host), share, outsider)
	if grant := pendingGrantTo(share, outsider); grant != nil {
		return v.Ops(share.ID, grant.ID).Known(c.pendingGrantDefect(share, outsider))
	}
	return v.Ops(share.ID)
}

// pendingGrantTo returns a grant or delegation to an identity that a share's host was still saving, or nil.
func pendingGrantTo(share *model.Operation, who decode.Key) *model.Operation {
	for _, o := range share.Pending {
		if o.Space == share.Space && o.GivesRoleTo(who) {
			return o
		}
	}
	return nil
}

// checkSealed checks that a sealed operation can be decrypted, and who holds its key. An identity without a role in the
// operation's causal past may hold the key only if all of these are true:
//   - the space shares its history with later members, or the operation is lasting;
//   - the operation's author did not know of the share;
//   - the share's author knew of every loss of that role that the operation's author knew of.
func (c *Checker) checkSealed(o *model.Operation) {
	s, epoch := o.Space, o.Sealed.Epoch
	c.sealed++
	c.props.decryptableWrites.Check()
	if !o.Sealed.Opened {
		c.props.decryptableWrites.Fail(report.At(o.At, o.Host).Ops(o.ID),
			"host %d sealed operation %s so that nobody can read it", o.Host, o)
		return
	}
	if c.editsEarlierVersion(o) {
		c.props.keyRotation.Skip(skipEarlierVersion)
		return
	}
	c.props.keyRotation.Check()
	past := s.PastOf(o)
	role := s.RoleAt(o, past)
	begunHonestly := slices.ContainsFunc(epoch.Shares, func(x *model.Operation) bool { return x.Honest && x.KeyShare.Begins })
	for _, share := range epoch.Shares {
		if !share.Stored() {
			continue
		}
		holders := share.KeyShare.To
		if !share.Honest { // count the recipients that the author knew of, and the Byzantine host if it made the key
			holders = slices.DeleteFunc(slices.Clone(holders), func(id decode.Key) bool {
				return !past.Has(share.Index) || role(id) > 0 || !c.History.ShareGivesKey(share, id)
			})
			if share.KeyShare.Begins && !begunHonestly {
				holders = append(holders, share.Author)
			}
		}
		for _, holder := range holders {
			if role(holder) > 0 {
				continue
			}
			if missedRemoval(share, o, past, holder) || past.Has(share.Index) || s.RightsOps[0].Secrecy == model.JoinedHistory && !c.lasting(o) {
				c.props.keyRotation.Fail(withRevocation(report.At(o.At, o.Host), o, holder).Ops(o.ID, share.ID).Known(c.pendingGrantDefect(share, holder)),
					"host %d sealed operation %s (%s) under epoch %s, whose key %s holds through operation %s without a role",
					o.Host, o, o.Kind, decode.ShortID(epoch.Name), decode.ShortID(holder), share)
			}
		}
	}
	for _, id := range s.Identities() {
		if (s.MayBeRevoked(id, truth.Forever) || s.HasScopedGrant(id)) && role(id) == 0 {
			c.withheld++
		}
	}
}

const skipEarlierVersion = "edit of an earlier version"

// editsEarlierVersion reports whether an operation's causal past may be less than its host knew.
func (c *Checker) editsEarlierVersion(o *model.Operation) bool {
	r := c.History.RequestOf(o)
	return r != nil && r.Version != nil
}

// mayOmitRemoval reports whether an operation's host may have known of a removal that is not in its causal past: of a reader, or
// of a user who has delegated to it, as to a linked device.
func (c *Checker) mayOmitRemoval(o *model.Operation, reader decode.Key) bool {
	isOmitted := func(r *model.RightsOp) bool { return r.Op.At <= o.At }
	return c.editsEarlierVersion(o) && slices.ContainsFunc(o.Space.WithIssuers(reader), func(user decode.Key) bool {
		return slices.ContainsFunc(o.Space.RemovalsUnseenBy(o, user), isOmitted)
	})
}

// missedRemoval reports whether a share was made without knowing that a holder lost its role, as operation o with the
// given causal past knows: the share lacks a valid revocation, or a scoped grant is still valid by what both knew.
func missedRemoval(share, o *model.Operation, past container.Bitset, holder decode.Key) bool {
	s := o.Space
	missed := func(r *model.RightsOp) bool { return r.IsValidIn(past) }
	if slices.ContainsFunc(s.RevocationsUnseenBy(share, holder), missed) {
		return true
	}
	if !s.HasScopedGrant(holder) {
		return false
	}
	var common container.Bitset
	for _, n := range o.RightsPast.Members() {
		if share.RightsPast.Has(n) {
			common.Add(n)
		}
	}
	return s.AuthorizeUnder(s.ChainWithin(past, common), common, s.Forks(past)).RoleIn(common)(holder) > 0
}

// checkKeyDelivery checks at the end that honest members have the keys of what they may read. If history is shared,
// that is every operation whose key some member that is up could pass on; if not, every operation in whose causal past
// they have a role. A member to which a Byzantine host gave a bad envelope is excused.
func (c *Checker) checkKeyDelivery(s *model.Space, union container.Bitset, last *model.Snapshot, cutShort bool) {
	authz := s.AuthorizeSet(union)
	roleNow := authz.RoleIn(authz.RightsOps)
	var readers []model.Replica
	for _, k := range last.Replicas {
		if k.Space == s && k.Set != nil && roleNow(c.History.Truth.Host(k.Host).Identity) > 0 {
			readers = append(readers, k)
		}
	}
	available := map[*model.KeyEpoch]bool{}
	for _, epoch := range s.Epochs {
		available[epoch] = slices.ContainsFunc(readers, func(k model.Replica) bool {
			forwards := s.RightsOps[0].Secrecy == model.SharedHistory || k.Schema >= model.PrivateSchema
			forwards = forwards && c.History.Truth.InCore(k.Host)
			return forwards && roleNow(c.History.SignedIn(k.Host)) >= model.RoleMember && c.History.HasEpochKey(k.Set.Members, c.History.SignedIn(k.Host), epoch)
		})
	}
	prop, secrecy := c.props.keyDelivery, s.RightsOps[0].Secrecy
	for _, o := range s.Ops {
		if !o.Honest || o.Sealed == nil || o.Private() || !union.Has(o.Index) || authz.IsVoid(o) {
			continue
		}
		if cutShort {
			prop.SkipN("run cut short", len(readers))
			continue
		}
		roleThen, epoch := s.AuthorizeUnder(s.ChainOf(o.CheckpointsPast), o.RightsPast, s.Forks(union)).RoleIn(o.RightsPast), o.Sealed.Epoch
		for _, k := range readers {
			reader := c.History.Truth.Host(k.Host).Identity
			if !c.History.Truth.InCore(k.Host) {
				prop.Skip(truth.SkipOutsideCore)
				continue
			}
			if secrecy == model.JoinedHistory && roleThen(reader) == 0 && c.lasting(o) {
				c.checkNewcomer(o, k, union, last, available[epoch])
				continue
			}
			switch {
			case c.History.HasEpochKey(union, reader, epoch):
				c.readable++
				prop.Check()
			case slices.ContainsFunc(epoch.Shares, func(x *model.Operation) bool {
				return !x.Honest && x.Index >= 0 && !authz.IsVoid(x) && x.KeyShare.Envelopes[reader] != nil
			}):
				prop.Skip(skipBadEnvelope)
			case (secrecy == model.SharedHistory || c.lasting(o)) && !available[epoch]:
				prop.Skip(skipNoKeyHolder)
			case !c.History.Truth.InCore(o.Host) && !available[epoch]:
				prop.Skip(truth.SkipNotInCore)
			case secrecy == model.JoinedHistory && c.mayOmitRemoval(o, reader):
				prop.Skip(skipEarlierVersion)
			case secrecy == model.SharedHistory, secrecy == model.JoinedHistory && roleThen(reader) > 0:
				prop.Check()
				prop.Fail(report.At(last.At, k.Host).Ops(o.ID).Known(c.delegateDefect(o, reader)),
					"%s (%s) at host %d never got the key of epoch %s, under which operation %s (%s) is sealed",
					decode.ShortID(reader), model.RoleName(roleNow(reader)), k.Host, decode.ShortID(epoch.Name), o, o.Kind)
			}
		}
	}
}
