package truth

import "github.com/lifegraph-os/lgos-sim/internal/released"

// VersionsMixForks is a defect of edit_text with a version.
const VersionsMixForks Gap = "versions-mix-forks"

// RepeatsInsertions is a defect of apply_block_op after equal concurrent insertions.
const RepeatsInsertions Gap = "repeats-insertions"

func textDefects() (rows []KnownGap) {
	for _, build := range []string{released.V03, released.V04} {
		rows = append(rows, KnownGap{
			Gap: RepeatsInsertions, Build: build, FixedIn: released.V05,
			What:       "keeps the one that it shows of three or more equal insertions, whenever it changes other blocks",
			Properties: []string{"intent/same-change-once"},
			Instead:    "Two equal insertions still act as one.",
		})
	}
	for _, build := range []string{released.V01, released.V02, released.V03, released.V04} {
		rows = append(rows, KnownGap{
			Gap: VersionsMixForks, Build: build, FixedIn: released.V05,
			What:       "may count edits from the other branch of a forked chain as part of a text's version",
			Properties: []string{"convergence/causal-references"},
			Instead:    "Replicas still converge.",
		})
	}
	return rows
}
