package launcher

import (
	"bytes"
	"crypto/ed25519"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/fxamacker/cbor/v2"
)

// Limits of a manifest.
const (
	MaxManifest  = 32 << 10 // bytes of the file
	MaxRotations = 64
	MaxArtefacts = 64
	MaxArtefact  = 16 << 20 // bytes of one artefact

	maxDepth = 8
	maxTime  = 1 << 62 // so that adding an uptime cannot overflow
)

// Hash is the SHA-256 of an artefact.
type Hash = [32]byte

// Manifest is the developer's statement of what hosts should run. Times count from the Unix epoch. Keys that a launcher
// does not know are ignored.
type Manifest struct {
	Sequence  uint64        `cbor:"sequence"` // grows with each manifest of a key
	Issued    time.Duration `cbor:"issued"`
	Expires   time.Duration `cbor:"expires"`
	Artefacts []Artefact    `cbor:"artefacts"` // all that were ever published

	Stable    Hash  `cbor:"stable"`    // what hosts outside the cohort run; zero means their bundled artefact
	Candidate Hash  `cbor:"candidate"` // what the cohort runs; zero if there is no rollout
	Percent   uint8 `cbor:"percent"`   // the size of the cohort
	Halted    bool  `cbor:"halted"`    // only hosts that already run the candidate may start it

	Minimum     uint8         `cbor:"minimum"`      // the oldest supported release
	NextMinimum uint8         `cbor:"next_minimum"` // replaces Minimum at GraceEnds; 0 if no change is announced
	GraceEnds   time.Duration `cbor:"grace_ends"`
}

// Artefact describes the code of one release.
type Artefact struct {
	Hash       Hash   `cbor:"hash"`
	Size       uint32 `cbor:"size"`
	Release    uint8  `cbor:"release"`
	DiskFormat uint8  `cbor:"disk_format"` // the newest one that it can read
	Withdrawn  bool   `cbor:"withdrawn"`
}

// Rotation replaces the signing key by Key, which signs it too. ByOld is the signature of the key that it replaces (see
// Rotate), or that of the root key (see Appoint). The prefix of the signed text tells which.
type Rotation struct {
	_            struct{} `cbor:",toarray"`
	Key          [ed25519.PublicKeySize]byte
	ByOld, ByNew [ed25519.SignatureSize]byte
}

// envelope is a manifest's file. It carries every rotation since the root key, so that a launcher that has missed any
// number of them catches up from one file.
type envelope struct {
	_         struct{} `cbor:",toarray"`
	Rotations []Rotation
	Body      []byte
	Signature [ed25519.SignatureSize]byte
}

// signed is a manifest whose signatures lead back to the root key.
type signed struct {
	Manifest
	rotations []Rotation
	appointed bool // the rotations are appointments
	file      []byte
}

// version orders manifests. A rotation outranks any sequence number, so that the thief of a key cannot block its
// successor by signing the greatest one.
type version struct {
	rotations uint8
	sequence  uint64
}

func (v version) after(o version) bool {
	return v.rotations > o.rotations || v.rotations == o.rotations && v.sequence > o.sequence
}

// version returns the zero version for no manifest.
func (m *signed) version() version {
	if m == nil {
		return version{}
	}
	return version{uint8(len(m.rotations)), m.Sequence}
}

// cost returns the virtual CPU time for verifying the signatures of a manifest, or the first of one that was refused.
func (m *signed) cost() time.Duration {
	return 50 * time.Microsecond * time.Duration(1+2*int(m.version().rotations))
}

// continues reports whether m has every rotation that an earlier manifest has. Otherwise a retired key has signed m, or
// one of its rotations. It compares keys and not signatures: the thief of a key can sign that key's rotation again, with
// another nonce, and the genuine one would then never match.
func (m *signed) continues(earlier *signed) bool {
	if earlier == nil || len(earlier.rotations) == 0 {
		return true
	}
	sameKey := func(a, b Rotation) bool { return a.Key == b.Key }
	return m.appointed == earlier.appointed &&
		len(m.rotations) >= len(earlier.rotations) && slices.EqualFunc(m.rotations[:len(earlier.rotations)], earlier.rotations, sameKey)
}

