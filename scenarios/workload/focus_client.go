package workload

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload/internal/appuser"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// focusClient makes the moves of one host, and opens its views.
type focusClient struct {
	user
	about  appuser.User
	config appuser.FocusConfig
	views  []time.Duration // the rounds of views that are still to come; they are also among the times
	tokens bool            // see Apps.Tokens

	boot    uint32 // to which the session and the focused user belong
	session *appuser.Session
	focused *appuser.Focused
	hands   *sim.Hands // of the current call
}

func newFocusClient(a args) (sim.Person, error) {
	u, err := newUser(a)
	if err != nil {
		return nil, err
	}
	subjects, badSubjects := subjectsNamed(strings.Fields(a.text("subjects")))
	users, badUsers := a.keys("users")
	views, badViews := a.times("views")
	if err := cmp.Or(badSubjects, badUsers, badViews); err != nil {
		return nil, err
	}
	taste, err := strconv.ParseUint(a.text("taste"), 10, 64)
	if err != nil {
		return nil, fmt.Errorf("taste: %q is not a number", a.text("taste"))
	}
	release, err := strconv.ParseUint(a.text("release"), 10, 8)
	if err != nil || release < wire.V1 || release > wire.Newest {
		return nil, fmt.Errorf("release: %q is not a node release in 1..%d", a.text("release"), wire.Newest)
	}
	me := identityOf(u.identity)
	c := &focusClient{user: u, views: views}
	c.config = appuser.FocusConfig{Subjects: subjects, Release: uint8(release), Users: users, Taste: taste}
	c.about = appuser.User{
		Me: me, Space: u.space[:], Role: a.text("role"), First: a.text("first") == "yes", Byzantine: a.text("byzantine") == "yes",
		Others: slices.DeleteFunc(slices.Clone(users), func(user []byte) bool { return bytes.Equal(user, me) }),
	}
	c.tokens = !slices.Contains(strings.Fields(a.text("subjects")), "coediting") // which has tokens of its own
	c.config.HasDevice = a.text("device") == "yes"
	return c, nil
}

func (c *focusClient) Wake(now step.Now, h *sim.Hands) {
	c.hands = h
	if c.session == nil {
		c.views = slices.Sorted(slices.Values(append(c.views, h.Calm()+finalViewDelay)))
		c.times = slices.Sorted(slices.Values(slices.Concat(c.times, c.views)))
	}
	due := c.wake(h)
	if c.boot != h.Life() || c.session == nil {
		c.boot = h.Life()
		c.session = appuser.NewSession(c.about, func() string { return c.canary(c.hands) }, c.send)
		c.focused = appuser.NewFocused(c.config)
	}
	c.session.ClockOffset = now.Wall - h.Time()
	for _, at := range c.times[c.next-due : c.next] {
		r := rand.New(rand.NewPCG(c.config.Taste^binary.LittleEndian.Uint64(c.identity[:]), uint64(at)))
		c.session.MoveWith(h, r, c.actionAt(at))
	}
}

func (c *focusClient) actionAt(at time.Duration) func(*appuser.Session) {
	switch {
	case len(c.views) > 0 && c.views[0] == at:
		c.views = c.views[1:]
		c.hands.Count(focusedViews, 1)
		return c.focused.OpenViews
	case c.about.First && at <= focusSetupTime:
		return c.focused.SetUp
	}
	return c.focused.Move
}

func (c *focusClient) send(do string, fields appuser.Fields) (id uint64, issued bool) {
	if c.tokens {
		fields = appuser.WithTokens(c.session.Rand(), do, fields)
	}
	id, issued = c.ask(c.hands, do, fields)
	delete(c.asked, id) // the session tracks it
	return id, issued
}

func (c *focusClient) See(_ step.Now, r *step.Reply, h *sim.Hands) {
	c.hands = h
	c.answered(r)
	switch r.Status {
	case step.Accepted:
		h.Count(focusedAccepted, 1)
	case step.Denied:
		h.Count(focusedDenied, 1)
	}
	if c.session != nil {
		c.session.See(h, r)
	}
}
