package secret

import (
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/prose"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Only some outsiders are probed. What the others can decrypt is checked all the same.
const (
	maxOutsiders = 4
	maxQueries   = 16 // of one outsider, besides its overviews
)

// overviews lists the views that gather from all applications, with hints, notifications and the hits of a search.
func overviews() []prose.Query {
	var all []prose.Query
	for _, do := range []string{"view_hub", "view_rooms", "view_room_messages", "view_trash", "view_invalidated"} {
		all = append(all, prose.Query{View: prose.View{Do: do}})
	}
	return all
}

// probe looks at the end into the graphs and views of users who are outside some audience. A graph has all that queries and
// searches can find.
func (a *audit) probe() {
	outsiders := 0
	for _, h := range slices.Backward(a.replicas) {
		host, user := a.history.Truth.Host(h), a.history.SignedIn(h)
		if outsiders == maxOutsiders || !host.Honest || !a.end.View.Up(h) || user == (decode.Key{}) || host.Beacon {
			continue
		}
		release := truth.ReleaseIn(host, a.end.View.Life(h))
		queries, isOutsider := a.queriesOf(user)
		if !isOutsider || release.Compiled || release.Protocol < firstRelease {
			continue
		}
		outsiders++
		state, _ := model.InspectSpace(a.end.View, h, step.InspectState, a.space.ID)
		a.noteShown(h, user, a.end.At, "its graph", state)
		for _, q := range append(overviews(), queries...) {
			a.probeView(h, user, q)
		}
	}
}

// queriesOf returns the requests that would show a user the last texts that are not for that user, and whether there are such texts.
func (a *audit) queriesOf(user decode.Key) (queries []prose.Query, isOutsider bool) {
	for _, t := range slices.Backward(a.texts) {
		if !t.isPromised() || len(t.marks) == 0 || t.circle.Has(user) {
			continue
		}
		isOutsider = true
		var own []prose.Query
		if t.Placed {
			own = prose.QueriesFor(t.Token)
		}
		if room, inRoom := a.ledger.RoomOf(t.Token); inRoom {
			own = append(own, room.Query())
		}
		for _, q := range own {
			if len(queries) < maxQueries && !slices.Contains(queries, q) {
				queries = append(queries, q)
			}
		}
	}
	return queries, isOutsider
}

func (a *audit) probeView(h sim.HostID, user decode.Key, q prose.Query) {
	fields := q.Fields(0)
	fields["space"] = a.space.ID[:]
	view := a.end.View.Inspect(h, fmt.Sprintf("%s %x%x", step.InspectView, a.space.ID[:], []byte(apps.EncodeView(fields))))
	a.probes++
	a.noteShown(h, user, a.end.At, q.Do, view)
}