// The prefixes of the texts that the two kinds of rotation sign. The rotation's index (one byte), the replaced key and
// the new key follow.
const (
	rotationPrefix    = "lgos-rotation-1"
	appointmentPrefix = "lgos-appointment-1"
)

func rotationText(prefix string, index int, from, to []byte) []byte {
	return slices.Concat([]byte(prefix), []byte{byte(index)}, from, to)
}

// VerifyFunc must return exactly what ed25519.Verify does.
type VerifyFunc func(key ed25519.PublicKey, message, signature []byte) bool

// signedBy reports whether a signer and the rotation's own key have signed a text.
func (r *Rotation) signedBy(signer [32]byte, text []byte, verify VerifyFunc) bool {
	return verify(signer[:], text, r.ByOld[:]) && verify(r.Key[:], text, r.ByNew[:])
}

// signingKey verifies rotations, and returns the key to which they lead. The first decides whether all are appointments.
func signingKey(rotations []Rotation, root [32]byte, verify VerifyFunc) (key [32]byte, appointed bool, err error) {
	key = root
	for i, r := range rotations {
		byRoot := (i == 0 || appointed) && r.signedBy(root, rotationText(appointmentPrefix, i, key[:], r.Key[:]), verify)
		switch {
		case byRoot:
			appointed = true
		case appointed:
			return key, false, fmt.Errorf("key rotation %d is not signed by the root key and the new key", i+1)
		case !r.signedBy(key, rotationText(rotationPrefix, i, key[:], r.Key[:]), verify):
			return key, false, fmt.Errorf("key rotation %d is not signed by both keys", i+1)
		}
		key = r.Key
	}
	return key, appointed, nil
}

func manifestText(rotations int, body []byte) []byte {
	return slices.Concat([]byte("lgos-manifest-1"), []byte{byte(rotations)}, body)
}

// Rotate returns the rotations extended by one from the key old to the key next. None of them may be an appointment.
func Rotate(rotations []Rotation, old, next ed25519.PrivateKey) []Rotation {
	return extend(rotations, rotationPrefix, old.Public().(ed25519.PublicKey), old, next)
}

// Appoint returns the rotations extended by an appointment, with which the root key makes next the signing key. All of them
// must be appointments. The root key can then stay offline: the thief of a signing key cannot rotate it, and the next
// appointment displaces him.
func Appoint(rotations []Rotation, root, next ed25519.PrivateKey) []Rotation {
	replaced := root.Public().(ed25519.PublicKey)
	if len(rotations) > 0 {
		replaced = rotations[len(rotations)-1].Key[:]
	}
	return extend(rotations, appointmentPrefix, replaced, root, next)
}

func extend(rotations []Rotation, prefix string, replaced ed25519.PublicKey, signer, next ed25519.PrivateKey) []Rotation {
	key := next.Public().(ed25519.PublicKey)
	text := rotationText(prefix, len(rotations), replaced, key)
	r := Rotation{Key: [32]byte(key), ByOld: [64]byte(ed25519.Sign(signer, text)), ByNew: [64]byte(ed25519.Sign(next, text))}
	return append(slices.Clip(rotations), r)
}

// Sign returns the file of a manifest. The key must be that of the last rotation, or the root key if there is none.
func Sign(m *Manifest, rotations []Rotation, key ed25519.PrivateKey) []byte {
	body := encode(m)
	return encode(envelope{Rotations: rotations, Body: body, Signature: [64]byte(ed25519.Sign(key, manifestText(len(rotations), body)))})
}

