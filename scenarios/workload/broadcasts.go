package workload

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"strconv"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Broadcasts sends single operations at a fixed rate, each from a random sender, as papers on gossip do (SIM-8). A sender
// whose host is down skips its turn.
type Broadcasts struct {
	Groups     []string      `yaml:"groups"`                       // groups from which the senders are taken
	Senders    int           `yaml:"senders,omitempty"`            // maximum number of senders; 0 means all
	Operations int           `yaml:"operations"`                   // total number of broadcasts
	Begin      time.Duration `yaml:"begin"`                        // time of the first broadcast
	Every      time.Duration `yaml:"every"`                        // interval between broadcasts
	Bytes      int           `yaml:"bytes,omitempty" unit:"bytes"` // padding added to each operation

	Zeros explicit.Zeros `yaml:"-"` // the keys that the user set to 0
}

const maxPadding = 60 << 10

func (*Broadcasts) Kind() string { return "broadcasts" }

func (*Broadcasts) abilities(args) Abilities { return BasicRequests }

// options offers keys only if the broadcasts are the scenario's sole workload.
func (*Broadcasts) options(all []Spec) []Option {
	if len(all) != 1 {
		return nil
	}
	if _, ok := all[0].(*Broadcasts); !ok {
		return nil
	}
	return []Option{
		fieldOption(all, 0, "senders", "number of nodes that broadcast; 0 means any",
			func(b *Broadcasts) *int { return &b.Senders }, parseInt),
		{"broadcasts", "number of broadcasts", strconv.Itoa(all[0].(*Broadcasts).Operations), setBroadcasts},
		fieldOption(all, 0, "bytes", "bytes of padding in each broadcast",
			func(b *Broadcasts) *int { return &b.Bytes }, parseSize),
		fieldOption(all, 0, "every", "interval between broadcasts",
			func(b *Broadcasts) *time.Duration { return &b.Every }, parsePositiveDuration),
	}
}

func setBroadcasts(all []Spec, text string) error {
	n, err := parseInt(text)
	if err != nil {
		return err
	}
	changed := *all[0].(*Broadcasts)
	changed.Operations = n
	if n == 0 {
		explicit.Add(&changed.Zeros, "operations")
	}
	all[0] = &changed
	return nil
}

func (b *Broadcasts) Deeds() (int, error) {
	return b.Operations, cmp.Or(checkRange("senders", b.Senders, maxClients), checkRange("operations", b.Operations, MaxDeeds), checkRange("bytes", b.Bytes, maxPadding))
}

func (b *Broadcasts) Scripts(env *Env, r *rand.Rand) ([]sim.Script, error) {
	seats, err := env.group("groups", b.Groups...)
	switch {
	case err != nil:
		return nil, err
	case b.Operations <= 0:
		return nil, fmt.Errorf("operations: %d is not a positive count", b.Operations)
	case b.Begin < firstOpTime || b.Begin >= env.Duration:
		return nil, fmt.Errorf("begin: %v must be at least %v and before the end at %v", b.Begin, firstOpTime, env.Duration)
	case b.Every < time.Millisecond:
		return nil, fmt.Errorf("every: %v is less than 1ms", b.Every)
	case time.Duration(b.Operations-1) > (env.Duration-b.Begin-1)/b.Every:
		return nil, fmt.Errorf("operations: %d, one every %v from %v on, do not end before %v: use fewer, or a longer duration", b.Operations, b.Every, b.Begin, env.Duration)
	}
	seats = sampleHosts(seats, b.Senders, r)
	times := make([][]time.Duration, len(seats))
	for n := range b.Operations {
		i := r.IntN(len(seats))
		times[i] = append(times[i], b.Begin+time.Duration(n)*b.Every)
	}
	var scripts []sim.Script
	for i, s := range seats {
		if len(times[i]) > 0 {
			scripts = append(scripts, script(s, "broadcasts", s.Spaces[r.IntN(len(s.Spaces))], sim.Arg{Name: "times", Value: writeTimes(times[i])}, sim.Arg{Name: "bytes", Value: strconv.Itoa(b.Bytes)}))
		}
	}
	return scripts, nil
}

// broadcastClient creates an element at each scheduled time, which takes one operation and needs no prior state.
type broadcastClient struct {
	user
	padding int
}

func newBroadcastClient(a args) (sim.Person, error) {
	u, err := newUser(a)
	padding, bad := a.number("bytes")
	return &broadcastClient{u, padding}, cmp.Or(err, bad, checkRange("bytes", padding, maxPadding))
}

func (s *broadcastClient) Wake(_ step.Now, h *sim.Hands) {
	if s.wake(h) > 0 && s.times[s.next-1] == h.Time() {
		s.ask(h, "graph_create", map[string]any{"type": "news" + strings.Repeat(".", s.padding)})
	}
}

func (s *broadcastClient) See(_ step.Now, r *step.Reply, _ *sim.Hands) { s.answered(r) }
