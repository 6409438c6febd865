// Package secrets hides the operation bodies of a sealed space from everyone but its members (SEC-1; I22). Each body is
// encrypted under the data key of an epoch. The key travels in the journal, in one HPKE envelope per member. The
// package affects neither admission nor effect, and must write nothing to disk: what a node can read follows from its
// operations and from who is signed in.
//
// The same mechanism hides the private operations of any space from those outside their scope, such as a room (scopes.go).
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

// Keyring is one node's decrypted view of one space. It serves as the log of that space's graph.
type Keyring struct {
	Log *journal.Log
	// OnNews is called whenever Changed or Late may have something to report. It may be nil.
	OnNews func()

	rights   Verdicts
	rosters  Rosters // nil in a release without private and lasting operations
	random   *rand.ChaCha8
	self     op.Key
	identity ed25519.PrivateKey // nil until a user signs in
	private  kem.PrivateKey     // of that identity; nil until an envelope needs it

	epochs      map[epochID]*epoch
	order       []*epoch // in order of discovery
	rightsOps   []uint32 // log indices of the rights operations
	plain       map[uint32]*op.Operation
	pending     []ownOp  // what ReadPending was last given, less what has been admitted since
	changed     bool     // a sealed operation that was skipped may now be readable, or one that was read is no longer
	late        []uint32 // log indices of the private operations that were skipped and may now be readable
	inScopes    bool     // some key of a scope has an envelope for the user
	readPrivate bool     // plain has a private operation
}

// ownOp is an operation of the node that is being committed.
type ownOp struct {
	signed *op.Operation
	plain  *op.Operation // nil if it is not encrypted, or could not be decrypted
}

// epochID names a data key. Equal names in different scopes are unrelated keys.
type epochID struct {
	scope op.Scope
	name  op.Epoch
}

// epoch holds what the node knows about one data key.
type epoch struct {
	epochID
	shares        []share
	boxes         []uint32 // log indices of the operations sealed under it
	key           *dataKey // nil until an envelope yields it
	tried         int      // number of shares tried
	rightsOpCount int      // rights operations known when this node generated the key, if it did
	removals      []op.ID  // from its scope, likewise
}

// share is an admitted keys.share or keys.private.
type share struct {
	op.Share
	index uint32
}

// New returns the keyring of a log for one boot. All its randomness derives from that boot's entropy.
func New(l *journal.Log, v Verdicts, entropy [32]byte) *Keyring {
	seed := sha256.Sum256(slices.Concat([]byte("lgos-secrets-1"), entropy[:], l.ID[:]))
	return &Keyring{Log: l, rights: v, random: rand.NewChaCha8(seed), epochs: map[epochID]*epoch{}, plain: map[uint32]*op.Operation{}}
}

// SignIn sets the user's identity key and forgets whatever a previous identity decrypted.
func (k *Keyring) SignIn(identity ed25519.PrivateKey) {
	self := op.KeyOf(identity)
	if self == k.self {
		return
	}
	k.noteNews()
	k.changed = k.HoldsPlaintext()
	k.self = self
	k.identity = identity
	k.private = nil
	k.pending = nil
	k.late = nil
	k.inScopes = false
	k.readPrivate = false
	clear(k.plain)
	for _, e := range k.order {
		e.key, e.tried = nil, 0
		if !e.scope.IsZero() && slices.ContainsFunc(e.shares, func(s share) bool { return s.For(self) != nil }) {
			k.inScopes = true
			k.late = append(k.late, e.boxes...)
		}
	}
}

// HoldsPlaintext reports whether the graph depends on who is signed in.
func (k *Keyring) HoldsPlaintext() bool { return k.secrecy() != op.Plain || k.readPrivate }

// Admitted must be called for each admitted operation, parents first. It reports whether a member may now lack a key
// that it should have.
func (k *Keyring) Admitted(e *journal.Entry, out *step.Effects) bool {
	if len(k.pending) > 0 && k.pending[0].signed.ID == e.Op.ID { // its plaintext must not outlive an erasure
		k.pending[0] = ownOp{}
		k.pending = k.pending[1:]
	}
	lacks := e.Op.IsRights() || e.Forked
	s, isShare := op.ShareOf(e.Op)
	box, isBox := op.BoxOf(e.Op)
	switch {
	case isShare && k.handles(s.Scope):
		k.addShare(share{s, e.Index}, out)
		lacks = true
	case isBox && k.handles(box.Scope):
		x := k.epoch(epochID{box.Scope, box.Epoch})
		x.boxes = append(x.boxes, e.Index)
		lacks = lacks || !slices.ContainsFunc(x.shares, func(s share) bool { return k.valid(s.index) })
	case e.Op.IsRights():
		k.rightsOps = append(k.rightsOps, e.Index)
	}
	return lacks && k.Forwards()
}

