package workload

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Finality has clients look at the latest checkpoint of their first space, and then create a note and ask for the reply final.
type Finality struct {
	Groups     []string `yaml:"groups"`            // groups whose hosts have a client
	Authors    int      `yaml:"authors,omitempty"` // maximum number of clients; 0 means all
	Operations int      `yaml:"operations"`        // total number of writes
	Force      []string `yaml:"force,omitempty"`   // groups of owners, of which one forces a checkpoint whenever they stall

	Zeros explicit.Zeros `yaml:"-"` // the keys that the user set to 0
}

// Ledger counts.
const (
	finalAsked        = "writes that asked for final"
	finalReplies      = "final replies"
	invalidatedWrites = "invalidated replies"
	checkpointsForced = "checkpoints forced"
)

// stallWatch is how often the owner looks for a stall.
const stallWatch = 2 * time.Second

func (*Finality) Kind() string { return "finality" }

func (*Finality) abilities(args) Abilities { return BasicRequests }

func (f *Finality) Deeds() (int, error) {
	return f.Operations, cmp.Or(checkRange("authors", f.Authors, maxClients), checkRange("operations", f.Operations, MaxDeeds))
}

// Claims implements Claimer. Without checkpoints no write is counted.
func (*Finality) Claims() []string { return []string{finalAsked} }

// Generate implements needs.Generator.
func (f *Finality) Generate(r *needs.Run) {
	r.Require(needs.Beacons)
	r.Exclude(needs.OldRelease, needs.Rollout)
	f.Operations = r.Int("operations", 5, 20)
	if r.OneIn("force", 5) {
		f.Force = []string{needs.Owners}
		r.Last(25 * time.Second)
	}
}

func (f *Finality) Scripts(env *Env, r *rand.Rand) (scripts []sim.Script, err error) {
	seats, err := env.group("groups", f.Groups...)
	if err != nil {
		return nil, err
	}
	seats = sampleHosts(seats, f.Authors, r)
	times, err := env.sampleTimes(seats, f.Operations, r)
	if err != nil {
		return nil, err
	}
	for i, own := range times {
		if len(own) > 0 {
			scripts = append(scripts, script(seats[i], f.Kind(), seats[i].Spaces[0], sim.Arg{Name: "times", Value: writeTimes(own)}))
		}
	}
	if f.Force == nil {
		return scripts, nil
	}
	owners, err := env.group("force", f.Force...)
	if err != nil {
		return nil, err
	}
	owner := owners[r.IntN(len(owners))]
	if owner.Role != "owner" {
		return nil, fmt.Errorf("force: only owners force a checkpoint: give each of %q role: owner", f.Force)
	}
	var looks []time.Duration
	for at := env.Duration; at > firstOpTime; at -= stallWatch {
		looks = append(looks, at)
	}
	slices.Reverse(looks)
	watch := script(owner, f.Kind(), owner.Spaces[0], sim.Arg{Name: "times", Value: writeTimes(looks)}, sim.Arg{Name: "force", Value: "yes"})
	return append(scripts, watch), nil
}

// finalityClient looks at the checkpoints, and then writes or, if it is the owner, ends a stall.
type finalityClient struct {
	user
	forces bool
	final  map[uint64]bool // its writes that wait for a verdict
}

func newFinalityClient(a args) (sim.Person, error) {
	u, err := newUser(a)
	return &finalityClient{u, a.text("force") == "yes", map[uint64]bool{}}, err
}

func (c *finalityClient) Wake(_ step.Now, h *sim.Hands) {
	for range c.wake(h) {
		c.ask(h, "view_finality", nil)
	}
}

func (c *finalityClient) See(_ step.Now, r *step.Reply, h *sim.Hands) {
	var view struct {
		Checkpoints bool `cbor:"checkpoints"`
		Stalled     bool `cbor:"stalled"`
	}
	do := c.answered(r)
	switch {
	case c.final[r.Request] && r.Status == step.Final:
		h.Count(finalReplies, 1)
	case c.final[r.Request] && r.Status == step.Invalidated:
		h.Count(invalidatedWrites, 1)
	case do == "force_checkpoint" && r.Status == step.Accepted:
		h.Count(checkpointsForced, 1)
	case do == "force_checkpoint" && r.Status == step.Shown:
		delete(c.asked, r.Request)
	case do != "view_finality" || cbor.Unmarshal(r.Body, &view) != nil || !view.Checkpoints:
	case !c.forces:
		id, issued := c.ask(h, "graph_create", map[string]any{"type": "note", "final": true})
		if issued {
			c.final[id] = true
			h.Count(finalAsked, 1)
		}
	case view.Stalled && !c.awaits("force_checkpoint"):
		c.ask(h, "force_checkpoint", nil)
	}
}
