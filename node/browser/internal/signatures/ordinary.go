package signatures

import (
	"bytes"
	"crypto/sha512"
	"slices"

	"filippo.io/edwards25519"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Implementations of Ed25519 differ on keys that are not of prime order, on encodings that are not canonical, and in
// whether they multiply the equation [S]B = R + [k]A by the cofactor 8. A signature is ordinary if its key A has prime
// order and A, R and S are canonical. That leaves the cofactor, which matters if R has a component of small order. To
// check each R would cost as much as to verify the signature, so probe finds out which equation the browser uses.

// ordinaryKeys caches whether keys are canonical and of prime order, which takes a scalar multiplication.
type ordinaryKeys map[op.Key]bool

// maxKeys is the size at which the cache is cleared.
const maxKeys = 4096

func (keys ordinaryKeys) ordinary(s *op.Signature) bool {
	_, err := new(edwards25519.Scalar).SetCanonicalBytes(s.Value[32:])
	if err != nil || !plainY([32]byte(s.Value[:32])) {
		return false
	}
	ok, cached := keys[s.Key]
	if !cached {
		if len(keys) == maxKeys {
			clear(keys)
		}
		ok = plainY(s.Key) && inSubgroup(s.Key)
		keys[s.Key] = ok
	}
	return ok
}

// plainY reports whether the y of an encoded point is in 2..p-2, for p = 2^255-19. That excludes every encoding that is
// not canonical: y is reduced, and x is not 0, so that its sign bit has a meaning. It also excludes the identity.
func plainY(point [32]byte) bool {
	point[31] &= 0x7f
	slices.Reverse(point[:])
	return bytes.Compare(point[:], one[:]) > 0 && bytes.Compare(point[:], minusOne) < 0
}

// Field elements, big-endian.
var (
	one      = [32]byte{31: 1}
	minusOne = slices.Concat([]byte{0x7f}, bytes.Repeat([]byte{0xff}, 30), []byte{0xec})
)

// inSubgroup reports whether a key is a point A with [L]A = 0, for the prime order L of the base point.
func inSubgroup(key op.Key) bool {
	a, err := new(edwards25519.Point).SetBytes(key[:])
	if err != nil {
		return false
	}
	last := new(edwards25519.Scalar).Negate(scalarOne()) // L-1
	return new(edwards25519.Point).ScalarMult(last, a).Equal(new(edwards25519.Point).Negate(a)) == 1
}

func scalarOne() *edwards25519.Scalar {
	s, _ := new(edwards25519.Scalar).SetCanonicalBytes([]byte{0: 1, 31: 0})
	return s
}

// probe returns two ordinary signatures. The first is valid. The second satisfies only the equation with the cofactor.
func probe() []op.Signature {
	base := edwards25519.NewGeneratorPoint()
	orderFour, _ := new(edwards25519.Point).SetBytes(make([]byte, 32)) // y = 0
	sign := func(r *edwards25519.Point) op.Signature {                 // with the secret scalar 1 and the nonce 1
		message := []byte("lgos-probe-1")
		hash := sha512.Sum512(slices.Concat(r.Bytes(), base.Bytes(), message))
		k, _ := new(edwards25519.Scalar).SetUniformBytes(hash[:])
		value := slices.Concat(r.Bytes(), k.Add(k, scalarOne()).Bytes())
		return op.Signature{Key: op.Key(base.Bytes()), Value: [64]byte(value), Message: message}
	}
	return []op.Signature{sign(base), sign(new(edwards25519.Point).Add(base, orderFour))}
}
