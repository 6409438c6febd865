package workload

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Duels forms rings of two to four admins in which each revokes the next at the same instant, in every space that they
// share. This is the conflict that a resolver decides (SEC-1; I19). The spaces' charters must allow delegation.
type Duels struct {
	Among    []string `yaml:"among"`              // groups of admins; each is in at most one ring
	Deputies []string `yaml:"deputies,omitempty"` // groups from which one user joins each ring, if any is left; the ring's first admin promotes it

	Zeros explicit.Zeros `yaml:"-"` // the keys that the user set to 0
}

func (*Duels) Kind() string { return "duels" }

func (*Duels) abilities(args) Abilities { return BasicRequests }

// Deeds returns 0: the number of hosts bounds the operations.
func (*Duels) Deeds() (int, error) { return 0, nil }

// Claims implements Claimer.
func (*Duels) Claims() []string { return []string{AdminsRevoked} }

func (w *Duels) Scripts(env *Env, r *rand.Rand) ([]sim.Script, error) {
	admins, err := env.group("among", w.Among...)
	if err != nil {
		return nil, err
	}
	if len(admins) < 2 {
		return nil, fmt.Errorf("among: a duel takes two, and there are %d", len(admins))
	}
	var deputies []Seat
	if len(w.Deputies) > 0 {
		if deputies, err = env.group("deputies", w.Deputies...); err != nil {
			return nil, err
		}
	}
	admins = slices.Clone(admins)
	r.Shuffle(len(admins), func(i, j int) { admins[i], admins[j] = admins[j], admins[i] })
	var scripts []sim.Script
	act := func(by Seat, do string, whom Seat, at time.Duration, role op.Role) {
		for _, space := range by.Spaces {
			if slices.Contains(whom.Spaces, space) {
				scripts = append(scripts, roleChange(by, space, do, whom, at, int(role)))
			}
		}
	}
	for len(admins) >= 2 {
		n := min(2+r.IntN(2), len(admins))
		ring := slices.Clone(admins[:n])
		if admins = admins[n:]; len(deputies) > 0 {
			ring, deputies = append(ring, deputies[0]), deputies[1:]
			act(ring[0], "grant", ring[n], firstOpTime, op.Admin)
		}
		at := env.Duration/3 + time.Duration(r.Int64N(int64(max(env.Duration/2, 1))))
		for i, by := range ring {
			act(by, "revoke", ring[(i+1)%len(ring)], at, op.None)
		}
	}
	return scripts, nil
}
