package release

import (
	"encoding/json"
	"errors"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/node/launcher"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// launcherScenario leaves each host with a manifest under a rotated key, and with an artefact that it has started.
const launcherScenario = `name: stored-launcher
about: Three hosts install an update.
nodes: 3
duration: 14s
node: {kernel: 3}
groups:
  - {name: owners, role: owner}
work:
  - {kind: chat, groups: [owners], operations: 4}
rollout:
  size: 1024
  publish:
    - {at: 1s, rotate_key: true}
    - {at: 2s, release: "4"}
faults:
  - {kind: tab-crash, groups: [owners], begin: 11s, end: 12s, restart: {least: 200ms}}
`

// storedLauncher is a launcher's part of a disk, with the key that shipped with it.
type storedLauncher struct {
	Root    [32]byte
	Records []step.Record
}

// silentChecker checks nothing. A run creates it with the ground truth, which has the root key.
type silentChecker struct{}

func (silentChecker) Name() string                   { return "silent" }
func (silentChecker) Wants() (none sim.Kinds)        { return none }
func (silentChecker) Observe(*sim.Event)             {}
func (silentChecker) Sample(time.Duration, sim.View) {}
func (silentChecker) Verdict(sim.End) sim.Verdict    { return sim.Verdict{Checker: "silent"} }

// writeLauncher runs launcherScenario, and stores the launcher's records of the first host.
func writeLauncher(dir string) error {
	s, err := scenarios.Parse("launcherScenario", []byte(launcherScenario))
	if err != nil {
		return err
	}
	var stored storedLauncher
	takeRoot := scenarios.CheckerKind{Name: silentChecker{}.Name(), New: func(t *checkers.Truth) sim.Checker {
		stored.Root = t.Rollout.Root
		return silentChecker{}
	}}
	s = s.With(scenarios.Extensions{Checkers: []scenarios.CheckerKind{takeRoot}})
	o, err := scenarios.Run(s, scenarios.Settings{Seed: 1})
	if err != nil {
		return err
	}
	stored.Records = slices.DeleteFunc(o.World.Disk(1), func(r step.Record) bool {
		return !strings.HasPrefix(r.Key, step.UpdatePrefix)
	})
	b, err := json.Marshal(stored)
	if err != nil {
		return err
	}
	return writeGzip(filepath.Join(dir, launcherFile), b)
}

// readLauncher starts a launcher on the stored records. It returns the manifest and the artefact that the launcher starts,
// which it does only if the manifest verifies and names it.
func readLauncher(dir string) (any, error) {
	b, err := readGzip(filepath.Join(dir, launcherFile))
	if err != nil {
		return nil, err
	}
	var stored storedLauncher
	if err := json.Unmarshal(b, &stored); err != nil {
		return nil, err
	}
	var found struct {
		Manifest launcher.Manifest
		Started  []byte
	}
	start := func(artefact []byte, _ uint8) launcher.Node {
		found.Started = artefact
		return nil
	}
	launcher.New(launcher.Config{Root: stored.Root, Start: start}).Load(stored.Records)
	if found.Started == nil {
		return nil, errors.New("the launcher starts none of its stored artefacts")
	}
	for _, r := range stored.Records {
		if r.Key == step.UpdateManifestKey {
			found.Manifest, err = launcher.Unverified(r.Value)
		}
	}
	return found, err
}
