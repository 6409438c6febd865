package truth

import "github.com/lifegraph-os/lgos-sim/internal/source/released"

// The defects of v0.4 in the time of checkpoints, and in judging what is up to date.
const (
	TrustsWrongClocks Gap = "trusts-wrong-clocks"
	OutrunsSlowDisks  Gap = "outruns-slow-disks"
	TrustsOldHolders  Gap = "trusts-old-holders"
)

func clockDefects() []KnownGap {
	return []KnownGap{
		{
			Gap: TrustsWrongClocks, Build: released.V04, FixedIn: released.V05,
			What: "lets one wrong clock date a checkpoint, even before its predecessor, and so empties the trash",
			Properties: []string{
				"finality/time-never-goes-back", "finality/truthful-time", "convergence/deleted-in-trash",
				"kept/final-text-shown", "kept/durable-text-recoverable",
			},
			Instead: "It tolerates as many wrong clocks as Byzantine voters.",
		},
		{
			Gap: OutrunsSlowDisks, Build: released.V04, FixedIn: released.V05,
			What:       "certifies nothing if commits take seconds",
			Properties: []string{"finality/progress"},
			Instead:    "It makes progress with commits of up to 2.5 s.",
		},
		{
			Gap: TrustsOldHolders, Build: released.V04, FixedIn: released.V05,
			What:       "calls a view across spaces fresh that only old nodes have answered",
			Properties: []string{"availability/complete-answers"},
			Instead:    "The view has all that precedes the upgrade.",
		},
	}
}
