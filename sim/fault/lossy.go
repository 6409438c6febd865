package fault

import (
	"fmt"
	"math/rand/v2"

	"github.com/lifegraph-os/lgos-sim/sim"
)

const kindLossy = "lossy"

func lossyKinds() []kindDef {
	return []kindDef{{kindLossy, func() Spec { return new(LossySpec) }, func(a *args) instance {
		f := &lossyFault{linkFault{hosts: a.hosts("hosts")}}
		f.rule.Loss = a.share("loss")
		return f
	}}}
}

// LossySpec drops packets on all links of some hosts.
type LossySpec struct {
	Who    `yaml:",inline"`
	When   `yaml:",inline"`
	Spells `yaml:",inline"`
	Loss   float64 `yaml:"loss"` // fraction of packets
}

func (*LossySpec) Kind() string { return kindLossy }

func (s *LossySpec) Windows(env DrawEnv, r *rand.Rand) ([]sim.Window, error) {
	return linkWindows(env, r, s.Who, s.When, s.Spells, func(l linkFault) (instance, error) {
		if !(s.Loss > 0 && s.Loss <= 1) {
			return nil, fmt.Errorf("loss: %v must be above 0 and at most 1", s.Loss)
		}
		l.rule.Loss = s.Loss
		return &lossyFault{l}, nil
	})
}

type lossyFault struct{ linkFault }

func (f *lossyFault) Name() string { return kindLossy }
func (f *lossyFault) args() []sim.Arg {
	return []sim.Arg{hostsArg("hosts", f.hosts), numberArg("loss", f.rule.Loss)}
}