// Open verifies a manifest's file against the root key, and returns the manifest and its rotations. It ignores the expiry.
func Open(file []byte, root [32]byte) (Manifest, []Rotation, error) {
	m, err := open(file, root, nil)
	if err != nil {
		return Manifest{}, nil, err
	}
	return m.Manifest, m.rotations, nil
}

// open verifies a manifest's file against the root key, and decodes it. verify is as in Config.
func open(file []byte, root [32]byte, verify VerifyFunc) (*signed, error) {
	if verify == nil {
		verify = ed25519.Verify
	}
	if len(file) > MaxManifest {
		return nil, fmt.Errorf("the manifest has %d bytes, over the limit of %d", len(file), MaxManifest)
	}
	var e envelope
	if err := decode(file, &e); err != nil || !bytes.Equal(encode(e), file) {
		return nil, errors.New("the manifest is malformed")
	}
	key, appointed, err := signingKey(e.Rotations, root, verify)
	if err != nil {
		return nil, err
	}
	if !verify(key[:], manifestText(len(e.Rotations), e.Body), e.Signature[:]) {
		return nil, errors.New("the manifest is not signed by the developer's key")
	}
	m := &signed{rotations: e.Rotations, appointed: appointed, file: file}
	if err := decode(e.Body, &m.Manifest); err != nil {
		return nil, fmt.Errorf("the manifest's body is malformed: %w", err)
	}
	if err := m.check(); err != nil {
		return nil, err
	}
	return m, nil
}

// Unverified decodes a manifest's file and verifies nothing.
func Unverified(file []byte) (m Manifest, err error) {
	var e envelope
	if err = decode(file, &e); err == nil {
		err = decode(e.Body, &m)
	}
	return m, err
}

// check rejects values that are out of range, which even a rightful signer may produce.
func (m *Manifest) check() error {
	switch {
	case m.Sequence == 0:
		return errors.New("the manifest has no sequence number")
	case min(m.Issued, m.GraceEnds) < 0 || m.Expires <= m.Issued || max(m.Expires, m.GraceEnds) > maxTime:
		return errors.New("the manifest has an invalid time")
	case m.Percent > 100:
		return fmt.Errorf("the manifest's cohort is %d%%", m.Percent)
	case m.Stable != Hash{} && m.find(m.Stable) == nil, m.Candidate != Hash{} && m.find(m.Candidate) == nil:
		return errors.New("the manifest names an artefact that it does not list")
	}
	for i, a := range m.Artefacts {
		if a.Size == 0 || a.Size > MaxArtefact || a.Hash == (Hash{}) || m.find(a.Hash) != &m.Artefacts[i] {
			return fmt.Errorf("the manifest's artefact %d is empty, too large or listed twice", i+1)
		}
	}
	return nil
}

// find returns the artefact with a hash, or nil.
func (m *Manifest) find(h Hash) *Artefact {
	if i := slices.IndexFunc(m.Artefacts, func(a Artefact) bool { return a.Hash == h }); i >= 0 {
		return &m.Artefacts[i]
	}
	return nil
}

// encode returns core-deterministic CBOR. It is given only this package's types, so an error is a bug.
func encode(v any) []byte {
	options := cbor.CoreDetEncOptions()
	options.NilContainers = cbor.NilContainerAsEmpty
	mode, err := options.EncMode()
	if err != nil {
		panic(err)
	}
	b, err := mode.Marshal(v)
	if err != nil {
		panic(err)
	}
	return b
}

func decode(b []byte, v any) error {
	mode, err := cbor.DecOptions{
		DupMapKey: cbor.DupMapKeyEnforcedAPF, IndefLength: cbor.IndefLengthForbidden, TagsMd: cbor.TagsForbidden,
		FieldNameMatching: cbor.FieldNameMatchingCaseSensitive,
		MaxNestedLevels:   maxDepth, MaxArrayElements: max(MaxRotations, MaxArtefacts), MaxMapPairs: 64,
	}.DecMode()
	if err != nil {
		panic(err)
	}
	return mode.Unmarshal(b, v)
}
