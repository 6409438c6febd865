package fault

import (
	"fmt"
	"math/rand/v2"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const kindSlow = "slow"

func slowKinds() []kindDef {
	return []kindDef{{kindSlow, func() Spec { return new(SlowSpec) }, func(a *args) instance {
		f := &slowFault{a.links()}
		f.rule = a.rule(netsim.Rule{Slow: a.number("factor"), Extra: a.duration("extra"), Bandwidth: a.number("bandwidth")})
		return f
	}}}
}

// rule validates a rule that was parsed from the arguments.
func (a *args) rule(r netsim.Rule) netsim.Rule {
	if err := r.Check(); err != nil {
		a.check(false, "%v", err)
	}
	return r
}

// SlowSpec slows the links of some hosts. Latency is multiplied by Factor and then increased by Extra, and packets on
// these links are sent at no more than Bandwidth bit/s.
type SlowSpec struct {
	Who       `yaml:",inline"`
	When      `yaml:",inline"`
	Spells    `yaml:",inline"`
	To        []string      `yaml:"to,omitempty"`                     // groups: only links between the selected hosts and these are affected; empty means all their links
	Factor    float64       `yaml:"factor,omitempty"`                 // multiplies the latency; 0 means 1
	Extra     time.Duration `yaml:"extra,omitempty"`                  // added to the latency
	Bandwidth float64       `yaml:"bandwidth,omitempty" unit:"bit/s"` // rate limit in bit/s; 0 means unchanged
}

func (*SlowSpec) Kind() string { return kindSlow }

func (s *SlowSpec) Windows(env DrawEnv, r *rand.Rand) ([]sim.Window, error) {
	return linkWindowsTo(env, r, s.Who, s.To, s.When, s.Spells, func(l linkFault) (instance, error) {
		l.rule.Slow, l.rule.Extra, l.rule.Bandwidth = s.Factor, s.Extra, s.Bandwidth
		if s.Factor == 0 {
			l.rule.Slow = 1
		}
		switch {
		case !(l.rule.Slow >= 1 && l.rule.Slow <= 1e6):
			return nil, fmt.Errorf("factor: %v is not in 1..1e6", s.Factor)
		case s.Extra < 0:
			return nil, fmt.Errorf("extra: %v is negative", s.Extra)
		case l.rule.Check() != nil:
			return nil, fmt.Errorf("bandwidth: %v bit/s is below 1000", s.Bandwidth)
		case l.rule.Slow == 1 && s.Extra == 0 && s.Bandwidth == 0:
			return nil, fmt.Errorf("factor: set a factor above 1, extra or bandwidth; otherwise the fault has no effect")
		}
		return &slowFault{l}, nil
	})
}

type slowFault struct{ linkFault }

func (f *slowFault) Name() string { return kindSlow }
func (f *slowFault) args() []sim.Arg {
	return append(f.linkArgs(), numberArg("factor", f.rule.Slow), durationArg("extra", f.rule.Extra), numberArg("bandwidth", f.rule.Bandwidth))
}
