package truth

import "github.com/lifegraph-os/lgos-sim/internal/released"

// VersionsMixForks is a defect of edit_text with a version.
const VersionsMixForks Gap = "versions-mix-forks"

func textDefects() (rows []KnownGap) {
	for _, build := range []string{released.V01, released.V02, released.V03, released.V04} {
		rows = append(rows, KnownGap{
			Gap: VersionsMixForks, Build: build, FixedIn: "after " + released.V04,
			What:       "may count edits from the other branch of a forked chain as part of a text's version",
			Properties: []string{"convergence/causal-references"},
			Instead:    "Replicas still converge.",
		})
	}
	return rows
}
