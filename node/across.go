package node

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/replica"
)

// viewAcross shows a view of the graph, named in "view" and with its own fields, over some "spaces" together. Those that the node does
// not hold are fetched (REP-4). The answer has the view, the heads of all that it is made of, and is "stale" where no holder of one
// space answered in time. With "priority" a space that has a priority subgraph is shown as beacons have that, held or not (REP-1).
func (n *Node) viewAcross(request uint64, body []byte) error {
	var f struct {
		Spaces   [][]byte `cbor:"spaces"`
		View     string   `cbor:"view"`
		Priority bool     `cbor:"priority"`
	}
	if err := cbor.Unmarshal(body, &f); err != nil {
		return fmt.Errorf("view_across: %w", err)
	}
	if !handlesGraph(f.View) || !strings.HasPrefix(f.View, "view_") && f.View != "query" && f.View != "find" {
		return fmt.Errorf("view_across: view %q is not query, find, or a view_… of the graph", f.View)
	}
	if _, _, err := graphRequest(graph.New(n.cfg.Kernel.Known), nil, f.View, body); err != nil && !errors.Is(err, graph.ErrAbsent) {
		return err
	}
	if len(f.Spaces) == 0 || slices.ContainsFunc(f.Spaces, func(id []byte) bool { return len(id) != len(op.SpaceID{}) }) {
		return errors.New("view_across: spaces must be ids of 32 bytes, one at least")
	}
	var held []*replica.Copy
	var absent []op.SpaceID
	slices.SortFunc(f.Spaces, bytes.Compare)
	for _, id := range slices.CompactFunc(f.Spaces, bytes.Equal) {
		if log := n.journal.Log(op.SpaceID(id)); log != nil && !(f.Priority && n.shelved().HasPriority(log.ID)) {
			held = append(held, &replica.Copy{Log: log, Rights: n.rights})
		} else {
			absent = append(absent, op.SpaceID(id))
		}
	}
	return n.shelved().Borrow(absent, f.Priority, n.now.Mono, func(fetched []*replica.Copy, fresh bool) {
		if slices.ContainsFunc(append(held, fetched...), func(c *replica.Copy) bool { return sealed(c.Log) }) {
			n.deny(request, errors.New("view_across: one of the spaces is sealed, and is shown by itself alone"))
			return
		}
		g, heads := n.joined(append(held, fetched...))
		if _, view, err := graphRequest(g, nil, f.View, body); err != nil {
			n.deny(request, err)
		} else {
			n.show(request, map[string]any{"view": view, "heads": heads, "stale": !fresh})
		}
	})
}

// shelved is the shelf, which is made when it is first needed.
func (n *Node) shelved() *replica.Shelf {
	if cfg := &n.cfg.Replication; n.shelf == nil {
		n.shelf = replica.NewShelf(replica.ShelfConfig{Links: n.overlay, Store: n.cfg.Store, Signer: &n.keys, Random: n.random, Sources: cfg.Sources, Quota: cfg.Quota})
	}
	return n.shelf
}

// joined makes one graph of several spaces.
func (n *Node) joined(parts []*replica.Copy) (g *graph.Graph, heads []op.ID) {
	g = graph.New(n.cfg.Kernel.Known)
	for _, c := range parts {
		for _, e := range c.Log.Entries {
			if n.out.Cost += op.CostAdmit; n.cfg.Kernel.Known(e.Op) && confined(c.Log, e.Op) {
				g.ApplyPart(e.Op, *c.Log.Author(e), c.Rights.IsVoid(c.Log, e.Index), func(x op.Element) bool { return c.Part.Has(c.Log, x) })
			}
		}
		heads = append(heads, c.Log.Heads()...)
	}
	return g, heads
}

// confined tells whether an operation changes elements of its own space alone: the right to write there is none to write in another.
func confined(log *journal.Log, o *op.Operation) bool {
	return !slices.ContainsFunc(o.Mutations, func(m op.Mutation) bool { return !log.Holds([]op.ID{m.Element.Op()}) })
}

// inspectShelf answers step.InspectShelf, or step.InspectParts.
func (n *Node) inspectShelf(answer []byte, parts bool) []byte {
	if n.shelf != nil {
		for _, c := range n.shelf.Copies() {
			if (c.Part != nil) == parts {
				answer = appendIDs(answer, c.Log.Heads())
			}
		}
	}
	return answer
}
