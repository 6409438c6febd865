package truth

import "github.com/lifegraph-os/lgos-sim/internal/source/released"

// The defects of the releases that know no upgrades.
const (
	SkipsRefusedWrites Gap = "skips-refused-writes"
	DiscardsPayloads   Gap = "discards-payloads"
)

func rollbackDefects() (rows []KnownGap) {
	for _, build := range []string{released.V01, released.V02, released.V03} {
		rows = append(rows, KnownGap{
			Gap: SkipsRefusedWrites, Build: build, FixedIn: released.V05,
			What:       "after a rollback, marks the writes that follow an upgrade as durable, so that no release asks for their receipts",
			Properties: []string{"durability/eventual-durability"},
			Instead:    "They are still delivered.",
		})
	}
	for _, build := range []string{released.V02, released.V03} { // v0.1 does not read the records of disk format 2
		rows = append(rows, KnownGap{
			Gap: DiscardsPayloads, Build: build, FixedIn: released.V04,
			What:       "after a rollback, takes operations with payloads for damage",
			Properties: []string{"convergence/acknowledged-writes", "migration/operations-kept"},
			Instead:    "Its disk counts as lost.",
		})
	}
	return rows
}
