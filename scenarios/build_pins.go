package scenarios

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/wasmnode"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
)

// openCompiled opens a compiled build. In the run of a plan it must be the one that the plan pins.
func (b *builder) openCompiled(name, folder string) (*wasmnode.Build, error) {
	return wasmnode.Options{Folder: folder, SHA256: b.scenario.PinnedBuilds()[name]}.Open(name)
}

// compiledBuilds lists the compiled builds of the run, each once.
func (b *builder) compiledBuilds() (list []results.NodeBuild) {
	for _, r := range b.releases() {
		if r.build != nil && !slices.ContainsFunc(list, func(x results.NodeBuild) bool { return x.Name == r.source }) {
			list = append(list, results.NodeBuild{Name: r.source, Commit: r.build.Commit, SHA256: r.build.SHA256})
		}
	}
	return list
}

// pinBuilds returns the scenario with the names of builds that mean the same in any folder and at any time, and with
// their hashes.
func (b *builder) pinBuilds(s Scenario) Scenario {
	s.Groups, s.Rollout = slices.Clone(s.Groups), b.pinnedRollout()
	for i := range s.Groups {
		g, path := &s.Groups[i], b.paths[i]
		if g.Build != "" {
			g.Build = path[0].source
		}
		g.Later = slices.Clone(g.Later)
		for k := range g.Later {
			g.Later[k] = path[k+1].source
		}
	}
	var pins map[string]string
	for _, x := range b.compiledBuilds() {
		if pins == nil {
			pins = map[string]string{}
		}
		pins[x.Name] = x.SHA256
	}
	return spec.WithPinnedBuilds(s, pins)
}

// planSettings returns the settings as a plan holds them.
func (b *builder) planSettings() Settings {
	set := b.settings
	if set.Nodes = len(b.config.Seats); b.mix != nil {
		set.Against, set.AgainstHosts = b.mix.release.source, b.mix.hosts
	}
	return set
}

// PinBuild opens a build as Settings.Against does, and compiles it if necessary. It returns the name by which other
// processes find the same build, and the SHA-256 of its module, which is empty for a release number.
func PinBuild(name string) (source, sha256 string, err error) {
	r, err := new(builder).openBuild(name, "")
	if err != nil {
		return "", "", err
	}
	if r.build != nil {
		sha256 = r.build.SHA256
	}
	return r.source, sha256, nil
}
