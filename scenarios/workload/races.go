package workload

import (
	"cmp"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Races follows writes of the other workloads and of steps with further requests, without waiting for a reply. Those repeat
// the write, or name its elements or their neighbours, such as the room of a channel, and often delete them. They come from the
// same host, from another user or from a second device. The workloads clumsy, history and trace are left alone.
type Races struct {
	Groups     []string      `yaml:"groups"`            // groups whose honest hosts take part
	Operations int           `yaml:"operations"`        // the most races in a space; each waits for a write on its host
	Within     time.Duration `yaml:"within,omitempty"`  // the longest gap between requests, 5ms if 0; another host follows no sooner than the network's least latency
	Devices    []string      `yaml:"devices,omitempty"` // groups on whose hosts the writer signs in, as on a second device; give them no other workload
	Same       bool          `yaml:"same,omitempty"`    // in every race, another user makes the same request, and nothing else follows

	Zeros explicit.Zeros `yaml:"-"` // the keys that the user set to 0
}

const (
	defaultRaceGap = 5 * time.Millisecond
	maxRaceGap     = time.Minute
)

func (*Races) Kind() string { return "races" }

func (*Races) abilities(args) Abilities { return BasicRequests }

func (*Races) followsOthers() {}

func (w *Races) size() *int { return &w.Operations }

func (w *Races) switchesUsers() bool { return len(w.Devices) > 0 }

func (w *Races) Deeds() (int, error) {
	return w.Operations, cmp.Or(checkRange("operations", w.Operations, MaxDeeds), checkRaceGap(w.Within))
}

func checkRaceGap(within time.Duration) error {
	if within < 0 || within > maxRaceGap {
		return fmt.Errorf("within: %v is not in 0s..%v", within, maxRaceGap)
	}
	return nil
}

// Claims makes a run invalid in which no race began.
func (*Races) Claims() []string { return []string{racesBegun} }

func (w *Races) Scripts(env *Env, r *rand.Rand) ([]sim.Script, error) {
	seats, err := env.group("groups", w.Groups...)
	if err != nil {
		return nil, err
	}
	var devices []Seat
	if len(w.Devices) > 0 {
		devices, err = env.group("devices", w.Devices...)
		if err != nil {
			return nil, err
		}
	}
	seats = slices.DeleteFunc(seats, func(s Seat) bool {
		return s.Liar != "" || slices.ContainsFunc(devices, func(d Seat) bool { return d.Host == s.Host })
	})
	if len(seats) == 0 {
		return nil, errors.New("groups: all their hosts are Byzantine or in devices; name another honest group")
	}
	times, err := env.sampleTimes(seats, w.Operations, r)
	if err != nil {
		return nil, err
	}
	var scripts []sim.Script
	for i, s := range seats {
		for _, space := range s.Spaces {
			scripts = append(scripts, script(s, w.Kind(), space,
				sim.Arg{Name: "release", Value: strconv.Itoa(int(cmp.Or(s.Kernel, wire.Newest)))},
				sim.Arg{Name: "within", Value: cmp.Or(w.Within, defaultRaceGap).String()},
				sim.Arg{Name: "spare", Value: (env.Duration - env.Duration/5).String()},
				sim.Arg{Name: "peers", Value: partnersOf(s, space, seats, i)},
				sim.Arg{Name: "devices", Value: partnersOf(s, space, devices, i)},
				sim.Arg{Name: "times", Value: writeTimes(times[i])}))
			if w.Same {
				last := &scripts[len(scripts)-1]
				last.Args = append(last.Args, sim.Arg{Name: "same", Value: "yes"})
			}
		}
	}
	for _, s := range devices {
		scripts = append(scripts, script(s, w.Kind(), s.Spaces[0]))
	}
	return scripts, nil
}

// partnersOf lists a few other hosts that replicate a space of s. It searches from a position on, cyclically.
func partnersOf(s Seat, space [32]byte, among []Seat, from int) string {
	var hosts []string
	for k := 0; k < len(among) && len(hosts) < acquaintances; k++ {
		other := among[(from+k)%len(among)]
		if other.Host != s.Host && slices.Contains(other.Spaces, space) {
			hosts = append(hosts, strconv.Itoa(int(other.Host)))
		}
	}
	return strings.Join(hosts, " ")
}
