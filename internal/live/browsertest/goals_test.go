package browsertest

import (
	"path/filepath"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
)

// TestGoals has two users plan a goal: they edit one task at once, close a cycle online and offline, and use the timeline,
// the dependency map, the dashboard and the forecast.
func TestGoals(t *testing.T) {
	slow.Skip(t)
	runWithAgents(t, "goals.mjs")
}

// TestLearn has a teacher make a course from a document and edit it, and a learner follow its next steps through a failed
// assignment to the end.
func TestLearn(t *testing.T) {
	slow.Skip(t)
	runWithAgents(t, "learn.mjs")
}

// TestTeaching has a task assigned to a member who then changes name, a policy hold in a sealed space, and the owner take over
// the course and the goal of a removed member.
func TestTeaching(t *testing.T) {
	slow.Skip(t)
	run(t, "teaching.mjs")
}

// runWithAgents runs a script whose users start agents, and applies the checkers to its recordings.
func runWithAgents(t *testing.T, script string) {
	t.Helper()
	prepare(t)
	err := runMake("web")
	if err != nil {
		t.Fatal(err)
	}
	folder, _ := run(t, script)
	mustVerify(t, folder, filepath.Join(folder, "beacon"))
}
