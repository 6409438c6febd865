package compute

import (
	"bytes"
	"crypto/sha256"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// ticket is a device's rank in the lottery of a task; the lowest tickets win. Nobody can choose it: the task's id is a
// hash that the requester would have to brute-force, and the device made its offer before the task was known.
type ticket [32]byte

func (t ticket) compare(o ticket) int { return bytes.Compare(t[:], o[:]) }

// lottery computes the tickets of one task.
type lottery [14 + 32 + 32]byte

func newLottery(task op.ID) (u lottery) {
	copy(u[:], "lgos-lottery-1")
	copy(u[len("lgos-lottery-1"):], task[:])
	return u
}

func (u *lottery) ticketOf(device op.Key) ticket {
	copy(u[len(u)-32:], device[:])
	return sha256.Sum256(u[:])
}

// selectWorkers returns the k candidates with the lowest tickets for a task, in ticket order.
func selectWorkers(task op.ID, candidates []op.Key, k int) []op.Key {
	u := newLottery(task)
	tickets := make(map[op.Key]ticket, len(candidates))
	for _, d := range candidates {
		tickets[d] = u.ticketOf(d)
	}
	candidates = slices.Clone(candidates)
	slices.SortFunc(candidates, func(a, b op.Key) int { return tickets[a].compare(tickets[b]) })
	return candidates[:min(k, len(candidates))]
}
