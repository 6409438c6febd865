package subscription

import (
	"cmp"
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// maxNames is the default and the greatest limit of view_names.
const maxNames = 2000

// NamesModule returns the view that node release 6 added: the names of all who have chosen one.
func NamesModule() module.Module {
	fields := kit.Fields{"offset": kit.Int(0, 1<<30).Optional(), "limit": kit.Int(1, maxNames).Optional()}
	return kit.App{
		Name: "subscription", Since: feature.MembershipViews.Release(),
		Views: map[string]kit.View{"view_names": {Fields: fields, Render: viewNames}},
	}.Module()
}

// shownName is an item of view_names.
type shownName struct {
	User op.Key `cbor:"user"`
	Name string `cbor:"name"`
}

// viewNames includes former members, whose work stays. It shows no roles, so guests may see it.
func viewNames(s *kit.Space, a kit.Args) kit.Object {
	byUser := profiles(s)
	users := slices.SortedFunc(maps.Keys(byUser), op.Key.Compare)
	page := users[min(int(a.Int("offset")), len(users)):]
	page = page[:min(len(page), int(cmp.Or(a.Int("limit"), maxNames)))]
	names := kit.Each(page, func(user op.Key) shownName { return shownName{user, s.Text(byUser[user], "name")} })
	return kit.Object{"names": names, "count": len(users), "founder": s.Founder()}
}
