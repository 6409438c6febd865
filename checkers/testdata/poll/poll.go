// Package poll is the checkers' side of the example application in node/testdata/poll. It is not in the list of
// applications. Tests add it, to show that an application needs nothing but a projection.
package poll

import (
	"maps"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

const maxOption = 100 // bytes

// App describes the application.
func App() apps.App {
	return apps.Projection{
		Name: "poll",
		Types: map[string]model.VertexRules{"Vote": {Permissions: model.Permissions{
			Create: apps.By(model.AnyWriter),
			Delete: apps.By(model.ItsCreator),
			Props:  apps.Registers(nil, model.CreatingOp, "option"),
		}}},
		Writes: map[string]apps.WriteSpec{
			"cast_vote": {
				About:    "Votes for an option.",
				Meanings: apps.Meanings{"option": "what the user votes for"},
				Required: apps.Fields{"option": apps.TextOf(1, maxOption)},
				Says:     apps.Creates("Vote", []string{"option"}),
			},
		},
		Views: map[string]apps.ViewSpec{
			"view_poll": {About: "Shows the number of `votes` for each option.", Render: viewPoll},
		},
	}.App()
}

func viewPoll(s *apps.Scene, _ apps.Values) apps.Object {
	votes := map[string]int{}
	for _, vote := range s.All("Vote") {
		votes[s.Text(vote, "option")]++
	}
	maps.DeleteFunc(votes, func(option string, _ int) bool { return option == "" || len(option) > maxOption })
	return apps.Object{"votes": votes}
}
