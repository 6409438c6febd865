package workload

import (
	"encoding/hex"
	"errors"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload/internal/appuser"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Crosslinks has users link the elements of Chat, Editor and Goals across their hosts' spaces, watch the links, and rename and delete
// the targets. Hosts of node release 4 and later get a client, but those up to v0.6 deny the links.
type Crosslinks struct {
	Groups     []string `yaml:"groups"`           // groups whose hosts may have a client; only one with two spaces can see a target
	Operations int      `yaml:"operations"`       // total number of moves, each of which makes a few requests
	Users      int      `yaml:"users,omitempty"`  // number of clients, taken from the groups in turn; 0 means one on every host
	Agents     bool     `yaml:"agents,omitempty"` // users whose hosts have a device also run the agent linker, which reads links
	Claim      bool     `yaml:"claim,omitempty"`  // the run is invalid unless users see both a target's title and one that lies elsewhere

	Zeros explicit.Zeros `yaml:"-"` // the keys that the user set to 0
}

func (*Crosslinks) Kind() string { return "crosslinks" }

func (*Crosslinks) abilities(a args) Abilities { return moveAbilities(a) }

func (c *Crosslinks) size() *int { return &c.Operations }

func (*Crosslinks) needs() (string, uint8) { return "the applications", wire.V4 }

func (c *Crosslinks) Deeds() (int, error) {
	return (&Apps{Operations: c.Operations, Users: c.Users}).Deeds()
}

// Claims implements Claimer.
func (c *Crosslinks) Claims() []string {
	if !c.Claim {
		return nil
	}
	return []string{appuser.FarTitlesSeen, appuser.ElsewhereSeen}
}

// Generate implements needs.Generator. An outsider has only one of the two spaces.
func (c *Crosslinks) Generate(r *needs.Run) {
	r.Require(needs.TwoSpaces)
	c.Groups = slices.Concat(c.Groups, r.Add(needs.Group{Name: "outsiders", Role: "member", Count: 1, Seat: needs.Visitor}))
	c.Agents = r.OneIn("agents", 5)
}

func (c *Crosslinks) Scripts(env *Env, r *rand.Rand) ([]sim.Script, error) {
	seats, err := (&Apps{Groups: c.Groups, Users: c.Users}).users(env, r)
	if err != nil {
		return nil, err
	}
	times, err := env.sampleTimes(seats, c.Operations, r)
	if err != nil {
		return nil, err
	}
	var scripts []sim.Script
	for i, s := range seats {
		var spaces []string
		for _, space := range s.Spaces {
			spaces = append(spaces, hex.EncodeToString(space[:]))
		}
		scripts = append(scripts, script(s, c.Kind(), s.Spaces[0],
			sim.Arg{Name: "spaces", Value: strings.Join(spaces, " ")},
			sim.Arg{Name: "agents", Value: strconv.FormatBool(c.Agents && s.Device != "" && s.Liar == "")},
			sim.Arg{Name: "times", Value: writeTimes(times[i])}))
	}
	return scripts, nil
}

// crosslinksClient makes each move in a random one of its spaces.
type crosslinksClient struct {
	user
	spaces [][]byte
	agents bool

	boot   uint32 // to which the linker belongs
	linker *appuser.Crosslinker
	hands  *sim.Hands // of the current call
}

func newCrosslinksClient(a args) (sim.Person, error) {
	u, err := newUser(a)
	if err != nil {
		return nil, err
	}
	spaces, err := a.keys("spaces")
	if err == nil && len(spaces) == 0 {
		err = errors.New("spaces: there is none")
	}
	return &crosslinksClient{user: u, spaces: spaces, agents: a.text("agents") == "true"}, err
}

func (c *crosslinksClient) Wake(_ step.Now, h *sim.Hands) {
	due := c.wake(h)
	if c.boot != h.Life() || c.linker == nil {
		c.boot, c.linker = h.Life(), &appuser.Crosslinker{}
		for _, space := range c.spaces {
			c.linker.Sessions = append(c.linker.Sessions, c.newSession(space))
		}
	}
	c.take(h)
	for range due {
		c.linker.Move(c.linker.Sessions[h.Rand().IntN(len(c.spaces))])
	}
}

func (c *crosslinksClient) newSession(space []byte) *appuser.Session {
	send := func(do string, fields appuser.Fields) (id uint64, issued bool) {
		c.space = [32]byte(space)
		id, issued = c.ask(c.hands, do, fields)
		delete(c.asked, id) // the session tracks it
		return id, issued
	}
	return appuser.NewSession(appuser.User{Me: identityOf(c.identity), Space: space, Agents: c.agents}, func() string { return "" }, send)
}

// take gives the hands of the current call to all sessions, since a callback of one may act in another.
func (c *crosslinksClient) take(h *sim.Hands) {
	c.hands = h
	for _, s := range c.linker.Sessions {
		s.Move(h, func(*appuser.Session) {})
	}
}

func (c *crosslinksClient) See(_ step.Now, r *step.Reply, h *sim.Hands) {
	c.answered(r)
	if c.linker == nil {
		return
	}
	c.take(h)
	for _, s := range c.linker.Sessions {
		s.See(h, r)
	}
}
