// Package signatures verifies the signatures of operations for a tab, where Ed25519 in WebAssembly would take most of the
// time of a visit. It asks WebCrypto in batches, and remembers valid signatures for the next boot.
//
// Every verdict is that of crypto/ed25519, whatever the browser's rules for edge cases. The browser only ever vouches for
// a signature, and only for an ordinary one (see ordinary.go). All others are verified here.
//
// A batch has up to 1,024 operations. Signatures of anything but operations never come here. None of this changes a step's effects, so
// recordings replay without it. In the worker's console, lgosNode.signatures() shows the Counts.
package signatures

import (
	"crypto/sha256"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Host verifies a batch with the Ed25519 of the browser. One that has none accepts nothing.
type Host func(batch []op.Signature) (valid []bool)

// Counts says where the signatures of one boot were verified.
type Counts struct {
	Remembered int // by this boot or the one before it
	WebCrypto  int
	Wasm       int
}

// digest identifies a signature together with its key and message. It is not shortened: a collision would make a tab
// accept what other nodes refuse.
type digest = [sha256.Size]byte

// maxRemembered limits the digests that a boot loads, and those that it keeps for the next: 4 MiB of each.
const maxRemembered = 1 << 17

// Verifier is an op.Verifier for one boot. It is not safe for concurrent use.
type Verifier struct {
	Counts Counts

	host   Host // nil once it has failed the probe
	probed bool
	keys   ordinaryKeys

	known   map[digest]bool // valid signatures; true if this boot has needed it
	needed  int             // the true values in known; at most maxRemembered
	untaken []byte          // their digests, since the last Take
}

// New returns a verifier that trusts the digests that Take returned in an earlier boot. A damaged digest matches
// nothing. Whoever can forge one can also read the keys that are stored beside it. host may be nil.
func New(host Host, remembered []byte) *Verifier {
	count := min(len(remembered)/sha256.Size, maxRemembered)
	v := &Verifier{host: host, keys: ordinaryKeys{}, known: make(map[digest]bool, count)}
	for i := range count {
		v.known[digest(remembered[i*sha256.Size:])] = false
	}
	return v
}

// Verify implements op.Verifier.
func (v *Verifier) Verify(batch []op.Signature) []bool {
	valid, digests := make([]bool, len(batch)), make([]digest, len(batch))
	var unknown []int
	var buffer []byte
	for i := range batch {
		buffer = Append(buffer[:0], &batch[i])
		digests[i] = sha256.Sum256(buffer)
		_, valid[i] = v.known[digests[i]]
		if valid[i] {
			v.Counts.Remembered++
		} else {
			unknown = append(unknown, i)
		}
	}
	for _, i := range v.vouched(batch, unknown) {
		valid[i] = true
		v.Counts.WebCrypto++
	}
	for i := range batch {
		if !valid[i] {
			valid[i] = batch[i].Valid()
			v.Counts.Wasm++
		}
		if valid[i] {
			v.remember(digests[i])
		}
	}
	return valid
}

// vouched returns the indexes, among those given, of the ordinary signatures that the host accepts.
func (v *Verifier) vouched(batch []op.Signature, indexes []int) (accepted []int) {
	if len(indexes) == 0 || !v.trustsHost() {
		return nil
	}
	indexes = slices.DeleteFunc(indexes, func(i int) bool { return !v.keys.ordinary(&batch[i]) })
	asked := make([]op.Signature, len(indexes))
	for j, i := range indexes {
		asked[j] = batch[i]
	}
	valid := v.host(asked)
	if len(valid) != len(asked) {
		return nil
	}
	for j, i := range indexes {
		if valid[j] {
			accepted = append(accepted, i)
		}
	}
	return accepted
}

// trustsHost reports whether the host has Ed25519 with the equation of crypto/ed25519. It asks the host only once.
func (v *Verifier) trustsHost() bool {
	if v.host != nil && !v.probed {
		v.probed = true
		if !slices.Equal(v.host(probe()), []bool{true, false}) {
			v.host = nil
		}
	}
	return v.host != nil
}

func (v *Verifier) remember(d digest) {
	if v.known[d] || v.needed == maxRemembered {
		return
	}
	v.known[d] = true
	v.needed++
	v.untaken = append(v.untaken, d[:]...)
}

// Take returns the digests of the valid signatures that this boot has needed since the last call. All of them together
// replace those that New got. So the digests of operations in packs, which the node does not verify again, are dropped.
func (v *Verifier) Take() []byte {
	taken := v.untaken
	v.untaken = nil
	return taken
}

// Append appends a signature's key, value and message.
func Append(b []byte, s *op.Signature) []byte {
	b = append(b, s.Key[:]...)
	b = append(b, s.Value[:]...)
	return append(b, s.Message...)
}
