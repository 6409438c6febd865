//go:build unix && !lean

package main

import (
	"html"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"
)

var printedCommand = regexp.MustCompile("lgos-sim ((?:run|replay|explain|shrink|trace|sweep) [^<`\"\n]+)")

// TestPrintedCommandsRun gives a shell each command that the tools print or write about a failing scenario file with external
// nodes. It leaves out view, which does not end, and under -short what takes many runs.
func TestPrintedCommandsRun(t *testing.T) {
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	file := externalScenario(t, "lags")
	done := map[string]bool{}
	runAll := func(source, text string) {
		lines := printedCommand.FindAllStringSubmatch(html.UnescapeString(text), -1)
		if len(lines) == 0 {
			t.Errorf("%s has no command:\n%s", source, text)
		}
		for _, line := range lines {
			takesManyRuns := strings.HasPrefix(line[1], "explain") || strings.HasPrefix(line[1], "shrink .")
			if done[line[1]] || testing.Short() && takesManyRuns {
				continue
			}
			done[line[1]] = true
			shell := exec.Command("sh", "-c", `"$0" `+line[1], self)
			if strings.Contains(line[1], " . ") { // the report says to run these in its folder
				shell.Dir = "saved"
			}
			out, err := shell.CombinedOutput()
			if err != nil && (shell.ProcessState.ExitCode() != exitFail || !strings.Contains(string(out), "history/")) {
				t.Errorf("%s, from %s: %v\n%s", line[0], source, err, out)
			}
		}
	}
	check := func(args []string, files ...string) {
		_, stdout, stderr := command(t, append(args, "--allow-exec")...)
		runAll(args[0], stdout+stderr)
		for _, name := range files {
			text, err := os.ReadFile(name)
			if err != nil {
				t.Fatal(err)
			}
			runAll(name, string(text))
		}
	}
	check([]string{"run", file, "--device", "cpu", "--out", "saved", "--junit", "junit.xml"}, "saved/report.html", "junit.xml")
	check([]string{"sweep", file, "--seeds", "1", "--jobs", "1", "--repeat", "0"})
	wantAll(t, contentOf(t, sweepDir+"/report.html"), `<pre class="story">wrong   `, "\nfails   history/")
	if !testing.Short() {
		check([]string{"shrink", "saved"})
		check([]string{"ci", file, "--commit", "0123456", "--seeds", "1", "--out", "ci"}, "ci/summary.md", "ci/junit.xml")
	}
}
