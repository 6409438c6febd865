package doctest

import (
	"crypto/sha256"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
)

var built = flag.String("command", "", "absolute path of a `FILE` that is lgos-sim, built from this checkout (default: build it)")

// TestCommands runs the console blocks of each page, and checks the commands that are only shown.
func TestCommands(t *testing.T) {
	binary := filepath.Join(t.TempDir(), "lgos-sim") // outside the checkout, like an installed command
	if *built != "" {
		mustRun(t, checkout(t), "cp", *built, binary)
	} else {
		mustRun(t, checkout(t), "go", "build", "-ldflags=-s -w", "-o", binary, "./cmd/lgos-sim")
	}
	for _, p := range manual(t) {
		t.Run(p.path, func(t *testing.T) {
			t.Parallel()
			checkShownCommands(t, p, binary)
			dir := t.TempDir()
			if p.path == "docs/guide/tutorial.md" {
				if testing.Short() {
					t.Skip("-short: the tutorial edits the source and builds it twice; make test-all runs it")
				}
				dir = copyCheckout(t)
			}
			if p.path == "docs/guide/external.md" {
				if testing.Short() {
					t.Skip("-short: the page shrinks a run, which starts Python for each try; make test-all runs it")
				}
				const examples = "scenarios/examples/external"
				err := os.CopyFS(filepath.Join(dir, examples), os.DirFS(filepath.Join(checkout(t), examples)))
				if err != nil {
					t.Fatal(err)
				}
			}
			runConsoleBlocks(t, p, dir, binary)
		})
	}
}

// runConsoleBlocks runs a page's commands in one shell, writing each titled block to its file when the page reaches it.
func runConsoleBlocks(t *testing.T, p *page, dir, binary string) {
	scratch := t.TempDir()
	var script strings.Builder
	var commands []command
	for i, b := range p.blocks {
		if title := b.attrs["title"]; title != "" {
			writeFile(t, filepath.Join(scratch, fmt.Sprint("block-", i)), []byte(b.text), 0o644)
			fmt.Fprintf(&script, "cp \"$DOCTEST/block-%d\" %q\n", i, title)
		}
		if b.language != "console" {
			continue
		}
		parsed, err := parseTranscript(b)
		if err != nil {
			t.Fatalf("%s: %v", p.at(b.line), err)
		}
		for _, c := range parsed {
			fmt.Fprintf(&script, "{ %s\n} >\"$DOCTEST/%d.out\" 2>&1; printf %%d $? >\"$DOCTEST/%[2]d.exit\"\n", c.text, c.line)
		}
		commands = append(commands, parsed...)
	}
	shell := exec.CommandContext(t.Context(), "bash", "-o", "pipefail", "-c", script.String())
	shell.Dir = dir
	// The last three keep the make or the CI service that runs this test out of the commands' sight.
	shell.Env = append(shell.Environ(), "DOCTEST="+scratch, "PATH="+filepath.Dir(binary)+string(os.PathListSeparator)+os.Getenv("PATH"),
		"MAKELEVEL=", "GITHUB_ACTIONS=", "GITHUB_STEP_SUMMARY=")
	if out, err := shell.CombinedOutput(); err != nil {
		t.Fatalf("%s: %v\n%s", p.path, err, out)
	}
	cpu := shell.ProcessState.UserTime() + shell.ProcessState.SystemTime()
	t.Logf("%d commands took %.1f CPU-seconds", len(commands), cpu.Seconds())
	for _, c := range commands {
		result := func(suffix string) string {
			b, err := os.ReadFile(filepath.Join(scratch, fmt.Sprint(c.line, suffix)))
			if err != nil {
				t.Fatalf("%s: %s did not run: %v", p.at(c.line), c.text, err)
			}
			return string(b)
		}
		if exit, output := result(".exit"), busyWarning.ReplaceAllString(result(".out"), ""); exit != strconv.Itoa(c.exit) {
			t.Errorf("%s: %s\nexited with %s, want %d:\n%s", p.at(c.line), c.text, exit, c.exit, output)
		} else if !c.shows(output) {
			t.Errorf("%s: %s\nprinted:\n%s\nbut the page shows:\n%s", p.at(c.line), c.text, output, strings.Join(c.output, "\n"))
		}
	}
}

// busyWarning depends on what else the machine does, so no page shows it.
var busyWarning = regexp.MustCompile(`(?m)^lgos-sim: warning: the machine is busy.*\n(  .*\n)?`)

// copyCheckout copies the working tree into a new git repository. Its path is the same in every run, because without
// -trimpath Go's build cache is keyed by folder.
func copyCheckout(t *testing.T) string {
	id := sha256.Sum256([]byte(checkout(t)))
	dir := filepath.Join(os.TempDir(), fmt.Sprintf("lgos-sim-tutorial-%x", id[:6]))
	if err := os.RemoveAll(dir); err != nil {
		t.Fatal(err)
	}
	if err := os.Mkdir(dir, 0o700); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { os.RemoveAll(dir) })
	files := mustRun(t, checkout(t), "git", "ls-files", "-z", "--cached", "--others", "--exclude-standard")
	for file := range strings.SplitSeq(strings.TrimSuffix(files, "\x00"), "\x00") {
		if info, err := os.Stat(filepath.Join(checkout(t), file)); err == nil { // otherwise it was deleted
			writeFile(t, filepath.Join(dir, file), readFromCheckout(t, file), info.Mode())
		}
	}
	mustRun(t, dir, "git", "init", "-q")
	mustRun(t, dir, "git", "add", ".")
	mustRun(t, dir, "git", "-c", "user.name=doctest", "-c", "user.email=doctest@example.com", "-c", "commit.gpgsign=false", "commit", "-qm", "copy")
	return dir
}

func writeFile(t *testing.T, path string, content []byte, mode os.FileMode) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, content, mode); err != nil {
		t.Fatal(err)
	}
}

// mustRun runs a program in dir and returns its standard output.
func mustRun(t *testing.T, dir, program string, args ...string) string {
	t.Helper()
	var stderr strings.Builder
	c := exec.CommandContext(t.Context(), program, args...)
	c.Dir, c.Stderr = dir, &stderr
	out, err := c.Output()
	if err != nil {
		t.Fatalf("%v: %v\n%s%s", c.Args, err, out, stderr.String())
	}
	return string(out)
}
