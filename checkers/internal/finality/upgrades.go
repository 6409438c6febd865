package finality

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// checkOneUpgradeLasts checks that of concurrent upgrades with the same voters, these certify a successor of only one.
func (c *Checker) checkOneUpgradeLasts(s *model.Space) {
	first := map[decode.Key]*model.Checkpoint{} // by election
	for _, x := range s.Checkpoints {
		if x.Term != 0 || x.Parent == nil || !x.Parent.IsUpgrade() {
			continue
		}
		election := x.Parent.ElectionIn(s.ID)
		if first[election] == nil {
			first[election] = x
		}
		if first[election].Parent == x.Parent {
			c.props.oneChain.Check()
		} else {
			c.props.oneChain.FailUnless(c.splitExcuse(x), about(s, x), "the voters certified both %s and %s, after concurrent upgrades",
				decode.ShortID(first[election].ID), decode.ShortID(x.ID))
		}
	}
}

// shownCharter is a reply to view_charter.
type shownCharter struct {
	request     *model.Request
	applied     model.Applied
	Version     int   `cbor:"version"`
	Founded     int   `cbor:"founded"`
	RetentionMS int64 `cbor:"retention_ms"`
}

func (c *Checker) recordCharter(e *sim.Event, r *model.Request, body []byte) {
	view := shownCharter{request: r, applied: c.History.AppliedBy(e.Host, r.Space)}
	_ = c.History.CBOR.Unmarshal(body, &view) // a malformed one shows no version
	c.charters = append(c.charters, view)
}

// checkCharterViews compares the replies to view_charter with the operations that their hosts had.
func (c *Checker) checkCharterViews() {
	p := c.props.truthfulView
	for _, view := range c.charters {
		r, set := view.request, view.applied.OpSet()
		if set == nil {
			p.Skip("its host's operations are not known")
			continue
		}
		want := []int64{int64(set.CharterVersion()), int64(set.Space.FoundedVersion()), 0}
		if set.HasTrash() {
			want[2] = set.Retention().Milliseconds()
		}
		got := []int64{int64(view.Version), int64(view.Founded), view.RetentionMS}
		p.Check()
		if !slices.Equal(want, got) {
			p.Fail(report.At(r.RepliedAt, r.Host).Event(r.Event).Request(r.ID).Want("%v", want).Got("%v", got),
				"host %d showed a wrong version, founding version or retention of the charter", r.Host)
		}
	}
}
