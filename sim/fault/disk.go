package fault

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"strconv"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const (
	kindLostDisk = "lost-disk"
	kindFullDisk = "full-disk"
	kindBadDisk  = "bad-disk"
)

func diskKinds() []kindDef {
	return []kindDef{
		{kindLostDisk, func() Spec { return new(LostDiskSpec) }, func(a *args) instance { return &lostDiskFault{hosts: a.hosts("hosts")} }},
		{kindFullDisk, func() Spec { return new(FullDiskSpec) }, func(a *args) instance { return &fullDiskFault{a.hosts("hosts"), a.diskLimit()} }},
		{kindBadDisk, func() Spec { return new(BadDiskSpec) }, func(a *args) instance {
			return &badDiskFault{hosts: a.hosts("hosts"), records: a.share("records"), prefix: a.prefix(), damage: a.damage()}
		}},
	}
}

// LostDiskSpec wipes the disks of AtOnce random hosts together, Times times. The period from Begin to End is divided
// into Times equal parts with one wipe each, so at most AtOnce hosts lose their disks in any part. The hosts boot again
// before End.
type LostDiskSpec struct {
	When    `yaml:",inline"`
	Groups  []string `yaml:"groups,omitempty"`  // groups to select hosts from; empty means all hosts
	Times   int      `yaml:"times,omitempty"`   // number of wipes; 0 means 1
	AtOnce  int      `yaml:"at_once,omitempty"` // hosts that lose their disks in each wipe; 0 means 1
	Restart Restart  `yaml:"restart"`           // how long a host stays down
}

func (*LostDiskSpec) Kind() string { return kindLostDisk }

func (s *LostDiskSpec) Windows(env DrawEnv, r *rand.Rand) ([]sim.Window, error) {
	if err := s.check(env); err != nil {
		return nil, err
	}
	eligible := allHosts(env.Hosts).Without(env.Spare)
	if len(s.Groups) > 0 {
		var err error
		if eligible, err = (Who{Groups: s.Groups}).hostsInGroups(env); err != nil {
			return nil, err
		}
	}
	times, atOnce := max(1, s.Times), max(1, s.AtOnce)
	switch {
	case s.Times < 0 || s.Times > maxWindows:
		return nil, fmt.Errorf("times: %d is not in 0..%d", s.Times, maxWindows)
	case s.AtOnce < 0 || atOnce > eligible.Len():
		return nil, fmt.Errorf("at_once: %d is not in 0..%d", s.AtOnce, eligible.Len())
	}
	if err := cmp.Or(s.Restart.check(s.When), checkSampleCount("times", s.Times, env), s.checkOnce("times", s.Times)); err != nil {
		return nil, err
	}
	if time.Duration(times) > (s.End-s.Begin)/s.Restart.longest() {
		return nil, fmt.Errorf("times: %d windows of up to %v do not fit between %v and %v", times, s.Restart.longest(), s.Begin, s.End)
	}
	parts, err := Spells{times, s.Restart.longest()}.sample(s.When, env, r)
	if err != nil {
		return nil, err
	}
	var out []sim.Window
	for _, t := range parts {
		t.End = t.Begin + s.Restart.sample(r)
		out = append(out, window(t, &lostDiskFault{hosts: sampleHosts(eligible, atOnce, r)}))
	}
	return out, nil
}

type lostDiskFault struct {
	hosts netsim.HostSet
	crashedHosts
}

func (f *lostDiskFault) Name() string    { return kindLostDisk }
func (f *lostDiskFault) args() []sim.Arg { return []sim.Arg{hostsArg("hosts", f.hosts)} }

func (f *lostDiskFault) Begin(w *sim.World) {
	for h := range f.hosts.All() {
		f.crash(w, h, sim.PowerLoss)
		w.LoseDisk(h)
	}
}

// FullDiskSpec leaves little or no free space on some hosts' disks, as if other sites or programs had filled them. A
// commit that needs more space fails.
type FullDiskSpec struct {
	Who    `yaml:",inline"`
	When   `yaml:",inline"`
	Spells `yaml:",inline"`
	Room   int `yaml:"room,omitempty" unit:"bytes"` // free bytes

	Reclaim  time.Duration `yaml:"reclaim,omitempty"`  // selects Chromium's quota rule: a commit gets no credit for what it deletes or overwrites, and that space comes back after this delay; 0 means at once
	Reported bool          `yaml:"reported,omitempty"` // nodes see the quota and their usage, as with navigator.storage.estimate(); otherwise only a refused commit shows the quota
}

// maxRoom exceeds what any host writes.
const maxRoom = 1 << 30

func (*FullDiskSpec) Kind() string { return kindFullDisk }

func (s *FullDiskSpec) Windows(env DrawEnv, r *rand.Rand) ([]sim.Window, error) {
	if s.Room < 0 || s.Room > maxRoom {
		return nil, fmt.Errorf("room: %d is not in 0..%d", s.Room, maxRoom)
	}
	if s.Reclaim < 0 {
		return nil, fmt.Errorf("reclaim: %v is negative; omit it to free space at once", s.Reclaim)
	}
	limit := sim.DiskLimit{Room: s.Room, Reclaim: s.Reclaim, Reported: s.Reported}
	return groupWindows(env, r, s.Who, s.When, s.Spells, func(hosts netsim.HostSet) (instance, error) { return &fullDiskFault{hosts, limit}, nil })
}

type fullDiskFault struct {
	hosts netsim.HostSet
	limit sim.DiskLimit
}

