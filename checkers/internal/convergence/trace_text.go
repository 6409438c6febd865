package convergence

import (
	"crypto/sha256"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// texts holds the state of honest hosts to the texts that the persons were given. Where the persons were not through, the
// run says nothing of them, and is not green.
func (c *Checker) texts(s *model.Snapshot, end sim.End) {
	for i := range c.Truth.Texts {
		t := &c.Truth.Texts[i]
		read := map[[32]byte]string{} // by the state's hash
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
			if edits < t.Edits {
				if c.Inconclusive == "" {
					c.Inconclusive = report.Counts(edits, "edits of a text", t.Edits, "recorded") + ": its writers were not through when the calm began"
				}
				continue
			}
			state, ok := model.InspectSpace(end.View, k.Host, step.InspectState, k.Space.ID)
			if !ok || !t.Known {
				continue
			}
			hash := sha256.Sum256(state)
			got, known := read[hash]
			if !known {
				got = c.textIn(state, t)
				read[hash] = got
			}
			if c.Checked++; got != t.Want {
				c.misread(s.At, k.Host, t, got)
			}
		}
	}
}

func (c *Checker) misread(at time.Duration, h sim.HostID, t *truth.Text, got string) {
	want, n := []rune(t.Want), 0
	read := []rune(got)
	for n < len(want) && n < len(read) && want[n] == read[n] {
		n++
	}
	c.Fail(at, "", "host %d shows a text of %d characters that should have %d and read otherwise from character %d on", h, len(read), len(want), n)
}

// textIn reads the text out of a canonical state.
func (c *Checker) textIn(state []byte, t *truth.Text) string {
	var elements []struct {
		_        struct{} `cbor:",toarray"`
		ID       []byte
		Type     string
		From, To []byte
		Deleted  bool
		Props    map[string]map[string]any
		Meta     map[string]any
	}
	if err := c.CBOR.Unmarshal(state, &elements); err != nil {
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
