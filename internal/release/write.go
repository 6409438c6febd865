package release

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// knownFailures has each form of seeds. Users write this file, so the released build only reads it.
const knownFailures = `- scenario: slow-gossip
  seeds: all
  checker: durability
  reason: receipts are requested too late when neighbours are slow
  expiry: 2027-01-31
- scenario: drawn
  seeds: 1..50
  checker: convergence
  reason: >
    a reason that takes
    two lines
  expiry: 2099-12-31
- {scenario: calm-day, seeds: 7, checker: panic, reason: "quoted: with a colon", expiry: 2020-02-29}
`

func writeKnown(dir string) error {
	return os.WriteFile(filepath.Join(dir, KnownFile), []byte(knownFailures), 0o644)
}

// runScenario is a short run in which the recorded host crashes and boots again.
const runScenario = `name: stored-run
about: Four users chat through a partition and a crash.
nodes: 4
duration: 3s
sample: 3s
network: {kind: regions, jitter: 0.2, loss: 0.01}
node: {gossip: 3s}
spaces: [project]
groups:
  - {name: owners, count: 1, role: owner}
  - {name: members, role: member}
work:
  - {kind: chat, groups: [owners, members], operations: 12}
faults:
  - {kind: partition, share: 0.5, begin: 1s, end: 2s}
  - {kind: tab-crash, hosts: "3", begin: 2s, end: 3s, restart: {least: 200ms}}
waive:
  - {checker: compute, why: nobody submits tasks}
`

// FailingScenario fails with any correct build: all workers collude, so a wrong result is accepted.
const FailingScenario = `name: stored-failure
about: All workers collude.
nodes: 8
duration: 6s
sample: 3s
network: {kind: fixed, latency: 20ms}
spaces: [project]
groups:
  - {name: owners, count: 1, role: owner}
  - {name: members, role: member}
  - {name: workers, count: 4, role: member, device: laptop, liar: {kind: colluder}}
work:
  - {kind: compute, lenders: [workers], givers: [members], tasks: 2}
`

// diskScenario leaves one host, the owner's, with a plain and a sealed space. After the crash its disk has packed and single
// operations. The plain space is just large enough for the node to cache its state.
const diskScenario = `name: stored-disk
about: Four users chat, type and edit a graph.
nodes: 4
duration: 12s
sample: 4s
network: {kind: fixed, latency: 20ms}
node: {kernel: 3, receipts: 1}
spaces: [plain, sealed]
groups:
  - {name: owners, count: 1, all: true, role: owner, index: true}
  - {name: writers, count: 2, spaces: [plain], role: member}
  - {name: insiders, spaces: [sealed], role: member}
work:
  - {kind: chat, groups: [owners, writers, insiders], operations: 60}
  - {kind: graph, groups: [writers], operations: 30}
  - {kind: typing, groups: [writers], edits: 230}
faults:
  - {kind: tab-crash, groups: [owners], begin: 11s, end: 12s, restart: {least: 200ms}}
charters:
  - {space: sealed, sealed: shared}
waive:
  - {checker: compute, why: nobody submits tasks}
`

// The spaces of diskScenario.
const plainSpace, sealedSpace = "plain", "sealed"

// Write has this build write one file of each kind into the new folder dir. binary is this build's lgos-sim command, and
// scratch an empty folder.
func Write(dir, binary, scratch string) error {
	for name, text := range map[string]string{"run.yaml": runScenario, "failing.yaml": FailingScenario} {
		if err := os.WriteFile(filepath.Join(scratch, name), []byte(text), 0o644); err != nil {
			return err
		}
	}
	for _, c := range []struct {
		line string
		code int
	}{
		{"run run.yaml --luck 5 --set fanout=2 --device cpu --record " + strconv.Itoa(RecordedHost) + " --out " + RunDir, 0},
		{"shrink failing.yaml@1 --tries 40 --jobs 1 --out " + ShrunkFile, 0},
		{"sweep run.yaml failing.yaml --seeds 4 --fresh 1 --repeat 0.5 --jobs 1 --out " + SweepDir, 1},
		{"bench engine --hosts 100 --load jitter --rounds 2 --save " + baselineFile, 0},
	} {
		cmd := exec.Command(binary, strings.Fields(c.line)...)
		cmd.Dir = scratch
		if out, err := cmd.CombinedOutput(); cmd.ProcessState.ExitCode() != c.code {
			return fmt.Errorf("lgos-sim %s: want exit code %d, got %v\n%s", c.line, c.code, err, out)
		}
	}
	if err := os.Remove(filepath.Join(scratch, RunDir, results.ReportName)); err != nil { // no build reads it back
		return err
	}
	if err := os.CopyFS(filepath.Join(dir, RunDir), os.DirFS(filepath.Join(scratch, RunDir))); err != nil {
		return err
	}
	for _, name := range []string{ShrunkFile, baselineFile, filepath.Join(SweepDir, search.HistoryName)} {
		b, err := os.ReadFile(filepath.Join(scratch, name))
		file := filepath.Join(dir, name)
		if err = cmp.Or(err, os.MkdirAll(filepath.Dir(file), 0o755), os.WriteFile(file, b, 0o644)); err != nil {
			return err
		}
	}
	return cmp.Or(writeKnown(dir), writeNode(dir))
}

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
	d := &storedDisk{Release: s.Node.Kernel, Records: o.World.Disk(host)}
	if !slices.ContainsFunc(d.Records, func(r step.Record) bool { return strings.HasPrefix(r.Key, "cache/state/") }) {
		return errors.New("the disk has no cached state: give diskScenario more operations")
	}
	if d.Genesis, err = foundingOperations(live); err != nil {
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
	if err := d.save(dir); err != nil {
		return err
	}
	// Later builds are compared with what this build reads, so that must be everything that the running node had.
	for name, read := range map[string]func(string) (any, error){"disk": readDisk, "exported spaces": readSpaces} {
		v, err := read(dir)
		if err != nil {
			return err
		}
		got := Contents{}
		got.Add("", v)
		if breaks := got.Breaks(want); len(breaks) > 0 {
			return fmt.Errorf("%s: not what the running node had:\n%s", name, strings.Join(breaks, "\n"))
		}
	}
	return nil
}

// foundingOperations finds the operation without causes in each space of diskScenario.
func foundingOperations(node inspector) (map[string][]byte, error) {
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
	if len(found) != 2 {
		return nil, fmt.Errorf("want a plain and a sealed space, got %d spaces", len(found))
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
