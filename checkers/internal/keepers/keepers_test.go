package keepers

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/optest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// recorder is a checker that only keeps a history.
type recorder struct{ history *model.History }

func (recorder) Name() string                   { return "recorder" }
func (r recorder) Wants() sim.Kinds             { return r.history.WantedEvents() }
func (r recorder) Observe(e *sim.Event)         { r.history.Record(e) }
func (recorder) Sample(time.Duration, sim.View) {}
func (recorder) Verdict(sim.End) sim.Verdict    { return sim.Verdict{} }

// upload is a run in which host 1 has made a write with content.
type upload struct {
	*checktest.Fixture
	op      *optest.Op
	request *model.Request
}

func TestMayWait(t *testing.T) {
	const end = time.Hour
	everywhere := func(kind string, until time.Duration) func(upload) {
		return func(s upload) {
			s.Truth.Faults = []sim.Window{{Kind: kind, End: until}}
			s.Truth.Reach = []truth.Cut{{Parts: func(sim.HostID, sim.HostID) bool { return true }}}
		}
	}
	for name, c := range map[string]struct {
		play func(upload)
		want bool
	}{
		"it never becomes durable": {func(upload) {}, false},
		"it is durable soon":       {func(s upload) { s.request.DurableAt = s.Now + time.Second }, true},
		"it is durable late":       {func(s upload) { s.request.DurableAt = end / 2 }, false},
		"a large file takes long":  {func(s upload) { s.request.DurableAt, s.request.ContentBytes = end/2, 1<<30 }, true},
		"it has no content":        {func(s upload) { s.request.DurableAt, s.request.ContentBytes = s.Now+time.Second, 0 }, false},
		"a fault has long ended":   {everywhere("partition", time.Minute), false},
		"a fault has just ended":   {everywhere("partition", end-time.Second), true},
		"the disks stay full":      {everywhere("full-disk", end), true},
		"no peer has a content store": {func(s upload) {
			for i := 1; i < len(s.Truth.Hosts); i++ {
				s.Truth.Hosts[i].Protocol = 4
			}
		}, true},
		"it is deleted": {func(s upload) {
			s.Say(2, "graph_delete", "graph_delete", nil, []any{model.DeleteElement, append(s.op.ID[:], 0)})
		}, true},
	} {
		var history *model.History
		build := func(ground *truth.Truth) []sim.Checker {
			history = model.NewHistory(ground, model.Vocabulary{})
			return []sim.Checker{recorder{history}}
		}
		s := upload{Fixture: checktest.New(t, build, func(ground *truth.Truth) {
			for i := range ground.Hosts {
				ground.Hosts[i].Protocol = 6
			}
		})}
		s.op = s.Channel(1)
		s.request = history.RequestOf(history.Ops[s.op.ID])
		s.request.ContentBytes, s.request.DurableAt = 1000, 0
		c.play(s)
		history.TakeSnapshot(end, s, true)
		if got := MayWait(history, s.request, sim.End{At: end, View: s}); got != c.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}
