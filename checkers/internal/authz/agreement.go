package authz

import (
	"bytes"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Agreement checks that honest hosts reach the same decision on an operation, whichever decision is right: none admits
// what another refused, and hosts with equal sets invalidate the same operations (I13). It knows no rule, so it still
// fires where Policy shares a mistake with the node. It compares hosts of one release; the compatibility checker compares
// releases.
type Agreement struct {
	report.Builder
	History     *model.History
	props       agreementProperties
	refused     map[decode.Key][]releaseRefusal // by operation id, so only for bytes that have one; the first of each release
	misdirected map[decode.Key]bool             // operations with a refusal that may concern only the frame

	compared, mostInvalidated int
}

// releaseRefusal is a refusal by a host that ran the named release.
type releaseRefusal struct {
	refusal
	release string
}

// releaseSet is a set of operations as the hosts of one release have it.
type releaseSet struct {
	set     *model.OpSet
	release string
}

// NewAgreement returns the agreement checker.
func NewAgreement(h *model.History) *Agreement {
	a := &Agreement{
		Builder: report.Builder{CheckerName: "agreement"}, History: h,
		refused: map[decode.Key][]releaseRefusal{}, misdirected: map[decode.Key]bool{},
	}
	a.props = report.Declare(&a.Builder, declareAgreementProperties)
	return a
}

// Wants implements sim.Checker.
func (a *Agreement) Wants() sim.Kinds { return a.History.WantedEvents() }

// Observe implements sim.Checker.
func (a *Agreement) Observe(e *sim.Event) {
	a.History.Record(e)
	n, ok := e.Effect.(*step.Note)
	if !ok || n.Kind != step.NoteRefused || n.Op == (decode.Key{}) || !a.History.Truth.Host(e.Host).Honest {
		return
	}
	if a.History.Misdirected(n) {
		a.misdirected[n.Op] = true
		return
	}
	release := a.releaseOf(e.Host)
	if !slices.ContainsFunc(a.refused[n.Op], func(r releaseRefusal) bool { return r.release == release }) {
		first := refusal{host: e.Host, at: e.Key.At, reason: n.Text, event: e.ID()}
		a.refused[n.Op] = append(a.refused[n.Op], releaseRefusal{first, release})
	}
}

func (a *Agreement) releaseOf(h sim.HostID) string {
	return truth.ReleaseIn(a.History.Truth.Host(h), a.History.Lives[h]).Name
}

// Sample implements sim.Checker.
func (a *Agreement) Sample(at time.Duration, v sim.View) {
	a.compareInvalidated(a.History.TakeSnapshot(at, v, false), v)
}

// compareInvalidated compares each replica's invalidated operations with those of the first replica with the same set.
func (a *Agreement) compareInvalidated(s *model.Snapshot, v sim.View) {
	type answer struct {
		host        sim.HostID
		invalidated []byte
	}
	firsts := map[releaseSet]answer{}
	for _, k := range s.Replicas {
		if k.Set == nil {
			a.props.sameInvalidation.Skip(skipUnreadable)
			continue
		}
		invalidated, _ := model.InspectSpace(v, k.Host, step.InspectVoid, k.Space.ID)
		a.Checked++
		a.mostInvalidated = max(a.mostInvalidated, len(invalidated)/32)
		set := releaseSet{k.Set, a.releaseOf(k.Host)}
		first, seen := firsts[set]
		if !seen {
			firsts[set] = answer{k.Host, invalidated}
			continue
		}
		a.compared++
		a.props.sameInvalidation.Check()
		if !bytes.Equal(invalidated, first.invalidated) {
			id := firstInOnlyOne(invalidated, first.invalidated)
			a.props.sameInvalidation.Fail(report.At(s.At, first.host, k.Host).Space(k.Space.ID).Ops(id),
				"host %d and host %d had the same %d operations of space %s but invalidated different ones, such as %s",
				first.host, k.Host, k.Set.Size(), decode.ShortID(k.Space.ID), decode.ShortID(id))
		}
	}
}

// compareAdmitted checks that no replica of the final snapshot has an operation that an honest host refused.
func (a *Agreement) compareAdmitted(last *model.Snapshot) {
	refused, seen := decode.SortedKeys(a.refused), map[releaseSet]bool{}
	a.props.sameAdmission.CheckN(len(refused))
	a.props.sameAdmission.SkipN(skipMisdirected, countAbsent(a.misdirected, a.refused))
	for _, k := range last.Replicas {
		set := releaseSet{k.Set, a.releaseOf(k.Host)}
		if k.Set == nil || seen[set] {
			continue
		}
		seen[set] = true
		for _, id := range refused {
			i := slices.IndexFunc(a.refused[id], func(r releaseRefusal) bool { return r.release == set.release })
			if i >= 0 && k.Set.Has(id) {
				r := a.refused[id][i]
				a.props.sameAdmission.Fail(report.At(r.at, r.host, k.Host).Event(r.event).Ops(id),
					"host %d refused operation %s (reason: %s), but host %d admitted it",
					r.host, decode.ShortID(id), r.reason, k.Host)
			}
		}
	}
}

// Verdict implements sim.Checker.
func (a *Agreement) Verdict(end sim.End) sim.Verdict {
	last := a.History.TakeSnapshot(end.At, end.View, true)
	a.compareInvalidated(last, end.View)
	a.compareAdmitted(last)
	a.Metric("pairs of equal sets", float64(a.compared), "")
	a.Metric("operations refused", float64(len(a.refused)), "")
	return a.Build(end, report.Counts(a.compared, "replica pairs compared",
		a.mostInvalidated, "invalidated operations at most", len(a.refused), "refused operations that no node admitted"))
}

// firstInOnlyOne returns an id that one of two ascending lists has and the other lacks, or zero.
func firstInOnlyOne(a, b []byte) decode.Key {
	inA, inB := model.OpSet{IDs: a}, model.OpSet{IDs: b}
	for raw := range slices.Chunk(slices.Concat(a, b), len(decode.Key{})) {
		if id := decode.ToKey(raw); inA.Has(id) != inB.Has(id) {
			return id
		}
	}
	return decode.Key{}
}
