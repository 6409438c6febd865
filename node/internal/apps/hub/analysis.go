package hub

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/analysis"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// askPriorities weighs the scores of the views' priorities with the subjects' ranks in the whole graph. Workers get no score.
func askPriorities(s *kit.Space, a kit.Args) (analysis.Question, error) {
	x := indexOf(s)
	events := windowOf(x.newestOfAll())
	if a.Has("feed") {
		chosen := feedOf(s, a.Element("feed"))
		if !chosen.shownTo(s.Me) {
			return analysis.Question{}, step.DenyNotFound.Errorf("the feed is not shown to you")
		}
		events = windowOf(x.newestRows(chosen.selection))
	}
	_, _, ages := periods(s, x.recentDigests(s), events)
	activity := map[op.Element]uint32{}
	for i, e := range events {
		activity[e.event.path[0]] += uint32(x.score(e, int(ages[i])))
	}
	return analysis.Question{Graph: s.SharedGraph(nil, nil), Kernel: analysis.Ranks, Weights: activity}, nil
}
