package rollout

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

// manifest is the checker's own reading of a manifest whose signatures are valid.
type manifest struct {
	Sequence  uint64        `cbor:"sequence"`
	Issued    time.Duration `cbor:"issued"`
	Expires   time.Duration `cbor:"expires"`
	Artefacts []struct {
		Hash      decode.Key `cbor:"hash"`
		Withdrawn bool       `cbor:"withdrawn"`
	} `cbor:"artefacts"`
	Stable      decode.Key    `cbor:"stable"`
	Candidate   decode.Key    `cbor:"candidate"`
	Percent     uint64        `cbor:"percent"`
	Halted      bool          `cbor:"halted"`
	Minimum     uint8         `cbor:"minimum"`
	NextMinimum uint8         `cbor:"next_minimum"`
	GraceEnds   time.Duration `cbor:"grace_ends"`

	keys      []decode.Key // those that the rotations introduce, in order
	published bool         // the developer made it; otherwise the thief of a retired key did
	at        time.Duration
}

// maxRemembered limits the cache of decoded manifests, since Byzantine peers can make up any number.
const maxRemembered = 1 << 14

// open returns the manifest in a file, or nil if it is malformed or its signatures do not lead back to the root key.
func (c *Checker) open(file []byte) *manifest {
	m, seen := c.opened[string(file)]
	if !seen {
		if m = c.verify(file); len(c.opened) < maxRemembered {
			c.opened[string(file)] = m
		}
	}
	return m
}

func (c *Checker) verify(file []byte) *manifest {
	var envelope struct {
		_               struct{} `cbor:",toarray"`
		Rotations       [][3][]byte
		Body, Signature []byte
	}
	if c.cbor.Unmarshal(file, &envelope) != nil {
		return nil
	}
	root := c.truth.Rollout.Root[:]
	m, key := &manifest{}, root
	// If the first rotation is an appointment, the root key must sign them all. Otherwise each retired key signs one.
	offline := len(envelope.Rotations) > 0 && rotates(envelope.Rotations[0], "lgos-appointment-1", 0, root, root)
	for i, r := range envelope.Rotations {
		prefix, signer := "lgos-rotation-1", key
		if offline {
			prefix, signer = "lgos-appointment-1", root
		}
		if !rotates(r, prefix, i, key, signer) {
			return nil
		}
		key, m.keys = r[0], append(m.keys, decode.ToKey(r[0]))
	}
	text := slices.Concat([]byte("lgos-manifest-1"), []byte{byte(len(m.keys))}, envelope.Body)
	if !ed25519.Verify(key, text, envelope.Signature) || c.cbor.Unmarshal(envelope.Body, m) != nil {
		return nil
	}
	return m
}

// rotates reports whether a signer and the new key have signed the i-th rotation, which replaces the key old.
func rotates(r [3][]byte, prefix string, i int, old, signer []byte) bool {
	text := slices.Concat([]byte(prefix), []byte{byte(i)}, old, r[0])
	return len(r[0]) == ed25519.PublicKeySize && ed25519.Verify(signer, text, r[1]) && ed25519.Verify(r[0], text, r[2])
}

// olderThan reports whether m precedes o. No manifest precedes every manifest.
func (m *manifest) olderThan(o *manifest) bool {
	if m == nil || o == nil {
		return o != nil
	}
	return len(m.keys) < len(o.keys) || len(m.keys) == len(o.keys) && m.Sequence < o.Sequence
}

// keepsRotationsOf reports whether m has every key rotation of o.
func (m *manifest) keepsRotationsOf(o *manifest) bool {
	return o == nil || len(m.keys) >= len(o.keys) && slices.Equal(m.keys[:len(o.keys)], o.keys)
}

// listing reports whether the manifest lists an artefact, and whether it withdraws it.
func (m *manifest) listing(hash decode.Key) (listed, withdrawn bool) {
	if m != nil {
		for _, a := range m.Artefacts {
			if a.Hash == hash {
				return true, a.Withdrawn
			}
		}
	}
	return false, false
}

// rank returns a device's place in the rollout of the candidate. The cohort is the devices with a rank below Percent.
func (m *manifest) rank(device []byte) uint64 {
	if device == nil {
		return 100
	}
	sum := sha256.Sum256(bytes.Join([][]byte{[]byte("lgos-cohort-1"), device, m.Candidate[:]}, nil))
	return binary.BigEndian.Uint64(sum[:8]) % 100
}

func (m *manifest) String() string {
	switch {
	case m == nil:
		return "no manifest"
	case len(m.keys) == 0:
		return fmt.Sprintf("manifest %d", m.Sequence)
	}
	return fmt.Sprintf("manifest %d of key %d", m.Sequence, len(m.keys)+1)
}
