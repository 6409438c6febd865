package scenarios

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/remedy"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// maxDenialTexts limits the distinct denials that are kept for one kind of client, since their texts may have ids.
const maxDenialTexts = 256

// denialMonitor counts why the requests of workloads are denied, which explains one that never did its work. It has no verdict
// of its own.
type denialMonitor struct {
	scripts []sim.Script
	byKind  map[string]map[string]int // by the kind of script, and then by the body of the reply
}

func newDenialMonitor(scripts []sim.Script) *denialMonitor {
	return &denialMonitor{scripts: scripts, byKind: map[string]map[string]int{}}
}

func (*denialMonitor) Name() string                   { return "(denials)" }
func (*denialMonitor) Wants() sim.Kinds               { return sim.OnReply }
func (*denialMonitor) Sample(time.Duration, sim.View) {}
func (m *denialMonitor) Verdict(sim.End) sim.Verdict {
	return sim.Verdict{Checker: m.Name(), Checked: 1}
}

func (m *denialMonitor) Observe(e *sim.Event) {
	r := e.Effect.(*step.Reply)
	client := r.Request >> 32 // counted from 1
	if r.Status != step.Denied || client == 0 || client > uint64(len(m.scripts)) {
		return
	}
	kind := m.scripts[client-1].Kind
	if m.byKind[kind] == nil {
		m.byKind[kind] = map[string]int{}
	}
	if counts := m.byKind[kind]; len(counts) < maxDenialTexts || counts[string(r.Body)] > 0 {
		counts[string(r.Body)]++
	}
}

// mostFrequentDenial returns the denial that the clients of a kind of workload got most often. Its count is 0 if they got none.
// Some workloads use the clients of another kind, so it takes all that are not plainly another workload's.
func (b *builder) mostFrequentDenial(workload string) remedy.Denial {
	counts := map[remedy.Denial]int{}
	for kind, bodies := range b.denials {
		isOfAnother := func(w Work) bool { return w.Kind() == kind && kind != workload }
		if script.Owns(kind) || slices.ContainsFunc(b.scenario.Work, isOfAnother) {
			continue
		}
		for body, n := range bodies {
			var d step.Denial
			if cbor.Unmarshal([]byte(body), &d) == nil {
				counts[remedy.Denial{Code: string(d.Code), Why: d.Why}] += n
			}
		}
	}
	if len(counts) == 0 {
		return remedy.Denial{}
	}
	most := slices.MinFunc(slices.Collect(maps.Keys(counts)), func(x, y remedy.Denial) int {
		return cmp.Or(counts[y]-counts[x], cmp.Compare(x.Code, y.Code), cmp.Compare(x.Why, y.Why))
	})
	most.Count = counts[most]
	return most
}
