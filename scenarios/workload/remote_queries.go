package workload

import (
	"cmp"
	"encoding/hex"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Across queries each client's own space together with remote spaces, which its node must fetch (REP-4). It needs
// node.shelf.
type Across struct {
	Queries  `yaml:",inline"`
	Priority bool `yaml:"priority,omitempty"` // query only the priority subgraphs
	Messages bool `yaml:"messages,omitempty"` // clients search chat messages for a word, instead of querying notes

	Zeros explicit.Zeros `yaml:"-"` // the keys that the user set to 0
}

// remoteSpaces is the number of other spaces that one client queries.
const remoteSpaces = 3

// AnsweredAcross is a ledger count.
const AnsweredAcross = "queries across spaces answered"

func (*Across) Kind() string { return "across" }

func (*Across) abilities(args) Abilities { return BasicRequests }

func (*Across) needsPlaintext() {}

// Claims implements Claimer.
func (*Across) Claims() []string { return []string{AnsweredAcross} }

func (a *Across) Scripts(env *Env, r *rand.Rand) ([]sim.Script, error) {
	var replicated [][32]byte // each space once per replica
	for _, name := range slices.Sorted(maps.Keys(env.Groups)) {
		for _, s := range env.Groups[name] {
			replicated = append(replicated, s.Spaces...)
		}
	}
	scripts, err := a.Queries.Scripts(env, r)
	for i := range scripts {
		s := &scripts[i]
		s.Kind = a.Kind()
		if a.Priority {
			s.Args = append(s.Args, sim.Arg{Name: "priority", Value: "true"})
		}
		if a.Messages {
			s.Args = append(s.Args, sim.Arg{Name: "messages", Value: "true"})
		}
		for k := range remoteSpaces {
			s.Args = append(s.Args, sim.Arg{Name: fmt.Sprint("interest", k), Value: hex.EncodeToString(replicated[r.IntN(len(replicated))][:])})
		}
	}
	return scripts, err
}

type acrossClient struct {
	user
	remote   [remoteSpaces][32]byte
	priority bool
	messages bool
}

func newAcrossClient(a args) (sim.Person, error) {
	u, err := newUser(a)
	p := &acrossClient{user: u, priority: a.text("priority") == "true", messages: a.text("messages") == "true"}
	for k := range remoteSpaces {
		space, argErr := a.key(fmt.Sprint("interest", k))
		p.remote[k], err = space, cmp.Or(err, argErr)
	}
	return p, err
}

func (p *acrossClient) Wake(_ step.Now, h *sim.Hands) {
	queries := []string{`note`, `note | sum votes`, `note[title] | first 4`, `note <->*:2 note | count`, `*[votes>0]`, `* | count`, `note[body~"e"]`}
	for range p.wake(h) {
		r := h.Rand()
		if p.messages {
			queries = []string{fmt.Sprintf(`Message[text@%q]`, randomWord(r))}
		}
		spaces := append([][32]byte{p.space}, p.remote[:1+r.IntN(remoteSpaces)]...)
		p.ask(h, "view_across", map[string]any{"spaces": spaces, "priority": p.priority, "view": "query", "query": queries[r.IntN(len(queries))]})
	}
}

func (p *acrossClient) See(_ step.Now, r *step.Reply, h *sim.Hands) {
	if p.answered(r) == "view_across" && r.Status == step.Shown {
		h.Count(AnsweredAcross, 1)
	}
}
