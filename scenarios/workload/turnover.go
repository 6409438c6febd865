package workload

import (
	"cmp"
	"encoding/hex"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload/internal/appuser"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Turnover has users write in closed rooms and courses while they are removed from rooms and from the space, and admitted again.
// All of them also look for what is not meant for them. Cut some off, so that they act from stale tabs.
type Turnover struct {
	Groups     []string `yaml:"groups"`            // groups whose users stay in the space; their owners and admins remove and admit the others
	Of         []string `yaml:"of"`                // groups whose users are removed, leave, and are admitted again
	Devices    []string `yaml:"devices,omitempty"` // groups without a role, whose hosts the users link and remove as their devices; about half of them never accept
	Operations int      `yaml:"operations"`        // total number of moves, each of which makes a few requests
	Agents     bool     `yaml:"agents,omitempty"`  // users whose hosts have a device also have a room's messages summarized
	Final      float64  `yaml:"final,omitempty"`   // fraction of the writes of prose that ask for the reply final, if the space has checkpoints
	Claim      bool     `yaml:"claim,omitempty"`   // the run is invalid unless users are removed from a room and from the space, and one is admitted again

	LeaveFinal bool `yaml:"leave_final,omitempty"` // users also leave rooms, and leave those and the space with the reply final, if it has checkpoints

	Zeros explicit.Zeros `yaml:"-"` // the keys that the user set to 0
}

// maxTurnoverUsers bounds the clients of each list of groups, so that they meet in the same rooms.
const maxTurnoverUsers = 6

func (*Turnover) Kind() string { return "turnover" }

func (*Turnover) abilities(a args) Abilities {
	return CreateRooms | AnswerAssignments | moveAbilities(a)
}

func (t *Turnover) size() *int { return &t.Operations }

func (*Turnover) needs() (string, uint8) { return "private rooms", wire.V5 }

func (t *Turnover) Deeds() (int, error) {
	return t.Operations, cmp.Or(checkFinal(t.Final), checkRange("operations", t.Operations, MaxDeeds))
}

// Claims implements Claimer.
func (t *Turnover) Claims() []string {
	if !t.Claim {
		return nil
	}
	return appuser.TurnoverClaims()
}

// Generate implements needs.Generator.
func (t *Turnover) Generate(r *needs.Run) {
	r.Last(20 * time.Second)
	t.Groups = members()
	t.Of = r.Add(needs.Group{Name: "movers", Role: "member", Count: needs.Pick(r, "movers", 1, 1, 1, 2)})
	if r.OneIn("linked devices", 3) {
		t.Devices = r.Add(needs.Group{Name: "phones", Count: needs.Pick(r, "phones", 1, 1, 1, 2)})
	}
	t.Operations = r.Int("moves", 100, 180)
	t.Agents = r.OneIn("agents", 6)
	t.LeaveFinal = r.Version >= 4 && !r.OneIn("leave at once", 4)
}

func (t *Turnover) Scripts(env *Env, r *rand.Rand) (scripts []sim.Script, err error) {
	staying, err := turnoverSeats(env, "groups", t.Groups)
	if err != nil {
		return nil, err
	}
	moving, err := turnoverSeats(env, "of", t.Of)
	if err != nil {
		return nil, err
	}
	var devices []Seat
	if t.Devices != nil {
		devices, err = turnoverSeats(env, "devices", t.Devices)
	}
	if err != nil {
		return nil, err
	}
	if slices.ContainsFunc(devices, func(s Seat) bool { return s.Role != "" }) {
		return nil, fmt.Errorf("devices: a linked device has no role of its own: remove the role of %q", t.Devices)
	}
	users := slices.Concat(staying, moving)
	seats, space := slices.Concat(users, devices), staying[0].Spaces[0]
	stranger := slices.IndexFunc(seats, func(s Seat) bool { return !slices.Contains(s.Spaces, space) })
	if stranger >= 0 {
		return nil, fmt.Errorf("groups: host %d does not replicate the first space of host %d: give all groups that space", seats[stranger].Host, staying[0].Host)
	}
	times, err := env.sampleTimes(seats, t.Operations, r)
	if err != nil {
		return nil, err
	}
	links := make([][]Seat, len(seats)) // a user's devices, or the user whose link a device accepts
	firstWilling := r.IntN(2)
	for i, device := range devices {
		user := r.IntN(len(users))
		links[user] = append(links[user], device)
		if i%2 == firstWilling {
			links[len(users)+i] = users[user : user+1]
		}
	}
	for i, s := range seats {
		x := script(s, t.Kind(), space,
			sim.Arg{Name: "role", Value: s.Role},
			sim.Arg{Name: "others", Value: identitiesOf(others(users, space, s))},
			sim.Arg{Name: "moving", Value: identitiesOf(moving)},
			sim.Arg{Name: "links", Value: identitiesOf(links[i])},
			sim.Arg{Name: "device", Value: strconv.FormatBool(i >= len(users))},
			sim.Arg{Name: "agents", Value: strconv.FormatBool(t.Agents && s.Device != "" && s.Liar == "")},
			sim.Arg{Name: "tokens", Value: "yes"},
			sim.Arg{Name: "times", Value: writeTimes(times[i])})
		x.Args = append(x.Args, env.finalArgs(space, t.Final)...)
		if t.LeaveFinal && env.Checkpoints[space] {
			x.Args = append(x.Args, sim.Arg{Name: "leave", Value: "final"})
		}
		scripts = append(scripts, x)
	}
	return scripts, nil
}

func turnoverSeats(env *Env, field string, groups []string) ([]Seat, error) {
	seats, err := env.group(field, groups...)
	return seats[:min(len(seats), maxTurnoverUsers)], err
}

func identitiesOf(seats []Seat) string {
	var keys []string
	for _, s := range seats {
		keys = append(keys, hex.EncodeToString(identityOf(s.Seed)))
	}
	return strings.Join(keys, " ")
}

// newTurnoverClient returns a client of the applications that has only the routine of this workload.
func newTurnoverClient(a args) (sim.Person, error) {
	p, err := newAppsClient(a)
	moving, badMoving := a.keys("moving")
	links, badLinks := a.keys("links")
	if err = cmp.Or(err, badMoving, badLinks); err != nil {
		return nil, err
	}
	part := appuser.Turnover{Moving: moving, Links: links, IsDevice: a.text("device") == "true", LeaveFinal: a.text("leave") == "final"}
	p.(*appsClient).routines = []appuser.Routine{part.Routine()}
	return p, nil
}
