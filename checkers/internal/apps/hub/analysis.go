package hub

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/gpu"
)

// Analyses describes the analysis of Hub.
func Analyses() map[string]*apps.Analysis {
	return map[string]*apps.Analysis{"analyze_priorities": {
		About:    "Has workers rank the space, and orders the subjects of recent activity by their Hub score times their rank.",
		Meanings: apps.Meanings{"feed": "the feed whose events count; without it, those of the whole space"},
		Optional: apps.Fields{"feed": apps.ElementID, "rounds": apps.IntRange(1, apps.MaxAnalysisRounds)},
		Kernel:   gpu.PageRank, Ask: askPriorities,
	}}
}

func askPriorities(s *apps.Scene, f apps.Values) apps.Question {
	q, a, view := s.SharedGraph(nil, nil), activityOf(s), "view_hub"
	if f.Has("feed") {
		view = "view_feed"
		if !isVisible(s, f.Element("feed")) {
			q.NotFound = "its feed is not shown to the user"
		}
	}
	recent := first(a.selected(view, f), s.Limit(truth.HubWindow))
	score := a.scorer(recent)
	q.Weights = map[apps.ID]int64{}
	for _, e := range recent {
		q.Weights[e.subject.Element] += int64(score(e))
	}
	return q
}
