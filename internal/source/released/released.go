// Package released lists the releases of lgos-sim. It imports nothing, so the checkers may use it. Each release also has its
// node in internal/wasmnode/releases and its snapshot in internal/repotest/release/testdata, which the release guard compares with this list.
//
// docs/reference/compatibility.md says what to do in a mixed network. Beside v0.3 and later, a node of v0.2 or earlier also
// differs in these ways:
//
//   - Messenger's files: fetches only from devices that announced a copy. For its own offers, "durable" covers only the
//     operation.
//   - Views: ignores the mentions of an edit in Chat and the lease of a join in Messenger, and differs on some deletions and
//     the Hub's lists.
//   - Invitations: accepts the resulting grants. If a Byzantine operation of an older kind changes an invitation, it applies
//     the other mutations, while v0.3 ignores them all.
//   - Calls: v0.2 exchanges voice, but drops captions.
//   - Tasks: declines graph tasks of schema 5 and tasks in sealed spaces, and neither sends nor gets "taken", with which a
//     worker confirms a private job. After a rollback, a task loses its link to Goals, and an analysis shows its raw
//     "output".
package released

// The names of the releases.
const (
	V01 = "v0.1" // its node writes disk format 1
	V02 = "v0.2" // the first with the seven applications
	V03 = "v0.3" // the first with charter version 2
	V04 = "v0.4" // the first with charter version 3
	V05 = "v0.5" // it corrects the node of v0.4, and has the same node release
	V06 = "v0.6" // the first with a directed search; it too has that node release
	V07 = "v0.7" // the first with founded spaces; it too has that node release
)

// Release is a released commit.
type Release struct {
	Name   string
	Commit string // its first seven digits
	Node   uint8  // the newest node release that it has
}

// All returns the releases, oldest first.
func All() []Release {
	return []Release{
		{V01, "4c0cc62", 3},
		{V02, "6d147ee", 4},
		{V03, "7570e98", 5},
		{V04, "d6ac504", 6},
		{V05, "f074e06", 6},
		{V06, "3cf5c86", 6},
		{V07, "1b6e11c", 6},
	}
}

// Newest returns the last release.
func Newest() Release {
	all := All()
	return all[len(all)-1]
}
