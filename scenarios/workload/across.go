package workload

import (
	"cmp"
	"encoding/hex"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Across is people who query their own space together with others that interest them, which their hosts must fetch (REP-4). It needs
// node.shelf.
type Across struct {
	Queries  `yaml:",inline"`
	Priority bool `yaml:"priority,omitempty"` // they ask for the priority subgraphs
}

// interests is how many other spaces one person asks about.
const interests = 3

// AnsweredAcross is a count of the ledger.
const AnsweredAcross = "queries across spaces answered"

func (*Across) Kind() string { return "across" }

func (*Across) needsPlaintext() {}

// Claims implements Claimer.
func (*Across) Claims() []string { return []string{AnsweredAcross} }

func (a *Across) Scripts(env *Env, r *rand.Rand) ([]sim.Script, error) {
	var held [][32]byte // as often as each is
	for _, name := range slices.Sorted(maps.Keys(env.Groups)) {
		for _, s := range env.Groups[name] {
			held = append(held, s.Spaces...)
		}
	}
	scripts, err := a.Queries.Scripts(env, r)
	for i := range scripts {
		s := &scripts[i]
		s.Kind = a.Kind()
		if a.Priority {
			s.Args = append(s.Args, sim.Arg{Name: "priority", Value: "true"})
		}
		for k := range interests {
			s.Args = append(s.Args, sim.Arg{Name: fmt.Sprint("interest", k), Value: hex.EncodeToString(held[r.IntN(len(held))][:])})
		}
	}
	return scripts, err
}

type surveyor struct {
	user
	interests [interests][32]byte
	priority  bool
}

func newSurveyor(a args) (sim.Person, error) {
	u, err := newUser(a)
	p := &surveyor{user: u, priority: a.text("priority") == "true"}
	for k := range interests {
		space, wrong := a.key(fmt.Sprint("interest", k))
		p.interests[k], err = space, cmp.Or(err, wrong)
	}
	return p, err
}

func (p *surveyor) Wake(_ step.Now, h *sim.Hands) {
	queries := []string{`note`, `note | sum votes`, `note[title] | first 4`, `note <->*:2 note | count`, `*[votes>0]`, `* | count`, `note[body~"e"]`}
	for range p.wake(h) {
		r := h.Rand()
		spaces := append([][32]byte{p.space}, p.interests[:1+r.IntN(interests)]...)
		p.ask(h, "view_across", map[string]any{"spaces": spaces, "priority": p.priority, "view": "query", "query": queries[r.IntN(len(queries))]})
	}
}

func (p *surveyor) See(_ step.Now, r *step.Reply, h *sim.Hands) {
	if p.answered(r) == "view_across" && r.Status == step.Shown {
		h.Count(AnsweredAcross, 1)
	}
}
