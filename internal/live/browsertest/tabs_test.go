package browsertest

import (
	"path/filepath"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
)

// TestThreeProfiles has three browser profiles chat and edit a document through the page. One is cut off, one is killed and reopened, all
// close, and a fourth gets everything from the beacon (NODE-1, NODE-2, NET-2, REP-1).
func TestThreeProfiles(t *testing.T) {
	slow.Skip(t)
	folder, _ := run(t, "three-profiles.mjs")
	if lives, killed := replayAll(t, folder); lives != 4 || killed != 1 {
		t.Errorf("replayed %d lives, %d of them killed; want 4 and 1", lives, killed)
	}
	mustVerify(t, folder, filepath.Join(folder, "beacon"))
	checkToolsReadRecordings(t, folder)
}

// TestTwentyLives ends boots in every way that a tab can end, some in the middle of writes.
func TestTwentyLives(t *testing.T) {
	slow.Skip(t)
	folder, _ := run(t, "twenty-lives.mjs")
	if lives, killed := replayAll(t, folder); lives != 20 || killed != 8 {
		t.Errorf("replayed %d lives, %d of them killed; want 20 and 8", lives, killed)
	}
	mustVerify(t, folder, filepath.Join(folder, "beacon"))
}

// TestSecondTab checks joining, and that only one tab of a profile writes to its store.
func TestSecondTab(t *testing.T) {
	slow.Skip(t)
	run(t, "second-tab.mjs")
}
