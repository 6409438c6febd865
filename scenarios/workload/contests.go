package workload

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Contests has three users and a rival write to one value of each CRDT at once, and then revokes the rival. The rival's write is
// the last, the first, or a predecessor of the others. It is invalidated if the rival is cut off from the revoker and any beacons.
type Contests struct {
	Groups []string      `yaml:"groups"`       // groups whose first three hosts write
	Of     []string      `yaml:"of"`           // groups whose last host is the rival
	By     []string      `yaml:"by"`           // groups of owners; the first host creates the values, and revokes
	At     time.Duration `yaml:"at,omitempty"` // when the contests begin, which take 3 s; the default is 3 s before the end

	Zeros explicit.Zeros `yaml:"-"` // the keys that the user set to 0
}

// ContestsLength is the time from the first write of the contests until after the revocation.
const ContestsLength = 3 * time.Second

const (
	contestants     = 3 // apart from the rival
	earliestContest = 2 * time.Second
	predecessorLead = time.Second            // time for a predecessor to reach the others
	contestInterval = 150 * time.Millisecond // between the contests of two values
	contestSpreadMS = 4                      // less than a commit and a delivery take, so that the writes are concurrent
)

func (*Contests) Kind() string { return "contests" }

func (*Contests) abilities(args) Abilities { return BasicRequests }

func (*Contests) Deeds() (int, error) { return (contestants + 1) * len(contestedValues()), nil }

// Generate implements needs.Generator.
func (c *Contests) Generate(r *needs.Run) {
	r.Last(12 * time.Second)
	c.Groups = members()
	c.By = []string{needs.Owners}
	c.Of = r.Add(needs.Group{Name: "rival", Role: "member", Count: 1})
	c.At = r.Time("contests", r.Duration*3/5, r.Duration-ContestsLength-time.Second)
}

func (c *Contests) Scripts(env *Env, r *rand.Rand) ([]sim.Script, error) {
	writers, badGroups := env.group("groups", c.Groups...)
	rivals, badOf := env.group("of", c.Of...)
	owners, badBy := env.group("by", c.By...)
	if err := cmp.Or(badGroups, badOf, badBy); err != nil {
		return nil, err
	}
	begin := explicit.Or(c.Zeros, "at", c.At, env.Duration-ContestsLength)
	if begin < earliestContest || begin > env.Duration-ContestsLength {
		return nil, fmt.Errorf("at: %v: give a time from %v on, and a duration that is %v longer", begin, earliestContest, ContestsLength)
	}
	owner, rival := owners[0], rivals[len(rivals)-1]
	space := rival.Spaces[0]
	if owner.Host == rival.Host || !slices.Contains(owner.Spaces, space) {
		return nil, fmt.Errorf("by: name another host of the first space of the rival, host %d", rival.Host)
	}
	writers = others(writers, space, rival)
	if len(writers) < contestants {
		return nil, fmt.Errorf("groups: they have %d hosts in the rival's space, apart from the rival: give at least %d", len(writers), contestants)
	}

	var scripts []sim.Script
	write := func(s Seat, value string, times ...time.Duration) {
		scripts = append(scripts, script(s, c.Kind(), space, sim.Arg{Name: "value", Value: value}, sim.Arg{Name: "times", Value: writeTimes(times)}))
	}
	write(owner, contestSetup, begin/3, begin*2/3)
	at := begin + predecessorLead
	for _, value := range contestedValues() {
		for _, s := range writers[:contestants] {
			write(s, value.name, at+time.Duration(1+r.IntN(contestSpreadMS-1))*time.Millisecond)
		}
		asPredecessor, asLoser, asWinner := at-predecessorLead, at, at+contestSpreadMS*time.Millisecond
		write(rival, value.name, oneOf(r, asPredecessor, asLoser, asWinner))
		at += contestInterval
	}
	return append(scripts, roleChange(owner, space, "revoke", rival, at+contestInterval, 0)), nil
}
