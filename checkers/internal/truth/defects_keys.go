package truth

import "github.com/lifegraph-os/lgos-sim/internal/released"

// OmitsRevivedDelegates is a defect of spaces whose history is secret.
const OmitsRevivedDelegates Gap = "omits-revived-delegates"

func keyDefects() (rows []KnownGap) {
	for _, build := range []string{released.V01, released.V02, released.V03, released.V04} {
		rows = append(rows, KnownGap{
			Gap: OmitsRevivedDelegates, Build: build, FixedIn: "after " + released.V04,
			What:       "while it saves a user's readmission, seals writes without that user's earlier delegates",
			Properties: []string{"confidentiality/key-delivery"},
			Instead:    "They can read later writes.",
		})
	}
	return rows
}
