//go:build !lean

package main

import (
	"strings"
	"testing"
)

func TestExploreAndBisectSayWhatIsWrong(t *testing.T) {
	const task = "../../scenarios/search/testdata/explore/task.yaml@1"
	for _, c := range []struct {
		args string
		code int
		want string
	}{
		{"explore " + task + " --faults tab-crash --from 4s --tries 2", exitPass, "tab-crash at 2 of"},
		{"explore " + task + " --faults tab-crash --from 4.000001s --to 4.000002s", exitNotGreen, "no point"},
		{"explore " + task + " --faults crash", exitUsage, "tab-crash"},
		{"explore " + task + " --host nobody", exitUsage, "nobody"},
		{"explore " + task + " --from 1h", exitUsage, "quiescent period"},
		{"explore " + task + " --down -1s", exitUsage, "must be positive"},
		{"bisect " + task, exitUsage, "--good is required"},
		{"bisect " + task + " --good no-such-revision", exitUsage, "no-such-revision"},
	} {
		args := strings.Fields(c.args)
		if args[0] == "explore" {
			args = append(args, "--out", t.TempDir())
		}
		code, stdout, stderr := command(t, args...)
		if code != c.code || !strings.Contains(strings.Join(strings.Fields(stdout+stderr), " "), c.want) {
			t.Errorf("%s: want exit code %d and %q, got %d and\n%s%s", c.args, c.code, c.want, code, stdout, stderr)
		}
	}
}
