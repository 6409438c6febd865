package scenarios

import (
	"bytes"
	"fmt"
	"slices"
	"sync"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/launcher"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/publisher"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// distribution is a prepared rollout: what is published, and what the launchers have started.
type distribution struct {
	spec.Rollout
	publisher *publisher.Publisher
	root      [32]byte
	builds    []packaged // the bundled ones, and those that the rollout names
	offered   []*release // those that a manifest tells hosts to run

	lock    sync.Mutex // with workers, hosts boot while the checkers run
	started map[hostBoot]checkers.Launch
}

// packaged is a release and its artefact.
type packaged struct {
	*publisher.Artefact
	release *release
}

type hostBoot struct {
	host sim.HostID
	life uint32
}

// openRollout opens the builds of the scenario's rollout, if it has one.
func (b *builder) openRollout(seed sim.Seed) error {
	s := &b.scenario
	if s.Rollout == nil {
		return nil
	}
	d := &distribution{Rollout: spec.RolloutOf(s), started: map[hostBoot]checkers.Launch{}}
	for i, g := range s.Groups {
		if spec.HasLauncher(s, g) {
			if err := d.add(b.paths[i][0]); err != nil {
				return fmt.Errorf("groups[%d]: %w", i, err)
			}
		}
	}
	d.Publish = slices.Clone(d.Publish)
	for i := range d.Publish {
		if err := b.openPublication(d, &d.Publish[i]); err != nil {
			return fmt.Errorf("rollout.publish[%d].%w", i, err)
		}
	}
	var artefacts []*publisher.Artefact
	for _, p := range d.builds {
		artefacts = append(artefacts, p.Artefact)
	}
	d.publisher = publisher.New(spec.RolloutAfterGaps(s, d.Rollout), artefacts, seed, wall0)
	d.root, b.distribution = d.publisher.Root(), d
	return nil
}

// openPublication opens the builds that an entry names, and replaces their names by those of their artefacts.
func (b *builder) openPublication(d *distribution, p *Publication) error {
	for i, name := range buildNames(p) {
		if *name == "" {
			continue
		}
		r, err := b.openRelease(*name)
		switch {
		case err != nil:
		case name != &p.Withdraw:
			err, d.offered = d.add(r), append(d.offered, r)
		case d.named(artefactName(r)) == nil:
			err = fmt.Errorf("%s was never published, and no launcher begins with it", *name)
		}
		if err != nil {
			return fmt.Errorf("%s: %w", [...]string{"release", "rollback", "withdraw"}[i], err)
		}
		*name = artefactName(r)
	}
	if p.Minimum > 0 && d.find(func(x packaged) bool { return x.Release >= p.Minimum }) == nil {
		return fmt.Errorf("minimum: no host could meet it: first publish release %d or a later one", p.Minimum)
	}
	return nil
}

// buildNames returns the fields of an entry that name a build.
func buildNames(p *Publication) [3]*string { return [...]*string{&p.Release, &p.Rollback, &p.Withdraw} }

// artefactName returns a name that depends only on a release's code, so that its artefact is the same in a replay.
func artefactName(r *release) string {
	if r.build != nil {
		return r.build.SHA256
	}
	return r.Name
}

// pinnedRollout returns the scenario's rollout with the names by which a plan finds its builds again.
func (b *builder) pinnedRollout() *Rollout {
	d := b.distribution
	if d == nil {
		return nil
	}
	pinned := *b.scenario.Rollout
	pinned.Publish = slices.Clone(d.Publish)
	for i := range pinned.Publish {
		for _, name := range buildNames(&pinned.Publish[i]) {
			if *name != "" {
				*name = d.named(*name).release.source
			}
		}
	}
	return &pinned
}

// published returns the releases that the rollout tells hosts to run.
func (b *builder) published() []*release {
	if b.distribution == nil {
		return nil
	}
	return b.distribution.offered
}

// add gives a release an artefact, unless it has one.
func (d *distribution) add(r *release) error {
	switch name := artefactName(r); {
	case d.named(name) != nil:
	case r.Protocol < wire.V3:
		return fmt.Errorf("a launcher runs release %d and later ones, and not release %d", wire.V3, r.Protocol)
	case len(d.builds) == launcher.MaxArtefacts:
		return fmt.Errorf("a rollout may have at most %d builds", launcher.MaxArtefacts)
	default:
		d.builds = append(d.builds, packaged{publisher.NewArtefact(name, r.Protocol, r.DiskFormat(), d.Size), r})
	}
	return nil
}

func (d *distribution) find(match func(packaged) bool) *packaged {
	if i := slices.IndexFunc(d.builds, match); i >= 0 {
		return &d.builds[i]
	}
	return nil
}

func (d *distribution) named(name string) *packaged {
	return d.find(func(p packaged) bool { return p.Name == name })
}

// releaseOf returns the code that some bytes stand for. Bytes that are no artefact run as the fallback, so that the run
// goes on; the rollout checker reports them.
func (d *distribution) releaseOf(file []byte, fallback *packaged) *release {
	if p := d.find(func(p packaged) bool { return bytes.Equal(p.File, file) }); p != nil {
		return p.release
	}
	return fallback.release
}

// bundled returns the artefact that a host was installed with, or nil if it has no launcher.
func (b *builder) bundled(m *hostInfo) *packaged {
	if b.distribution == nil || m.absent || !spec.HasLauncher(&b.scenario, *m.group) || b.mix != nil && b.mix.hosts.Has(m.host) {
		return nil
	}
	return b.distribution.named(artefactName(b.pathOf(m)[0]))
}

// launchers returns the process factory of a host that has a launcher.
func (b *builder) launchers(m *hostInfo, configAt func(life uint32) node.Config) func(life uint32) sim.Process {
	d, bundled := b.distribution, b.bundled(m)
	return func(life uint32) sim.Process {
		start := func(file []byte, minimum uint8) launcher.Node {
			d.lock.Lock()
			d.started[hostBoot{m.host, life}] = checkers.Launch{File: file, Minimum: minimum}
			d.lock.Unlock()
			cfg := configAt(life)
			cfg.Kernel.Min = minimum
			return d.releaseOf(file, bundled).start(cfg)
		}
		return launcher.New(launcher.Config{
			Root: d.root, Check: d.Check, Bundled: bundled.Artefact.Artefact, BundledFile: bundled.File, Start: start, Verify: b.signatures.Verify,
		})
	}
}

// addLauncherTruth tells the checkers what a host's launcher starts in each boot.
func (b *builder) addLauncherTruth(h *checkers.Host, m *hostInfo) {
	d, bundled := b.distribution, b.bundled(m)
	if bundled == nil {
		return
	}
	for _, r := range d.offered {
		if !slices.Contains(h.Releases, r.Release) {
			h.Releases = append(h.Releases, r.Release)
		}
	}
	launched := func(life uint32) checkers.Launch {
		d.lock.Lock()
		defer d.lock.Unlock()
		return d.started[hostBoot{m.host, life}]
	}
	h.Bundled, h.Launched = bundled.File, launched
	h.Booted = func(life uint32) checkers.Release { return d.releaseOf(launched(life).File, bundled).Release }
}

// publish signs the manifests of a run whose plan is known, and adds them to the ground truth.
func (b *builder) publish(plan *sim.Plan) error {
	d := b.distribution
	if d == nil {
		return nil
	}
	if err := d.publisher.Publish(plan.End); err != nil {
		return err
	}
	t := &b.truth.Rollout
	t.Root, t.Check = d.root, d.Check
	for _, e := range d.publisher.Editions {
		t.Manifests = append(t.Manifests, checkers.PublishedFile{At: e.At, File: e.File})
		if e.Minimum != t.Minimum {
			t.Minimum, t.RetiredAt = e.Minimum, max(e.At, plan.Calm)
		}
	}
	for _, p := range d.builds {
		t.Artefacts = append(t.Artefacts, checkers.Artefact{File: p.File, Release: p.release.Release})
	}
	b.addMinimumCut(plan)
	return nil
}

// addMinimumCut tells the checkers that a minimum version partitions the network. From the end of the first grace period
// until the quiescent period, the hosts that may be below it count as cut off from all others.
func (b *builder) addMinimumCut(plan *sim.Plan) {
	var below netsim.HostSet
	begin := plan.Calm
	for _, e := range b.distribution.publisher.Editions {
		for i := range b.truth.Hosts {
			if h := &b.truth.Hosts[i]; slices.ContainsFunc(h.Releases, func(r checkers.Release) bool { return r.Protocol < e.Minimum }) && !h.Nodeless {
				below.Add(sim.HostID(i + 1))
				begin = min(begin, e.At)
			}
		}
	}
	if begin == plan.Calm {
		return
	}
	cut := checkers.Cut{Begin: begin, End: plan.Calm, Parts: func(a, b sim.HostID) bool { return a != b && (below.Has(a) || below.Has(b)) }}
	t := b.truth
	t.Faults = append(slices.Clip(t.Faults), sim.Window{Kind: checkers.MinimumCut, Begin: begin, End: plan.Calm})
	t.Cuts, t.Reach = append(t.Cuts, cut), append(t.Reach, cut)
}

// simConfig returns the simulator's configuration. With a rollout it has the static host, the ledger has a class for the
// launchers' frames, and the checkers of nodes see the hosts without their launchers.
func (b *builder) simConfig() sim.Config {
	c := b.config
	c.Checkers = b.screened(c.Checkers)
	if b.distribution == nil {
		return c
	}
	c.Static = b.distribution.publisher
	classify, update := c.Classify, uint8(len(c.Classes))
	c.Classes = append(slices.Clip(c.Classes), "update")
	c.Classify = func(frame []byte) uint8 {
		if step.IsUpdateFrame(frame) {
			return update
		}
		return classify(frame)
	}
	return c
}

// screened hides the launchers from the built-in checkers, which come first in a run's list.
func (b *builder) screened(all []sim.Checker) []sim.Checker {
	n := builtInCheckers(all)
	return append(checkers.AllWithoutLaunchers(all[:n], b.truth), all[n:]...)
}

// builtInCheckerNames is computed once, since it builds every checker.
var builtInCheckerNames = sync.OnceValue(checkers.Names)

// builtInCheckers returns how many checkers at the start of a list are built in.
func builtInCheckers(all []sim.Checker) (n int) {
	names := builtInCheckerNames()
	for n < len(all) && slices.Contains(names, all[n].Name()) {
		n++
	}
	return n
}
