package fault

import (
	"fmt"
	"math/rand/v2"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// What happens to tabs that nobody looks at: browsers slow their timers, stop them whole, and people close them.
const (
	kindHiddenTab = "hidden-tab"
	kindFrozenTab = "frozen-tab"
	kindClosedTab = "closed-tab"
	kindLateTab   = "late-tab"
)

func tab() []family {
	return []family{
		{kindHiddenTab, func() Spec { return new(HiddenTabSpec) }, func(a *args) thing { return &hider{a.hosts("hosts")} }},
		{kindFrozenTab, func() Spec { return new(FrozenTabSpec) }, func(a *args) thing { return &freezer{a.hosts("hosts")} }},
		{kindClosedTab, func() Spec { return new(ClosedTabSpec) }, func(a *args) thing { return stopper(kindClosedTab, a.hosts("hosts")) }},
		{kindLateTab, func() Spec { return new(LateTabSpec) }, func(a *args) thing { return stopper(kindLateTab, a.hosts("hosts")) }},
	}
}

// Timers of a hidden tab, as Chrome has them: aligned to one a second, and to one a minute after five minutes.
const (
	hiddenEvery = time.Second
	hiddenLong  = 5 * time.Minute
	longEvery   = time.Minute
)

// consent is how long a peer goes on sending to a host from which it hears nothing (RFC 7675, section 5.1).
const consent = 30 * time.Second

// Absence says how often a tab is left between Begin and End, and for how long each time: drawn from Least..Most.
type Absence struct {
	Times int           `yaml:"times,omitempty"` // 0 is 1
	Least time.Duration `yaml:"least"`
	Most  time.Duration `yaml:"most,omitempty"` // 0 is Least
}

func (s Absence) draw(env DrawEnv, r *rand.Rand, who Who, when When, make func(netsim.HostSet) thing) ([]sim.Window, error) {
	most := max(s.Least, s.Most)
	if s.Least <= 0 || s.Most != 0 && s.Most < s.Least {
		return nil, fmt.Errorf("least: %v is not positive, or over most", s.Least)
	}
	return drawEach(env, r, who, when, s.Times, most, func(When) error { return nil }, func(h netsim.HostSet) (thing, time.Duration) {
		return make(h), netsim.Between(r, s.Least, most+1)
	})
}

// HiddenTabSpec puts tabs into the background: their timers fire once a second at most, and once a minute after five minutes.
type HiddenTabSpec struct {
	Who     `yaml:",inline"`
	When    `yaml:",inline"`
	Absence `yaml:",inline"`
}

func (*HiddenTabSpec) Kind() string { return kindHiddenTab }

func (s *HiddenTabSpec) Windows(env DrawEnv, r *rand.Rand) ([]sim.Window, error) {
	return s.Absence.draw(env, r, s.Who, s.When, func(h netsim.HostSet) thing { return &hider{h} })
}

type hider struct{ hosts netsim.HostSet }

func (f *hider) Name() string    { return kindHiddenTab }
func (f *hider) args() []sim.Arg { return []sim.Arg{hostsArg("hosts", f.hosts)} }

func (f *hider) Begin(w *sim.World) {
	f.hide(w, hiddenEvery)
	w.After(hiddenLong, 0)
}

// Ring slows the timers down further.
func (f *hider) Ring(w *sim.World, _ uint64) { f.hide(w, longEvery) }

func (f *hider) hide(w *sim.World, every time.Duration) {
	for h := range f.hosts.All() {
		w.HideTab(h, every)
	}
}

func (f *hider) End(*sim.World) {} // the world brings them to the front

// FrozenTabSpec stops tabs whole, as browsers do with hidden ones and devices that sleep with all: nothing runs, and what comes
// meanwhile comes at once when they thaw. After half a minute their connections are lost.
type FrozenTabSpec struct {
	Who     `yaml:",inline"`
	When    `yaml:",inline"`
	Absence `yaml:",inline"`
}

func (*FrozenTabSpec) Kind() string { return kindFrozenTab }

func (s *FrozenTabSpec) Windows(env DrawEnv, r *rand.Rand) ([]sim.Window, error) {
	return s.Absence.draw(env, r, s.Who, s.When, func(h netsim.HostSet) thing { return &freezer{h} })
}

type freezer struct{ hosts netsim.HostSet }

func (f *freezer) Name() string    { return kindFrozenTab }
func (f *freezer) args() []sim.Arg { return []sim.Arg{hostsArg("hosts", f.hosts)} }

func (f *freezer) Begin(w *sim.World) {
	for h := range f.hosts.All() {
		w.FreezeTab(h)
	}
	w.After(consent, 0)
}

// Ring parts them from whoever has waited for them for so long.
func (f *freezer) Ring(w *sim.World, _ uint64) {
	for h := range f.hosts.All() {
		w.Disconnect(h)
	}
}

func (f *freezer) End(*sim.World) {} // the world thaws them

// ClosedTabSpec lets people close their tabs without warning and open them again. Each tab is open at Begin; how long it stays
// so each time is drawn by a Weibull distribution of shape 0.6, whose scale depends on what the tab is for (RESEARCH §8: 4
// minutes for a visitor's, 60 for one to work in, 300 for a pinned one), or is Scale.
type ClosedTabSpec struct {
	Who     `yaml:",inline"`
	When    `yaml:",inline"`
	Tab     string        `yaml:"tab,omitempty"` // visitor, work or pinned
	Scale   time.Duration `yaml:"scale,omitempty"`
	Restart Restart       `yaml:"restart"` // how long it stays closed each time, but no longer than until End
}

func (*ClosedTabSpec) Kind() string { return kindClosedTab }

// sessionShape is that of the Weibull distribution of sessions: 0.55 to 0.67 in nine traces (RESEARCH §8).
const sessionShape = 0.6

func (s *ClosedTabSpec) scale() (time.Duration, error) {
	scale, named := map[string]time.Duration{"": s.Scale, "visitor": 4 * time.Minute, "work": time.Hour, "pinned": 5 * time.Hour}[s.Tab]
	switch {
	case !named:
		return 0, fmt.Errorf("tab: %q is none of visitor, work, pinned", s.Tab)
	case s.Tab != "" && s.Scale != 0:
		return 0, fmt.Errorf("tab and scale exclude each other")
	case scale < time.Second:
		return 0, fmt.Errorf("scale: %v is under 1s", scale)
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
	hosts, err := s.Who.draw(env, r)
	if err != nil {
		return nil, err
	}
	var out []sim.Window
	for h := range hosts.All() {
		life := rand.New(rand.NewPCG(r.Uint64(), r.Uint64())) // a tab's own, so that one more session moves no other tab's
		for at := s.Begin; ; {
			at += session(life, scale)
			if at >= s.End {
				break
			}
			back := min(at+s.Restart.draw(life), s.End)
			out = append(out, window(When{at, back}, stopper(kindClosedTab, netsim.Hosts(h))))
			if at = back; len(out) > maxWindows {
				return nil, fmt.Errorf("scale: %v between %v and %v makes over %d windows", scale, s.Begin, s.End, maxWindows)
			}
		}
	}
	return out, nil
}

// session draws how long a tab stays open, a year at most.
func session(r *rand.Rand, scale time.Duration) time.Duration {
	return time.Duration(min(netsim.Weibull(r, float64(scale), sessionShape), float64(365*24*time.Hour)))
}

// LateTabSpec keeps tabs closed from the start, before any packet of theirs arrives, and opens each at an instant drawn between Begin and End.
type LateTabSpec struct {
	Who  `yaml:",inline"`
	When `yaml:",inline"`
}

func (*LateTabSpec) Kind() string { return kindLateTab }

func (s *LateTabSpec) Windows(env DrawEnv, r *rand.Rand) ([]sim.Window, error) {
	windows, err := drawEach(env, r, s.Who, s.When, 1, 1, func(When) error { return nil }, func(h netsim.HostSet) (thing, time.Duration) {
		return stopper(kindLateTab, h), 1
	})
	for i := range windows {
		windows[i].Begin = 1 // a host that has not booted cannot be stopped
	}
	return windows, err
}
