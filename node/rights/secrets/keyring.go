// Package secrets hides the operation bodies of a sealed space from everyone but its members (SEC-1; I22). Each body is
// encrypted under the data key of an epoch. The key travels in the journal, in one HPKE envelope per member. The
// package affects neither admission nor effect, and must write nothing to disk: what a node can read follows from its
// operations and from who is signed in.
//
// Unlike MLS, it needs no total order of commits. Any writer that finds no safe epoch begins a new one (rotation.go),
// and several may be in use at once.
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

// Verdicts provides the current authorization state of a space.
type Verdicts interface {
	Endings(l *journal.Log) []uint32
	Roles(l *journal.Log, author op.Key, pending []*op.Operation) map[op.Key]op.Role
	IsVoid(l *journal.Log, index uint32) bool
}

// Keyring is one node's decrypted view of one sealed space. It serves as the log of that space's graph.
type Keyring struct {
	Log *journal.Log

	rights  Verdicts
	random  *rand.ChaCha8
	self    op.Key
	private kem.PrivateKey // nil until a user signs in

	epochs    map[op.Epoch]*epoch
	order     []*epoch // in order of discovery
	rightsOps []uint32 // log indices of the rights operations
	plain     map[uint32]*op.Operation
	changed   bool // an operation that was skipped may now be readable
}

// epoch holds what the node knows about one data key.
type epoch struct {
	name          op.Epoch
	shares        []share
	boxes         []uint32 // log indices of the operations sealed under it
	key           *dataKey // nil until an envelope yields it
	tried         int      // number of shares tried
	rightsOpCount int      // rights operations known when this node generated the key, if it did
}

// share is an admitted keys.share.
type share struct {
	op.Share
	index uint32
}

// New returns the keyring of a log for one boot. All its randomness derives from that boot's entropy.
func New(l *journal.Log, v Verdicts, entropy [32]byte) *Keyring {
	seed := sha256.Sum256(slices.Concat([]byte("lgos-secrets-1"), entropy[:], l.ID[:]))
	return &Keyring{Log: l, rights: v, random: rand.NewChaCha8(seed), epochs: map[op.Epoch]*epoch{}, plain: map[uint32]*op.Operation{}}
}

// SignIn sets the user's identity key and forgets whatever a previous identity decrypted.
func (k *Keyring) SignIn(identity ed25519.PrivateKey) {
	if self := op.KeyOf(identity); self != k.self {
		k.self, k.private, k.changed = self, exchangeKey(identity), true
		clear(k.plain)
		for _, e := range k.order {
			e.key, e.tried = nil, 0
		}
	}
}

// Admitted must be called for each admitted operation, parents first. It reports whether a member may now lack a key
// that it should have.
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
		lacks = lacks || !slices.ContainsFunc(x.shares, func(s share) bool { return k.valid(s.index) })
	} else if e.Op.IsRights() {
		k.rightsOps = append(k.rightsOps, e.Index)
	}
	return lacks && k.secrecy() == op.SharedHistory
}

// Changed reports whether the readable history has changed since the last call, in which case the graph must be
// rebuilt.
func (k *Keyring) Changed() (changed bool) {
	changed, k.changed = k.changed, false
	return changed
}

// Read returns an admitted operation with its body decrypted, or nil if it is not sealed or the signed-in user cannot
// read it.
func (k *Keyring) Read(e *journal.Entry, out *step.Effects) *op.Operation {
	o := k.plain[e.Index]
	if o == nil {
		if o = k.unseal(e.Op, out); o != nil {
			k.plain[e.Index] = o
		}
	}
	return o
}

// ReadOwn decrypts the node's own sealed operations that are still being committed.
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

// Op implements graph.Log. An operation that has been read has its plaintext body.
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
	body, err := key.aead().Open(nil, box.Nonce[:], box.Ciphertext, boxAAD(o.Space, o.Device))
	if err != nil {
		return nil
	}
	u, _ := o.Unsealed(body) // a malformed body is unreadable for all; replicas without the key cannot refuse it
	return u
}

// key returns the data key of an epoch, or nil. It opens envelopes lazily.
func (k *Keyring) key(e *epoch, out *step.Effects) *dataKey {
	for ; e.key == nil && k.private != nil && e.tried < len(e.shares); e.tried++ {
		if envelope := e.shares[e.tried].For(k.self); envelope != nil {
			out.Cost += op.CostEnvelope
			e.key = openEnvelope(k.private, k.Log.ID, e.name, envelope)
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
