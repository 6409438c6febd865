package scenarios

import (
	"fmt"
	"strconv"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/internal/wasmnode"
	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/kernel"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// release is node code that a host can run.
type release struct {
	checkers.Release
	build *wasmnode.Build // nil for this build's own node
}

// openRelease returns the release that a scenario names, ready to run.
func (b *builder) openRelease(name string) (*release, error) {
	if n, ok := spec.ReleaseNumber(name); ok { // release n speaks protocols and schemas up to n, whatever the node claims
		return &release{Release: checkers.Release{Name: strconv.Itoa(n), Protocol: uint8(n), Schema: uint8(n)}}, nil
	}
	build, err := wasmnode.Open(name, b.scenario.DataFolder)
	if err != nil {
		return nil, err
	}
	if err := build.Check(node.Config{Broadcast: b.policy}); err != nil {
		return nil, fmt.Errorf("build %s: %w", name, err)
	}
	return &release{checkers.Release{Name: build.Name, Protocol: build.Protocol, Schema: build.Schema, Compiled: true}, build}, nil
}

// start returns a node of the release that has not booted.
func (r *release) start(cfg node.Config) sim.Process {
	if r.build != nil {
		return r.build.New(cfg)
	}
	return r.newNode(cfg)
}

// newNode returns this build's node, acting as the release.
func (r *release) newNode(cfg node.Config) *node.Node {
	cfg.Kernel = kernel.Release(r.Protocol)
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
			r, err := b.openRelease(name)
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

// addReleaseTruth tells the checkers which releases a host runs.
func (b *builder) addReleaseTruth(h *checkers.Host, m *hostInfo) {
	path := b.paths[m.groupIndex]
	h.Protocol, h.Schema, h.Then = path[0].Protocol, path[0].Schema, m.group.Then
	for _, r := range path {
		h.Releases = append(h.Releases, r.Release)
	}
	h.Booted = func(life uint32) checkers.Release { return path.at(life).Release }
}
