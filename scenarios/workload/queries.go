package workload

import (
	"cmp"
	"fmt"
	"math/rand/v2"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Queries is people who look for what others write: by words, by properties, along relations, around what they found before, and who
// have it counted (VM-9, NODE-3). Now and then they write what is no query.
type Queries struct {
	Groups     []string `yaml:"groups"`
	Authors    int      `yaml:"authors,omitempty"` // at most so many of them; 0 is all
	Operations int      `yaml:"operations"`        // how many queries in all
}

func (*Queries) Kind() string { return "queries" }

func (q *Queries) Deeds() (int, error) {
	return q.Operations, cmp.Or(within("authors", q.Authors, maxPeople), within("operations", q.Operations, MaxDeeds))
}

// Claims implements Claimer. Few queries may, by chance, find nothing to look around.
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
	seats = some(seats, q.Authors, r)
	times, err := env.deeds(seats, q.Operations, r)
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

// seeker is a person who looks for things.
type seeker struct {
	user
	found [][]byte        // last
	words map[uint64]bool // requests for what has some words
}

func newSeeker(a args) (sim.Person, error) {
	u, err := newUser(a)
	return &seeker{user: u, words: map[uint64]bool{}}, err
}

func (p *seeker) Wake(_ step.Now, h *sim.Hands) {
	for range p.wake(h) {
		p.seek(h)
	}
}

func (p *seeker) See(_ step.Now, r *step.Reply, h *sim.Hands) {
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

// seek asks one query.
func (p *seeker) seek(h *sim.Hands) {
	r := h.Rand()
	word := func() string { return vocabulary()[r.IntN(len(vocabulary()))] }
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
		slips := []string{``, `Message[`, `Message[text@"?"]`, `note ->`, `note ->follows:0 *`, `note | votes`, `note | first`, `#12f`, `note[votes>]`, `note[title~7]`, `note "title"`}
		ask(`%s`, slips[r.IntN(len(slips))])
		h.Count(Senseless, 1)
	}
}
