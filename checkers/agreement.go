package checkers

import (
	"bytes"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// agreement judges that honest hosts give one verdict on an operation, whatever the right one is: none admits what another refused, and
// those with equal sets hold the same operations void (I13). It knows no rule, so that it also sees where policy shares the node's mistake.
type agreement struct {
	tally
	*book
	refused map[key]refusal // by id, of what opened

	compared, void int
}

func newAgreement(b *book) *agreement {
	return &agreement{tally: tally{name: "agreement"}, book: b, refused: map[key]refusal{}}
}

// Name implements sim.Checker.
func (a *agreement) Name() string { return a.name }

// Wants implements sim.Checker.
func (a *agreement) Wants() sim.Kinds { return a.wants() }

// Observe implements sim.Checker.
func (a *agreement) Observe(e *sim.Event) {
	a.observe(e)
	if n, ok := e.Effect.(*step.Note); ok && n.Kind == step.NoteRefused && n.Op != (key{}) && a.truth.host(e.Host).Honest && !a.misdirected(n) {
		first(a.refused, n.Op, refusal{host: e.Host, at: e.Key.At, reason: n.Text, event: e.ID()})
	}
}

// misdirected tells whether a refusal may be of the frame, and not of the operation: a liar brought it in the name of another space.
func (b *book) misdirected(n *step.Note) bool {
	return n.Text == step.RefuseSpace && n.Peer != 0 && !b.truth.host(sim.HostOf(n.Peer)).Honest
}

// Sample implements sim.Checker.
func (a *agreement) Sample(at time.Duration, v sim.View) { a.compare(a.look(at, v, false), v) }

func (a *agreement) compare(s *snapshot, v sim.View) {
	type word struct {
		host sim.HostID
		void []byte
	}
	said := map[*set]word{}
	for _, k := range s.hold {
		if k.set == nil {
			continue
		}
		void, _ := answer(v, k.host, step.InspectVoid, k.space.id)
		a.checked++
		a.void = max(a.void, len(void)/32)
		if w, met := said[k.set]; !met {
			said[k.set] = word{k.host, void}
		} else if a.compared++; !bytes.Equal(void, w.void) {
			a.fail(s.at, "", "hosts %d and %d hold the same %d operations of space %s and differ in what is void", w.host, k.host, k.set.size(), short(k.space.id))
		}
	}
}

// Verdict implements sim.Checker.
func (a *agreement) Verdict(end sim.End) sim.Verdict {
	last := a.look(end.At, end.View, true)
	a.compare(last, end.View)
	refused, met := sortedKeys(a.refused), map[*set]bool{}
	for _, k := range last.hold {
		if k.set == nil || met[k.set] {
			continue
		}
		met[k.set] = true
		for _, id := range refused {
			if r := a.refused[id]; k.set.has(id) {
				a.fail(r.at, r.event, "host %d refused operation %s for %s, and host %d admitted it", r.host, short(id), r.reason, k.host)
			}
		}
	}
	a.metric("pairs of equal sets", float64(a.compared), "")
	a.metric("operations refused", float64(len(refused)), "")
	return a.verdict(end, counts(a.compared, "pairs of equal sets", a.void, "operations void in one at most", len(refused), "refused and admitted by nobody"))
}
