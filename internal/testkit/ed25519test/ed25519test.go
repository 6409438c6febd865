// Package ed25519test generates the Ed25519 signatures on which implementations disagree: keys and R of small or mixed
// order, and encodings of points and of S that are not canonical. It does not say which are valid: crypto/ed25519 does.
package ed25519test

import (
	"crypto/sha512"
	"fmt"
	"math/big"
	"slices"

	"filippo.io/edwards25519"
)

// Vector is a signature of a message.
type Vector struct {
	Name      string
	Key       [32]byte
	Signature [64]byte
	Message   []byte
}

// point is an encoding of [scalar]B + torsion.
type point struct {
	name     string
	scalar   *edwards25519.Scalar
	torsion  *edwards25519.Point
	encoding [32]byte
}

var (
	identity = edwards25519.NewIdentityPoint()
	prime    = new(big.Int).Sub(new(big.Int).Lsh(big.NewInt(1), 255), big.NewInt(19))
	minusOne = new(edwards25519.Scalar).Negate(must(new(edwards25519.Scalar).SetCanonicalBytes([]byte{0: 1, 31: 0})))
	order    = new(big.Int).Add(toInt(minusOne.Bytes()), big.NewInt(1))
)

// attempts is how many messages are tried for one vector. If one can fit, each does with a chance of at least 1/8.
const attempts = 100

// Vectors returns signatures for every pair of a key and an R among points of prime, mixed and small order, the last in
// all their encodings. All satisfy the equation with the cofactor. For each pair, one also satisfies the equation without
// it and one does not, as far as that is possible. Further vectors have an S that is wrong or not reduced, or a key or an
// R that is not on the curve. message must return another message for each attempt, and may include the key.
func Vectors(message func(key [32]byte, attempt int) []byte) (vectors []Vector) {
	keys, nonces := points("key"), points("nonce")
	for _, a := range keys {
		for _, r := range nonces {
			found := map[bool]bool{}
			for attempt := 0; attempt < attempts && len(found) < 2; attempt++ {
				v, exact := sign(a, r, message(a.encoding, attempt))
				if !found[exact] {
					found[exact] = true
					v.Name = fmt.Sprintf("key %s, R %s, holds without the cofactor: %t", a.name, r.name, exact)
					vectors = append(vectors, v)
				}
				if a.torsion.Equal(identity) == 1 { // the message makes no difference
					break
				}
			}
		}
	}
	plain, _ := sign(keys[0], nonces[0], message(keys[0].encoding, 0))
	for i, added := range []*big.Int{big.NewInt(1), order, new(big.Int).Lsh(order, 1), new(big.Int).Lsh(order, 3)} {
		v := plain
		v.Name = "S plus " + []string{"1", "L", "2L", "8L"}[i]
		s := fromInt(new(big.Int).Add(toInt(v.Signature[32:]), added))
		copy(v.Signature[32:], s[:])
		vectors = append(vectors, v)
	}
	off := point{"off the curve", edwards25519.NewScalar(), identity, [32]byte{2}}
	for _, pair := range [][2]point{{off, nonces[0]}, {keys[0], off}} {
		v, _ := sign(pair[0], pair[1], message(pair[0].encoding, 0))
		v.Name = fmt.Sprintf("key %s, R %s", pair[0].name, pair[1].name)
		vectors = append(vectors, v)
	}
	return vectors
}

// sign signs as usual, and reports whether the components of small order cancel out.
func sign(a, r point, message []byte) (v Vector, exact bool) {
	k := hashToScalar(slices.Concat(r.encoding[:], a.encoding[:], message))
	s := new(edwards25519.Scalar).MultiplyAdd(k, a.scalar, r.scalar)
	rest := new(edwards25519.Point).Set(r.torsion)
	for range k.Bytes()[0] % 8 {
		rest.Add(rest, a.torsion)
	}
	v = Vector{Key: a.encoding, Signature: [64]byte(slices.Concat(r.encoding[:], s.Bytes())), Message: message}
	return v, rest.Equal(identity) == 1
}

