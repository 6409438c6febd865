package op

import (
	"crypto/sha256"
	"slices"
)

// The kinds of a task with commit-reveal, all of schema 3. Such a task is extended and accepted like any other. Nodes
// admit these kinds whatever their arguments, so callers must check what the decoders report.
const (
	ComputeBlindTask  = "compute.blind_task" // its arguments are a Task
	ComputeCommitment = "compute.commitment"
	ComputeClose      = "compute.close"
	ComputeReveal     = "compute.reveal"
)

// Commitment holds the arguments of a compute.commitment, by which a worker fixes its output without showing it.
type Commitment struct {
	Task   ID
	Digest [32]byte
}

// Closing holds the arguments of a compute.close, by which a requester names the commitments that count.
type Closing struct {
	Task        ID
	Commitments []ID // ascending
}

// Reveal holds the arguments of a compute.reveal, which opens a commitment. They begin like those of a Result.
type Reveal struct {
	Task   ID
	Output []byte
	Salt   [32]byte
}

// Digest returns the digest by which a device commits to this reveal. It covers the device, so that a copy of another
// worker's commitment cannot be opened with a copy of that worker's reveal.
func (r *Reveal) Digest(device Key) [32]byte {
	return sha256.Sum256(slices.Concat([]byte("lgos-commitment-1"), r.Task[:], device[:], r.Salt[:], r.Output))
}

// Args returns the canonical encoding.
func (c *Commitment) Args() []byte {
	return appendBytes(append(appendBytes([]byte{majorMap<<5 | 2, 0}, c.Task[:]), 1), c.Digest[:])
}

// Args returns the canonical encoding.
func (c *Closing) Args() []byte {
	b := appendBytes([]byte{majorMap<<5 | 2, 0}, c.Task[:])
	b = appendHead(append(b, 1), majorArray, uint64(len(c.Commitments)))
	for i := range c.Commitments {
		b = appendBytes(b, c.Commitments[i][:])
	}
	return b
}

// Args returns the canonical encoding.
func (r *Reveal) Args() []byte {
	b := appendBytes([]byte{majorMap<<5 | 3, 0}, r.Task[:])
	return appendBytes(append(appendBytes(append(b, 1), r.Output), 2), r.Salt[:])
}

// CommitmentOf decodes the arguments of a compute.commitment.
func CommitmentOf(args []byte) (c Commitment, ok bool) {
	ok = readArgs(args, 2, func(key uint64, r *reader) {
		if key == 0 {
			r.fixed(c.Task[:])
		} else {
			r.fixed(c.Digest[:])
		}
	})
	return c, ok
}

// ClosingOf decodes the arguments of a compute.close.
func ClosingOf(args []byte) (c Closing, ok bool) {
	ok = readArgs(args, 2, func(key uint64, r *reader) {
		if key == 0 {
			r.fixed(c.Task[:])
			return
		}
		for _, k := range r.keys() {
			c.Commitments = append(c.Commitments, ID(k))
		}
	})
	return c, ok
}

// RevealOf decodes the arguments of a compute.reveal.
func RevealOf(args []byte) (v Reveal, ok bool) {
	ok = readArgs(args, 3, func(key uint64, r *reader) {
		switch key {
		case 0:
			r.fixed(v.Task[:])
		case 1:
			v.Output = r.bytes()
		case 2:
			r.fixed(v.Salt[:])
		}
	})
	return v, ok
}
