package intent

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps/all"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestOnlyTheReferenceInvalidatesEdits shows a character that nobody typed, at a host that calls an operation invalidated.
func TestOnlyTheReferenceInvalidatesEdits(t *testing.T) {
	const host sim.HostID = 3
	for _, c := range []struct {
		name       string
		hasFork    bool
		violations int
	}{
		{"the node only claims it", false, 1},
		{"a fork invalidates operations", true, 0},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := checktest.New(t, func(ground *truth.Truth) []sim.Checker { return []sim.Checker{New(all.NewHistory(ground))} }, nil)
			creation := s.Say(host, "create_document", "send_message", nil, []any{0, "Message"})
			document, block := append(creation.ID[:], 0), append(creation.ID[:], 1)
			blocks := []apps.Object{{"block": block, "parent": document, "type": "paragraph", "text": "x"}}
			s.Reply(host, s.Ask(host, apps.Object{"do": "view_document", "document": document}), step.Shown, apps.Object{"exists": true, "blocks": blocks})
			if c.hasFork {
				s.Fork()
			}
			s.Peers[host-1].Twist[step.InspectVoid] = func([]byte) []byte { return creation.ID[:] }
			verdict := s.Finish()["intent"]
			if got := len(verdict.Violations); got != c.violations {
				t.Errorf("want %d violations, got %d: %+v", c.violations, got, verdict.Violations)
			}
		})
	}
}
