package workload

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Quorum has clients increment a few counters and read them from a quorum of beacons (REP-5). They act in bursts at the
// start of each second, all on the same element, so that their operations overlap.
type Quorum struct {
	Groups     []string      `yaml:"groups"`            // groups whose hosts have a client
	Authors    int           `yaml:"authors,omitempty"` // maximum number of clients; 0 means all
	Operations int           `yaml:"operations"`        // total number of reads and writes
	Reads      float64       `yaml:"reads"`             // fraction of operations that are reads
	Begin      time.Duration `yaml:"begin,omitempty"`   // earliest time of an operation; 0 means when other workloads begin
	End        time.Duration `yaml:"end,omitempty"`     // latest time of an operation; 0 means the scenario's duration

	Zeros explicit.Zeros `yaml:"-"` // the keys that the user set to 0
}

const (
	counters    = 8 // elements, used in turn
	burstLength = 400 * time.Millisecond
)

// Ledger counts.
const (
	QuorumReads  = "quorum reads answered"
	UnknownReads = "quorum reads unknown"
)

func (*Quorum) Kind() string { return "quorum" }

func (*Quorum) abilities(args) Abilities { return BasicRequests }

func (*Quorum) needsPlaintext() {}

func (q *Quorum) Deeds() (int, error) {
	return q.Operations, cmp.Or(checkRange("authors", q.Authors, maxClients), checkRange("operations", q.Operations, MaxDeeds))
}

// Claims implements Claimer. Without it a scenario with no beacons would pass: every read is denied, and no checker of
// reads is active.
func (q *Quorum) Claims() []string {
	if q.Reads == 0 {
		return nil
	}
	return []string{QuorumReads}
}

func (q *Quorum) Scripts(env *Env, r *rand.Rand) ([]sim.Script, error) {
	seats, err := env.group("groups", q.Groups...)
	begin, part := cmp.Or(q.Begin, firstOpTime), *env
	part.Duration = min(cmp.Or(q.End, env.Duration), env.Duration) - begin + firstOpTime
	switch {
	case err != nil:
		return nil, err
	case !(q.Reads >= 0 && q.Reads <= 1):
		return nil, fmt.Errorf("reads: %v is not a fraction in 0..1", q.Reads)
	case begin < 0 || part.Duration <= firstOpTime:
		return nil, fmt.Errorf("begin: %v is not between 0 and the end", begin)
	}
	seats = sampleHosts(seats, q.Authors, r)
	times, err := part.sampleTimes(seats, q.Operations, r)
	var scripts []sim.Script
	for i, own := range times {
		for k := range own {
			at := own[k] - firstOpTime + begin
			own[k] = at.Truncate(time.Second) + at%time.Second*burstLength/time.Second
		}
		if s := seats[i]; len(own) > 0 {
			scripts = append(scripts, script(s, "quorum", s.Spaces[r.IntN(len(s.Spaces))], sim.Arg{Name: "times", Value: writeTimes(own)}, sim.Arg{Name: "reads", Value: fmt.Sprint(q.Reads)}))
		}
	}
	return scripts, err
}

// quorumClient finds the counters on its own node, and then increments or reads one.
type quorumClient struct {
	user
	reads float64
}

func newQuorumClient(a args) (sim.Person, error) {
	u, err := newUser(a)
	reads, argErr := a.share("reads")
	return &quorumClient{u, reads}, cmp.Or(err, argErr)
}

func (p *quorumClient) Wake(_ step.Now, h *sim.Hands) {
	for range p.wake(h) {
		p.ask(h, "find", map[string]any{"type": "tally"})
	}
}

func (p *quorumClient) See(_ step.Now, r *step.Reply, h *sim.Hands) {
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
		p.act(h, v.Elements[:min(len(v.Elements), counters)])
	}
}

func (p *quorumClient) act(h *sim.Hands, known [][]byte) {
	reads, turn := h.Rand().Float64() < p.reads, int(h.Time()/time.Second)
	switch {
	case !reads && len(known) < counters:
		p.ask(h, "graph_create", map[string]any{"type": "tally"})
	case !reads:
		p.ask(h, "graph_count", map[string]any{"element": known[turn%counters], "prop": "votes", "delta": 1})
	case len(known) > 0:
		p.ask(h, "view_quorum", map[string]any{"element": known[turn%len(known)]})
	}
}
