package workload

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Chat has clients use the chat application (APP-CHAT): they create channels and threads, rename channels, send, edit and
// delete messages, mention each other, and add and remove reactions. Renaming and refiling also try what belongs to other
// users, which a node denies to all but admins.
type Chat struct {
	Groups     []string `yaml:"groups"`             // groups whose hosts have a client
	Authors    int      `yaml:"authors,omitempty"`  // maximum number of clients; 0 means all
	Operations int      `yaml:"operations"`         // total number of operations
	Channels   int      `yaml:"channels,omitempty"` // channels created in each space; 0 means 1
	Watch      bool     `yaml:"watch,omitempty"`    // a client that views a channel subscribes to it, at once or at its next operation
	Rename     float64  `yaml:"rename,omitempty"`   // fraction of operations that rename a channel or delete a thread
	Twice      float64  `yaml:"twice,omitempty"`    // fraction that add a reaction twice (a double click), or remove such a reaction
	Refile     float64  `yaml:"refile,omitempty"`   // fraction that move a message to another channel, or remove it from its channel
	Ahead      bool     `yaml:"ahead,omitempty"`    // clients react even if their node release does not support reactions
	Moderate   bool     `yaml:"moderate,omitempty"` // apart from renaming, clients only edit and delete the messages of others, as admins may
	Canaries   bool     `yaml:"canaries,omitempty"` // each text ends in 32 random letters, which the confidentiality checker searches for

	Until time.Duration `yaml:"until,omitempty"` // no operations are scheduled after this time; 0 means the whole duration
	Final float64       `yaml:"final,omitempty"` // fraction of the writes of prose that ask for the reply final, if the space has checkpoints

	Zeros explicit.Zeros `yaml:"-"` // the keys that the user set to 0
}

func (*Chat) Kind() string { return "chat" }

func (*Chat) abilities(args) Abilities { return BasicRequests }

func (c *Chat) size() *int { return &c.Operations }

// options offers one key for all chat workloads together, which scales them in proportion.
func (*Chat) options(all []Spec) []Option {
	part := func(scale func(int) int, _, size int) int { return scale(size) }
	return totalOption[Chat](all, "operations", "total number of chat operations", MaxDeeds, part)
}

func (c *Chat) Deeds() (int, error) {
	return c.Operations, cmp.Or(checkFinal(c.Final), checkRange("authors", c.Authors, maxClients), checkRange("channels", c.Channels, maxChannels), checkRange("operations", c.Operations, MaxDeeds))
}

func (c *Chat) Scripts(env *Env, r *rand.Rand) ([]sim.Script, error) {
	seats, err := env.group("groups", c.Groups...)
	if err != nil {
		return nil, err
	}
	for _, f := range c.fractionArgs() {
		if v, err := strconv.ParseFloat(f.Value, 64); err != nil || !(v >= 0 && v <= 1) {
			return nil, fmt.Errorf("%s: %s is not a fraction in 0..1", f.Name, f.Value)
		}
	}
	seats = sampleHosts(seats, c.Authors, r)
	if c.Until < 0 {
		return nil, fmt.Errorf("until: %v is negative", c.Until)
	}
	span := *env
	span.Duration = min(env.Duration, cmp.Or(c.Until, env.Duration))
	times, err := span.sampleTimes(seats, c.Operations, r)
	if err != nil {
		return nil, err
	}
	channels := map[[32]byte]int{}
	var scripts []sim.Script
	for i, s := range seats {
		space := s.Spaces[r.IntN(len(s.Spaces))]
		opens := 0
		if s.Liar == "" && !c.Moderate && channels[space] < max(1, c.Channels) {
			channels[space]++
			opens = 1
		}
		watch := "no"
		if c.Watch {
			watch = "yes"
		}
		scripts = append(scripts, script(s, "chat", space, append([]sim.Arg{
			{Name: "opens", Value: fmt.Sprint(opens)},
			{Name: "reacts", Value: fmt.Sprint(s.Kernel >= 2 || c.Ahead)},
			{Name: "watch", Value: watch},
			{Name: "times", Value: writeTimes(times[i])}}, slices.Concat(c.optionalArgs(), env.fallbackArgs(s), env.finalArgs(space, c.Final))...)...))
	}
	return scripts, nil
}

// optionalArgs returns the script arguments of the optional behaviours.
func (c *Chat) optionalArgs() []sim.Arg {
	list := c.fractionArgs()
	if c.Moderate {
		list = append(list, sim.Arg{Name: "moderates", Value: "yes"})
	}
	if c.Canaries {
		list = append(list, sim.Arg{Name: "canaries", Value: "yes"})
	}
	return list
}

// fractionArgs returns the script arguments of the behaviours that are given as fractions.
func (c *Chat) fractionArgs() (list []sim.Arg) {
	for _, f := range []struct {
		name  string
		share float64
	}{{"rename", c.Rename}, {"twice", c.Twice}, {"refile", c.Refile}} {
		if f.share != 0 {
			list = append(list, sim.Arg{Name: f.name, Value: strconv.FormatFloat(f.share, 'g', -1, 64)})
		}
	}
	return list
}
