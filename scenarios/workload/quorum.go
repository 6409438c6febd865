package workload

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Quorum is people who count on a few elements and read them from a quorum of beacons (REP-5). They act in flurries, at the beginning of
// each second and all on one element, so that what they do overlaps.
type Quorum struct {
	Groups     []string      `yaml:"groups"`
	Authors    int           `yaml:"authors,omitempty"` // at most so many of them; 0 is all
	Operations int           `yaml:"operations"`
	Reads      float64       `yaml:"reads"`           // share of these
	Begin      time.Duration `yaml:"begin,omitempty"` // 0 is when all work does
	End        time.Duration `yaml:"end,omitempty"`   // 0 is the whole run
}

const (
	tallies = 8 // elements, which take turns
	flurry  = 400 * time.Millisecond
)

// Counts of the ledger.
const (
	QuorumReads  = "quorum reads answered"
	UnknownReads = "quorum reads unknown"
)

func (*Quorum) Kind() string { return "quorum" }

func (*Quorum) needsPlaintext() {}

func (q *Quorum) Deeds() (int, error) {
	return q.Operations, cmp.Or(within("authors", q.Authors, maxPeople), within("operations", q.Operations, MaxDeeds))
}

// Claims implements Claimer: where no space has beacons every read is denied, and no checker of reads sits.
func (q *Quorum) Claims() []string {
	if q.Reads == 0 {
		return nil
	}
	return []string{QuorumReads}
}

func (q *Quorum) Scripts(env *Env, r *rand.Rand) ([]sim.Script, error) {
	seats, err := env.group("groups", q.Groups...)
	begin, part := cmp.Or(q.Begin, start), *env
	part.Duration = min(cmp.Or(q.End, env.Duration), env.Duration) - begin + start
	switch {
	case err != nil:
		return nil, err
	case !(q.Reads >= 0 && q.Reads <= 1):
		return nil, fmt.Errorf("reads: %v is not a share", q.Reads)
	case begin < 0 || part.Duration <= start:
		return nil, fmt.Errorf("begin: %v is not between 0 and the end", begin)
	}
	seats = some(seats, q.Authors, r)
	times, err := part.deeds(seats, q.Operations, r)
	var scripts []sim.Script
	for i, own := range times {
		for k := range own {
			at := own[k] - start + begin
			own[k] = at.Truncate(time.Second) + at%time.Second*flurry/time.Second
		}
		if s := seats[i]; len(own) > 0 {
			scripts = append(scripts, script(s, "quorum", s.Spaces[r.IntN(len(s.Spaces))], sim.Arg{Name: "times", Value: writeTimes(own)}, sim.Arg{Name: "reads", Value: fmt.Sprint(q.Reads)}))
		}
	}
	return scripts, err
}

// teller looks for the elements at her own host, and then counts or reads.
type teller struct {
	user
	reads float64
}

func newTeller(a args) (sim.Person, error) {
	u, err := newUser(a)
	reads, wrong := a.share("reads")
	return &teller{u, reads}, cmp.Or(err, wrong)
}

func (p *teller) Wake(_ step.Now, h *sim.Hands) {
	for range p.wake(h) {
		p.ask(h, "find", map[string]any{"type": "tally"})
	}
}

func (p *teller) See(_ step.Now, r *step.Reply, h *sim.Hands) {
	var v struct {
		Elements [][]byte `cbor:"elements"`
		Unknown  bool     `cbor:"unknown"`
	}
	switch do := p.answered(r); {
	case r.Status != step.Shown || cbor.Unmarshal(r.Body, &v) != nil:
	case v.Unknown:
		h.Count(UnknownReads, 1)
	case do == "view_quorum":
		h.Count(QuorumReads, 1)
	case do == "find":
		p.act(h, v.Elements[:min(len(v.Elements), tallies)])
	}
}

func (p *teller) act(h *sim.Hands, known [][]byte) {
	reads, turn := h.Rand().Float64() < p.reads, int(h.Time()/time.Second)
	switch {
	case !reads && len(known) < tallies:
		p.ask(h, "graph_create", map[string]any{"type": "tally"})
	case !reads:
		p.ask(h, "graph_count", map[string]any{"element": known[turn%tallies], "prop": "votes", "delta": 1})
	case len(known) > 0:
		p.ask(h, "view_quorum", map[string]any{"element": known[turn%len(known)]})
	}
}
