// Package fault implements fault injection. Each file holds one family of faults, in three parts: the spec that a
// scenario writes, the fault windows generated from it before the run, and the fault instance built from a window.
// Byzantine behaviour is in sim/byzantine.
package fault

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Spec is a scenario's description of one kind of fault. Implementations are structs of plain fields with yaml tags.
type Spec interface {
	Kind() string
	// Windows generates the fault windows, to which the function Windows adds any trigger. Errors name the invalid field.
	Windows(env DrawEnv, r *rand.Rand) ([]sim.Window, error)
}

// DrawEnv describes the run for which windows are generated.
type DrawEnv struct {
	Hosts int            // hosts are numbered 1..Hosts
	Calm  time.Duration  // start of the quiescent period; no window ends later
	Spare netsim.HostSet // excluded from random selection, but not when a spec names them or their group

	Groups map[string]netsim.HostSet  // the scenario's groups, by name
	Site   func(netsim.HostID) string // returns a host's site; nil if there are no sites
}

// Who selects the hosts that a fault affects: a random fraction, hosts by number, whole groups, or whole sites.
type Who struct {
	Share  float64        `yaml:"share,omitempty"`                // fraction of the hosts, selected at random
	Hosts  netsim.HostSet `yaml:"hosts,omitempty" names:"groups"` // hosts by number, as in 1-5,9; a name among them is a group
	Groups []string       `yaml:"groups,omitempty"`               // groups whose hosts are all selected
	Sites  []string       `yaml:"sites,omitempty"`                // sites of the network whose hosts are all selected; the regions are NA, EU, SA, AP, JP and AU
}

// selectHosts returns at least one host, or an error.
func (w Who) selectHosts(env DrawEnv, r *rand.Rand) (netsim.HostSet, error) {
	if w.Hosts.Len() > 0 && w.Share != 0 {
		return w.Hosts, fmt.Errorf("share and hosts are mutually exclusive")
	}
	if len(w.Sites) > 0 {
		return w.hostsAtSites(env)
	}
	if len(w.Groups) > 0 {
		return w.hostsInGroups(env)
	}
	if w.Hosts.Len() > 0 {
		if top := w.Hosts.Max(); int(top) > env.Hosts {
			return w.Hosts, fmt.Errorf("hosts: there is no host %d", top)
		}
		return w.Hosts, nil
	}
	if !(w.Share > 0 && w.Share <= 1) {
		return w.Hosts, fmt.Errorf("share: %v must be above 0 and at most 1", w.Share)
	}
	eligible := allHosts(env.Hosts).Without(env.Spare)
	if eligible.Len() == 0 {
		return eligible, fmt.Errorf("share: every host is exempt from faults")
	}
	return sampleHosts(eligible, max(1, int(float64(w.Share*float64(eligible.Len()))+0.5)), r), nil
}

// hostsInGroups returns the hosts of w.Groups, and w.Hosts.
func (w Who) hostsInGroups(env DrawEnv) (all netsim.HostSet, err error) {
	if w.Share != 0 {
		return all, fmt.Errorf("groups: cannot be combined with share")
	}
	if top := w.Hosts.Max(); int(top) > env.Hosts {
		return all, fmt.Errorf("hosts: there is no host %d", top)
	}
	for h := range w.Hosts.All() {
		all.Add(h)
	}
	for _, name := range w.Groups {
		hosts, ok := env.Groups[name]
		if !ok {
			return all, fmt.Errorf("groups: there is no group %q", name)
		}
		for h := range hosts.All() {
			all.Add(h)
		}
	}
	if all.Len() == 0 {
		return all, fmt.Errorf("groups: the groups contain no hosts")
	}
	return all, nil
}

// hostsAtSites returns the hosts at w.Sites.
func (w Who) hostsAtSites(env DrawEnv) (all netsim.HostSet, err error) {
	if w.Share != 0 || w.Hosts.Len() > 0 || len(w.Groups) > 0 {
		return all, fmt.Errorf("sites: cannot be combined with share, hosts or groups")
	}
	for h := range allHosts(env.Hosts).All() {
		if env.Site != nil && slices.Contains(w.Sites, env.Site(h)) {
			all.Add(h)
		}
	}
	if all.Len() == 0 {
		return all, fmt.Errorf("sites: no host is at any of %q; use the network's site names, or add nodes", w.Sites)
	}
	return all, nil
}

func allHosts(hosts int) netsim.HostSet { return netsim.HostRange(1, netsim.HostID(hosts)) }

// sampleHosts picks n hosts of a set at random. Each host gets its own random rank, so adding a host or raising n
// changes little of the selection.
func sampleHosts(of netsim.HostSet, n int, r *rand.Rand) netsim.HostSet {
	type ticket struct {
		rank uint64
		host netsim.HostID
	}
	var tickets []ticket
	for h := range of.Max() + 1 {
		if rank := r.Uint64(); of.Has(h) {
			tickets = append(tickets, ticket{rank, h})
		}
	}
	slices.SortFunc(tickets, func(a, b ticket) int { return cmp.Or(cmp.Compare(a.rank, b.rank), cmp.Compare(a.host, b.host)) })
	var out netsim.HostSet
	for _, t := range tickets[:min(n, len(tickets))] {
		out.Add(t.host)
	}
	return out
}

