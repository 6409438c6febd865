package files_test

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const attached = "the attachment's content"

// fetchAttachment plays a durable attachment of host 1, and a fetch at host 2 with a last reply. Host 6 is Byzantine, and hosts 4
// and 5 have no content store. It returns the results by property.
func fetchAttachment(t *testing.T, change func(*truth.Truth), outcome map[string]any) map[string]sim.PropertyResult {
	s := checktest.New(t, checkers.All, func(ground *truth.Truth) {
		for i := range 3 {
			ground.Hosts[i].Protocol, ground.Hosts[i].Schema = 5, 5
		}
		ground.Net.Between = func(_, _ sim.HostID) time.Duration { return ground.Net.Latency }
		change(ground)
	})
	request := s.Ask(1, map[string]any{"do": "add_attachment", "data": []byte(attached)})
	added := s.Publish(1, request, s.Signers[0].Write(s.Space, "graph.edit", nil, []any{[]any{0, "Note"}}, s.Heads...))
	request = s.Ask(2, map[string]any{"do": "fetch_attachment", "attachment": append(added.ID[:], 0)})
	s.Reply(2, request, step.Shown, map[string]any{"state": "running"})
	s.Now += 10 * time.Second
	s.Reply(2, request, step.Shown, outcome)
	results := map[string]sim.PropertyResult{}
	for _, p := range s.Finish()["convergence"].Properties {
		results[p.ID] = p
	}
	return results
}

func TestHostsWithoutAStoreExcuseNoFailedFetch(t *testing.T) {
	failure := map[string]any{"state": "failed", "reason": "unavailable"}
	if got := fetchAttachment(t, func(*truth.Truth) {}, failure)["convergence/file-kept"]; got.Violated != 1 {
		t.Errorf("want a violation, got %+v", got)
	}
	updateHost5 := func(ground *truth.Truth) { ground.Hosts[4].Then = 5 }
	if got := fetchAttachment(t, updateHost5, failure)["convergence/file-kept"]; got.Checked != 0 || len(got.Skipped) != 1 {
		t.Errorf("a host that may have given a receipt: want a skip, got %+v", got)
	}
}

func TestAServedFetchIsDecidedWhoeverWasReachable(t *testing.T) {
	slowLinks := func(ground *truth.Truth) { ground.Net.Setup = time.Minute }
	results := fetchAttachment(t, slowLinks, map[string]any{"state": "done", "data": []byte(attached)})
	for _, id := range []string{"convergence/file-kept", "convergence/file-fetch-served"} {
		if got := results[id]; got.Held != 1 {
			t.Errorf("%s: want one case that held, got %+v", id, got)
		}
	}
}
