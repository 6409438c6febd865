package truth

import "github.com/lifegraph-os/lgos-sim/internal/source/released"

// StaysInCliques is the defect of a node that never looks beyond a full view.
const StaysInCliques Gap = "stays-in-cliques"

func membershipDefects() (rows []KnownGap) {
	for _, build := range []string{released.V01, released.V02, released.V03, released.V04, released.V05, released.V06} {
		rows = append(rows, KnownGap{
			Gap: StaysInCliques, Build: build, FixedIn: released.V07,
			What:       "stays in a group of hosts that have filled their views with each other",
			Properties: []string{"overlay/connectivity"},
			Instead:    "The deadlines for delivery and durability still apply.",
		})
	}
	return rows
}
