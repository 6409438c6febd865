package script

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/input/quantity"
	"github.com/lifegraph-os/lgos-sim/internal/input/suggest"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Four steps are no requests. They begin and end fault windows, which the plan holds like those of faults.
const (
	crashStep   = "crash"
	restartStep = "restart"
	cutStep     = "cut"
	healStep    = "heal"
)

func faultSteps() []string { return []string{crashStep, restartStep, cutStep, healStep} }

// isFault reports whether a step is one of those. With unchecked, any name is sent as a request.
func isFault(s *Step) bool { return slices.Contains(faultSteps(), s.Do) && !s.Unchecked }

// CountRequests returns how many of the steps are requests, and so have a result.
func CountRequests(steps []Step) int {
	return len(slices.DeleteFunc(slices.Clone(steps), func(s Step) bool { return isFault(&s) }))
}

// faultKind returns the kind of window that a step begins, or "".
func faultKind(s *Step) string {
	power, _ := quantity.Bool(fmt.Sprint(s.With["power"]))
	switch {
	case !isFault(s):
		return ""
	case s.Do == crashStep && power:
		return "power-loss"
	case s.Do == crashStep:
		return "tab-crash"
	case s.Do == cutStep && s.With["from"] != nil:
		return "partial-partition"
	case s.Do == cutStep:
		return "partition"
	}
	return ""
}

// FaultKinds returns the kinds of fault that some steps inject.
func FaultKinds(steps []Step) (kinds []string) {
	for i := range steps {
		kind := faultKind(&steps[i])
		if kind != "" && !slices.Contains(kinds, kind) {
			kinds = append(kinds, kind)
		}
	}
	return kinds
}

func (v *validator) checkFaultStep(s *Step) {
	if s.By != "" {
		_, err := v.env.hostSet(s.By)
		v.check("by", err)
	} else if s.Do != healStep {
		v.fail("", "%s needs by: a group or a host number", s.Do)
	}
	if s.As != "" || len(s.Reply) > 0 || s.Space != "" {
		v.fail("", "%s is no request: remove as, reply and space", s.Do)
	}
	for _, key := range slices.Sorted(maps.Keys(s.With)) {
		var err error
		switch {
		case s.Do == crashStep && key == "power":
			_, err = quantity.Bool(fmt.Sprint(s.With[key]))
		case s.Do == cutStep && key == "from":
			_, err = v.env.hostSet(s.With[key])
		case v.env.External && key == "command":
			err = errors.New("to restart into another command, give the group later_commands")
		case s.Do == crashStep:
			err = errors.New(suggest.Unknown("field", key, []string{"power"}))
		case s.Do == cutStep:
			err = errors.New(suggest.Unknown("field", key, []string{"from"}))
		default:
			err = fmt.Errorf("%s has no fields", s.Do)
		}
		v.check("with."+key, err)
	}
}

// hostSet returns the hosts of a group or a host number, or of a list of them, that take part in the run.
func (e *Env) hostSet(names any) (set netsim.HostSet, err error) {
	v, err := normalize(names, 0)
	if err != nil {
		return set, err
	}
	for _, item := range asList(v) {
		name, _ := scalarText(item)
		hosts, err := e.hosts(name)
		if err != nil {
			return set, err
		}
		for _, h := range hosts {
			if !h.Absent {
				set.Add(h.ID)
			}
		}
	}
	return set, nil
}

// stepWindow is a fault window of a step.
type stepWindow struct {
	sim.Window
	crash    bool
	ended    bool
	by, from netsim.HostSet // from is empty unless the step names the other side of a cut
}

// Windows returns the fault windows of valid steps. One that no step ends lasts for the scenario's duration.
func Windows(env *Env, steps []Step) (windows []sim.Window, err error) {
	var order []int
	for i := range steps {
		if isFault(&steps[i]) {
			order = append(order, i)
		}
	}
	slices.SortStableFunc(order, func(i, j int) int { return cmp.Compare(steps[i].At, steps[j].At) })
	var all []*stepWindow
	for _, i := range order {
		s := &steps[i]
		by := netsim.HostRange(1, sim.HostID(len(env.Hosts)))
		if s.By != "" {
			by, _ = env.hostSet(s.By)
		}
		var begun []*stepWindow
		switch {
		case by.Len() == 0: // its hosts are left out of the run
		case s.Do == crashStep:
			begun, err = crashWindows(env, s, by, all)
		case s.Do == cutStep:
			begun, err = cutWindow(env, s, by)
		default:
			err = endWindows(s, by, all)
		}
		if err != nil {
			return nil, fmt.Errorf("steps[%d]: %w", i, err)
		}
		all = append(all, begun...)
	}
	for _, w := range all {
		windows = append(windows, w.Window)
	}
	return windows, nil
}

func newWindow(env *Env, s *Step, args ...sim.Arg) sim.Window {
	return sim.Window{Kind: faultKind(s), Begin: s.At, End: env.Duration, Args: args}
}

// crashWindows returns a window for each host, so that they can restart one by one.
func crashWindows(env *Env, s *Step, by netsim.HostSet, earlier []*stepWindow) (begun []*stepWindow, err error) {
	for h := range by.All() {
		if slices.ContainsFunc(earlier, func(w *stepWindow) bool { return w.crash && w.by.Has(h) && w.End >= s.At }) {
			return nil, fmt.Errorf("%v is down at %v; restart it before it crashes again", &env.Hosts[h-1], s.At)
		}
		host := netsim.Hosts(h)
		begun = append(begun, &stepWindow{Window: newWindow(env, s, sim.Arg{Name: "hosts", Value: host.String()}), crash: true, by: host})
	}
	return begun, nil
}

func cutWindow(env *Env, s *Step, by netsim.HostSet) ([]*stepWindow, error) {
	w := &stepWindow{by: by}
	others := netsim.HostRange(1, sim.HostID(len(env.Hosts))).Without(by)
	if s.With["from"] != nil {
		named, _ := env.hostSet(s.With["from"])
		others = named.Without(by)
		w.from = others
	}
	if others.Len() == 0 {
		return nil, errors.New("the cut leaves no host on the other side")
	}
	w.Window = newWindow(env, s, sim.Arg{Name: "from", Value: by.String()}, sim.Arg{Name: "to", Value: others.String()})
	return []*stepWindow{w}, nil
}

// endWindows ends the crashes or the cuts of some hosts.
func endWindows(s *Step, by netsim.HostSet, earlier []*stepWindow) error {
	covers := func(side netsim.HostSet) bool { return side.Len() > 0 && side.Without(by).Len() == 0 }
	found := false
	for _, w := range earlier {
		if !w.ended && w.Begin < s.At && w.crash == (s.Do == restartStep) && (covers(w.by) || covers(w.from)) {
			w.ended = true
			w.End = s.At
			found = true
		}
	}
	switch {
	case found:
		return nil
	case s.Do == restartStep:
		return fmt.Errorf("there is nothing to restart: no step before %v has crashed %s", s.At, s.By)
	}
	return fmt.Errorf("there is nothing to heal: no step before %v has cut off %s", s.At, cmp.Or(s.By, "a host"))
}
