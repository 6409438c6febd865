package remoteapi

import (
	"bytes"
	"errors"
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/api/graphapi"
	"github.com/lifegraph-os/lgos-sim/node/internal/enforce"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/lens"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/internal/stamps"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/replica"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// viewAcross evaluates a graph view on the union of several "spaces". The field "view" names it, and its own fields are
// in the same request. Spaces that the node does not replicate are fetched (REP-4). With "priority", a space that has a
// priority subgraph contributes the beacons' copy of that subgraph, even if the node replicates the space (REP-1).
//
// The reply has the view and the heads that it was computed from. It is "stale" if, for some space, no replica
// responded in time.
func viewAcross(h Host, r module.Request, views map[string]graphapi.View) error {
	var f struct {
		Spaces   [][]byte `cbor:"spaces"`
		View     string   `cbor:"view"`
		Priority bool     `cbor:"priority"`
	}
	if err := r.Decode(&f); err != nil {
		return err
	}
	view, inner := views[f.View], module.Request{Name: f.View, Body: r.Body, Mode: r.Mode}
	if view == nil {
		return fmt.Errorf("view_across: view %q is not query, find, or a view_… of the graph", f.View)
	}
	// Evaluating the view on an empty graph validates its fields before anything is fetched.
	if _, err := view.Eval(inner, graph.New(h.Version().Known)); err != nil && !errors.Is(err, graph.ErrAbsent) {
		return err
	}
	if len(f.Spaces) == 0 || slices.ContainsFunc(f.Spaces, func(id []byte) bool { return len(id) != len(op.SpaceID{}) }) {
		return errors.New("view_across: spaces must list at least one id of 32 bytes")
	}
	var local []*replica.Copy
	var remote []op.SpaceID
	slices.SortFunc(f.Spaces, bytes.Compare)
	for _, id := range slices.CompactFunc(f.Spaces, bytes.Equal) {
		if log := h.Journal().Log(op.SpaceID(id)); log != nil && !(f.Priority && h.RemoteCache().HasPriority(log.ID)) {
			local = append(local, &replica.Copy{Log: log, Rights: h.Rights()})
		} else {
			remote = append(remote, op.SpaceID(id))
		}
	}
	return h.RemoteCache().Borrow(remote, f.Priority, h.Now(), func(fetched []*replica.Copy, fresh bool) {
		if slices.ContainsFunc(append(local, fetched...), func(c *replica.Copy) bool { return module.Sealed(c.Log) }) {
			h.Deny(r.ID, step.DenyUnsupported.Errorf("view_across: a sealed space cannot be viewed together with others"))
			return
		}
		g, heads := union(h, append(local, fetched...))
		if result, err := view.Eval(inner, g); err != nil {
			h.Deny(r.ID, err)
		} else {
			h.Show(r.ID, map[string]any{"view": result, "heads": heads, "stale": !fresh})
		}
	})
}

// union builds one graph from several spaces, and returns it with the heads of all of them.
func union(h Host, copies []*replica.Copy) (g *graph.Graph, heads []op.ID) {
	version, out := h.Version(), h.Effects()
	logs := make([]*journal.Log, len(copies))
	times := make(stamps.Union, len(copies))
	for i, c := range copies {
		logs[i], times[i] = c.Log, stamps.TimesOf(c.Log, c.Rights.Checkpoints)
	}
	g = graph.New(version.Known)
	g.ReadThrough(h.Lenses(), lens.OrderOf(logs...))
	g.OrderBy(times)
	g.ReadAs(version.Schema)
	for _, c := range copies {
		rules := enforce.New(h.Rules(), enforce.Space{Log: c.Log, Plain: c.Log, Rights: c.Rights, Known: version.Known})
		for _, e := range c.Log.Entries {
			rules.Admitted(e) // a later removal from a room may change the verdict
		}
		for _, e := range c.Log.Entries {
			out.Cost += op.CostAdmit
			if version.Known(e.Op) && staysInSpace(c.Log, e.Op) {
				inPart := func(x op.Element) bool { return c.Part.Has(c.Log, x) }
				g.ApplyPart(e.Op, *c.Log.Author(e), c.Rights.IsVoid(c.Log, e.Index) || rules.Forbidden(e.Index), inPart)
				if !c.Rights.IsVoid(c.Log, e.Index) && !rules.Forbidden(e.Index) && feature.AgentSources.InCharter(c.Log.Charter().Version) {
					g.FollowSources(e.Op, +1)
				}
			}
		}
		heads = append(heads, c.Log.Heads()...)
	}
	return g, heads
}

// staysInSpace reports whether an operation changes only elements of its own space. The right to write in one space
// gives no right in another.
func staysInSpace(log *journal.Log, o *op.Operation) bool {
	return !slices.ContainsFunc(o.Mutations, func(m op.Mutation) bool { return !log.Holds([]op.ID{m.Element.Op()}) })
}
