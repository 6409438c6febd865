package sim

import (
	"encoding/binary"
	"math/bits"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// digest is a running 128-bit hash that consumes two 64-bit words at a time. It is fast and distinguishes histories,
// but is not cryptographic. The mixing function is a 64x64-bit multiplication, after Wang Yi's wyhash (public domain).
// The product's halves are combined with the previous state, so a zero factor does not erase any input.
type digest struct{ a, b uint64 }

const (
	mixA = 0xa0761d6478bd642f
	mixB = 0xe7037ed1a0b428db
)

func (d *digest) mix(x, y uint64) {
	hi, lo := bits.Mul64(d.a^x^mixA, bits.RotateLeft64(d.b, 29)^y^mixB)
	d.a, d.b = (lo^d.b)+x*mixB, (hi^bits.RotateLeft64(d.a, 23))+y*mixA
}

// sum returns the hash of everything mixed in so far.
func (d digest) sum() (out HostDigest) {
	d.mix(0x9e3779b97f4a7c15, 0x2545f4914f6cdd1d)
	d.mix(0, 0)
	binary.BigEndian.PutUint64(out[:8], d.a)
	binary.BigEndian.PutUint64(out[8:], d.b)
	return out
}

// hashBytes hashes a byte string and its length.
func hashBytes(b []byte) digest {
	d := digest{uint64(len(b)), mixB}
	for len(b) >= 16 {
		d.mix(binary.LittleEndian.Uint64(b), binary.LittleEndian.Uint64(b[8:16]))
		b = b[16:]
	}
	if len(b) > 0 {
		var tail [16]byte
		copy(tail[:], b)
		d.mix(binary.LittleEndian.Uint64(tail[:]), binary.LittleEndian.Uint64(tail[8:]))
	}
	d.mix(mixB, mixA)
	return d
}

// Type codes of the items in a host's digest and recording. They are stored in files and must never change.
const (
	codeBoot = iota + 1
	codeConnUp
	codeConnDown
	codePacket
	codeDrained
	codeTimer
	codeRequest
	codeCommitted
	codeLoaded
	codeJobDone
	codeDial
	codeClose
	codeSend
	codeSetTimer
	codeCommit
	codeRead
	codeRun
	codeReply
	codeNote
	codeCrash
	codePanic
	codeDescribe  = 24 // matches the bit position of OnDescribe in Kinds
	codeDescribed = 25

	// codePaged is added to codeBoot and codeLoaded if More is set, and to codeRead if a start and a limit follow. It
	// also marks a codeDial with Negotiate, a codeDescribe whose SDP follows, and a codeRun with the fields of a large job.
	codePaged = 0x80

	codeEstimate = 255 // no item of its own: it precedes an input whose step.Estimate is not zero
)

// mixKey mixes in an event's key and the offset of the host's wall clock from virtual time. The monotonic clock follows
// from the key of the boot.
func (d *digest) mixKey(k Key, wall time.Duration) {
	d.mix(uint64(k.At), uint64(k.Src)<<32|uint64(k.N))
	d.a += uint64(wall) * mixA
}

// mixPacket mixes in a packet, given the hash of its payload.
func (d *digest) mixPacket(code uint64, c step.Conn, ch step.Channel, payload digest) {
	d.mix(payload.a, payload.b^(uint64(c)<<16|uint64(ch)<<8|code))
}

// mixCrash mixes in a crash.
func (d *digest) mixCrash(k Key, mode CrashMode) {
	d.mixKey(k, 0)
	d.mixBytes([]byte{codeCrash, byte(mode)})
}

// mixBytes mixes in the binary encoding of any other item.
func (d *digest) mixBytes(b []byte) {
	h := hashBytes(b)
	d.mix(h.a, h.b)
}
