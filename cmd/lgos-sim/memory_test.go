package main

import (
	"os"
	"os/exec"
	"runtime"
	"strings"
	"testing"
)

func TestMaxMemOfSearches(t *testing.T) {
	enterFolder(t, map[string]string{"good.yaml": tinyScenario})
	t.Setenv("GITHUB_STEP_SUMMARY", "")
	for _, line := range []string{"ci --commit abc1234", "sweep", "sweep --only 0"} {
		for size, want := range map[string]int{"1kB": exitNotGreen, "20GB": exitPass, "lots": exitUsage} {
			code, stdout, stderr := command(t, strings.Fields(line+" good.yaml --seeds 1 --repeat 0 --max-mem "+size)...)
			text := strings.Join(strings.Fields(stdout+stderr), " ")
			namesCause := strings.Contains(text, "its heap exceeded --max-mem")
			if code != want || namesCause != (want == exitNotGreen) {
				t.Errorf("%s --max-mem %s: want exit %d, got %d: %s", line, size, want, code, text)
			}
		}
	}
}

func TestRunEndsBeforeTheDataLimit(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("only Linux applies ulimit -d to the heap")
	}
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	// Small stacks and few threads make the room for the heap the same on every machine.
	const script = `ulimit -s 1024 && ulimit -d 150000 && GOMAXPROCS=2 "$0" run calm-day --nodes 300 --device cpu --junit j.xml`
	cmd := exec.CommandContext(t.Context(), "sh", "-c", script, self)
	out, err := cmd.CombinedOutput()
	junit, _ := os.ReadFile("j.xml")
	namesCause := strings.Contains(string(out), "ulimit") && strings.Contains(string(junit), "ulimit -d allows")
	if cmd.ProcessState.ExitCode() != exitNotGreen || !namesCause {
		t.Errorf("want unknown with the cause, got %v:\n%.1000s\n%.1000s", err, out, junit)
	}
}