// handles reports whether the keyring has keys of a scope.
func (k *Keyring) handles(scope op.Scope) bool {
	if scope.IsZero() {
		return k.secrecy() != op.Plain
	}
	return k.rosters != nil
}

// addShare records a share, and whether it makes earlier operations readable.
func (k *Keyring) addShare(s share, out *step.Effects) {
	x := k.epoch(epochID{s.Scope, s.Epoch})
	x.shares = append(x.shares, s)
	if !s.Scope.IsZero() && s.For(k.self) != nil {
		k.inScopes = true
	}
	switch {
	case len(x.boxes) == 0 || x.key != nil || k.key(x, out) == nil:
	case s.Scope.IsZero():
		k.changed = true
		k.noteNews()
	default:
		k.late = append(k.late, x.boxes...)
		k.noteNews()
	}
}

func (k *Keyring) noteNews() {
	if k.OnNews != nil {
		k.OnNews()
	}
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
		o = k.unseal(e.Op, out)
		if o == nil || !o.Scope.IsZero() && !k.confined(o, e.Index) {
			return nil
		}
		k.plain[e.Index] = o
		k.readPrivate = k.readPrivate || !o.Scope.IsZero()
	}
	return o
}

// ReadOwn decrypts the node's own operations that are still being committed. In a sealed space it leaves out those that
// are not encrypted.
func (k *Keyring) ReadOwn(pending []*op.Operation, out *step.Effects) (plain []*op.Operation) {
	for _, o := range pending {
		if u := k.unseal(o, out); u != nil {
			plain = append(plain, u)
		} else if k.secrecy() == op.Plain {
			plain = append(plain, o)
		}
	}
	return plain
}

// ReadPending is ReadOwn for all that the journal has pending, in its order. Every write reads these, so each is decrypted
// only once. The step is charged all the same, as for what the store has cached.
func (k *Keyring) ReadPending(pending []*op.Operation, out *step.Effects) (plain []*op.Operation) {
	known := 0
	for known < min(len(pending), len(k.pending)) && k.pending[known].signed == pending[known] {
		known++
	}
	k.pending = slices.Delete(k.pending, known, len(k.pending))
	for _, o := range pending[known:] {
		k.pending = append(k.pending, ownOp{signed: o})
	}
	plain = slices.Grow(plain, len(pending))
	for i := range k.pending {
		x := &k.pending[i]
		if x.plain == nil {
			x.plain = k.unseal(x.signed, out)
		} else {
			out.Cost += op.HashCost(len(x.signed.Body))
		}
		if x.plain != nil {
			plain = append(plain, x.plain)
		} else if k.secrecy() == op.Plain {
			plain = append(plain, x.signed)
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
	if !ok || !k.handles(box.Scope) {
		return nil
	}
	key := k.key(k.epoch(epochID{box.Scope, box.Epoch}), out)
	if key == nil {
		return nil
	}
	out.Cost += op.HashCost(len(o.Body))
	return key.open(o, &box)
}

// open returns an operation with its box decrypted, or nil.
func (k *dataKey) open(o *op.Operation, box *op.Box) *op.Operation {
	aead := k.aead()
	body, err := aead.Open(nil, box.Nonce[:], box.Ciphertext, boxAAD(o.Space, o.Device))
	if err != nil {
		return nil
	}
	u, _ := o.UnsealedWith(body, openPayloads(aead, box, o.Payloads)) // a malformed body is unreadable for all; replicas without the key cannot refuse it
	if u != nil {
		u.Scope = box.Scope
	}
	return u
}

// key returns the data key of an epoch, or nil. It opens envelopes lazily.
func (k *Keyring) key(e *epoch, out *step.Effects) *dataKey {
	for ; e.key == nil && k.identity != nil && e.tried < len(e.shares); e.tried++ {
		if envelope := e.shares[e.tried].For(k.self); envelope != nil {
			out.Cost += op.CostEnvelope
			if k.private == nil {
				k.private = exchangeKey(k.identity)
			}
			e.key = openEnvelope(k.private, k.Log.ID, e.epochID, envelope)
		}
	}
	return e.key
}

func (k *Keyring) epoch(id epochID) *epoch {
	e := k.epochs[id]
	if e == nil {
		e = &epoch{epochID: id}
		k.epochs[id], k.order = e, append(k.order, e)
	}
	return e
}

func (k *Keyring) secrecy() op.Secrecy { return k.Log.Op(0).Charter.Secrecy }
