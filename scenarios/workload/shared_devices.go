package workload

import (
	"cmp"
	"encoding/hex"
	"math/rand/v2"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Visits has users share devices: a visitor signs in on another user's host and writes, and then its owner signs in again
// and continues, all within one boot (SEC-1).
type Visits struct {
	Groups     []string `yaml:"groups"`     // groups whose hosts are visited, each by the next user who has the same space
	Operations int      `yaml:"operations"` // number of scheduled writes

	Zeros explicit.Zeros `yaml:"-"` // the keys that the user set to 0
}

func (*Visits) Kind() string { return "visits" }

func (*Visits) abilities(args) Abilities { return BasicRequests }

func (*Visits) switchesUsers() bool { return true }

func (v *Visits) size() *int { return &v.Operations }

func (v *Visits) Deeds() (int, error) {
	return v.Operations, checkRange("operations", v.Operations, MaxDeeds)
}

func (*Visits) Claims() []string { return []string{WrittenElsewhere} }

func (v *Visits) Scripts(env *Env, r *rand.Rand) ([]sim.Script, error) {
	seats, err := env.group("groups", v.Groups...)
	if err != nil {
		return nil, err
	}
	times, err := env.sampleTimes(seats, v.Operations, r)
	if err != nil {
		return nil, err
	}
	var scripts []sim.Script
	for i, s := range seats {
		space := s.Spaces[r.IntN(len(s.Spaces))]
		visitor := s
		for k := range seats {
			if other := seats[(i+k+1)%len(seats)]; other.Seed != s.Seed && slices.Contains(other.Spaces, space) {
				visitor = other
				break
			}
		}
		scripts = append(scripts, script(s, "visits", space, sim.Arg{Name: "visitor", Value: hex.EncodeToString(visitor.Seed[:])}, sim.Arg{Name: "times", Value: writeTimes(times[i])}))
	}
	return scripts, nil
}

// sharedDeviceClient alternates between the host's user and a visitor. Only one is signed in at a time.
type sharedDeviceClient struct {
	user
	visitor [32]byte
	turns   int
}

func newSharedDeviceClient(a args) (sim.Person, error) {
	u, err := newUser(a)
	visitor, err2 := a.key("visitor")
	return &sharedDeviceClient{user: u, visitor: visitor}, cmp.Or(err, err2)
}

// Wake has the two users write in turn. After every third write the other follows at once, so that the first note is not
// yet committed when the user changes.
func (p *sharedDeviceClient) Wake(_ step.Now, h *sim.Hands) {
	for range p.wake(h) {
		p.write(h)
		if p.turns%3 == 0 {
			p.write(h)
		}
	}
}

func (p *sharedDeviceClient) write(h *sim.Hands) {
	p.turns++
	who := p.identity
	if p.turns%2 == 1 {
		who = p.visitor
	}
	p.ask(h, "sign_in", map[string]any{"seed": who[:]})
	if _, issued := p.ask(h, "graph_create", map[string]any{"type": "note"}); issued && who != p.identity {
		h.Count(WrittenElsewhere, 1)
	}
}

func (p *sharedDeviceClient) See(_ step.Now, r *step.Reply, _ *sim.Hands) { p.answered(r) }
