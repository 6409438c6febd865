package workload

import (
	"cmp"
	"fmt"
	"math/rand/v2"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Queries has clients search what others write: by words, by properties, along relations, around earlier results, and with
// aggregates (VM-9, NODE-3). Some of the queries are malformed.
type Queries struct {
	Groups     []string `yaml:"groups"`            // groups whose hosts have a client
	Authors    int      `yaml:"authors,omitempty"` // maximum number of clients; 0 means all
	Operations int      `yaml:"operations"`        // total number of queries

	Zeros explicit.Zeros `yaml:"-"` // the keys that the user set to 0
}

func (*Queries) Kind() string { return "queries" }

func (*Queries) abilities(args) Abilities { return BasicRequests }

func (q *Queries) Deeds() (int, error) {
	return q.Operations, cmp.Or(checkRange("authors", q.Authors, maxClients), checkRange("operations", q.Operations, MaxDeeds))
}

// Claims implements Claimer. A short workload may find nothing to search around by chance, so it claims nothing.
func (q *Queries) Claims() []string {
	if q.Operations >= 100 {
		return []string{WordsFound, LookedAround, Senseless}
	}
	return nil
}

func (q *Queries) Scripts(env *Env, r *rand.Rand) ([]sim.Script, error) {
	seats, err := env.group("groups", q.Groups...)
	if err != nil {
		return nil, err
	}
	seats = sampleHosts(seats, q.Authors, r)
	times, err := env.sampleTimes(seats, q.Operations, r)
	if err != nil {
		return nil, err
	}
	var scripts []sim.Script
	for i, s := range seats {
		if len(times[i]) > 0 {
			scripts = append(scripts, script(s, "queries", s.Spaces[r.IntN(len(s.Spaces))], sim.Arg{Name: "times", Value: writeTimes(times[i])}))
		}
	}
	return scripts, nil
}

// queryClient sends random queries.
type queryClient struct {
	user
	found [][]byte        // the last non-empty result
	words map[uint64]bool // the requests that are full-text queries
}

func newQueryClient(a args) (sim.Person, error) {
	u, err := newUser(a)
	return &queryClient{user: u, words: map[uint64]bool{}}, err
}

func (p *queryClient) Wake(_ step.Now, h *sim.Hands) {
	for range p.wake(h) {
		p.query(h)
	}
}

func (p *queryClient) See(_ step.Now, r *step.Reply, h *sim.Hands) {
	var v struct {
		Elements [][]byte `cbor:"elements"`
	}
	if p.answered(r) != "query" || r.Status != step.Shown || cbor.Unmarshal(r.Body, &v) != nil || len(v.Elements) == 0 {
		return
	}
	p.found = v.Elements
	if p.words[r.Request] {
		h.Count(WordsFound, 1)
	}
}

// query sends one random query.
func (p *queryClient) query(h *sim.Hands) {
	r := h.Rand()
	word := func() string { return spelledBy(h.Host(), randomWord(r)) }
	ask := func(format string, args ...any) uint64 {
		id, _ := p.ask(h, "query", map[string]any{"query": fmt.Sprintf(format, args...)})
		return id
	}
	switch n := r.IntN(20); {
	case n < 5:
		p.words[ask(`*[*@"%s"]`, word())] = true
	case n < 7:
		p.words[ask(`Message[text@"%s %s"] | first %d`, word(), word(), 1+r.IntN(3))] = true
	case n < 8:
		p.words[ask(`note[title@"%s"] ->*:2 note[body@"%s"]`, word(), word())] = true
	case n < 12 && len(p.found) > 0:
		ask(`#%x <->*:%d *`, p.found[r.IntN(len(p.found))], 1+r.IntN(3))
		h.Count(LookedAround, 1)
	case n < 13:
		ask(`*[votes=%d]`, r.IntN(5)-1)
	case n < 14:
		ask(`note[votes%s%d]`, []string{"<", "<=", ">", ">=", "=", "!="}[r.IntN(6)], r.IntN(9)-4)
	case n < 16:
		ask(`note | %s votes`, []string{"sum", "mean", "min", "max"}[r.IntN(4)])
	case n < 17:
		ask(`Channel <-in_channel Message[text~"%s"] | count`, word())
	case n < 18:
		ask(`note[tags="%s"] <-%s *[title, colour!="%s"]`, word(), relations()[r.IntN(len(relations()))], word())
	default:
		malformed := []string{``, `Message[`, `Message[text@"?"]`, `note ->`, `note ->follows:0 *`, `note | votes`, `note | first`, `#12f`, `note[votes>]`, `note[title~7]`, `note "title"`}
		ask(`%s`, malformed[r.IntN(len(malformed))])
		h.Count(Senseless, 1)
	}
}
