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
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload/internal/appuser"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Collisions has users make any request of the request tables, on the same few elements, so that they collide (VM-3).
// A move is a request alone, twice, followed by one that may undo it and then repeated, or in a burst. One move in four
// is made by all users at the same instant. Only hosts that run node release 4 get a client.
type Collisions struct {
	Groups     []string `yaml:"groups"`           // groups whose hosts may have a client
	Apps       []string `yaml:"apps,omitempty"`   // sections of the reference of requests, such as goals, chat or rights; empty means all
	Operations int      `yaml:"operations"`       // total number of moves, each of which makes a few requests
	Shared     []string `yaml:"shared,omitempty"` // further groups, on whose hosts the users of groups sign in by turns
	Final      float64  `yaml:"final,omitempty"`  // fraction of the writes of prose that ask for the reply final, if the space has checkpoints

	Zeros explicit.Zeros `yaml:"-"` // the keys that the user set to 0
}

func (*Collisions) Kind() string { return "collisions" }

func (*Collisions) abilities(a args) (may Abilities) {
	release, err := strconv.ParseUint(a.text("release"), 10, 8)
	if err != nil { // a malformed one is reported when the client is made
		release = defaultRequestRelease
	}
	for _, request := range appuser.RequestNames(strings.Fields(a.text("apps")), uint8(release)) {
		may |= AbilitiesFor(request)
	}
	return may
}

func (c *Collisions) size() *int { return &c.Operations }

func (c *Collisions) switchesUsers() bool { return len(c.Shared) > 0 }

func (*Collisions) needs() (string, uint8) { return "the applications", wire.V4 }

func (c *Collisions) uses(app string) bool { return len(c.Apps) == 0 || slices.Contains(c.Apps, app) }

func (c *Collisions) Deeds() (int, error) {
	return c.Operations, cmp.Or(checkApplications(c.Apps), checkFinal(c.Final), checkRange("operations", c.Operations, MaxDeeds))
}

func checkApplications(apps []string) error {
	for _, app := range apps {
		if !slices.Contains(appuser.Applications(wire.Newest), app) {
			return fmt.Errorf("apps: there is no section %q; choose from %s", app, strings.Join(appuser.Applications(wire.Newest), ", "))
		}
	}
	return nil
}

// defaultRequestRelease is the node release whose requests a script makes unless it names another. Only a host of a later
// release gets later requests, so stored plans and the recipes of generator 2 keep their meaning as the tables grow.
const defaultRequestRelease = wire.V5

// togetherOneIn says how many of the moves are made by all users at once.
const togetherOneIn = 4

func (c *Collisions) Scripts(env *Env, r *rand.Rand) ([]sim.Script, error) {
	seats, err := (&Apps{Groups: c.Groups}).users(env, r)
	if err != nil {
		return nil, err
	}
	owned := len(seats)
	if len(c.Shared) > 0 {
		shared, err := env.group("shared", c.Shared...)
		if err != nil {
			return nil, err
		}
		seats = append(seats, shared...)
	}
	times, err := env.sampleTimes(seats, c.Operations-c.Operations/togetherOneIn, r)
	if err != nil {
		return nil, err
	}
	together, err := env.sampleTimes(seats[:1], max(1, c.Operations/togetherOneIn/len(seats)), r)
	if err != nil {
		return nil, err
	}
	known := seats[:min(len(seats), acquaintances)]
	var users, visitors []string
	for i, s := range known {
		users = append(users, hex.EncodeToString(identityOf(s.Seed)))
		if i < owned && s.Liar == "" {
			visitors = append(visitors, hex.EncodeToString(s.Seed[:]))
		}
	}
	common := strconv.FormatUint(r.Uint64(), 10)
	var scripts []sim.Script
	for i, s := range seats {
		all := slices.Concat(times[i], together[0])
		slices.Sort(all)
		x := script(s, "collisions", s.Spaces[0],
			sim.Arg{Name: "apps", Value: strings.Join(c.Apps, " ")},
			sim.Arg{Name: "users", Value: strings.Join(users, " ")},
			sim.Arg{Name: "common", Value: common},
			sim.Arg{Name: "together", Value: writeTimes(together[0])},
			sim.Arg{Name: "times", Value: writeTimes(all)})
		if s.Kernel > defaultRequestRelease {
			x.Args = append(x.Args, sim.Arg{Name: "release", Value: strconv.Itoa(int(s.Kernel))})
		}
		x.Args = append(x.Args, env.finalArgs(s.Spaces[0], c.Final)...)
		if i >= owned {
			x.Args = append(x.Args, sim.Arg{Name: "visitors", Value: strings.Join(visitors, " ")})
		}
		scripts = append(scripts, x)
	}
	return scripts, nil
}

// collisionsClient makes the moves of one host.
type collisionsClient struct {
	user
	about    appuser.ColliderConfig
	common   uint64 // seeds the choices that all users make alike
	together []time.Duration

	boot     uint32 // to which the session and the collider belong
	session  *appuser.Session
	collider *appuser.Collider
	hands    *sim.Hands // of the current call
}

func newCollisionsClient(a args) (sim.Person, error) {
	u, err := newUser(a)
	c := &collisionsClient{user: u, about: appuser.ColliderConfig{Apps: strings.Fields(a.text("apps"))}}
	if err != nil {
		return nil, err
	}
	c.common, err = strconv.ParseUint(a.text("common"), 10, 64)
	if err != nil {
		return nil, fmt.Errorf("common: %q is not a number", a.text("common"))
	}
	release, err := strconv.ParseUint(cmp.Or(a.text("release"), strconv.Itoa(defaultRequestRelease)), 10, 8)
	if err != nil || release < defaultRequestRelease || release > wire.Newest {
		return nil, fmt.Errorf("release: %q is not a node release in %d..%d", a.text("release"), defaultRequestRelease, wire.Newest)
	}
	c.about.Release = uint8(release)
	c.together, err = a.times("together")
	if err != nil {
		return nil, err
	}
	c.about.Users, err = a.keys("users")
	if err != nil {
		return nil, err
	}
	c.about.Seeds, err = a.keys("visitors")
	if len(c.about.Seeds) > 0 {
		c.about.Seeds = append(c.about.Seeds, u.identity[:])
	}
	return c, cmp.Or(err, checkApplications(c.about.Apps))
}

func (c *collisionsClient) Wake(now step.Now, h *sim.Hands) {
	c.hands = h
	due := c.wake(h)
	if c.boot != h.Life() || c.session == nil {
		c.boot = h.Life()
		c.session = appuser.NewSession(appuser.User{Space: c.space[:]}, nil, c.send)
		c.collider = appuser.NewCollider(c.about)
	}
	c.session.ClockOffset = now.Wall - h.Time()
	for _, at := range c.times[c.next-due : c.next] {
		r := h.Rand()
		if slices.Contains(c.together, at) {
			r = rand.New(rand.NewPCG(c.common, uint64(at)))
		}
		c.session.Move(h, func(s *appuser.Session) { c.collider.Move(s, r) })
	}
}

func (c *collisionsClient) send(do string, fields appuser.Fields) (id uint64, issued bool) {
	id, issued = c.ask(c.hands, do, fields)
	delete(c.asked, id) // the session tracks it
	return id, issued
}

func (c *collisionsClient) See(_ step.Now, r *step.Reply, h *sim.Hands) {
	c.hands = h
	c.answered(r)
	if c.session != nil {
		c.session.See(h, r)
	}
}
