package scenarios

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/internal/wasmnode"
	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/kernel"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// release is node code that a host can run.
type release struct {
	checkers.Release
	build  *wasmnode.Build // nil for this build's own node
	source string          // the name by which a plan finds it again
}

// openRelease returns the release that a scenario names, if it can take part.
func (b *builder) openRelease(name string) (*release, error) {
	r, err := b.openBuild(name, b.scenario.DataFolder)
	if err != nil {
		return nil, err
	}
	return r, b.checkRunnable(r)
}

// openBuild returns a release by its name. A file or a folder is relative to folder.
func (b *builder) openBuild(name, folder string) (*release, error) {
	if n, ok := spec.ReleaseNumber(name); ok { // release n speaks protocols and schemas up to n, whatever the node claims
		if n < 1 || n > wire.Newest {
			return nil, fmt.Errorf("there is no node release %d; the newest is %d", n, wire.Newest)
		}
		name = strconv.Itoa(n)
		described := checkers.Release{Name: name, Protocol: uint8(n), Schema: uint8(n), Current: n == wire.Newest, Fixed: n >= wire.V5}
		return &release{Release: described, source: name}, nil
	}
	build, err := b.openCompiled(name, folder)
	if err != nil {
		return nil, err
	}
	described := checkers.Release{Name: build.Name, Protocol: build.Protocol, Schema: build.Schema, Compiled: true}
	return &release{Release: described, build: build, source: build.Source()}, nil
}

// checkRunnable returns why a release cannot take part in the scenario, or nil.
func (b *builder) checkRunnable(r *release) error {
	if spec.TopologyOf(&b.scenario) != "" && r.findsOwnPeers() {
		return fmt.Errorf("build %s cannot keep to a fixed topology", r.Name)
	}
	return b.checkSettings(r)
}

// findsOwnPeers reports whether the release cannot be restricted to given peers.
func (r *release) findsOwnPeers() bool { return r.lacksSetting("StaticPeers") }

// lacksSetting reports whether the release is a compiled build without a field of node.Config.
func (r *release) lacksSetting(name string) bool { return r.build != nil && !r.build.Has(name) }

// checkSettings returns why a release cannot run with the scenario's node settings, or nil.
func (b *builder) checkSettings(r *release) error {
	if r.build == nil {
		return nil
	}
	if err := r.build.Check(node.Config{Broadcast: b.policy}); err != nil {
		return fmt.Errorf("build %s: %w", r.Name, err)
	}
	return nil
}

// start returns a node of the release that has not booted.
func (r *release) start(cfg node.Config) sim.Process {
	if r.build != nil {
		cfg.Limits = nil // a compiled build is checked by the limits that it declares
		return r.build.New(cfg)
	}
	return r.newNode(cfg)
}

// newNode returns this build's node, acting as the release.
func (r *release) newNode(cfg node.Config) *node.Node {
	minimum := cfg.Kernel.Min // which a launcher may have raised
	cfg.Kernel = kernel.Release(r.Protocol)
	cfg.Kernel.Min = max(cfg.Kernel.Min, minimum)
	if cfg.Store == nil {
		cfg.Store = op.NewStore(storeSize)
	}
	return node.New(cfg)
}

// upgradePath holds the releases of a group's hosts, by boot. The last one stays.
type upgradePath []*release

// at returns the release of a boot, counted from 1.
func (p upgradePath) at(life uint32) *release { return p[min(max(int(life), 1), len(p))-1] }

// openReleases opens the releases of every group.
func (b *builder) openReleases() error {
	for i, g := range b.scenario.Groups {
		var path upgradePath
		for boot, name := range spec.Builds(&b.scenario, g) {
			r, err := b.openBuild(name, b.scenario.DataFolder)
			if err == nil {
				err = b.checkSettings(r) // fitNodesToTopology decides whether it fits a topology
			}
			if err != nil && boot == 0 {
				return fmt.Errorf("groups[%d].build: %w", i, err)
			} else if err != nil {
				return fmt.Errorf("groups[%d].later[%d]: %w", i, boot-1, err)
			}
			path = append(path, r)
		}
		b.paths = append(b.paths, path)
	}
	return nil
}

// releases returns every release that a host of the run may start, some of them repeatedly.
func (b *builder) releases() []*release {
	all := append(slices.Concat(b.paths...), b.published()...)
	if b.mix != nil {
		all = append(all, b.mix.release)
	}
	return all
}

// loadReleases prepares the compiled nodes that the run's hosts may start. That takes seconds, so checking a scenario or making
// its plan does without. It cannot wait for a host's boot, in which the watchdog would take it for a hang.
func (b *builder) loadReleases() error {
	needed := slices.Clone(b.published())
	for i := range b.layout.hosts {
		m := &b.layout.hosts[i]
		if !m.absent {
			needed = append(needed, b.pathOf(m)...)
		}
	}
	for _, r := range needed {
		if r.build == nil {
			continue
		}
		err := r.build.Load()
		if err != nil {
			return fmt.Errorf("build %s: %w", r.Name, err)
		}
	}
	return nil
}

// addReleaseTruth tells the checkers which releases a host runs.
func (b *builder) addReleaseTruth(h *checkers.Host, m *hostInfo) {
	path := b.pathOf(m)
	h.Protocol, h.Schema, h.Then = path[0].Protocol, path[0].Schema, m.group.Then
	for _, r := range path {
		h.Releases = append(h.Releases, r.Release)
	}
	h.Booted = func(life uint32) checkers.Release { return path.at(life).Release }
}
