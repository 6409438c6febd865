package fault

import (
	"math/rand/v2"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const (
	kindGPULoss       = "gpu-loss"
	kindPoisonedModel = "poisoned-model"
)

func deviceKinds() []kindDef {
	return []kindDef{
		{kindGPULoss, func() Spec { return new(GPULossSpec) }, func(a *args) instance { return &deviceFault{kindGPULoss, a.hosts("hosts")} }},
		{kindPoisonedModel, func() Spec { return new(PoisonedModelSpec) }, func(a *args) instance { return &deviceFault{kindPoisonedModel, a.hosts("hosts")} }},
	}
}

// GPULossSpec takes away the compute device of some hosts, as a driver reset does. Every job that is running when a window
// begins, or starts in it, fails.
type GPULossSpec struct {
	Who    `yaml:",inline"`
	When   `yaml:",inline"`
	Spells `yaml:",inline"`
}

func (*GPULossSpec) Kind() string { return kindGPULoss }

func (s *GPULossSpec) Windows(env DrawEnv, r *rand.Rand) ([]sim.Window, error) {
	return groupWindows(env, r, s.Who, s.When, s.Spells, func(h netsim.HostSet) (instance, error) { return &deviceFault{kindGPULoss, h}, nil })
}

// PoisonedModelSpec serves altered model files to some hosts. Every download that starts in a window has one bit flipped.
type PoisonedModelSpec struct {
	Who    `yaml:",inline"`
	When   `yaml:",inline"`
	Spells `yaml:",inline"`
}

func (*PoisonedModelSpec) Kind() string { return kindPoisonedModel }

func (s *PoisonedModelSpec) Windows(env DrawEnv, r *rand.Rand) ([]sim.Window, error) {
	return groupWindows(env, r, s.Who, s.When, s.Spells, func(h netsim.HostSet) (instance, error) { return &deviceFault{kindPoisonedModel, h}, nil })
}

type deviceFault struct {
	kind  string
	hosts netsim.HostSet
}

func (f *deviceFault) Name() string    { return f.kind }
func (f *deviceFault) args() []sim.Arg { return []sim.Arg{hostsArg("hosts", f.hosts)} }

func (f *deviceFault) Begin(w *sim.World) {
	for h := range f.hosts.All() {
		if f.kind == kindGPULoss {
			w.LoseDevice(h)
		} else {
			w.PoisonModels(h)
		}
	}
}

func (*deviceFault) End(*sim.World) {} // the simulator restores the hosts
