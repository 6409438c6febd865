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
	kindLostDisk = "lost-disk"
	kindFullDisk = "full-disk"
	kindBadDisk  = "bad-disk"
)

func disks() []family {
	return []family{
		{kindLostDisk, func() Spec { return new(LostDiskSpec) }, func(a *args) thing { return &wiper{hosts: a.hosts("hosts")} }},
		{kindFullDisk, func() Spec { return new(FullDiskSpec) }, func(a *args) thing { return &filler{a.hosts("hosts"), a.room()} }},
		{kindBadDisk, func() Spec { return new(BadDiskSpec) }, func(a *args) thing {
			return &spoiled{hosts: a.hosts("hosts"), records: a.share("records"), are: a.damage()}
		}},
	}
}

// LostDiskSpec wipes the disks of drawn hosts, AtOnce of them together, Times times between Begin and End: never more than
// AtOnce are down or bare within one of the equal parts of that time. The hosts boot again before End.
type LostDiskSpec struct {
	When    `yaml:",inline"`
	Groups  []string `yaml:"groups,omitempty"`  // from which hosts are drawn; none is all
	Times   int      `yaml:"times,omitempty"`   // 0 is 1
	AtOnce  int      `yaml:"at_once,omitempty"` // 0 is 1
	Restart Restart  `yaml:"restart"`
}

func (*LostDiskSpec) Kind() string { return kindLostDisk }

func (s *LostDiskSpec) Windows(env DrawEnv, r *rand.Rand) ([]sim.Window, error) {
	if err := s.check(env); err != nil {
		return nil, err
	}
	able := everyone(env.Hosts).Without(env.Spare)
	if len(s.Groups) > 0 {
		var err error
		if able, err = (Who{Groups: s.Groups}).members(env); err != nil {
			return nil, err
		}
	}
	times, atOnce := max(1, s.Times), max(1, s.AtOnce)
	switch {
	case s.Times < 0 || s.Times > maxWindows:
		return nil, fmt.Errorf("times: %d is not in 0..%d", s.Times, maxWindows)
	case s.AtOnce < 0 || atOnce > able.Len():
		return nil, fmt.Errorf("at_once: %d is not in 0..%d", s.AtOnce, able.Len())
	}
	if err := cmp.Or(s.Restart.check(s.When), draws("times", s.Times, env)); err != nil {
		return nil, err
	}
	if time.Duration(times) > (s.End-s.Begin)/s.Restart.longest() {
		return nil, fmt.Errorf("times: %d of up to %v do not fit between %v and %v", times, s.Restart.longest(), s.Begin, s.End)
	}
	parts, err := Spells{times, s.Restart.longest()}.draw(s.When, env, r)
	if err != nil {
		return nil, err
	}
	var out []sim.Window
	for _, t := range parts {
		t.End = t.Begin + s.Restart.draw(r)
		out = append(out, window(t, &wiper{hosts: some(able, atOnce, r)}))
	}
	return out, nil
}

type wiper struct {
	hosts netsim.HostSet
	down
}

func (f *wiper) Name() string    { return kindLostDisk }
func (f *wiper) args() []sim.Arg { return []sim.Arg{hostsArg("hosts", f.hosts)} }

func (f *wiper) Begin(w *sim.World) {
	for h := range f.hosts.All() {
		f.crash(w, h, sim.PowerLoss)
		w.LoseDisk(h)
	}
}

// FullDiskSpec leaves some hosts' disks little room or none, as when other sites or programs filled them: what needs more is refused.
type FullDiskSpec struct {
	Who    `yaml:",inline"`
	When   `yaml:",inline"`
	Spells `yaml:",inline"`
	Room   int `yaml:"room,omitempty"` // bytes
}

// maxRoom is more than any host writes.
const maxRoom = 1 << 30

func (*FullDiskSpec) Kind() string { return kindFullDisk }

