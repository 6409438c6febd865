package authz

import (
	"bytes"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Agreement judges that honest hosts give one verdict on an operation, whatever the right one is: none admits what another refused, and
// those with equal sets hold the same operations void (I13). It knows no rule, so that it also sees where policy shares the node's mistake.
type Agreement struct {
	report.Builder
	*model.History
	refused map[decode.Key]refusal // by id, of what opened

	compared, void int
}

func NewAgreement(b *model.History) *Agreement {
	return &Agreement{Builder: report.Builder{CheckerName: "agreement"}, History: b, refused: map[decode.Key]refusal{}}
}

// Name implements sim.Checker.
func (a *Agreement) Name() string { return a.CheckerName }

// Wants implements sim.Checker.
func (a *Agreement) Wants() sim.Kinds { return a.WantedEvents() }

// Observe implements sim.Checker.
func (a *Agreement) Observe(e *sim.Event) {
	a.Record(e)
	if n, ok := e.Effect.(*step.Note); ok && n.Kind == step.NoteRefused && n.Op != (decode.Key{}) && a.Truth.Host(e.Host).Honest && !a.Misdirected(n) {
		container.KeepEarliest(a.refused, n.Op, refusal{host: e.Host, at: e.Key.At, reason: n.Text, event: e.ID()})
	}
}

// Sample implements sim.Checker.
func (a *Agreement) Sample(at time.Duration, v sim.View) { a.compare(a.TakeSnapshot(at, v, false), v) }

func (a *Agreement) compare(s *model.Snapshot, v sim.View) {
	type word struct {
		host sim.HostID
		void []byte
	}
	said := map[*model.OpSet]word{}
	for _, k := range s.Replicas {
		if k.Set == nil {
			continue
		}
		void, _ := model.InspectSpace(v, k.Host, step.InspectVoid, k.Space.ID)
		a.Checked++
		a.void = max(a.void, len(void)/32)
		if w, met := said[k.Set]; !met {
			said[k.Set] = word{k.Host, void}
		} else if a.compared++; !bytes.Equal(void, w.void) {
			a.Fail(s.At, "", "hosts %d and %d hold the same %d operations of space %s and differ in what is void", w.host, k.Host, k.Set.Size(), decode.ShortID(k.Space.ID))
		}
	}
}

// Verdict implements sim.Checker.
func (a *Agreement) Verdict(end sim.End) sim.Verdict {
	last := a.TakeSnapshot(end.At, end.View, true)
	a.compare(last, end.View)
	refused, met := decode.SortedKeys(a.refused), map[*model.OpSet]bool{}
	for _, k := range last.Replicas {
		if k.Set == nil || met[k.Set] {
			continue
		}
		met[k.Set] = true
		for _, id := range refused {
			if r := a.refused[id]; k.Set.Has(id) {
				a.Fail(r.at, r.event, "host %d refused operation %s for %s, and host %d admitted it", r.host, decode.ShortID(id), r.reason, k.Host)
			}
		}
	}
	a.Metric("pairs of equal sets", float64(a.compared), "")
	a.Metric("operations refused", float64(len(refused)), "")
	return a.Build(end, report.Counts(a.compared, "pairs of equal sets", a.void, "operations void in one at most", len(refused), "refused and admitted by nobody"))
}
