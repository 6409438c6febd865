package fault

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const kindBadHosting = "bad-hosting"

// Values of BadHostingSpec.Serves.
const (
	ServesNothing          = "nothing"           // every download fails
	ServesPoisonedArtefact = "poisoned-artefact" // each artefact has other content of the same size
	ServesStaleManifest    = "stale-manifest"    // the manifest stays as it was when the window began
	ServesWrongKey         = "wrong-key"         // a manifest that an attacker's key has signed
	ServesForgedRotation   = "forged-rotation"   // the same, with a rotation to that key that the developer has not signed
	ServesRetiredKey       = "retired-key"       // a manifest that the developer's previous key has signed
	ServesHijackedRotation = "hijacked-rotation" // a manifest with rotations from that previous key to the attacker's
)

func hostingKinds() []kindDef {
	return []kindDef{{kindBadHosting, func() Spec { return new(BadHostingSpec) }, func(a *args) instance {
		return &hostingFault{a.hosts("hosts"), readArg(a, "serves", parseServes, servesArg)}
	}}}
}

// BadHostingSpec makes the static host of a rollout fail, or serve false manifests or artefacts, to some hosts. A forged
// manifest offers the attacker's own artefact to everyone.
type BadHostingSpec struct {
	Who    `yaml:",inline"`
	When   `yaml:",inline"`
	Spells `yaml:",inline"`
	Serves string `yaml:"serves,omitempty"` // what the hosts get: nothing, poisoned-artefact, stale-manifest, wrong-key, forged-rotation, retired-key or hijacked-rotation; empty means nothing
}

func (*BadHostingSpec) Kind() string { return kindBadHosting }

func (s *BadHostingSpec) Windows(env DrawEnv, r *rand.Rand) ([]sim.Window, error) {
	serves := ServesNothing
	if s.Serves != "" {
		var err error
		if serves, err = parseServes(s.Serves); err != nil {
			return nil, fmt.Errorf("serves: %w", err)
		}
	}
	return groupWindows(env, r, s.Who, s.When, s.Spells, func(h netsim.HostSet) (instance, error) { return &hostingFault{h, serves}, nil })
}

func parseServes(s string) (string, error) {
	known := []string{ServesNothing, ServesPoisonedArtefact, ServesStaleManifest, ServesWrongKey, ServesForgedRotation, ServesRetiredKey, ServesHijackedRotation}
	if !slices.Contains(known, s) {
		return "", fmt.Errorf("%q is not one of %s", truncate(s), strings.Join(known, ", "))
	}
	return s, nil
}

func servesArg(s string) sim.Arg { return sim.Arg{Name: "serves", Value: s} }

type hostingFault struct {
	hosts  netsim.HostSet
	serves string
}

func (f *hostingFault) Name() string { return kindBadHosting }
func (f *hostingFault) args() []sim.Arg {
	return []sim.Arg{hostsArg("hosts", f.hosts), servesArg(f.serves)}
}

func (f *hostingFault) Begin(w *sim.World) {
	for h := range f.hosts.All() {
		w.BreakHosting(h, f.serves)
	}
}

func (*hostingFault) End(*sim.World) {} // the simulator restores the hosts
