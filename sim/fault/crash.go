package fault

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const (
	kindTabCrash  = "tab-crash"
	kindPowerLoss = "power-loss"
)

func crashKinds() []kindDef {
	return []kindDef{
		{kindTabCrash, func() Spec { return new(TabCrashSpec) }, func(a *args) instance { return newCrashFault(kindTabCrash, a.hosts("hosts")) }},
		{kindPowerLoss, func() Spec { return new(PowerLossSpec) }, func(a *args) instance { return newCrashFault(kindPowerLoss, a.hosts("hosts")) }},
	}
}

// Restart is how long a crashed host stays down, sampled from Least to Most. A single time, such as 2s, stands for Least.
type Restart struct {
	Least time.Duration `yaml:"least" short:"true"` // shortest downtime
	Most  time.Duration `yaml:"most,omitempty"`     // longest downtime; 0 means Least
}

func (s Restart) longest() time.Duration { return max(s.Least, s.Most) }

func (s Restart) check(w When) error {
	switch {
	case s.Least <= 0:
		return fmt.Errorf("restart.least: %v is not positive", s.Least)
	case s.Most != 0 && s.Most < s.Least:
		return fmt.Errorf("restart.most: %v is less than restart.least", s.Most)
	case s.longest() > w.End-w.Begin:
		return fmt.Errorf("restart: %v is longer than the time from %v to %v", s.longest(), w.Begin, w.End)
	}
	return nil
}

func (s Restart) sample(r *rand.Rand) time.Duration { return netsim.Between(r, s.Least, s.longest()+1) }

// TabCrashSpec is a crash storm. Each selected host's tab crashes independently, Times times at random between Begin
// and End, and restarts before End.
type TabCrashSpec struct {
	Who     `yaml:",inline"`
	When    `yaml:",inline"`
	Times   int     `yaml:"times,omitempty"` // crashes of each host; 0 means 1
	Restart Restart `yaml:"restart"`         // how long a host stays down
}

func (*TabCrashSpec) Kind() string { return kindTabCrash }

func (s *TabCrashSpec) Windows(env DrawEnv, r *rand.Rand) ([]sim.Window, error) {
	return perHostWindows(env, r, s.Who, s.When, s.Times, s.Restart.longest(), s.Restart.check, func(h netsim.HostSet) (instance, time.Duration) {
		return newCrashFault(kindTabCrash, h), s.Restart.sample(r)
	})
}

// PowerLossSpec cuts the power to several hosts at once, Times times between Begin and End. The hosts are selected anew
// each time.
type PowerLossSpec struct {
	Who     `yaml:",inline"`
	When    `yaml:",inline"`
	Times   int     `yaml:"times,omitempty"` // number of power cuts; 0 means 1
	Restart Restart `yaml:"restart"`         // how long a host stays down
}

func (*PowerLossSpec) Kind() string { return kindPowerLoss }

func (s *PowerLossSpec) Windows(env DrawEnv, r *rand.Rand) ([]sim.Window, error) {
	if err := s.check(env); err != nil {
		return nil, err
	}
	if err := s.Restart.check(s.When); err != nil {
		return nil, err
	}
	if s.Times < 0 || s.Times > maxWindows {
		return nil, fmt.Errorf("times: %d is not in 0..%d", s.Times, maxWindows)
	}
	if err := cmp.Or(checkSampleCount("times", s.Times, env), s.checkOnce("times", s.Times)); err != nil {
		return nil, err
	}
	var out []sim.Window
	for range max(1, s.Times) {
		hosts, err := s.Who.selectHosts(env, r)
		if err != nil {
			return nil, err
		}
		begin, down := netsim.Between(r, s.Begin, s.End-s.Restart.longest()+1), s.Restart.sample(r)
		out = append(out, window(When{Begin: begin, End: begin + down}, newCrashFault(kindPowerLoss, hosts)))
	}
	return out, nil
}

// perHostWindows generates separate windows for each selected host, none longer than longest.
func perHostWindows(env DrawEnv, r *rand.Rand, who Who, when When, times int, longest time.Duration, check func(When) error,
	newFault func(h netsim.HostSet) (instance, time.Duration)) ([]sim.Window, error) {
	if err := when.check(env); err != nil {
		return nil, err
	}
	if err := cmp.Or(check(when), when.checkOnce("times", times)); err != nil {
		return nil, err
	}
	hosts, err := who.selectHosts(env, r)
	if err != nil {
		return nil, err
	}
	if times < 0 {
		return nil, fmt.Errorf("times: %d is negative", times)
	}
	times = max(1, times)
	part := (when.End - when.Begin) / time.Duration(times)
	switch {
	case hosts.Len()*times > maxWindows:
		return nil, fmt.Errorf("times: %d for each of %d hosts exceeds the limit of %d windows", times, hosts.Len(), maxWindows)
	case part < longest:
		return nil, fmt.Errorf("times: %d windows of up to %v do not fit between %v and %v", times, longest, when.Begin, when.End)
	}
	var out []sim.Window
	for h := range hosts.All() {
		for i := range times {
			from := when.Begin + time.Duration(i)*part
			begin := netsim.Between(r, from, from+part-longest+1)
			f, length := newFault(netsim.Hosts(h))
			out = append(out, window(When{Begin: begin, End: begin + length}, f))
		}
	}
	return out, nil
}

// crashFault crashes hosts when its window begins and boots them when it ends.
type crashFault struct {
	kind  string
	hosts netsim.HostSet
	crashedHosts
}

func newCrashFault(kind string, hosts netsim.HostSet) *crashFault {
	return &crashFault{kind: kind, hosts: hosts}
}

// crashedHosts lists the hosts that this fault crashed. A host that was already down is left for the fault that crashed
// it to boot.
type crashedHosts []netsim.HostID

func (d *crashedHosts) crash(w *sim.World, h netsim.HostID, mode sim.CrashMode) {
	if w.Crash(h, mode) {
		*d = append(*d, h)
	}
}

func (d *crashedHosts) End(w *sim.World) {
	for _, h := range *d {
		w.Boot(h, 0)
	}
	*d = nil
}

func (c *crashFault) Name() string    { return c.kind }
func (c *crashFault) args() []sim.Arg { return []sim.Arg{hostsArg("hosts", c.hosts)} }

func (c *crashFault) Begin(w *sim.World) {
	mode := sim.TabCrash
	if c.kind == kindPowerLoss {
		mode = sim.PowerLoss
	}
	for h := range c.hosts.All() {
		c.crash(w, h, mode)
	}
}
