package workload

import (
	"cmp"
	"errors"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/internal/input/suggest"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload/internal/appuser"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Coediting has users edit the same few blocks of one document (APP-EDITOR). They type characters that occur only once, so
// that the checker intent can follow each. Only hosts that run node release 4 get a client.
type Coediting struct {
	Groups     []string `yaml:"groups"`          // groups whose hosts may have a client
	Operations int      `yaml:"operations"`      // total number of moves, each of which reads the document and edits it
	Users      int      `yaml:"users,omitempty"` // number of clients, taken from the groups in turn; 0 means one on every host
	Moves      []string `yaml:"moves,omitempty"` // any of type, replace, split, merge, insert, delete, row, column, suggest, accept and branch, and, from node release 5, retype, wrap, indent, move, delete-column, same, undo, restore and rival-branches; a repeated one is made more often; empty means all but the last

	Zeros explicit.Zeros `yaml:"-"` // the keys that the user set to 0
}

func (*Coediting) Kind() string { return "coediting" }

func (*Coediting) abilities(a args) Abilities { return EditDocuments | moveAbilities(a) }

func (c *Coediting) size() *int { return &c.Operations }

func (*Coediting) needs() (string, uint8) { return "the applications", wire.V4 }

func (c *Coediting) Deeds() (int, error) {
	return c.Operations, cmp.Or(checkMoves(c.Moves), checkRange("operations", c.Operations, MaxDeeds), checkRange("users", c.Users, maxClients))
}

func checkMoves(moves []string) error {
	for _, move := range moves {
		if !slices.Contains(appuser.CoeditorMoves(), move) {
			return errors.New("moves: " + suggest.Unknown("move", move, appuser.CoeditorMoves()))
		}
	}
	return nil
}

// Scripts returns those of the workload apps, with the moves in place of the applications.
func (c *Coediting) Scripts(env *Env, r *rand.Rand) ([]sim.Script, error) {
	scripts, err := (&Apps{Groups: c.Groups, Operations: c.Operations, Users: c.Users}).Scripts(env, r)
	for i := range scripts {
		s := &scripts[i]
		s.Kind = c.Kind()
		s.Args = slices.DeleteFunc(s.Args, func(a sim.Arg) bool { return slices.Contains([]string{"apps", "others", "agents"}, a.Name) })
		s.Args = append(s.Args, sim.Arg{Name: "moves", Value: strings.Join(c.Moves, " ")})
	}
	return scripts, err
}

func newCoeditingClient(a args) (sim.Person, error) {
	moves := strings.Fields(a.text("moves"))
	if len(moves) == 0 {
		moves = appuser.DefaultCoeditorMoves()
	}
	c, err := newAppsClient(a)
	err = cmp.Or(err, checkMoves(moves))
	if err != nil {
		return nil, err
	}
	c.(*appsClient).routines = []appuser.Routine{{New: func() func(*appuser.Session) { return (&appuser.Coeditor{Edits: moves}).Move }}}
	return c, nil
}
