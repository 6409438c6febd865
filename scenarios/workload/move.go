package workload

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Move moves the spaces of an owner to another set of beacons, which may overlap the old one (REP-2). The client retries
// until the beacons respond.
type Move struct {
	By   []string      `yaml:"by"`             // groups of owners; one host is chosen at random
	To   []string      `yaml:"to"`             // groups of beacons, of which all hosts that replicate the space are used; required
	Acks int           `yaml:"acks,omitempty"` // write quorum; 0 means a majority
	At   time.Duration `yaml:"at"`             // time of the move

	Zeros explicit.Zeros `yaml:"-"` // the keys that the user set to 0
}

// SpacesMoved is a ledger count.
const SpacesMoved = "moves of a space begun"

func (*Move) Kind() string { return "move" }

func (*Move) abilities(args) Abilities { return BasicRequests }

func (*Move) Deeds() (int, error) { return 1, nil }

// Claims implements Claimer.
func (*Move) Claims() []string { return []string{SpacesMoved} }

func (m *Move) Scripts(env *Env, r *rand.Rand) (scripts []sim.Script, err error) {
	owners, err := env.group("by", m.By...)
	beacons, argErr := env.group("to", m.To...)
	if err := cmp.Or(err, argErr); err != nil {
		return nil, err
	}
	if m.At < firstOpTime || m.At > env.Duration {
		return nil, fmt.Errorf("at: %v is not in %v..%v", m.At, firstOpTime, env.Duration)
	}
	if slices.ContainsFunc(owners, func(s Seat) bool { return s.Role != "owner" }) {
		return nil, fmt.Errorf("by: only owners move a space: give each of %q role: owner", m.By)
	}
	if slices.ContainsFunc(beacons, func(s Seat) bool { return !s.Beacon }) {
		return nil, fmt.Errorf("to: only beacons take a space: give each of %q beacon: true", m.To)
	}
	owner := owners[r.IntN(len(owners))]
	for _, space := range owner.Spaces {
		var to netsim.HostSet
		for _, b := range beacons {
			if slices.Contains(b.Spaces, space) {
				to.Add(b.Host)
			}
		}
		n := to.Len()
		if n == 0 {
			continue
		}
		acks := cmp.Or(m.Acks, n/2+1)
		if acks <= n/2 || acks > n {
			return nil, fmt.Errorf("acks: %d is not in %d..%d, from a majority of the beacons to all", acks, n/2+1, n)
		}
		scripts = append(scripts, script(owner, "move", space, sim.Arg{Name: "times", Value: m.At.String()}, sim.Arg{Name: "to", Value: to.String()}, sim.Arg{Name: "acks", Value: fmt.Sprint(acks)}))
	}
	return scripts, nil
}

type moveClient struct {
	user
	to map[string]any
}

func newMoveClient(a args) (sim.Person, error) {
	hosts, err := netsim.ParseHosts(a.text("to"))
	if err != nil {
		return nil, fmt.Errorf("to: %w", err)
	}
	u, err := newUser(a)
	acks, argErr := a.number("acks")
	return &moveClient{u, map[string]any{"beacons": slices.Collect(hosts.All()), "acks": acks}}, cmp.Or(err, argErr)
}

func (p *moveClient) Wake(_ step.Now, h *sim.Hands) {
	if p.wake(h) > 0 {
		p.ask(h, "place_space", p.to)
	}
}

func (p *moveClient) See(_ step.Now, r *step.Reply, h *sim.Hands) {
	switch {
	case p.answered(r) != "place_space":
	case r.Status == step.Accepted:
		h.Count(SpacesMoved, 1)
	case r.Status == step.Shown && h.Time()+time.Second < h.Calm():
		p.times = append(p.times, h.Time()+time.Second)
		h.Wake(time.Second)
	}
}
