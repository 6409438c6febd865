package fault

import (
	"fmt"
	"math/rand/v2"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Faults of background tabs: browsers throttle their timers or freeze them, and users close them or open them late.
const (
	kindHiddenTab = "hidden-tab"
	kindFrozenTab = "frozen-tab"
	kindClosedTab = "closed-tab"
	kindLateTab   = "late-tab"
)

func tabKinds() []kindDef {
	return []kindDef{
		{kindHiddenTab, func() Spec { return new(HiddenTabSpec) }, func(a *args) instance { return &hiddenTabFault{a.hosts("hosts")} }},
		{kindFrozenTab, func() Spec { return new(FrozenTabSpec) }, func(a *args) instance { return &frozenTabFault{a.hosts("hosts")} }},
		{kindClosedTab, func() Spec { return new(ClosedTabSpec) }, func(a *args) instance { return newCrashFault(kindClosedTab, a.hosts("hosts")) }},
		{kindLateTab, func() Spec { return new(LateTabSpec) }, func(a *args) instance { return newCrashFault(kindLateTab, a.hosts("hosts")) }},
	}
}

// Chrome's timer throttling in a hidden tab: timers fire once a second, and once a minute after five minutes.
const (
	throttledPeriod = time.Second
	intensiveAfter  = 5 * time.Minute
	intensivePeriod = time.Minute
)

// consentTimeout is how long a peer keeps sending to an unresponsive host (RFC 7675, section 5.1).
const consentTimeout = 30 * time.Second

// Absence is how many times a tab is left between Begin and End, and for how long each time, sampled from Least to
// Most.
type Absence struct {
	Times int           `yaml:"times,omitempty"` // absences of each tab; 0 means 1
	Least time.Duration `yaml:"least"`           // shortest absence
	Most  time.Duration `yaml:"most,omitempty"`  // longest absence; 0 means Least
}

func (s Absence) windows(env DrawEnv, r *rand.Rand, who Who, when When, newFault func(netsim.HostSet) instance) ([]sim.Window, error) {
	most := max(s.Least, s.Most)
	if s.Least <= 0 || s.Most != 0 && s.Most < s.Least {
		return nil, fmt.Errorf("least: %v must be positive and no greater than most", s.Least)
	}
	return perHostWindows(env, r, who, when, s.Times, most, func(When) error { return nil }, func(h netsim.HostSet) (instance, time.Duration) {
		return newFault(h), netsim.Between(r, s.Least, most+1)
	})
}

// HiddenTabSpec moves tabs to the background. Their timers fire at most once a second, and once a minute after five
// minutes.
type HiddenTabSpec struct {
	Who     `yaml:",inline"`
	When    `yaml:",inline"`
	Absence `yaml:",inline"`
}

func (*HiddenTabSpec) Kind() string { return kindHiddenTab }

func (s *HiddenTabSpec) Windows(env DrawEnv, r *rand.Rand) ([]sim.Window, error) {
	return s.Absence.windows(env, r, s.Who, s.When, func(h netsim.HostSet) instance { return &hiddenTabFault{h} })
}

type hiddenTabFault struct{ hosts netsim.HostSet }

func (f *hiddenTabFault) Name() string    { return kindHiddenTab }
func (f *hiddenTabFault) args() []sim.Arg { return []sim.Arg{hostsArg("hosts", f.hosts)} }

func (f *hiddenTabFault) Begin(w *sim.World) {
	f.hide(w, throttledPeriod)
	w.After(intensiveAfter, 0)
}

// Ring starts intensive throttling.
func (f *hiddenTabFault) Ring(w *sim.World, _ uint64) { f.hide(w, intensivePeriod) }

func (f *hiddenTabFault) hide(w *sim.World, every time.Duration) {
	for h := range f.hosts.All() {
		w.HideTab(h, every)
	}
}

func (f *hiddenTabFault) End(*sim.World) {} // the simulator brings the tabs back to the foreground

// FrozenTabSpec suspends tabs completely, as a browser does with hidden tabs. Both clocks go on.
// Nothing runs, and inputs are queued until the tab resumes. Its connections are lost after 30 seconds.
type FrozenTabSpec struct {
	Who     `yaml:",inline"`
	When    `yaml:",inline"`
	Absence `yaml:",inline"`
}

func (*FrozenTabSpec) Kind() string { return kindFrozenTab }

func (s *FrozenTabSpec) Windows(env DrawEnv, r *rand.Rand) ([]sim.Window, error) {
	return s.Absence.windows(env, r, s.Who, s.When, func(h netsim.HostSet) instance { return &frozenTabFault{h} })
}

type frozenTabFault struct{ hosts netsim.HostSet }

func (f *frozenTabFault) Name() string    { return kindFrozenTab }
func (f *frozenTabFault) args() []sim.Arg { return []sim.Arg{hostsArg("hosts", f.hosts)} }

func (f *frozenTabFault) Begin(w *sim.World) {
	for h := range f.hosts.All() {
		w.FreezeTab(h)
	}
	w.After(consentTimeout, 0)
}

// Ring drops the frozen hosts' connections, on which their peers have now timed out.
func (f *frozenTabFault) Ring(w *sim.World, _ uint64) {
	for h := range f.hosts.All() {
		w.Disconnect(h)
	}
}

func (f *frozenTabFault) End(*sim.World) {} // the simulator resumes the tabs

// ClosedTabSpec models churn: users close their tabs without warning and reopen them later. Each tab is open at Begin.
// Session lengths follow a Weibull distribution of shape 0.6. Its scale is Scale, or is given by the type of tab
// (RESEARCH §8): 4 minutes for "visitor", 60 for "work" and 300 for "pinned".
type ClosedTabSpec struct {
	Who     `yaml:",inline"`
	When    `yaml:",inline"`
	Tab     string        `yaml:"tab,omitempty"`   // type of tab, which sets the scale: visitor, work or pinned
	Scale   time.Duration `yaml:"scale,omitempty"` // scale of the distribution of session lengths
	Restart Restart       `yaml:"restart"`         // how long the tab stays closed each time, until End at the latest
}

func (*ClosedTabSpec) Kind() string { return kindClosedTab }

// sessionShape is the Weibull shape of session lengths, measured as 0.55 to 0.67 in nine traces (RESEARCH §8).
const sessionShape = 0.6

func (s *ClosedTabSpec) scale() (time.Duration, error) {
	scale, named := map[string]time.Duration{"": s.Scale, "visitor": 4 * time.Minute, "work": time.Hour, "pinned": 5 * time.Hour}[s.Tab]
	switch {
	case !named:
		return 0, fmt.Errorf("tab: %q must be visitor, work or pinned", s.Tab)
	case s.Tab != "" && s.Scale != 0:
		return 0, fmt.Errorf("tab and scale are mutually exclusive")
	case scale < time.Second:
		return 0, fmt.Errorf("scale: %v is below 1s", scale)
	}
	return scale, nil
}

func (s *ClosedTabSpec) Windows(env DrawEnv, r *rand.Rand) ([]sim.Window, error) {
	scale, err := s.scale()
	if err != nil {
		return nil, err
	}
	if err := s.check(env); err != nil {
		return nil, err
	}
	if err := s.Restart.check(s.When); err != nil {
		return nil, err
	}
	hosts, err := s.Who.selectHosts(env, r)
	if err != nil {
		return nil, err
	}
	var out []sim.Window
	for h := range hosts.All() {
		tabRand := rand.New(rand.NewPCG(r.Uint64(), r.Uint64())) // one stream per tab, so that an extra session shifts no other tab
		for at := s.Begin; ; {
			at += sessionLength(tabRand, scale)
			if at >= s.End {
				break
			}
			reopen := min(at+s.Restart.sample(tabRand), s.End)
			out = append(out, window(When{Begin: at, End: reopen}, newCrashFault(kindClosedTab, netsim.Hosts(h))))
			if at = reopen; len(out) > maxWindows {
				return nil, fmt.Errorf("scale: %v between %v and %v exceeds the limit of %d windows", scale, s.Begin, s.End, maxWindows)
			}
		}
	}
	return out, nil
}

// sessionLength samples how long a tab stays open, capped at a year.
func sessionLength(r *rand.Rand, scale time.Duration) time.Duration {
	return time.Duration(min(netsim.Weibull(r, float64(scale), sessionShape), float64(365*24*time.Hour)))
}

// LateTabSpec models late joiners. Tabs are closed from the start, before any of their packets arrives, and each opens
// at a random time between Begin and End.
type LateTabSpec struct {
	Who  `yaml:",inline"`
	When `yaml:",inline"`
}

func (*LateTabSpec) Kind() string { return kindLateTab }

func (s *LateTabSpec) Windows(env DrawEnv, r *rand.Rand) ([]sim.Window, error) {
	windows, err := perHostWindows(env, r, s.Who, s.When, 1, 1, func(When) error { return nil }, func(h netsim.HostSet) (instance, time.Duration) {
		return newCrashFault(kindLateTab, h), 1
	})
	for i := range windows {
		windows[i].Begin = 1 // not 0: a host cannot be stopped before it has booted
	}
	return windows, err
}
