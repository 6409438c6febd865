package truth

import "github.com/lifegraph-os/lgos-sim/internal/source/released"

// The defects of forced checkpoints.
const (
	RecoveryUndoesFinal Gap = "recovery-undoes-final"
	LeavesForcesOpen    Gap = "leaves-forces-open"
	RefusesOwnForce     Gap = "refuses-own-force"
)

func recoveryDefects() []KnownGap {
	return []KnownGap{
		{
			Gap: RecoveryUndoesFinal, Build: released.V04, FixedIn: released.V05,
			What:       "counts late forced checkpoints and former owners' acts, and waits for beacons that a force has replaced",
			Properties: []string{"kept/final-text-shown", "availability/quorum-serves"},
			Instead:    "Everything until such an act; after it, any violation counts as this defect. Once all are updated, they agree.",
		},
		{
			Gap: LeavesForcesOpen, Build: released.V04, FixedIn: released.V05,
			What:       "does not continue a forced checkpoint in an idle space",
			Properties: []string{"finality/progress"},
			Instead:    "It does with the next write.",
		},
		{
			Gap: RefusesOwnForce, Build: released.V04, FixedIn: released.V05,
			What:       "signs a forced checkpoint while it saves another, refuses it, and blames the disk",
			Properties: []string{"convergence/no-write-on-denial"},
			Instead:    "The first one counts.",
		},
	}
}