func (s *FullDiskSpec) Windows(env DrawEnv, r *rand.Rand) ([]sim.Window, error) {
	if s.Room < 0 || s.Room > maxRoom {
		return nil, fmt.Errorf("room: %d is not in 0..%d", s.Room, maxRoom)
	}
	return drawHosts(env, r, s.Who, s.When, s.Spells, func(hosts netsim.HostSet) (thing, error) { return &filler{hosts, s.Room}, nil })
}

type filler struct {
	hosts netsim.HostSet
	room  int
}

// room reads how many bytes are left; none where it is not said.
func (a *args) room() int {
	if a.next == len(a.list) {
		return 0
	}
	v := a.number("room")
	a.check(v >= 1 && v <= maxRoom && v == float64(int(v)), "room: %v is not a whole number in 1..%d", v, maxRoom)
	return int(v)
}

func (f *filler) Name() string { return kindFullDisk }

func (f *filler) args() []sim.Arg {
	list := []sim.Arg{hostsArg("hosts", f.hosts)}
	if f.room > 0 {
		list = append(list, numberArg("room", float64(f.room)))
	}
	return list
}

func (f *filler) Begin(w *sim.World) {
	for h := range f.hosts.All() {
		w.FillDisk(h, f.room)
	}
}

func (f *filler) End(*sim.World) {} // the world gives the room back

// BadDiskSpec takes the power from some hosts, each by itself Times times, and damages a share of the records on their disks.
type BadDiskSpec struct {
	Who     `yaml:",inline"`
	When    `yaml:",inline"`
	Times   int     `yaml:"times,omitempty"` // 0 is 1
	Records float64 `yaml:"records"`         // the share that is damaged
	Are     string  `yaml:"are,omitempty"`   // torn or vanished; if neither, each has a wrong bit
	Restart Restart `yaml:"restart"`
}

func (*BadDiskSpec) Kind() string { return kindBadDisk }

func (s *BadDiskSpec) Windows(env DrawEnv, r *rand.Rand) ([]sim.Window, error) {
	if !(s.Records > 0 && s.Records <= 1) {
		return nil, fmt.Errorf("records: %v is not above 0 and up to 1", s.Records)
	}
	are := sim.Flipped
	if s.Are != "" {
		var err error
		if are, err = parseDamage(s.Are); err != nil {
			return nil, fmt.Errorf("are: %w", err)
		}
	}
	return drawEach(env, r, s.Who, s.When, s.Times, s.Restart.longest(), s.Restart.check, func(h netsim.HostSet) (thing, time.Duration) {
		return &spoiled{hosts: h, records: s.Records, are: are}, s.Restart.draw(r)
	})
}

type spoiled struct {
	hosts   netsim.HostSet
	records float64
	are     sim.Damage
	down
}

func parseDamage(s string) (sim.Damage, error) {
	if d := sim.Damage(s); d == sim.Torn || d == sim.Vanished {
		return d, nil
	}
	return "", fmt.Errorf("%q is neither %s nor %s; leave it out for wrong bits", clip(s), sim.Torn, sim.Vanished)
}

func damageArg(d sim.Damage) sim.Arg { return sim.Arg{Name: "are", Value: string(d)} }

// damage reads what becomes of records; wrong bits where it is not said.
func (a *args) damage() sim.Damage {
	if a.next == len(a.list) {
		return sim.Flipped
	}
	return read(a, "are", parseDamage, damageArg)
}

func (f *spoiled) Name() string { return kindBadDisk }
func (f *spoiled) args() []sim.Arg {
	list := []sim.Arg{hostsArg("hosts", f.hosts), numberArg("records", f.records)}
	if f.are != sim.Flipped {
		list = append(list, damageArg(f.are))
	}
	return list
}

func (f *spoiled) Begin(w *sim.World) {
	for h := range f.hosts.All() {
		f.crash(w, h, sim.PowerLoss)
		w.DamageDisk(h, f.records, f.are)
	}
}