// diskLimit parses the arguments room, reclaim and reported, each of which is optional.
func (a *args) diskLimit() (l sim.DiskLimit) {
	has := func(name string) bool { return a.next < len(a.list) && a.list[a.next].Name == name }
	if a.next < len(a.list) && !has("reclaim") && !has("reported") {
		v := a.number("room")
		a.check(v >= 1 && v <= maxRoom && v == float64(int(v)), "room: %v is not a whole number in 1..%d", v, maxRoom)
		l.Room = int(v)
	}
	if has("reclaim") {
		l.Reclaim = a.duration("reclaim")
		a.check(l.Reclaim > 0, "reclaim: %v must be above 0; omit it to free space at once", l.Reclaim)
	}
	if has("reported") {
		l.Reported = readArg(a, "reported", strconv.ParseBool, reportedArg)
		a.check(l.Reported, "reported: must be true; omit it for a quota that nodes cannot see")
	}
	return l
}

func reportedArg(v bool) sim.Arg { return sim.Arg{Name: "reported", Value: strconv.FormatBool(v)} }

func (f *fullDiskFault) Name() string { return kindFullDisk }

func (f *fullDiskFault) args() []sim.Arg {
	list := []sim.Arg{hostsArg("hosts", f.hosts)}
	if f.limit.Room > 0 {
		list = append(list, numberArg("room", float64(f.limit.Room)))
	}
	if f.limit.Reclaim > 0 {
		list = append(list, durationArg("reclaim", f.limit.Reclaim))
	}
	if f.limit.Reported {
		list = append(list, reportedArg(true))
	}
	return list
}

func (f *fullDiskFault) Begin(w *sim.World) {
	for h := range f.hosts.All() {
		w.LimitDisk(h, f.limit)
	}
}

func (f *fullDiskFault) End(*sim.World) {} // the simulator restores the free space

// BadDiskSpec cuts the power to each selected host independently, Times times, and damages a fraction of the records on
// its disk.
type BadDiskSpec struct {
	Who     `yaml:",inline"`
	When    `yaml:",inline"`
	Times   int     `yaml:"times,omitempty"`  // power cuts of each host; 0 means 1
	Records float64 `yaml:"records"`          // fraction of records damaged
	Are     string  `yaml:"are,omitempty"`    // what happens to those records: torn or vanished; empty means one flipped bit in each
	Restart Restart `yaml:"restart"`          // how long a host stays down
	Prefix  string  `yaml:"prefix,omitempty"` // damage only records whose keys begin with this, such as durable, or op/ for the journal in every disk format; empty means all records
}

func (*BadDiskSpec) Kind() string { return kindBadDisk }

func (s *BadDiskSpec) Windows(env DrawEnv, r *rand.Rand) ([]sim.Window, error) {
	if !(s.Records > 0 && s.Records <= 1) {
		return nil, fmt.Errorf("records: %v must be above 0 and at most 1", s.Records)
	}
	if _, err := parsePrefix(s.Prefix); err != nil && s.Prefix != "" {
		return nil, fmt.Errorf("prefix: %w", err)
	}
	damage := sim.Flipped
	if s.Are != "" {
		var err error
		if damage, err = parseDamage(s.Are); err != nil {
			return nil, fmt.Errorf("are: %w", err)
		}
	}
	return perHostWindows(env, r, s.Who, s.When, s.Times, s.Restart.longest(), s.Restart.check, func(h netsim.HostSet) (instance, time.Duration) {
		return &badDiskFault{hosts: h, records: s.Records, prefix: s.Prefix, damage: damage}, s.Restart.sample(r)
	})
}

type badDiskFault struct {
	hosts   netsim.HostSet
	records float64
	prefix  string
	damage  sim.Damage
	crashedHosts
}

func parseDamage(s string) (sim.Damage, error) {
	if d := sim.Damage(s); d == sim.Torn || d == sim.Vanished {
		return d, nil
	}
	return "", fmt.Errorf("%q is neither %s nor %s; omit it to flip bits", truncate(s), sim.Torn, sim.Vanished)
}

func parsePrefix(s string) (string, error) {
	if s == "" || strings.Trim(s, "abcdefghijklmnopqrstuvwxyz0123456789/-") != "" {
		return "", fmt.Errorf("%q must consist of lower-case letters, digits, / and -", truncate(s))
	}
	return s, nil
}

func prefixArg(s string) sim.Arg { return sim.Arg{Name: "prefix", Value: s} }

// prefix parses the optional prefix of the damaged records' keys.
func (a *args) prefix() string {
	if a.next >= len(a.list) || a.list[a.next].Name != "prefix" {
		return ""
	}
	return readArg(a, "prefix", parsePrefix, prefixArg)
}

func damageArg(d sim.Damage) sim.Arg { return sim.Arg{Name: "are", Value: string(d)} }

// damage parses the optional kind of damage, which defaults to a flipped bit.
func (a *args) damage() sim.Damage {
	if a.next == len(a.list) {
		return sim.Flipped
	}
	return readArg(a, "are", parseDamage, damageArg)
}

func (f *badDiskFault) Name() string { return kindBadDisk }
func (f *badDiskFault) args() []sim.Arg {
	list := []sim.Arg{hostsArg("hosts", f.hosts), numberArg("records", f.records)}
	if f.prefix != "" {
		list = append(list, prefixArg(f.prefix))
	}
	if f.damage != sim.Flipped {
		list = append(list, damageArg(f.damage))
	}
	return list
}

func (f *badDiskFault) Begin(w *sim.World) {
	for h := range f.hosts.All() {
		f.crash(w, h, sim.PowerLoss)
		w.DamageRecords(h, f.prefix, f.records, f.damage)
		if rest, journal := strings.CutPrefix(f.prefix, "op/"); journal {
			w.DamageRecords(h, "op2/"+rest, f.records, f.damage)
		}
	}
}
