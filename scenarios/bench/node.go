package bench

import (
	"fmt"
	"runtime"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// byNode ends the name of a row of whole nodes. Beside it stand the peers' figures for the row without that end.
const byNode = ", whole node"

// Bounds of what whole nodes replay.
const (
	maxAgents = 16   // each has a node that hears all
	maxTyped  = 1000 // characters that one operation deletes and inserts, so that it stays under op.MaxBytes
)

// onNodes replays a trace on a whole node for each agent: request, rights, signature, journal, commit, graph. Then a node with a
// store of its own is pushed the operations one by one, and verifies each. Times are of one round, for each transaction.
func (h *history) onNodes(poll func() error) ([]CRDTRow, error) {
	var agents []op.Key
	for i := range h.chain {
		agents = append(agents, h.chain[i].Device)
	}
	slices.SortFunc(agents, op.Key.Compare)
	if agents = slices.Compact(agents); !h.lines || len(agents) > maxAgents {
		return nil, fmt.Errorf("%s: txns: whole nodes replay up to %d agents, each of whom follows his own transactions; leave out --node", h.name, maxAgents)
	}
	c, store := newCircle(len(agents)), newStore()
	var tabs []*tab
	for i := range agents {
		tabs = append(tabs, c.open(i, store))
	}
	made := tabs[0].ask("graph_create", map[string]any{"type": "page"}).Op
	page, frames := op.ElementOf(made, 0), tabs[0].pushes()
	heard, after := make([]int, len(tabs)), make([][]op.ID, len(h.Txns)) // frames by tab; the version after each transaction
	var writing time.Duration
	for i, x := range h.Txns {
		if err := poll(); err != nil {
			return nil, err
		}
		agent := slices.Index(agents, h.chain[i].Device)
		t := tabs[agent]
		t.hear(frames[heard[agent]:])
		var version []op.ID
		for _, p := range x.Parents {
			version = append(version, after[p]...)
		}
		if version == nil {
			version = []op.ID{made}
		}
		for _, patches := range portions(x.Patches) {
			request := map[string]any{"element": page, "prop": "body", "patches": patches}
			if h.past[i] != nil {
				request["version"] = version
			}
			began := time.Now()
			version = []op.ID{t.ask("edit_text", request).Op}
			writing += time.Since(began)
		}
		if t.err != nil {
			return nil, fmt.Errorf("%s: txns[%d]: %w", h.name, i, t.err)
		}
		frames = append(frames, t.pushes()...)
		after[i], heard[agent] = version, len(frames)
	}
	reader, n := c.open(0, newStore()), len(h.Txns)
	applying := best(1, n, func() {
		reader.hear(frames)
		reader.rest()
	})
	if reader.ask("view_text", map[string]any{"element": page, "prop": "body"}).Text != h.EndContent {
		return nil, fmt.Errorf("%s: on whole nodes, it is another text", h.name)
	}
	return []CRDTRow{
		{What: "written" + byNode, Of: h.name, Count: n, Unit: "ns", Ours: float64(writing) / float64(n)},
		{What: "applied one by one" + byNode, Of: h.name, Count: n, Unit: "ns", Ours: applying},
	}, nil
}

// portions cuts the patches of a transaction into those of operations, each [position, deleted, inserted].
func portions(patches []patch) (all [][][]any) {
	const perPatch = 2 // its anchors take as much as so many deletions
	room := 0
	for _, p := range patches {
		for text := []rune(p.Insert); p.Del+len(text) > 0; {
			if room <= 0 {
				all, room = append(all, nil), maxTyped
			}
			out := min(p.Del, room)
			in := min(len(text), room-out)
			all[len(all)-1] = append(all[len(all)-1], []any{p.Pos, out, string(text[:in])})
			p.Pos, p.Del, text, room = p.Pos+in, p.Del-out, text[in:], room-out-in-perPatch
		}
	}
	return all
}

// replicas is the memory that each node takes for each message of a chat which they all hold, with one store of opened operations as
// in a world: of a tenth of the nodes, and of all. It is the marginal figure: neither the store nor their disks are counted.
func replicas(nodes, messages int, poll func() error) (rows []CRDTRow, err error) {
	c, store := newCircle(1), newStore()
	author := c.open(0, store)
	channel := op.ElementOf(author.ask("create_channel", map[string]any{"name": "hall"}).Op, 0)
	for i := range messages {
		author.ask("send_message", map[string]any{"channel": channel, "text": fmt.Sprint("message ", i)})
	}
	if author.err != nil {
		return nil, author.err
	}
	frames, kept := author.pushes(), []any{author}
	before := heap()
	for n := 1; n <= nodes; n++ {
		if err := poll(); err != nil {
			return nil, err
		}
		t := c.open(0, store)
		t.hear(frames)
		t.rest()
		if a := t.ask("view_storage", map[string]any{}); a.Operations != 1+len(frames) || a.Unsaved > 0 {
			return nil, fmt.Errorf("a replica holds %d of %d operations, %d of them unsaved", a.Operations, 1+len(frames), a.Unsaved)
		}
		if kept = append(kept, t.node); n == nodes/10 || n == nodes {
			rows = append(rows, CRDTRow{What: fmt.Sprintf("memory of one more node, of %d", n), Of: "messages", Count: messages, Unit: "B", Ours: (heap() - before) / float64(n*messages)})
		}
	}
	runtime.KeepAlive(kept)
	runtime.KeepAlive(frames)
	return rows, nil
}
