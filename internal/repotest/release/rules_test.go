package release

import (
	"bytes"
	"encoding/binary"
	"flag"
	"slices"
	"testing"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/source/released"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/internal/wasmnode"
	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/kernel"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/sim"
)

var histories = flag.Uint64("histories", 80, "on how many generated histories the node is compared with that of v0.4")

// TestHistoriesOfV04KeepTheirVerdicts has v0.4's node store generated histories. This build must keep all their operations and,
// unless a former owner has acted or a force is open, their verdicts. An updated node must agree with a new one in any case.
func TestHistoriesOfV04KeepTheirVerdicts(t *testing.T) {
	slow.Skip(t)
	build := wasmnode.Released(released.V04)
	check(t, build.Load())
	native := func(c node.Config) sim.Process { return node.New(c) }
	var unchangedWithForce, rejudged uint64
	for seed := range *histories {
		old := bootImporter(t, func(c node.Config) sim.Process { return build.New(c) }, nil)
		h := generateHistory(t, seed, old.admits)
		current := bootImporter(t, native, nil)
		for _, e := range h.events {
			if !current.admits(e.Operation) {
				t.Fatalf("history %d: a %s of user %d is dropped", seed, e.Kind, e.user)
			}
		}
		differs, mayDiffer := old.difference(current), h.hasOpenForce() || h.hasActBehindDeparture()
		switch {
		case differs != "" && !mayDiffer:
			t.Errorf("history %d: the nodes differ in %q", seed, differs)
		case differs != "":
			rejudged++
		case !mayDiffer && slices.ContainsFunc(h.events, (*event).isForce):
			unchangedWithForce++
		}

		var refused []*op.Operation // by v0.4, which gets them again after its update
		for user := range users {
			o := h.write(user, h.events).Operation
			current.admits(o)
			if !old.admits(o) {
				refused = append(refused, o)
			}
		}
		updated := bootImporter(t, native, old.records())
		for _, o := range refused {
			updated.admits(o)
		}
		if differs := updated.difference(current); differs != "" {
			t.Errorf("history %d: the updated node differs in %q", seed, differs)
		}
	}
	t.Logf("of %d histories, %d have a force and must keep their verdicts, and %d have other verdicts", *histories, unchangedWithForce, rejudged)
	if min(unchangedWithForce, rejudged) < *histories/20 {
		t.Error("one of these is too rare")
	}
}

// importer is a node of any build that gets operations by import, and keeps its disk.
type importer struct {
	sim.Process
	t       *testing.T
	genesis *op.Operation
	disk    map[string][]byte
	timers  []step.TimerID
	now     step.Now
}

func bootImporter(t *testing.T, start func(node.Config) sim.Process, disk []step.Record) *importer {
	store := op.NewStore(1 << 20)
	genesis, err := store.Open(historyGenesis())
	check(t, err)
	config := node.Config{Store: store, Kernel: kernel.Release(wire.V6), Fanout: 2, Period: time.Second, Receipts: 1}
	config.Spaces = []node.Space{{Genesis: genesis.Bytes}}
	n := &importer{Process: start(config), t: t, genesis: genesis, disk: map[string][]byte{}}
	n.step(&step.Boot{Life: 1, Entropy: [32]byte{1}, Disk: disk})
	return n
}

// step gives the node an input, and completes the commits that follow from it.
func (n *importer) step(in step.Input) {
	for queue := []step.Input{in}; len(queue) > 0; queue = queue[1:] {
		out := step.Effects{NextConn: 1}
		n.Step(n.now, queue[0], &out)
		for _, e := range out.List {
			switch e := e.(type) {
			case *step.Commit:
				n.commit(e)
				queue = append(queue, &step.Committed{ID: e.ID, Strict: e.Strict})
			case *step.SetTimer:
				n.timers = append(n.timers, e.ID)
			}
		}
	}
}

func (n *importer) commit(c *step.Commit) {
	for _, key := range c.Delete {
		delete(n.disk, key)
	}
	for _, r := range c.Put {
		n.disk[r.Key] = r.Value
	}
}

// records returns the disk, after the timer that flushes it.
func (n *importer) records() (all []step.Record) {
	n.now.Mono += time.Minute
	for _, id := range n.timers {
		n.step(&step.Timer{ID: id})
	}
	for key, value := range sorted(n.disk) {
		all = append(all, step.Record{Key: key, Value: value})
	}
	return all
}

// admits imports an operation, and reports whether the node has it then.
func (n *importer) admits(o *op.Operation) bool {
	pack := op.Pack([]*op.Operation{n.genesis, o})
	bundle := append(binary.AppendUvarint([]byte("lgos-space-1\n\x02"), uint64(len(pack))), pack...)
	body, err := cbor.Marshal(map[string]any{"do": "import_space", "space": o.Space[:], "bundle": bundle})
	check(n.t, err)
	n.step(&step.Request{ID: 1, Body: body})
	return bytes.Contains(n.ask(step.InspectOps), o.ID[:])
}

func (n *importer) ask(query string) []byte {
	return inspector(n.Inspect).ask(query, n.genesis.Space[:])
}

// difference returns a query that two nodes answer differently, or "".
func (n *importer) difference(other *importer) string {
	for _, query := range []string{step.InspectOps, step.InspectVoid, step.InspectRights, step.InspectState} {
		if !bytes.Equal(n.ask(query), other.ask(query)) {
			return query
		}
	}
	return ""
}