// When is the period in which a fault occurs.
type When struct {
	Begin time.Duration `yaml:"begin"` // start of the period in which the fault occurs
	End   time.Duration `yaml:"end"`   // end of that period, within the scenario's duration

	Trigger *Trigger `yaml:"trigger,omitempty"` // makes the fault begin at an event in that period, instead of a time
	Lasting bool     `yaml:"lasting,omitempty"` // a cut, crash or full disk never ends, and the other hosts must converge and serve without the selected ones

	Zeros explicit.Zeros `yaml:"-"` // the keys of the whole fault that the user set to 0
}

func (w When) check(env DrawEnv) error {
	switch {
	case w.Begin < 0:
		return fmt.Errorf("begin: %v is negative", w.Begin)
	case w.End <= w.Begin:
		return fmt.Errorf("end: %v is not after begin at %v", w.End, w.Begin)
	case w.End > env.Calm:
		return fmt.Errorf("end: %v is after the quiescent period (calm) begins at %v", w.End, env.Calm)
	}
	return nil
}

// Spells divides a period into Count equal parts and places one fault window of Length at random in each. If both
// fields are 0, a single window fills the period.
type Spells struct {
	Count  int           `yaml:"count,omitempty"`  // number of windows, each at a random time in its own equal part of the period; 0 means one that fills the period
	Length time.Duration `yaml:"length,omitempty"` // length of each of the Count windows
}

func (s Spells) sample(w When, env DrawEnv, r *rand.Rand) ([]When, error) {
	if err := w.check(env); err != nil {
		return nil, err
	}
	if w.Trigger != nil && s.Count == 0 && s.Length != 0 {
		s.Count = 1
	}
	switch {
	case s.Count > 1 && w.Trigger != nil:
		return nil, w.checkOnce("count", s.Count)
	case s.Count == 0 && s.Length == 0:
		return []When{w}, nil
	case s.Count < 1 || s.Count > maxWindows:
		return nil, fmt.Errorf("count: %d is not in 1..%d", s.Count, maxWindows)
	}
	part := (w.End - w.Begin) / time.Duration(s.Count)
	if s.Length <= 0 || s.Length > part {
		return nil, fmt.Errorf("length: %d windows of %v do not fit between %v and %v", s.Count, s.Length, w.Begin, w.End)
	}
	var out []When
	for i := range s.Count {
		from := w.Begin + time.Duration(i)*part
		begin := netsim.Between(r, from, from+part-s.Length+1)
		out = append(out, When{Begin: begin, End: begin + s.Length})
	}
	return out, nil
}

// groupWindows generates the windows that spells describes, selecting the affected hosts anew for each.
func groupWindows(env DrawEnv, r *rand.Rand, who Who, when When, spells Spells, newFault func(netsim.HostSet) (instance, error)) ([]sim.Window, error) {
	times, err := spells.sample(when, env, r)
	if err != nil {
		return nil, err
	}
	var out []sim.Window
	for _, t := range times {
		hosts, err := who.selectHosts(env, r)
		if err != nil {
			return nil, err
		}
		f, err := newFault(hosts)
		if err != nil {
			return nil, err
		}
		out = append(out, window(t, f))
	}
	return out, nil
}

const (
	maxWindows     = 100_000
	maxHostSamples = 10_000_000 // limit on windows × hosts, where each window selects hosts anew
)

// checkSampleCount limits the cost of generating windows that each select their own hosts.
func checkSampleCount(field string, times int, env DrawEnv) error {
	if times > maxHostSamples/max(1, env.Hosts) {
		return fmt.Errorf("%s: %d selections among %d hosts exceed the limit of %d samples", field, times, env.Hosts, maxHostSamples)
	}
	return nil
}

// instance is a fault that can return the window arguments that describe it.
type instance interface {
	sim.Fault
	args() []sim.Arg
}

// Cutter is a fault that partitions hosts. Parts reports whether it blocks all traffic between a and b in at least one
// direction.
type Cutter interface {
	sim.Fault
	Parts(a, b sim.HostID) bool
}

func window(w When, t instance) sim.Window {
	return sim.Window{Kind: t.Name(), Begin: w.Begin, End: w.End, Args: t.args()}
}

// New builds the fault that a window describes. Errors name the invalid argument.
func New(w sim.Window) (sim.Fault, error) {
	for _, f := range registry() {
		if f.kind == w.Kind {
			a := &args{list: w.Args, windowBegin: w.Begin, windowEnd: w.End}
			t := f.parse(a)
			if err := cmp.Or(a.end(), checkLasting(w)); err != nil {
				return nil, fmt.Errorf("fault %s: %w", w.Kind, err)
			}
			return t, nil
		}
	}
	return nil, fmt.Errorf("fault: unknown kind %q", w.Kind)
}

// Kinds lists all fault kinds, grouped by family.
func Kinds() []string {
	var out []string
	for _, f := range registry() {
		out = append(out, f.kind)
	}
	return out
}

// NewSpec returns an empty spec of the given kind to decode into, or nil if the kind is unknown.
func NewSpec(kind string) Spec {
	for _, f := range registry() {
		if f.kind == kind {
			return f.spec()
		}
	}
	return nil
}

// kindDef defines one kind of fault: its name, its spec, and how to build it from a window's arguments.
type kindDef struct {
	kind  string
	spec  func() Spec
	parse func(a *args) instance
}
