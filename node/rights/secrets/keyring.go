// Package secrets keeps the bodies of a sealed space from all but its members (SEC-1; I22). Each is encrypted under the data key of an
// epoch, which travels in the journal, in an HPKE envelope for each member. It has no say in admission or effect, and must write nothing
// to a disk: what a node reads follows from its operations and from who is signed in.
//
// There is no order of commits, as MLS wants one: any writer begins an epoch who finds none that is safe (rotation.go), and several may
// be in use at once.
package secrets

import (
	"crypto/ed25519"
	"crypto/sha256"
	"math/rand/v2"
	"slices"

	"github.com/cloudflare/circl/kem"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Verdicts is what rights say of a space now.
type Verdicts interface {
	Endings(l *journal.Log) []uint32
	Roles(l *journal.Log, author op.Key, pending []*op.Operation) map[op.Key]op.Role
	IsVoid(l *journal.Log, index uint32) bool
}

// Keyring is one sealed space as one node can read it. It is the log of that space's graph.
type Keyring struct {
	Log *journal.Log

	verdicts Verdicts
	random   *rand.ChaCha8
	me       op.Key
	private  kem.PrivateKey // nil before somebody signs in

	epochs  map[op.Epoch]*epoch
	order   []*epoch // as they became known
	rules   []uint32 // grants and revokes, by index in the log
	plain   map[uint32]*op.Operation
	changed bool // something that was passed over can be read now
}

// epoch is what is known of a data key.
type epoch struct {
	name   op.Epoch
	shares []share
	boxes  []uint32 // what is sealed under it, by index in the log
	key    *dataKey // nil while no envelope gave it
	tried  int      // shares
	rules  int      // that the node knew, if it drew the key itself
}

// share is an admitted keys.share.
type share struct {
	op.Share
	index uint32
}

// New makes the keyring of a log, for one life. All that it draws comes of that life's entropy.
func New(l *journal.Log, v Verdicts, entropy [32]byte) *Keyring {
	seed := sha256.Sum256(slices.Concat([]byte("lgos-secrets-1"), entropy[:], l.ID[:]))
	return &Keyring{Log: l, verdicts: v, random: rand.NewChaCha8(seed), epochs: map[op.Epoch]*epoch{}, plain: map[uint32]*op.Operation{}}
}

// SignIn takes a person's identity key, and forgets what another one opened.
func (k *Keyring) SignIn(identity ed25519.PrivateKey) {
	if me := op.KeyOf(identity); me != k.me {
		k.me, k.private, k.changed = me, exchangeKey(identity), true
		clear(k.plain)
		for _, e := range k.order {
			e.key, e.tried = nil, 0
		}
	}
}

// Admitted takes in each admitted operation, causes first. It tells whether somebody may now lack a key that she should have.
func (k *Keyring) Admitted(e *journal.Entry, out *step.Effects) bool {
	s, ok := op.ShareOf(e.Op)
	lacks := ok || e.Op.IsRights() || e.Forked
	if ok {
		x := k.epoch(s.Epoch)
		if x.shares = append(x.shares, share{s, e.Index}); len(x.boxes) > 0 && x.key == nil && k.key(x, out) != nil {
			k.changed = true
		}
	} else if box, is := op.BoxOf(e.Op); is {
		x := k.epoch(box.Epoch)
		x.boxes = append(x.boxes, e.Index)
		lacks = lacks || !slices.ContainsFunc(x.shares, func(s share) bool { return k.stands(s.index) })
	} else if e.Op.IsRights() {
		k.rules = append(k.rules, e.Index)
	}
	return lacks && k.secrecy() == op.SharedHistory
}

// Changed tells, once, that what can be read of the past is something else than before: the graph is to be made anew.
func (k *Keyring) Changed() (changed bool) {
	changed, k.changed = k.changed, false
	return changed
}

// Read gives what an admitted operation hides; nil if it is not sealed, or cannot be read by who is signed in.
func (k *Keyring) Read(e *journal.Entry, out *step.Effects) *op.Operation {
	o := k.plain[e.Index]
	if o == nil {
		if o = k.unseal(e.Op, out); o != nil {
			k.plain[e.Index] = o
		}
	}
	return o
}

// ReadOwn gives operations that are on their way to the disk, with the bodies that they hide.
func (k *Keyring) ReadOwn(pending []*op.Operation, out *step.Effects) (plain []*op.Operation) {
	for _, o := range pending {
		if u := k.unseal(o, out); u != nil {
			plain = append(plain, u)
		}
	}
	return plain
}

// Number implements graph.Log.
func (k *Keyring) Number(id op.ID) (uint32, bool) { return k.Log.Number(id) }

// Op implements graph.Log: what was read has its plain body.
func (k *Keyring) Op(number uint32) *op.Operation {
	if o := k.plain[number]; o != nil {
		return o
	}
	return k.Log.Op(number)
}

func (k *Keyring) unseal(o *op.Operation, out *step.Effects) *op.Operation {
	box, ok := op.BoxOf(o)
	if !ok {
		return nil
	}
	key := k.key(k.epoch(box.Epoch), out)
	if key == nil {
		return nil
	}
	out.Cost += op.HashCost(len(o.Body))
	body, err := key.aead().Open(nil, box.Nonce[:], box.Ciphertext, boxData(o.Space, o.Device))
	if err != nil {
		return nil
	}
	u, _ := o.Unsealed(body) // nobody can read it then, and no holder without the key could have refused it
	return u
}

// key is that of an epoch, or nil. Envelopes are opened when it is first needed.
func (k *Keyring) key(e *epoch, out *step.Effects) *dataKey {
	for ; e.key == nil && k.private != nil && e.tried < len(e.shares); e.tried++ {
		if envelope := e.shares[e.tried].For(k.me); envelope != nil {
			out.Cost += op.CostEnvelope
			e.key = opened(k.private, k.Log.ID, e.name, envelope)
		}
	}
	return e.key
}

func (k *Keyring) epoch(name op.Epoch) *epoch {
	e := k.epochs[name]
	if e == nil {
		e = &epoch{name: name}
		k.epochs[name], k.order = e, append(k.order, e)
	}
	return e
}

func (k *Keyring) secrecy() op.Secrecy { return k.Log.Op(0).Charter.Secrecy }
