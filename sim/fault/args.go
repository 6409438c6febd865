package fault

import (
	"fmt"
	"strconv"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// args parses a fault window's arguments. Each must appear once, in order and in canonical form. Only the first error
// is kept.
type args struct {
	list []sim.Arg
	next int
	err  error

	windowBegin, windowEnd time.Duration
}

func readArg[T any](a *args, name string, parse func(string) (T, error), print func(T) sim.Arg) (v T) {
	if a.err != nil {
		return v
	}
	if a.next >= len(a.list) || a.list[a.next].Name != name {
		a.err = fmt.Errorf("argument %d must be %s", a.next+1, name)
		return v
	}
	text := a.list[a.next].Value
	a.next++
	v, err := parse(text)
	if err == nil && print(v).Value != text {
		err = fmt.Errorf("%q must be written as %q", truncate(text), truncate(print(v).Value))
	}
	if err != nil {
		a.err = fmt.Errorf("%s: %w", name, err)
	}
	return v
}

func truncate(s string) string {
	if len(s) > 60 {
		return s[:60] + "…"
	}
	return s
}

// check records an error if ok is false.
func (a *args) check(ok bool, format string, v ...any) {
	if a.err == nil && !ok {
		a.err = fmt.Errorf(format, v...)
	}
}

func (a *args) end() error {
	a.check(a.next == len(a.list), "got %d arguments, want %d", len(a.list), a.next)
	return a.err
}

// hosts parses a non-empty host set.
func (a *args) hosts(name string) netsim.HostSet {
	s := readArg(a, name, netsim.ParseHosts, func(s netsim.HostSet) sim.Arg { return hostsArg(name, s) })
	a.check(s.Len() > 0, "%s: must not be empty", name)
	return s
}

func (a *args) number(name string) float64 {
	return readArg(a, name, func(s string) (float64, error) { return strconv.ParseFloat(s, 64) }, func(v float64) sim.Arg { return numberArg(name, v) })
}

func (a *args) share(name string) float64 {
	v := a.number(name)
	a.check(v > 0 && v <= 1, "%s: %v must be above 0 and at most 1", name, v)
	return v
}

func (a *args) duration(name string) time.Duration {
	return readArg(a, name, time.ParseDuration, func(d time.Duration) sim.Arg { return durationArg(name, d) })
}

// Hosts returns the window's "hosts" argument. It is empty for partitions, which have "from" and "to" instead.
func Hosts(w sim.Window) netsim.HostSet { return hostsNamed(w, "hosts") }

// hostsNamed returns an argument of a window that is a set of hosts, or the empty set.
func hostsNamed(w sim.Window, name string) (hosts netsim.HostSet) {
	for _, a := range w.Args {
		if a.Name == name {
			hosts, _ = netsim.ParseHosts(a.Value)
		}
	}
	return hosts
}

func hostsArg(name string, s netsim.HostSet) sim.Arg   { return sim.Arg{Name: name, Value: s.String()} }
func durationArg(name string, d time.Duration) sim.Arg { return sim.Arg{Name: name, Value: d.String()} }
func numberArg(name string, v float64) sim.Arg {
	return sim.Arg{Name: name, Value: strconv.FormatFloat(v, 'g', -1, 64)}
}
