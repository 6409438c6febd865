package checkers

import (
	"bytes"
	"crypto/aes"
	"crypto/cipher"
	"crypto/ecdh"
	"crypto/hpke"
	"crypto/sha256"
	"crypto/sha512"
	"slices"

	"github.com/fxamacker/cbor/v2"
)

// Kinds of a sealed space. The checkers know all private keys, and open with the standard library's HPKE what nodes made with another.
const (
	shareKind  = "keys.share"
	sealedKind = "sealed"
)

// Secrecies, as the genesis writes them.
const (
	sharedHistory = iota + 1
	joinedHistory
)

// envelopeBytes are an identity, an encapsulated key, and a data key with its tag.
const envelopeBytes = 32 + 32 + 32 + 16

// epoch is one data key of a space.
type epoch struct {
	name   key
	key    []byte // nil while no envelope gave it
	shares []*operation
}

// keyShare is what a keys.share says.
type keyShare struct {
	epoch     *epoch
	begins    bool
	to        []key
	envelopes map[key][]byte
	opens     map[key]bool // of those that were tried
}

// box is what a sealed operation says.
type box struct {
	epoch             *epoch
	nonce, ciphertext []byte
	tried, opened     bool
}

func (s *space) sealed() bool { return len(s.rules) > 0 && s.rules[0].secrecy != 0 }

func (s *space) epoch(name key) *epoch {
	i := slices.IndexFunc(s.epochs, func(e *epoch) bool { return e.name == name })
	if i < 0 {
		i, s.epochs = len(s.epochs), append(s.epochs, &epoch{name: name})
	}
	return s.epochs[i]
}

// decipher reads the share or the box of an operation that was just learned. One of another form has neither.
func (b *book) decipher(o *operation) {
	s := b.byID[array(o.head.Space)]
	if s == nil || !s.sealed() || o.reason != "" || o.kind != shareKind && o.kind != sealedKind {
		return
	}
	var args map[any]cbor.RawMessage
	var name, first, second []byte
	part := func(i uint64, to *[]byte) bool {
		return len(args[i]) > 0 && args[i][0]>>5 == 2 && b.cbor.Unmarshal(args[i], to) == nil
	}
	if b.cbor.Unmarshal(o.args, &args) != nil || !part(0, &name) || len(name) != len(key{}) || !part(1, &first) {
		return
	}
	if o.kind == sealedKind {
		var outside body
		if part(2, &second) && len(first) == 12 && b.cbor.Unmarshal(o.rawBody, &outside) == nil && len(outside.Mutations) == 0 {
			o.box = &box{epoch: s.epoch(key(name)), nonce: first, ciphertext: second}
			b.unseal(o)
		}
		return
	}
	flag := args[uint64(2)]
	if len(flag) != 1 || flag[0]&^1 != 0xf4 || len(first)%envelopeBytes != 0 {
		return
	}
	x := &keyShare{begins: flag[0] == 0xf5, envelopes: map[key][]byte{}, opens: map[key]bool{}}
	for e := range slices.Chunk(first, envelopeBytes) {
		if n := len(x.to); n > 0 && bytes.Compare(x.to[n-1][:], e[:32]) >= 0 {
			return
		}
		x.to, x.envelopes[key(e)] = append(x.to, key(e)), e[32:]
	}
	o.share, x.epoch = x, s.epoch(key(name))
	x.epoch.shares = append(x.epoch.shares, o)
	for i := 0; i < len(x.to) && x.epoch.key == nil; i++ {
		b.gives(o, x.to[i])
	}
}

// gives tells whether a share has an envelope in which an identity finds the key of its epoch.
func (b *book) gives(o *operation, who key) bool {
	x := o.share
	seed, known := b.seeds[who]
	if opens, tried := x.opens[who]; tried || !known || x.envelopes[who] == nil {
		return opens
	}
	private, err := hpke.DHKEM(ecdh.X25519()).NewPrivateKey(scalarOf(seed))
	if err != nil {
		panic(err)
	}
	info := slices.Concat([]byte("lgos-envelope-1"), o.head.Space, x.epoch.name[:])
	data, err := hpke.Open(private, hpke.HKDFSHA256(), hpke.AES128GCM(), info, x.envelopes[who])
	if x.opens[who] = err == nil && sha256.Sum256(append([]byte("lgos-epoch-1"), data...)) == x.epoch.name; x.opens[who] {
		x.epoch.key = data
	}
	return x.opens[who]
}

// scalarOf is the private key of an identity as X25519 takes it (RFC 8032 §5.1.5).
func scalarOf(seed key) []byte {
	h := sha512.Sum512(seed[:])
	return h[:32]
}

// unseal puts what a box hides in its place, once the key is known. That must be a sound body, of a kind that changes the graph alone.
func (b *book) unseal(o *operation) {
	x := o.box
	if x == nil || x.tried || x.epoch.key == nil {
		return
	}
	x.tried = true
	block, err := aes.NewCipher(x.epoch.key)
	if err != nil {
		panic(err)
	}
	gcm, err := cipher.NewGCM(block)
	if err != nil {
		panic(err)
	}
	plain, err := gcm.Open(nil, x.nonce, x.ciphertext, slices.Concat([]byte("lgos-box-1"), o.head.Space, o.head.Device))
	var inside body
	if err != nil || canonical(plain) != nil || b.cbor.Unmarshal(numbered(plain), &inside) != nil || len(inside.Mutations) > maxMutations || b.misshapen(plain, &inside) != "" {
		return
	}
	switch inside.Kind {
	case "graph.edit", "text.edit", "structure.edit", "create_channel", "create_thread", "send_message", "edit_message", "delete_message", "add_reaction", "remove_reaction":
		x.opened, o.kind, o.rawBody, o.reading, o.head.Schema = true, inside.Kind, numbered(plain), nil, uint64(schemaOf(inside.Kind))
	}
}

// holds tells whether some operations give an identity the key of an epoch.
func (b *book) holds(members bitset, who key, e *epoch) bool {
	return slices.ContainsFunc(e.shares, func(o *operation) bool { return o.index >= 0 && members.has(o.index) && b.gives(o, who) })
}

// unread are the epochs whose keys a set does not give to an identity.
func (b *book) unread(k *set, who key) []*epoch {
	return slices.DeleteFunc(slices.Clone(k.space.epochs), func(e *epoch) bool { return b.holds(k.members, who, e) })
}
