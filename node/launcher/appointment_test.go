package launcher

import (
	"crypto/ed25519"
	"crypto/sha512"
	"slices"
	"testing"

	"filippo.io/edwards25519"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

func (h *host) accepts(file []byte) bool {
	h.deliver(file)
	return slices.Equal(h.disk[step.UpdateManifestKey], file)
}

func TestAppointment(t *testing.T) {
	first := Appoint(nil, key(0), key(1))
	second := Appoint(first, key(0), key(2))
	h := boot(t, nil)
	for _, c := range []struct {
		what     string
		file     []byte
		accepted bool
	}{
		{"a thief's rotation, on a host without a manifest", Sign(offering(1), Rotate(first, key(1), key(9)), key(9)), false},
		{"an appointment after a rotation", Sign(offering(1), Appoint(Rotate(nil, key(0), key(1)), key(0), key(2)), key(2)), false},
		{"a manifest of the root key", Sign(offering(1), nil, key(0)), true},
		{"the appointed key, or its thief", Sign(offering(1<<64-1), first, key(1)), true},
		{"a thief's rotation", Sign(offering(2), Rotate(first, key(1), key(9)), key(9)), false},
		{"a thief's appointment", Sign(offering(2), Appoint(first, key(1), key(9)), key(9)), false},
		{"rotations through the same key", Sign(offering(2), Rotate(Rotate(nil, key(0), key(1)), key(1), key(9)), key(9)), false},
		{"the root key in place of the appointed one", Sign(offering(2), second, key(0)), false},
		{"the next appointment, with a lower sequence number", Sign(offering(2), second, key(2)), true},
		{"the displaced key", Sign(offering(3), first, key(1)), false},
	} {
		h = boot(t, h.disk)
		accepted := h.accepts(c.file)
		if accepted != c.accepted {
			t.Errorf("%s: want accepted %v", c.what, c.accepted)
		}
	}
	m, rotations, err := Open(h.disk[step.UpdateManifestKey], root())
	if err != nil || m.Sequence != 2 || !slices.Equal(rotations, second) {
		t.Errorf("Open: got sequence %d, %d rotations and the error %v", m.Sequence, len(rotations), err)
	}
	_, _, err = Open(h.disk[step.UpdateManifestKey], second[0].Key)
	if err == nil {
		t.Error("Open accepts another root key")
	}
}

// signAgain returns a valid signature that differs from that of ed25519.Sign, whose nonce is deterministic.
func signAgain(k ed25519.PrivateKey, text []byte) [64]byte {
	scalar := func(parts ...[]byte) *edwards25519.Scalar {
		sum := sha512.Sum512(slices.Concat(parts...))
		s, _ := edwards25519.NewScalar().SetUniformBytes(sum[:]) // it has 64 bytes
		return s
	}
	expanded := sha512.Sum512(k.Seed())
	secret, _ := edwards25519.NewScalar().SetBytesWithClamping(expanded[:32])
	nonce := scalar([]byte("another nonce"))
	point := new(edwards25519.Point).ScalarBaseMult(nonce).Bytes()
	s := edwards25519.NewScalar().MultiplyAdd(scalar(point, k[ed25519.SeedSize:], text), secret, nonce)
	return [64]byte(slices.Concat(point, s.Bytes()))
}

// TestRotationSignedAgain checks that a thief cannot lock a host out of the genuine rotations with his own signature of one.
func TestRotationSignedAgain(t *testing.T) {
	for prefix, genuine := range map[string][]Rotation{
		rotationPrefix:    Rotate(Rotate(nil, key(0), key(1)), key(1), key(2)),
		appointmentPrefix: Appoint(Appoint(nil, key(0), key(1)), key(0), key(2)),
	} {
		h, altered, from := boot(t, nil), genuine[0], root()
		altered.ByNew = signAgain(key(1), rotationText(prefix, 0, from[:], altered.Key[:]))
		byThief := h.accepts(Sign(offering(1), []Rotation{altered}, key(1)))
		byDeveloper := h.accepts(Sign(offering(1), genuine, key(2)))
		if !byThief || !byDeveloper {
			t.Errorf("%s: accepted the thief's manifest: %v, and then the developer's: %v", prefix, byThief, byDeveloper)
		}
	}
}
