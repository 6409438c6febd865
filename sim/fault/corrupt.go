package fault

import (
	"fmt"
	"math/rand/v2"

	"github.com/lifegraph-os/lgos-sim/sim"
)

const kindCorrupt = "corrupt"

func corruptKinds() []kindDef {
	return []kindDef{{kindCorrupt, func() Spec { return new(CorruptSpec) }, func(a *args) instance {
		f := &corruptFault{linkFault{hosts: a.hosts("hosts")}}
		f.rule.Corrupt = a.share("corrupt")
		return f
	}}}
}

// CorruptSpec flips one bit in some packets on all links of some hosts. A reliable channel detects the corruption and
// retransmits.
type CorruptSpec struct {
	Who     `yaml:",inline"`
	When    `yaml:",inline"`
	Spells  `yaml:",inline"`
	Corrupt float64 `yaml:"corrupt"` // fraction of packets
}

func (*CorruptSpec) Kind() string { return kindCorrupt }

func (s *CorruptSpec) Windows(env DrawEnv, r *rand.Rand) ([]sim.Window, error) {
	return linkWindows(env, r, s.Who, s.When, s.Spells, func(l linkFault) (instance, error) {
		if !(s.Corrupt > 0 && s.Corrupt <= 1) {
			return nil, fmt.Errorf("corrupt: %v must be above 0 and at most 1", s.Corrupt)
		}
		l.rule.Corrupt = s.Corrupt
		return &corruptFault{l}, nil
	})
}

type corruptFault struct{ linkFault }

func (f *corruptFault) Name() string { return kindCorrupt }
func (f *corruptFault) args() []sim.Arg {
	return []sim.Arg{hostsArg("hosts", f.hosts), numberArg("corrupt", f.rule.Corrupt)}
}
