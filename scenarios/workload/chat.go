package workload

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"time"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// Chat is people writing in channels (APP-CHAT): they open channels and threads, rename channels, send, mention each other, edit,
// delete, react and take reactions back.
type Chat struct {
	Groups     []string `yaml:"groups"`             // who takes part
	Authors    int      `yaml:"authors,omitempty"`  // at most so many of them write; 0 is all
	Operations int      `yaml:"operations"`         // how many deeds in all
	Channels   int      `yaml:"channels,omitempty"` // opened in each space; 0 is one
	Watch      bool     `yaml:"watch,omitempty"`    // who looks at a channel goes on watching it, at once or from her next deed on
	Rename     float64  `yaml:"rename,omitempty"`   // so large a share of the deeds gives a channel another name, or deletes a thread
	Twice      float64  `yaml:"twice,omitempty"`    // so large a share gives a reaction by a double click, or takes such a one back
	Refile     float64  `yaml:"refile,omitempty"`   // so large a share moves a message to another channel, or takes it out of its own
	Ahead      bool     `yaml:"ahead,omitempty"`    // people react also where their host's kernel does not know reactions
	Moderate   bool     `yaml:"moderate,omitempty"` // people write nothing: they edit and delete what others wrote, as admins may
	Canaries   bool     `yaml:"canaries,omitempty"` // each text ends with 32 random letters, which confidentiality looks for where they must not be
}

func (*Chat) Kind() string { return "chat" }

func (c *Chat) size() *int { return &c.Operations }

// options offers one key for all chat workloads together, which scales them in proportion.
func (*Chat) options(all []Spec) []Option {
	total := 0
	for _, s := range all {
		if c, ok := s.(*Chat); ok {
			total += c.Operations
		}
	}
	if total <= 0 {
		return nil
	}
	return []Option{{"operations", "total number of chat operations", strconv.Itoa(total), func(all []Spec, v string) error {
		want, err := strconv.Atoi(v)
		if err != nil || want < 1 || want > MaxDeeds {
			return fmt.Errorf("%q is not a count in 1..%d", v, MaxDeeds)
		}
		for i, s := range all {
			if c, ok := s.(*Chat); ok {
				scaled := *c
				scaled.Operations = max(1, c.Operations*want/total)
				all[i] = &scaled
			}
		}
		return nil
	}}}
}

func (c *Chat) Deeds() (int, error) {
	return c.Operations, cmp.Or(within("authors", c.Authors, maxPeople), within("channels", c.Channels, maxChannels), within("operations", c.Operations, MaxDeeds))
}

// start is when the first deed may happen: channels are opened at once, everything else comes later.
const start = 2 * time.Second

// some draws at most n of the seats, in their order; 0 is all.
func some(seats []Seat, n int, r *rand.Rand) []Seat {
	if n <= 0 || n >= len(seats) {
		return seats
	}
	r.Shuffle(len(seats), func(i, j int) { seats[i], seats[j] = seats[j], seats[i] })
	seats = seats[:n]
	slices.SortFunc(seats, func(a, b Seat) int { return int(a.Host) - int(b.Host) })
	return seats
}

func (c *Chat) Scripts(env *Env, r *rand.Rand) ([]sim.Script, error) {
	seats, err := env.group("groups", c.Groups...)
	if err != nil {
		return nil, err
	}
	for _, f := range c.shares() {
		if v, err := strconv.ParseFloat(f.Value, 64); err != nil || !(v >= 0 && v <= 1) {
			return nil, fmt.Errorf("%s: %s is not a share", f.Name, f.Value)
		}
	}
	seats = some(seats, c.Authors, r)
	times, err := env.deeds(seats, c.Operations, r)
	if err != nil {
		return nil, err
	}
	founded := map[[32]byte]int{}
	var scripts []sim.Script
	for i, s := range seats {
		space := s.Spaces[r.IntN(len(s.Spaces))]
		opens := 0
		if s.Liar == "" && !c.Moderate && founded[space] < max(1, c.Channels) {
			founded[space]++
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
			{Name: "times", Value: writeTimes(times[i])}}, c.manners()...)...))
	}
	return scripts, nil
}

// manners are the arguments of what only some people do.
func (c *Chat) manners() []sim.Arg {
	list := c.shares()
	if c.Moderate {
		list = append(list, sim.Arg{Name: "moderates", Value: "yes"})
	}
	if c.Canaries {
		list = append(list, sim.Arg{Name: "canaries", Value: "yes"})
	}
	return list
}

// shares are the arguments of deeds of which people do a share.
func (c *Chat) shares() (list []sim.Arg) {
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
