package workload

import (
	"cmp"
	"encoding/hex"
	"math/rand/v2"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Visits are people who share their devices: somebody signs in at another's, writes, and the one whose it is signs in again and
// goes on, in the same life (SEC-1).
type Visits struct {
	Groups     []string `yaml:"groups"`     // whose devices they are; each visits the next one who holds the same space
	Operations int      `yaml:"operations"` // how many notes in all
}

func (*Visits) Kind() string { return "visits" }

func (v *Visits) size() *int { return &v.Operations }

func (v *Visits) Deeds() (int, error) {
	return v.Operations, within("operations", v.Operations, MaxDeeds)
}

func (*Visits) Claims() []string { return []string{WrittenElsewhere} }

func (v *Visits) Scripts(env *Env, r *rand.Rand) ([]sim.Script, error) {
	seats, err := env.group("groups", v.Groups...)
	if err != nil {
		return nil, err
	}
	times, err := env.deeds(seats, v.Operations, r)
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

// host is a person with a visitor. Only one of them is signed in.
type host struct {
	user
	visitor [32]byte
	turns   int
}

func newHost(a args) (sim.Person, error) {
	u, err := newUser(a)
	visitor, err2 := a.key("visitor")
	return &host{user: u, visitor: visitor}, cmp.Or(err, err2)
}

// Wake lets the two write in turn. Every third time both do at once, so that the first note is still on its way to the disk when
// somebody else signs in.
func (p *host) Wake(_ step.Now, h *sim.Hands) {
	for range p.wake(h) {
		p.write(h)
		if p.turns%3 == 0 {
			p.write(h)
		}
	}
}

func (p *host) write(h *sim.Hands) {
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

func (p *host) See(_ step.Now, r *step.Reply, _ *sim.Hands) { p.answered(r) }
