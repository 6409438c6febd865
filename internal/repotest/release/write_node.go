package release

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// diskScenario leaves one host, the owner's, with a plain and a sealed space. After the crash its disk has packed and single
// operations. The plain space is large enough for the node to cache its state.
const diskScenario = `name: stored-disk
about: Four users chat, type, edit a graph and work in all seven applications.
nodes: 4
duration: 12s
sample: 4s
network: {kind: fixed, latency: 20ms}
node: {receipts: 1}
spaces: [plain, sealed]
groups:
  - {name: owners, count: 1, all: true, role: owner, index: true}
  - {name: writers, count: 2, spaces: [plain], role: member}
  - {name: insiders, spaces: [sealed], role: member}
work:
  - {kind: chat, groups: [owners, writers, insiders], operations: 60}
  - {kind: graph, groups: [writers], operations: 30}
  - {kind: typing, groups: [writers], edits: 230}
  - {kind: apps, groups: [owners, writers], operations: 90}
faults:
  - {kind: tab-crash, groups: [owners], begin: 11s, end: 12s, restart: {least: 200ms}}
charters:
  - {space: sealed, sealed: shared}
waive:
  - {checker: compute, why: nobody submits tasks}
`

// The spaces of diskScenario.
const plainSpace, sealedSpace = "plain", "sealed"

// writeNode runs diskScenario, and stores the disk of the owner's host and the spaces that a node on that disk exports.
func writeNode(dir string) error {
	s, err := scenarios.Parse("diskScenario", []byte(diskScenario))
	if err != nil {
		return err
	}
	hosts := []sim.HostID{1, 2, 3, 4}
	o, err := scenarios.Run(s, scenarios.Settings{Seed: 1, Record: hosts})
	if err != nil {
		return err
	}
	host := slices.MaxFunc(hosts, func(a, b sim.HostID) int { // the one with both spaces
		return cmp.Compare(len(o.World.Inspect(a, step.InspectSpaces)), len(o.World.Inspect(b, step.InspectSpaces)))
	})
	live := inspector(func(query string) []byte { return o.World.Inspect(host, query) })
	d := &storedDisk{Release: wire.Newest, Records: o.World.Disk(host)}
	if !slices.ContainsFunc(d.Records, func(r step.Record) bool { return strings.HasPrefix(r.Key, "cache/state/") }) {
		return errors.New("the disk has no cached state: give diskScenario more operations")
	}
	if d.Genesis, err = foundingOperations(live, len(s.Spaces)); err != nil {
		return err
	}
	if d.Identity, err = identity(o.Result.Recordings[host]); err != nil {
		return err
	}
	n, err := d.boot(d.Records)
	if err != nil {
		return err
	}
	want := Contents{}
	for name, id := range sorted(n.spaces) {
		space, errLive := live.space(id)
		want.Add("["+name+"]", space)
		reply, err := n.ask("export_space", name, map[string]any{})
		file, _ := reply["bundle"].([]byte)
		if err = cmp.Or(errLive, err, os.WriteFile(filepath.Join(dir, name+spaceSuffix), file, 0o644)); err != nil {
			return err
		}
	}
	if err := cmp.Or(n.checkApplications(), d.save(dir)); err != nil {
		return err
	}
	// Later builds are compared with what this build reads, so that must be everything that the running node had.
	for name, read := range map[string]func(string) (any, error){"disk": readDisk, "exported spaces": readSpaces} {
		v, err := read(dir)
		if err != nil {
			return err
		}
		if breaks := contentsOf(v).Breaks(want); len(breaks) > 0 {
			return fmt.Errorf("%s: not what the running node had:\n%s", name, strings.Join(breaks, "\n"))
		}
	}
	return nil
}

// foundingOperations finds the operation without causes in each space of a node. At most one is plain, and one sealed.
func foundingOperations(node inspector, spaces int) (map[string][]byte, error) {
	found, store := map[string][]byte{}, op.NewStore(8<<20)
	for space := range slices.Chunk(node.ask(step.InspectSpaces, nil), len(op.SpaceID{})) {
		for id := range slices.Chunk(node.ask(step.InspectOps, space), len(op.ID{})) {
			o, err := store.Open(node.ask(step.InspectOp, id))
			switch {
			case err != nil:
				return nil, err
			case len(o.Founders) > 0 && o.Charter.Secrecy != op.Plain:
				found[sealedSpace] = o.Bytes
			case len(o.Founders) > 0:
				found[plainSpace] = o.Bytes
			}
		}
	}
	if len(found) != spaces {
		return nil, fmt.Errorf("want %d spaces, got %d", spaces, len(found))
	}
	return found, nil
}

// identity returns the seed with which a recorded host's user signed in.
func identity(rec *sim.Recording) (seed []byte, err error) {
	err = play(rec, func(_ step.Now, in step.Input) {
		var body struct {
			Do   string `cbor:"do"`
			Seed []byte `cbor:"seed"`
		}
		if r, ok := in.(*step.Request); ok && cbor.Unmarshal(r.Body, &body) == nil && body.Do == "sign_in" {
			seed = body.Seed
		}
	})
	if err == nil && seed == nil {
		err = errors.New("the host's user never signed in")
	}
	return seed, err
}
