package workload

import (
	"cmp"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Outline has clients arrange a few shared elements in one tree, order the steps of one list, fill the cells of one table
// and set one date (VM-3). Many of them move the same element at once, or two elements under each other. Only hosts with
// node release 2 or later take part.
type Outline struct {
	Groups     []string `yaml:"groups"`             // groups whose hosts have a client
	Authors    int      `yaml:"authors,omitempty"`  // maximum number of clients; 0 means all
	Operations int      `yaml:"operations"`         // total number of operations
	Alone      bool     `yaml:"alone,omitempty"`    // each client has its own outline
	Moves      bool     `yaml:"moves,omitempty"`    // clients only move a few elements in the tree
	Canaries   bool     `yaml:"canaries,omitempty"` // steps, cells and dates get random letters, which the confidentiality checker searches for

	Zeros explicit.Zeros `yaml:"-"` // the keys that the user set to 0
}

func (*Outline) Kind() string { return "outline" }

func (*Outline) abilities(args) Abilities { return BasicRequests }

func (o *Outline) Deeds() (int, error) {
	return o.Operations, cmp.Or(checkRange("authors", o.Authors, maxClients), checkRange("operations", o.Operations, MaxDeeds))
}

// Claims implements Claimer. A short workload may remove nothing by chance, so it claims nothing.
func (o *Outline) Claims() []string {
	if o.Operations >= 150 && !o.Moves {
		return []string{ThingsTakenOut, CellsCleared, StepsMoved, SecondThoughts}
	}
	return nil
}

func (o *Outline) Scripts(env *Env, r *rand.Rand) ([]sim.Script, error) {
	seats, err := env.group("groups", o.Groups...)
	if err != nil {
		return nil, err
	}
	seats = slices.DeleteFunc(slices.Clone(seats), func(s Seat) bool { return s.Kernel < 2 })
	if len(seats) == 0 {
		return nil, errors.New("groups: none of their hosts runs node release 2 or later")
	}
	seats = sampleHosts(seats, o.Authors, r)
	times, err := env.sampleTimes(seats, o.Operations, r)
	if err != nil {
		return nil, err
	}
	var scripts []sim.Script
	for i, s := range seats {
		if len(times[i]) > 0 {
			x := script(s, "outline", s.Spaces[r.IntN(len(s.Spaces))], sim.Arg{Name: "times", Value: writeTimes(times[i])})
			if o.Alone {
				x.Args = append(x.Args, sim.Arg{Name: "of", Value: fmt.Sprintf(" of host %d", s.Host)})
			}
			if o.Moves {
				x.Args = append(x.Args, sim.Arg{Name: "moves", Value: "yes"})
			}
			if o.Canaries {
				x.Args = append(x.Args, sim.Arg{Name: "canaries", Value: "yes"})
			}
			scripts = append(scripts, x)
		}
	}
	return scripts, nil
}

// outlineClient edits the outline of its space. The element with the smallest id is the root.
type outlineClient struct {
	user
	kind    string // the type of the outline's elements
	moves   bool
	waiting int
	steps   map[uint64][]byte // pending views of an element's steps, after which the list is edited
}

// outlineSize is the number of elements that an outline aims for. Fewer cause more conflicts.
const outlineSize = 9

func newOutlineClient(a args) (sim.Person, error) {
	u, err := newUser(a)
	return &outlineClient{user: u, kind: "thing" + a.text("of"), moves: a.text("moves") == "yes", steps: map[uint64][]byte{}}, err
}

func (p *outlineClient) Wake(_ step.Now, h *sim.Hands) {
	if due := p.wake(h); due > 0 {
		p.waiting += due
		p.ask(h, "find", map[string]any{"type": p.kind})
	}
}

func (p *outlineClient) See(_ step.Now, r *step.Reply, h *sim.Hands) {
	var v struct {
		Elements [][]byte `cbor:"elements"`
		Items    [][]byte `cbor:"items"`
	}
	do := p.answered(r)
	if r.Status != step.Shown || cbor.Unmarshal(r.Body, &v) != nil {
		return
	}
	if root := p.steps[r.Request]; root != nil {
		delete(p.steps, r.Request)
		p.editList(h, root, v.Items)
	}
	if do != "find" {
		return
	}
	for ; p.waiting > 0; p.waiting-- {
		p.act(h, v.Elements)
	}
}

// editList inserts a step among the visible ones, or moves, changes or removes one.
func (p *outlineClient) editList(h *sim.Hands, root []byte, items [][]byte) {
	r := h.Rand()
	m := map[string]any{"element": root, "prop": "steps"}
	do := "list_insert"
	if n := len(items); n > 0 && r.IntN(12) < n {
		m["item"] = items[r.IntN(n)]
		do = []string{"list_move", "list_move", "list_set", "list_remove"}[r.IntN(4)]
	}
	if n := len(items); do != "list_set" && do != "list_remove" && r.IntN(n+1) > 0 {
		m["behind"] = items[r.IntN(n)]
	}
	if do == "list_insert" || do == "list_set" {
		m["value"] = fmt.Sprintf("host %d at %v", h.Host(), h.Time()) + p.canary(h)
	}
	if _, issued := p.ask(h, do, m); issued && do == "list_move" {
		h.Count(StepsMoved, 1)
	}
}

func (p *outlineClient) act(h *sim.Hands, known [][]byte) {
	r := h.Rand()
	if len(known) < 2 || p.moves && len(known) < 4 || !p.moves && len(known) < outlineSize && r.IntN(3) == 0 {
		p.ask(h, "graph_create", map[string]any{"type": p.kind})
		return
	}
	root := slices.MinFunc(known, slices.Compare)
	others := slices.DeleteFunc(slices.Clone(known), func(e []byte) bool { return slices.Equal(e, root) })
	child := others[r.IntN(len(others))]
	parents := slices.DeleteFunc(slices.Clone(known), func(e []byte) bool { return slices.Equal(e, child) })
	here := fmt.Sprintf("host %d at %v", h.Host(), h.Time()) + p.canary(h)
	key := vocabulary()[r.IntN(6)]
	m := map[string]any{"element": root, "prop": "outline"}
	switch d := r.IntN(100); {
	case d < 24 && !p.moves:
		m["prop"] = "steps"
		if id, issued := p.ask(h, "view_list", m); issued {
			p.steps[id] = root
		}
	case d < 50 || p.moves:
		m["child"], m["parent"], m["value"] = child, parents[r.IntN(len(parents))], r.IntN(1<<16)
		if r.IntN(3) == 0 { // elements enter the tree at the root
			m["parent"] = root
		}
		p.ask(h, "tree_move", m)
	case d < 58:
		m["child"] = child
		if _, issued := p.ask(h, "tree_remove", m); issued {
			h.Count(ThingsTakenOut, 1)
		}
	case d < 74:
		m["prop"], m["key"], m["value"] = "cells", key, here
		p.ask(h, "map_put", m)
		if r.IntN(4) == 0 { // undo it before it is committed
			h.Count(SecondThoughts, 1)
			p.ask(h, "map_remove", map[string]any{"element": root, "prop": "cells", "key": key})
		}
	case d < 80:
		m["prop"], m["key"] = "cells", key
		if _, issued := p.ask(h, "map_remove", m); issued {
			h.Count(CellsCleared, 1)
		}
	case d < 92:
		m["prop"], m["value"] = "due", vocabulary()[r.IntN(3)] // often the current value
		p.ask(h, "graph_assign", m)
		if r.IntN(4) == 0 {
			h.Count(SecondThoughts, 1)
			m["value"] = here
			p.ask(h, "graph_assign", m)
		}
	case d < 94:
		p.ask(h, "graph_delete", map[string]any{"element": child})
	default:
		view := [...]struct{ do, prop string }{{"view_tree", "outline"}, {"view_map", "cells"}, {"view_values", "due"}}[r.IntN(3)]
		m["prop"] = view.prop
		p.ask(h, view.do, m)
	}
}
