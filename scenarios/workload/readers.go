package workload

import (
	"cmp"
	"encoding/hex"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Readers has clients watch chat channels while the signed-in user changes, which in a sealed space changes what the node
// can read (SEC-1, NODE-3). After a restart a client watches its channels again at once, and signs in only later.
type Readers struct {
	Groups     []string      `yaml:"groups"`             // groups whose hosts have a client
	Operations int           `yaml:"operations"`         // total number of operations; each looks for new channels to watch
	Late       time.Duration `yaml:"late,omitempty"`     // delay between a restart and the sign-in
	Visitors   []string      `yaml:"visitors,omitempty"` // groups whose users take turns with the host's user, one turn per operation
	Tasks      bool          `yaml:"tasks,omitempty"`    // each operation also submits a public compute task with an empty input, which has no result

	Zeros explicit.Zeros `yaml:"-"` // the keys that the user set to 0
}

// watchedBeforeSignIn is a ledger count.
const watchedBeforeSignIn = "channels watched before signing in"

func (*Readers) Kind() string { return "readers" }

func (*Readers) abilities(args) Abilities { return BasicRequests }

func (w *Readers) switchesUsers() bool { return len(w.Visitors) > 0 }

func (w *Readers) size() *int { return &w.Operations }

func (w *Readers) Deeds() (int, error) {
	return w.Operations, checkRange("operations", w.Operations, MaxDeeds)
}

func (w *Readers) Scripts(env *Env, r *rand.Rand) ([]sim.Script, error) {
	if w.Late < 0 || w.Late > time.Hour {
		return nil, fmt.Errorf("late: %v is not in 0s..1h", w.Late)
	}
	seats, err := env.group("groups", w.Groups...)
	if err != nil {
		return nil, err
	}
	var visitors []Seat
	if len(w.Visitors) > 0 {
		if visitors, err = env.group("visitors", w.Visitors...); err != nil {
			return nil, err
		}
	}
	times, err := env.sampleTimes(seats, w.Operations, r)
	if err != nil {
		return nil, err
	}
	var scripts []sim.Script
	for i, s := range seats {
		visitor := s
		if len(visitors) > 0 {
			visitor = visitors[r.IntN(len(visitors))]
		}
		list := []sim.Arg{{Name: "visitor", Value: hex.EncodeToString(visitor.Seed[:])}, {Name: "times", Value: writeTimes(times[i])}}
		if w.Late > 0 {
			list = append(list, sim.Arg{Name: "late", Value: w.Late.String()})
		}
		if w.Tasks {
			list = append(list, sim.Arg{Name: "tasks", Value: "yes"})
		}
		scripts = append(scripts, script(s, "readers", s.Spaces[r.IntN(len(s.Spaces))], list...))
	}
	return scripts, nil
}

// readerClient watches every channel that it has ever been shown. It remembers them across restarts, as a browser's
// address bar does.
type readerClient struct {
	user
	visitor     [32]byte
	visiting    bool
	tasks       bool
	channels    [][]byte
	watchedBoot uint32 // the boot in which it last subscribed to all channels
}

func newReaderClient(a args) (sim.Person, error) {
	u, err := newUser(a)
	visitor, keyErr := a.key("visitor")
	return &readerClient{user: u, visitor: visitor, tasks: a.text("tasks") == "yes"}, cmp.Or(err, keyErr)
}

func (c *readerClient) Wake(_ step.Now, h *sim.Hands) {
	if c.watchedBoot != h.Life() {
		c.watchedBoot, c.visiting = h.Life(), false
		for _, channel := range c.channels {
			if c.watch(h, channel) {
				h.Count(watchedBeforeSignIn, 1)
			}
		}
	}
	if c.wake(h) == 0 {
		return
	}
	if c.visitor != c.identity {
		who := c.identity
		if c.visiting = !c.visiting; c.visiting {
			who = c.visitor
		}
		c.ask(h, "sign_in", map[string]any{"seed": who[:]})
	}
	c.ask(h, "list_channels", nil)
	if c.tasks {
		c.ask(h, "submit_task", map[string]any{"kernel": gpu.Classify, "quorum": 1, "workers": 1})
	}
}

func (c *readerClient) watch(h *sim.Hands, channel []byte) (issued bool) {
	_, issued = c.ask(h, "view_chat", map[string]any{"channel": channel, "subscribe": true})
	return issued
}

func (c *readerClient) See(_ step.Now, r *step.Reply, h *sim.Hands) {
	var v struct {
		Elements [][]byte `cbor:"elements"`
	}
	if c.answered(r) != "list_channels" || r.Status != step.Shown || cbor.Unmarshal(r.Body, &v) != nil {
		return
	}
	for _, channel := range v.Elements {
		if !slices.ContainsFunc(c.channels, func(known []byte) bool { return slices.Equal(known, channel) }) {
			c.channels = append(c.channels, channel)
			c.watch(h, channel)
		}
	}
}
