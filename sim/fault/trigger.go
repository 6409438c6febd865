package fault

import (
	"cmp"
	"errors"
	"fmt"
	"math/rand/v2"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Trigger begins a fault at an event, in the middle of the step that has it. Events are counted from the fault's begin on.
// The fault lasts as long as it otherwise would, but not beyond its end.
type Trigger struct {
	After  string         `yaml:"after,omitempty" short:"true"`   // the input or effect that the fault follows, as trace names it, such as committed, note or send
	Before string         `yaml:"before,omitempty"`               // instead of After: the effect that the fault precedes
	Of     string         `yaml:"of,omitempty"`                   // only events of this kind, such as the frame receipt or the note disk/migrating; empty means all
	Nth    int            `yaml:"nth,omitempty"`                  // which of these events; 0 means the first
	Hosts  netsim.HostSet `yaml:"hosts,omitempty" names:"groups"` // hosts whose events are counted together; empty means those that the window affects
	Groups []string       `yaml:"groups,omitempty"`               // groups whose hosts' events are counted too
}

// period makes the When of a spec accessible, whichever struct embeds it.
func (w When) period() When { return w }

// checkOnce refuses a fault that is both triggered and repeated.
func (w When) checkOnce(field string, times int) error {
	if w.Trigger != nil && times > 1 {
		return fmt.Errorf("%s: a fault with a trigger begins once; list it again with another nth", field)
	}
	return nil
}

// Windows generates the windows of a spec. If the spec embeds a When with a trigger, each window keeps its length and its
// arguments, and waits for its event throughout the period. Errors name the invalid field.
func Windows(s Spec, env DrawEnv, r *rand.Rand) ([]sim.Window, error) {
	timed, ok := s.(interface{ period() When })
	if Lasts(s) {
		return lastingWindows(s, timed.period(), env, r)
	}
	if !ok || timed.period().Trigger == nil {
		return s.Windows(env, r)
	}
	if s.Kind() == kindClosedTab || s.Kind() == kindLateTab {
		return nil, fmt.Errorf("trigger: %s chooses its own times; use %s", s.Kind(), kindTabCrash)
	}
	windows, err := s.Windows(env, r)
	if err != nil {
		return nil, err
	}
	when := timed.period()
	for i := range windows {
		w := &windows[i]
		w.Trigger, err = when.Trigger.forWindow(env, selectedHosts(s, *w))
		if err != nil {
			return nil, fmt.Errorf("trigger: %w", err)
		}
		w.Trigger.Length = w.End - w.Begin
		w.Begin, w.End = when.Begin, when.End
	}
	return windows, nil
}

// selectedHosts returns the hosts that a spec selected for a window.
func selectedHosts(s Spec, w sim.Window) netsim.HostSet {
	oneWay, isOneWay := s.(*OneWaySpec)
	switch {
	case !Hosts(w).IsZero():
		return Hosts(w)
	case isOneWay && oneWay.Inward:
		return hostsNamed(w, "to")
	}
	return hostsNamed(w, "from")
}

// forWindow returns the trigger of one window, without its length.
func (t *Trigger) forWindow(env DrawEnv, selected netsim.HostSet) (*sim.Trigger, error) {
	if (t.After == "") == (t.Before == "") {
		return nil, errors.New("set either after or before to an event, such as committed or send")
	}
	out := &sim.Trigger{Hosts: selected, Event: cmp.Or(t.After, t.Before), Of: t.Of, Nth: cmp.Or(t.Nth, 1), Before: t.Before != ""}
	if !t.Hosts.IsZero() || len(t.Groups) > 0 {
		hosts, err := Who{Hosts: t.Hosts, Groups: t.Groups}.hostsInGroups(env)
		if err != nil {
			return nil, err
		}
		out.Hosts = hosts
	}
	return out, out.Check(env.Hosts)
}
