// Package poll is an example application: the members of a space vote for options, and whoever has a role can count the
// votes. It is not part of the node. Tests add it, to show that an application needs nothing but the kit.
package poll

import "github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"

const (
	voteType  = "Vote"
	maxOption = 100 // bytes
)

// App declares the application. Nobody can change a vote, and only the voter can withdraw it.
func App() kit.App {
	return kit.App{
		Name: "poll",
		Types: []kit.Type{{
			Name: voteType, Create: kit.Anyone(), Delete: kit.Creator(),
			Registers: kit.Registers(kit.AtCreation(), "option"),
		}},
		Writes: map[string]kit.Write{
			"cast_vote": {Fields: kit.Fields{"option": kit.Text(1, maxOption)}, Draft: castVote},
		},
		Views: map[string]kit.View{"view_poll": {Render: viewPoll}},
	}
}

func castVote(_ *kit.Space, a kit.Args, d *kit.Draft) error {
	d.SetGiven(d.Create(voteType), a, "option")
	return nil
}

// viewPoll shows {votes: {option: count}}. The rules leave the value to the voter, so it skips malformed votes.
func viewPoll(s *kit.Space, _ kit.Args) kit.Object {
	votes := map[string]int{}
	for _, vote := range s.All(voteType) {
		option := s.Text(vote, "option")
		if option != "" && len(option) <= maxOption {
			votes[option]++
		}
	}
	return kit.Object{"votes": votes}
}
