package tasks

import (
	"crypto/sha256"
	"math/bits"
)

// tree is a Merkle tree over the hashes of a job's states, one leaf for each step. Node 1 is the root, and the children
// of node n are 2n and 2n+1. Unused leaves are zero.
type tree []hash

// depth returns the number of levels below the root.
func depth(steps uint32) int { return bits.Len32(steps - 1) }

// leafOf returns the node that holds the hash of the state after a step. Steps count from 1.
func leafOf(step, steps uint32) uint32 { return 1<<depth(steps) + step - 1 }

func parent(left, right hash) hash {
	b := [65]byte{1}
	copy(b[1:], left[:])
	copy(b[33:], right[:])
	return sha256.Sum256(b[:])
}

func newTree(leaves []hash) tree {
	first := 1 << depth(uint32(len(leaves)))
	t := make(tree, 2*first)
	copy(t[first:], leaves)
	for n := first - 1; n > 0; n-- {
		t[n] = parent(t[2*n], t[2*n+1])
	}
	return t
}

// proof returns the siblings on the path from a node to the root.
func (t tree) proof(node uint32) (siblings []hash) {
	for ; node > 1; node /= 2 {
		siblings = append(siblings, t[node^1])
	}
	return siblings
}

// proves reports whether a proof shows that a claim commits to a state after a step.
func (c *claim) proves(step uint32, state hash, proof []hash) bool {
	if step < 1 || step > c.Job.Steps || c.Job.Steps > maxSteps || len(proof) != depth(c.Job.Steps) {
		return false
	}
	node := leafOf(step, c.Job.Steps)
	for _, sibling := range proof {
		if node%2 == 0 {
			state = parent(state, sibling)
		} else {
			state = parent(sibling, state)
		}
		node /= 2
	}
	return state == c.Root
}
