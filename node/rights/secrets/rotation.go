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

// Round is after how long twice as many members as before pass on a key that somebody lacks.
const Round = time.Second

// outlook is what the next own operation will follow: all that is admitted, and what is on its way to the disk.
type outlook struct {
	*Keyring
	pending []*op.Operation
	roles   map[op.Key]op.Role
	members []op.Key // ascending
	endings []uint32
	out     *step.Effects
}

func (k *Keyring) outlook(pending []*op.Operation, out *step.Effects) *outlook {
	roles := k.verdicts.Roles(k.Log, k.me, pending)
	return &outlook{k, pending, roles, slices.SortedFunc(maps.Keys(roles), op.Key.Compare), k.verdicts.Endings(k.Log), out}
}

// Seal encrypts a draft that a device will sign behind its pending operations. Where no epoch is safe it begins one, whose shares are to be
// signed first. The error is the *op.Refusal that the draft would have met if it were signed as it is.
func (k *Keyring) Seal(d *op.Draft, device op.Key, pending []*op.Operation, out *step.Effects) (shares []op.Draft, sealed op.Draft, err error) {
	body := d.Body()
	if _, err := new(op.Operation).Unsealed(body); err != nil {
		return nil, sealed, err
	}
	e, shares := k.outlook(pending, out).current()
	box := op.Box{Epoch: e.name}
	k.draw(box.Nonce[:])
	box.Ciphertext = e.key.aead().Seal(nil, box.Nonce[:], body, boxData(k.Log.ID, device))
	out.Cost += op.HashCost(len(body))
	return shares, op.Draft{Kind: op.Sealed, Args: box.Args(), About: append(d.Named(), k.ruleIDs()...)}, nil
}

// Rotate drafts a new epoch, unless one is safe. Who changes rights does so at once, or all who write next would.
func (k *Keyring) Rotate(pending []*op.Operation, out *step.Effects) []op.Draft {
	_, shares := k.outlook(pending, out).current()
	return shares
}

// Owed drafts the shares by which members get the keys that they lack and this node has, where history is shared.
func (k *Keyring) Owed(pending []*op.Operation, out *step.Effects) (shares []op.Draft) {
	if k.secrecy() != op.SharedHistory {
		return nil
	}
	v := k.outlook(pending, out)
	for _, e := range k.order {
		if given := v.given(e); len(given) > 0 || slices.ContainsFunc(e.boxes, v.stands) { // else the removed could keep all members busy
			if to := v.lacking(given); len(to) > 0 && k.key(e, out) != nil {
				shares = append(shares, v.shares(e, to, false)...)
			}
		}
	}
	return shares
}

// Delay draws how long to wait before Owed is asked. All members could answer, and one is enough: so one of them is expected in the first
// Round, two in the second, four in the third (Nonnenmacher and Biersack, "Scalable feedback for large groups", 1999).
func (k *Keyring) Delay() time.Duration {
	r := rand.New(k.random)
	rounds := bits.Len(uint(1 + r.IntN(max(1, len(k.verdicts.Roles(k.Log, k.me, nil))))))
	return time.Duration(rounds)*Round - time.Duration(r.Int64N(int64(Round)/2))
}

// current is the newest epoch that is safe to write under, or a new one with its shares.
func (v *outlook) current() (*epoch, []op.Draft) {
	for _, e := range slices.Backward(v.order) {
		if v.fresh(e) && v.confined(e) && v.key(e, v.out) != nil {
			return e, nil
		}
	}
	key := new(dataKey)
	v.draw(key[:])
	e := v.epoch(key.epoch())
	e.key, e.rules = key, len(v.rules)
	return e, v.shares(e, v.members, true)
}

// fresh tells whether an epoch began after all revokes and ends of passes. That it was given to nobody who is revoked is not enough: a member who has not
// heard of the revoke may be passing the key on. Who has a later key has heard.
func (v *outlook) fresh(e *epoch) bool {
	for _, o := range slices.Backward(v.pending) {
		if s, ok := op.ShareOf(o); ok && s.Begins && s.Epoch == e.name {
			return e.rules == len(v.rules)
		}
		if takes(o) {
			return false
		}
	}
	return slices.ContainsFunc(e.shares, func(s share) bool {
		return s.Begins && v.stands(s.index) && !slices.ContainsFunc(v.endings, func(r uint32) bool { return !v.Log.Before(r, s.index) })
	})
}

// takes tells whether an operation is of a kind that ends rights.
func takes(o *op.Operation) bool {
	return o.Kind == op.RightsRevoke || o.Kind == op.RightsRecall || o.Kind == op.RightsTime || o.Kind == op.RightsEpoch
}

// confined tells whether members alone were given a key; and all of them, where it is never passed on. A share that a fork made
// void has given the key all the same; one that is back-dated to before the epoch began has not.
func (v *outlook) confined(e *epoch) bool {
	given := v.given(e)
	exposed := slices.Clone(given)
	for _, s := range e.shares {
		if !v.stands(s.index) && slices.ContainsFunc(e.shares, func(first share) bool {
			return first.Begins && v.stands(first.index) && v.Log.Before(first.index, s.index)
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

// given are the shares of an epoch that count. A void one does not: who was removed could claim to have given what she likes to anybody.
func (v *outlook) given(e *epoch) (all []op.Share) {
	for _, s := range e.shares {
		if v.stands(s.index) {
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

// lacking are the members for whom none of some shares has an envelope.
func (v *outlook) lacking(given []op.Share) []op.Key {
	return slices.DeleteFunc(slices.Clone(v.members), func(who op.Key) bool {
		return slices.ContainsFunc(given, func(s op.Share) bool { return s.For(who) != nil })
	})
}

func (v *outlook) shares(e *epoch, to []op.Key, begins bool) []op.Draft {
	v.out.Cost += time.Duration(len(to)) * op.CostEnvelope
	drafts := Shares(v.Log.ID, *e.key, to, begins, v.random)
	for i := range drafts {
		drafts[i].About = v.ruleIDs()
	}
	return drafts
}

// ruleIDs are what an operation must follow also where there are more heads than it can name: the newest rules that stand.
func (k *Keyring) ruleIDs() (ids []op.ID) {
	for _, r := range slices.Backward(k.rules) {
		if k.stands(r) && len(ids) < op.MaxDeps/2 {
			ids = append(ids, k.Log.Op(r).ID)
		}
	}
	return ids
}

func (k *Keyring) stands(index uint32) bool { return !k.verdicts.IsVoid(k.Log, index) }

func (k *Keyring) draw(b []byte) { _, _ = k.random.Read(b) } // it never fails
