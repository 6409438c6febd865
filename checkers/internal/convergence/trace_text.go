package convergence

import (
	"crypto/sha256"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// checkTraceTexts compares the state of honest hosts with the final text of each editing trace that clients replayed.
// If the clients did not finish a trace, the run is inconclusive.
func (c *Checker) checkTraceTexts(s *model.Snapshot, end sim.End) {
	p := c.props.traceText
	for i := range c.History.Truth.Texts {
		t := &c.History.Truth.Texts[i]
		decoded := map[[32]byte]string{} // by the hash of the state
		for _, k := range s.Replicas {
			if k.Set == nil || k.Space.ID != t.Space {
				continue
			}
			edits := 0
			for _, o := range k.Set.Ops {
				if o.Kind == "text.edit" {
					edits++
				}
			}
			lacksEdits := edits < t.Edits
			if lacksEdits && c.History.Truth.InCore(k.Host) {
				p.Skip("trace not finished")
				if c.Inconclusive == "" {
					c.Inconclusive = report.Counts(edits, "edits of a text", t.Edits, "recorded") +
						": its writers had not finished when the quiescent period began"
				}
				continue
			}
			state, ok := model.InspectSpace(end.View, k.Host, step.InspectState, k.Space.ID)
			if !ok {
				p.Skip(skipNoAnswer)
				continue
			}
			if !t.Known {
				p.Skip("final text not known")
				continue
			}
			hash := sha256.Sum256(state)
			text, cached := decoded[hash]
			if !cached {
				text = c.textInState(state, t)
				decoded[hash] = text
			}
			c.Checked++
			if text == t.Want {
				p.Check()
				continue
			}
			want, got := []rune(t.Want), []rune(text)
			p.FailUnless(c.excuses.outsideCore.If(lacksEdits), report.At(s.At, k.Host).Want("%d characters", len(want)).Got("%d", len(got)),
				"host %d had a text that differs from the trace's from character %d on", k.Host, commonPrefix(want, got))
		}
	}
}

// textInState extracts a trace's text from a canonical state.
func (c *Checker) textInState(state []byte, t *truth.Text) string {
	var elements []stateElement[any]
	if err := c.History.CBOR.Unmarshal(state, &elements); err != nil {
		return ""
	}
	for _, e := range elements {
		if e.Type == t.Type {
			text, _ := e.Props[t.Prop]["text"].(string)
			return text
		}
	}
	return ""
}
