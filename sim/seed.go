package sim

import (
	"crypto/sha256"
	"encoding/binary"
	"math/rand/v2"
)

// Seed is the source of all randomness in a run.
type Seed uint64

// Stream returns the seed's random stream with the given name. Each consumer has its own stream, so that an extra
// sample in one does not affect the others.
func (s Seed) Stream(name string) *rand.Rand {
	sum := s.derive(name)
	return rand.New(rand.NewPCG(binary.BigEndian.Uint64(sum[:8]), binary.BigEndian.Uint64(sum[8:16])))
}

// derive returns 32 pseudo-random bytes for a name.
func (s Seed) derive(name string) [32]byte {
	b := binary.BigEndian.AppendUint64(make([]byte, 0, 64), uint64(s))
	return sha256.Sum256(append(b, name...))
}