// points returns a point of prime order first, then points of mixed order, and all 14 encodings of those of small order.
func points(seed string) (all []point) {
	secret := hashToScalar([]byte(seed))
	large := new(edwards25519.Point).ScalarBaseMult(secret)
	all = append(all, point{"of prime order", secret, identity, [32]byte(large.Bytes())})
	generator, torsion := orderEight(), identity
	for i := range 8 {
		if i == 1 || i == 2 || i == 4 {
			mixed := new(edwards25519.Point).Add(large, torsion)
			all = append(all, point{fmt.Sprintf("of order %dL", 8/i), secret, torsion, [32]byte(mixed.Bytes())})
		}
		for j, encoding := range encodings(torsion) {
			name := fmt.Sprintf("of small order (%dT, encoding %d)", i, j)
			all = append(all, point{name, edwards25519.NewScalar(), torsion, encoding})
		}
		torsion = new(edwards25519.Point).Add(torsion, generator)
	}
	return all
}

// orderEight returns a point T of order 8: L times the first point for which that has this order.
func orderEight() *edwards25519.Point {
	for y := byte(2); ; y++ {
		p, err := new(edwards25519.Point).SetBytes([]byte{0: y, 31: 0})
		if err != nil {
			continue
		}
		t := new(edwards25519.Point).ScalarMult(minusOne, p)
		t.Add(t, p)
		twice := new(edwards25519.Point).Add(t, t)
		if new(edwards25519.Point).Add(twice, twice).Equal(identity) == 0 {
			return t
		}
	}
}

// encodings returns the canonical encoding of a point, and then those with y+p, or with a sign for x = 0.
func encodings(p *edwards25519.Point) [][32]byte {
	all := [][32]byte{[32]byte(p.Bytes())}
	y := all[0]
	y[31] &= 0x7f
	for _, candidate := range [][32]byte{y, fromInt(new(big.Int).Add(toInt(y[:]), prime))} {
		for range 2 {
			candidate[31] ^= 0x80
			q, err := new(edwards25519.Point).SetBytes(candidate[:])
			if err == nil && q.Equal(p) == 1 && candidate != all[0] {
				all = append(all, candidate)
			}
		}
	}
	return all
}

// Lenient verifies as the most lenient implementation would: with the cofactor, in any encoding, and with any S.
func Lenient(key [32]byte, message []byte, signature [64]byte) bool {
	rest := residue(key, message, signature)
	return rest != nil && rest.MultByCofactor(rest).Equal(identity) == 1
}

// LenientWithoutCofactor is like Lenient, with the equation of crypto/ed25519.
func LenientWithoutCofactor(key [32]byte, message []byte, signature [64]byte) bool {
	rest := residue(key, message, signature)
	return rest != nil && rest.Equal(identity) == 1
}

// residue returns [S]B - [k]A - R, or nil if A or R is not on the curve.
func residue(key [32]byte, message []byte, signature [64]byte) *edwards25519.Point {
	a, errA := new(edwards25519.Point).SetBytes(key[:])
	r, errR := new(edwards25519.Point).SetBytes(signature[:32])
	if errA != nil || errR != nil {
		return nil
	}
	k := hashToScalar(slices.Concat(signature[:32], key[:], message))
	s := must(new(edwards25519.Scalar).SetUniformBytes(slices.Concat(signature[32:], make([]byte, 32))))
	rest := new(edwards25519.Point).VarTimeDoubleScalarBaseMult(k, a.Negate(a), s)
	return rest.Subtract(rest, r)
}

func hashToScalar(b []byte) *edwards25519.Scalar {
	hash := sha512.Sum512(b)
	return must(new(edwards25519.Scalar).SetUniformBytes(hash[:]))
}

func must(s *edwards25519.Scalar, err error) *edwards25519.Scalar {
	if err != nil {
		panic(err)
	}
	return s
}

// toInt and fromInt convert from and to little-endian bytes.
func toInt(b []byte) *big.Int {
	b = slices.Clone(b)
	slices.Reverse(b)
	return new(big.Int).SetBytes(b)
}

func fromInt(n *big.Int) (b [32]byte) {
	slices.Reverse(n.FillBytes(b[:]))
	return b
}
