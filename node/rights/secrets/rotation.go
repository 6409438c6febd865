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
}

func (k *Keyring) pendingView(pending []*op.Operation, out *step.Effects) *pendingView {
	roles := k.rights.Roles(k.Log, k.self, pending)
	return &pendingView{k, pending, roles, slices.SortedFunc(maps.Keys(roles), op.Key.Compare), k.rights.Endings(k.Log), out}
}

// Seal encrypts a draft that the device will sign after its pending operations. If no epoch is safe it begins one,
// whose shares must be signed first. The error is the *op.Refusal that the draft would get if it were signed
// unencrypted.
func (k *Keyring) Seal(d *op.Draft, device op.Key, pending []*op.Operation, out *step.Effects) (shares []op.Draft, sealed op.Draft, err error) {
	body := d.Body()
	if _, err := new(op.Operation).Unsealed(body); err != nil {
		return nil, sealed, err
	}
	e, shares := k.pendingView(pending, out).current()
	box := op.Box{Epoch: e.name}
	k.fillRandom(box.Nonce[:])
	box.Ciphertext = e.key.aead().Seal(nil, box.Nonce[:], body, boxAAD(k.Log.ID, device))
	out.Cost += op.HashCost(len(body))
	return shares, op.Draft{Kind: op.Sealed, Args: box.Args(), About: append(d.Named(), k.rightsOpIDs()...)}, nil
}

// Rotate drafts a new epoch unless a safe one exists. A node that changes rights rotates at once; otherwise every
// subsequent writer would.
func (k *Keyring) Rotate(pending []*op.Operation, out *step.Effects) []op.Draft {
	_, shares := k.pendingView(pending, out).current()
	return shares
}

// Owed drafts the shares that give members the keys that they lack and this node has. It applies only to spaces with
// shared history.
func (k *Keyring) Owed(pending []*op.Operation, out *step.Effects) (shares []op.Draft) {
	if k.secrecy() != op.SharedHistory {
		return nil
	}
	v := k.pendingView(pending, out)
	for _, e := range k.order {
		if given := v.validShares(e); len(given) > 0 || slices.ContainsFunc(e.boxes, v.valid) { // else removed members could keep everyone busy
			if to := v.lacking(given); len(to) > 0 && k.key(e, out) != nil {
				shares = append(shares, v.draftShares(e, to, false)...)
			}
		}
	}
	return shares
}

// Delay returns a random wait before calling Owed. Every member could respond but one is enough, so one is expected to
// in the first Round, two in the second, four in the third, and so on (Nonnenmacher and Biersack, "Scalable feedback
// for large groups", 1999).
func (k *Keyring) Delay() time.Duration {
	r := rand.New(k.random)
	rounds := bits.Len(uint(1 + r.IntN(max(1, len(k.rights.Roles(k.Log, k.self, nil))))))
	return time.Duration(rounds)*Round - time.Duration(r.Int64N(int64(Round)/2))
}

// current returns the newest epoch that is safe to write under, or else a new epoch and its shares.
func (v *pendingView) current() (*epoch, []op.Draft) {
	for _, e := range slices.Backward(v.order) {
		if v.fresh(e) && v.membersOnly(e) && v.key(e, v.out) != nil {
			return e, nil
		}
	}
	key := new(dataKey)
	v.fillRandom(key[:])
	e := v.epoch(key.epoch())
	e.key, e.rightsOpCount = key, len(v.rightsOps)
	return e, v.draftShares(e, v.members, true)
}

// fresh reports whether an epoch began after all revokes and all endings of scoped grants. It is not enough that no
// revoked identity was given the key: a member that has not seen the revoke may be forwarding it. A member that has a
// later key has seen the revoke.
func (v *pendingView) fresh(e *epoch) bool {
	for _, o := range slices.Backward(v.pending) {
		if s, ok := op.ShareOf(o); ok && s.Begins && s.Epoch == e.name {
			return e.rightsOpCount == len(v.rightsOps)
		}
		if endsRights(o) {
			return false
		}
	}
	return slices.ContainsFunc(e.shares, func(s share) bool {
		return s.Begins && v.valid(s.index) && !slices.ContainsFunc(v.endings, func(r uint32) bool { return !v.Log.Before(r, s.index) })
	})
}

// endsRights reports whether an operation is of a kind that ends rights.
func endsRights(o *op.Operation) bool {
	return o.Kind == op.RightsRevoke || o.Kind == op.RightsRecall || o.Kind == op.RightsTime || o.Kind == op.RightsEpoch
}

// membersOnly reports whether only members were given the epoch's key and, if keys are never forwarded, whether all of
// them were. A share voided by a fork has still exposed the key; one back-dated to before the epoch began has not.
func (v *pendingView) membersOnly(e *epoch) bool {
	given := v.validShares(e)
	exposed := slices.Clone(given)
	for _, s := range e.shares {
		if !v.valid(s.index) && slices.ContainsFunc(e.shares, func(first share) bool {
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
	return v.secrecy() == op.SharedHistory || len(v.lacking(given)) == 0
}

// validShares returns the epoch's pending shares and those that are not void. Void shares do not count, because a
// removed member could claim to have given any key to anyone.
func (v *pendingView) validShares(e *epoch) (all []op.Share) {
	for _, s := range e.shares {
		if v.valid(s.index) {
			all = append(all, s.Share)
		}
	}
	for _, o := range v.pending {
		if s, ok := op.ShareOf(o); ok && s.Epoch == e.name {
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
	drafts := Shares(v.Log.ID, *e.key, to, begins, v.random)
	for i := range drafts {
		drafts[i].About = v.rightsOpIDs()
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
