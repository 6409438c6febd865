package truth

import "github.com/lifegraph-os/lgos-sim/internal/released"

// SkipsRefusedWrites is a defect of the releases that know no upgrades.
const SkipsRefusedWrites Gap = "skips-refused-writes"

func rollbackDefects() (rows []KnownGap) {
	for _, build := range []string{released.V01, released.V02, released.V03} {
		rows = append(rows, KnownGap{
			Gap: SkipsRefusedWrites, Build: build, FixedIn: "after " + released.V04,
			What:       "after a rollback, marks the writes that follow an upgrade as durable, so that no release asks for their receipts",
			Properties: []string{"durability/eventual-durability"},
			Instead:    "They are still delivered.",
		})
	}
	return rows
}
