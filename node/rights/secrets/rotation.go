package secrets

import (
	"maps"
	"math/bits"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Round is the interval after which twice as many members as before forward a key that someone lacks.
const Round = time.Second

// pendingView is the state that the node's next operation will follow: everything admitted, plus its own operations
// that are still being committed.
type pendingView struct {
	*Keyring
	pending []*op.Operation
	roles   map[op.Key]op.Role
	members []op.Key // sorted
	endings []uint32
	out     *step.Effects

	scope      op.Scope // roles and members are limited to it
	audienceOf Rosters
	audience   Audience // of a scope that is not the whole space
}

func (k *Keyring) pendingView(pending []*op.Operation, out *step.Effects) *pendingView {
	roles := k.rights.Roles(k.Log, k.self, pending)
	return &pendingView{
		Keyring: k, pending: pending, roles: roles, members: slices.SortedFunc(maps.Keys(roles), op.Key.Compare),
		endings: k.rights.Endings(k.Log), out: out, audienceOf: k.rosters,
	}
}

// Seal encrypts a draft that the device will sign after its pending operations. If no epoch is safe it begins one,
// whose shares must be signed first. The error is the *op.Refusal that the draft would get if it were signed
// unencrypted.
func (k *Keyring) Seal(d *op.Draft, device op.Key, pending []*op.Operation, out *step.Effects) (shares []op.Draft, sealed op.Draft, err error) {
	return k.SealOn(Track{}, d, device, pending, out)
}

// SealOn is Seal under the keys of a track. It also fails if the user is not in the track's scope.
func (k *Keyring) SealOn(t Track, d *op.Draft, device op.Key, pending []*op.Operation, out *step.Effects) (shares []op.Draft, sealed op.Draft, err error) {
	body := d.InlineBody()
	if _, err := new(op.Operation).Unsealed(body); err != nil {
		return nil, sealed, err
	}
	v := k.pendingView(pending, out).narrow(t.Scope)
	if !t.Scope.IsZero() && v.roles[k.self] == op.None {
		return nil, sealed, errOutside()
	}
	e, shares := v.current(t.Lasting && k.rosters != nil && k.secrecy() == op.JoinedHistory)
	box := op.Box{Epoch: e.name, Scope: t.Scope}
	k.fillRandom(box.Nonce[:])
	aead := e.key.aead()
	box.Ciphertext = aead.Seal(nil, box.Nonce[:], d.Skeleton(), boxAAD(k.Log.ID, device))
	out.Cost += op.HashCost(len(body))
	sealed = op.Draft{Kind: box.Kind(), Args: box.Args(), About: append(d.Named(), v.about()...)}
	sealed.Payloads = sealPayloads(aead, &box, d.Payloads)
	return shares, sealed, nil
}

// Rotate drafts a new epoch unless a safe one exists. A node that changes rights rotates at once; otherwise every
// subsequent writer would.
func (k *Keyring) Rotate(pending []*op.Operation, out *step.Effects) []op.Draft {
	if k.secrecy() == op.Plain {
		return nil
	}
	_, shares := k.pendingView(pending, out).current(false)
	return shares
}

// Forwards reports whether the user may have keys that new members are owed.
func (k *Keyring) Forwards() bool {
	return k.inScopes || k.secrecy() == op.SharedHistory || k.secrecy() == op.JoinedHistory && k.rosters != nil
}

// forwarded reports whether later members get a key.
func (k *Keyring) forwarded(key *dataKey) bool {
	return k.secrecy() != op.JoinedHistory || key.lasting()
}

// OwedIn drafts the shares that give members the keys of some scopes that they lack and this node has. In a space whose history
// is secret, those are only the keys of lasting operations.
func (k *Keyring) OwedIn(wanted func(op.Scope) bool, pending []*op.Operation, out *step.Effects) []op.Draft {
	return k.OwedBy(k.rosters, wanted, pending, out)
}

// OwedBy is OwedIn for a caller that has a faster way to the same rosters.
func (k *Keyring) OwedBy(rosters Rosters, wanted func(op.Scope) bool, pending []*op.Operation, out *step.Effects) (shares []op.Draft) {
	if !k.Forwards() {
		return nil
	}
	space := k.pendingView(pending, out)
	space.audienceOf = rosters
	views := map[op.Scope]*pendingView{}
	for _, e := range k.order {
		if !wanted(e.scope) || !e.scope.IsZero() && k.key(e, out) == nil {
			continue
		}
		if views[e.scope] == nil {
			views[e.scope] = space.narrow(e.scope)
		}
		shares = append(shares, views[e.scope].owed(e)...)
	}
	return shares
}

// owed drafts the shares of one epoch for the members that lack its key.
func (v *pendingView) owed(e *epoch) []op.Draft {
	given := v.validShares(e)
	if len(given) == 0 && !slices.ContainsFunc(e.boxes, v.valid) { // else removed members could keep everyone busy
		return nil
	}
	if !v.scope.IsZero() && v.roles[v.self] == op.None {
		return nil
	}
	to := v.lacking(given)
	if len(to) == 0 || v.key(e, v.out) == nil || !v.forwarded(e.key) {
		return nil
	}
	return v.draftShares(e, to, false)
}

// Delay returns a random wait before calling OwedIn. Every member could respond but one is enough, so one is expected to
// in the first Round, two in the second, four in the third, and so on (Nonnenmacher and Biersack, "Scalable feedback
// for large groups", 1999).
func (k *Keyring) Delay() time.Duration {
	r := rand.New(k.random)
	rounds := bits.Len(uint(1 + r.IntN(max(1, len(k.rights.Roles(k.Log, k.self, nil))))))
	return time.Duration(rounds)*Round - time.Duration(r.Int64N(int64(Round)/2))
}

// current returns the newest epoch that is safe to write under, or else a new epoch and its shares.
func (v *pendingView) current(lasting bool) (*epoch, []op.Draft) {
	for _, e := range slices.Backward(v.order) {
		if e.scope == v.scope && v.fresh(e) && v.membersOnly(e, lasting) && v.key(e, v.out) != nil && e.key.lasting() == lasting {
			return e, nil
		}
	}
	key := new(dataKey)
	v.fillRandom(key[:])
	if lasting {
		key.markLasting()
	}
	e := v.epoch(epochID{v.scope, key.epoch()})
	e.key, e.rightsOpCount, e.removals = key, len(v.rightsOps), v.audience.Removals
	return e, v.draftShares(e, v.members, true)
}

// fresh reports whether an epoch began after all revokes, all endings of scoped grants and all removals from its scope. It
// is not enough that no revoked identity was given the key: a member that has not seen the revoke may be forwarding it. A
// member that has a later key has seen the revoke.
func (v *pendingView) fresh(e *epoch) bool {
	for _, o := range slices.Backward(v.pending) {
		if s, ok := op.ShareOf(o); ok && s.Begins && s.Epoch == e.name {
			return e.rightsOpCount == len(v.rightsOps) && slices.Equal(e.removals, v.audience.Removals)
		}
		if endsRights(o) {
			return false
		}
	}
	return slices.ContainsFunc(e.shares, func(s share) bool {
		return s.Begins && v.valid(s.index) && v.followsRemovals(s) &&
			!slices.ContainsFunc(v.endings, func(r uint32) bool { return !v.Log.Before(r, s.index) })
	})
}

// endsRights reports whether an operation is of a kind that ends rights.
func endsRights(o *op.Operation) bool {
	return o.Kind == op.RightsRevoke || o.Kind == op.RightsRecall || o.Kind == op.RightsTime || o.Kind == op.RightsEpoch
}

// membersOnly reports whether only members were given the epoch's key and, if the key is never forwarded, whether all of
// them were. A share voided by a fork has still exposed the key; one back-dated to before the epoch began has not.
func (v *pendingView) membersOnly(e *epoch, lasting bool) bool {
	given := v.validShares(e)
	exposed := slices.Clone(given)
	for _, s := range e.shares {
		if !(v.valid(s.index) && v.trusted(s)) && slices.ContainsFunc(e.shares, func(first share) bool {
			return first.Begins && v.valid(first.index) && v.Log.Before(first.index, s.index)
		}) {
			exposed = append(exposed, s.Share)
		}
	}
	for _, s := range exposed {
		for i := range s.Len() {
			if v.roles[s.To(i)] == op.None {
				return false
			}
		}
	}
	return v.secrecy() != op.JoinedHistory || lasting || len(v.lacking(given)) == 0
}

// validShares returns the epoch's pending shares and those that are not void. Void shares do not count, because a
// removed member could claim to have given any key to anyone.
func (v *pendingView) validShares(e *epoch) (all []op.Share) {
	for _, s := range e.shares {
		if v.valid(s.index) && v.trusted(s) {
			all = append(all, s.Share)
		}
	}
	for _, o := range v.pending {
		if s, ok := op.ShareOf(o); ok && s.Epoch == e.name && s.Scope == e.scope {
			all = append(all, s)
		}
	}
	return all
}

// lacking returns the members for which none of the given shares has an envelope.
func (v *pendingView) lacking(given []op.Share) []op.Key {
	return slices.DeleteFunc(slices.Clone(v.members), func(who op.Key) bool {
		return slices.ContainsFunc(given, func(s op.Share) bool { return s.For(who) != nil })
	})
}

func (v *pendingView) draftShares(e *epoch, to []op.Key, begins bool) []op.Draft {
	v.out.Cost += time.Duration(len(to)) * op.CostEnvelope
	drafts := SharesIn(v.Log.ID, e.scope, *e.key, to, begins, v.random)
	for i := range drafts {
		drafts[i].About = v.about()
	}
	return drafts
}

// rightsOpIDs returns the newest valid rights operations. A new operation must follow them even if there are more heads
// than it can name.
func (k *Keyring) rightsOpIDs() (ids []op.ID) {
	for _, r := range slices.Backward(k.rightsOps) {
		if k.valid(r) && len(ids) < op.MaxDeps/2 {
			ids = append(ids, k.Log.Op(r).ID)
		}
	}
	return ids
}

func (k *Keyring) valid(index uint32) bool { return !k.rights.IsVoid(k.Log, index) }

func (k *Keyring) fillRandom(b []byte) { _, _ = k.random.Read(b) } // never fails
