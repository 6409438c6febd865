package poll

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
)

// BorrowedKind is the kind of a vote's operation in Module and FaultyModule. The table of kinds is fixed at compile time,
// so a test that installs the poll in a built node cannot add the kind cast_vote.
const BorrowedKind = "post_hint"

// Module returns the application for a test to install.
func Module() module.Module { return withBorrowedKind(App()).Module() }

// FaultyModule is Module with a bug for the checkers to catch: its view counts at most one vote for each option.
func FaultyModule() module.Module {
	app := withBorrowedKind(App())
	app.Views["view_poll"] = kit.View{Render: func(s *kit.Space, _ kit.Args) kit.Object {
		votes := map[string]int{}
		for _, vote := range s.All(voteType) {
			votes[s.Text(vote, "option")] = 1
		}
		return kit.Object{"votes": votes}
	}}
	return app.Module()
}

func withBorrowedKind(app kit.App) kit.App {
	write := app.Writes["cast_vote"]
	write.Draft = func(s *kit.Space, a kit.Args, d *kit.Draft) error {
		d.Kind = BorrowedKind
		return castVote(s, a, d)
	}
	app.Writes["cast_vote"] = write
	return app
}
