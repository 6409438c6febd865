package macos

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const repository = "../../.."

// stubs stand in for the programs that are slow, need a network or tell the system. Each is the body of a Bash script.
var stubs = map[string]string{
	"uname":   `if [ "$1" = -s ]; then echo Darwin; else echo "${MACHINE:-arm64}"; fi`,
	"git":     `[ "$1" = ls-files ] && echo 'a page.ts'`,
	"gofmt":   ``,
	"node":    ``,
	"python3": ``,
	"open":    `echo "open $*"`,
	"go": `case "$*" in
  env*) ;;
  build*) cp "$STUBS/lgos-sim" bin/ ;;
  'tool -n '*) echo true ;;
  'tool gotestsum --format'*) echo "go test with $(chromium --version)" ;;
  *) echo "go $*" ;;
esac`,
	"lgos-sim": `case $1 in
  list) echo churn; echo unlisted ;;
  describe) echo 'nodes: 12' ;;
  *) echo "lgos-sim $*" ;;
esac`,
	"npm": `echo "npm $*" >>"$HOME/npm.log"
[ "$1" != pack ] || exec cp "$HOME/package.tgz" "${3%@*}-1.tgz"
mkdir -p node_modules/.bin && cp "$STUBS/esbuild" "$STUBS/tsc" "$STUBS/eslint" node_modules/.bin/`,
	"esbuild": `for flag; do [[ $flag != --outdir=* ]] || touch "${flag#*=}/bundle.cjs"; [[ $flag != */panels.ts ]] || cat scenarios/view/page/panels.js; done`,
	"tsc":     ``,
	"eslint":  `printf 'eslint <%s>\n' "$@"`,
}

// pinnedFiles are what the scripts read of the repository.
var pinnedFiles = []string{
	"Makefile", "checkers/mutants/every-commit.txt", "internal/run/priority/scenarios.txt", "node/browser/package-lock.json",
	"internal/jobs/parsers/testdata/readers/package-lock.json", "node/testdata/tiptap/package-lock.json",
	"scenarios/bench/peers/package-lock.json", "scenarios/bench/peers/crdt.mjs", "scenarios/examples/external/compare.yaml",
	"scenarios/view/page/panels.js",
}

// libraryContent is what the stub package holds as ONNX Runtime for macOS.
const libraryContent = "the library"

// mac is a home folder with a copy of the scripts in its folder clone. Its PATH has only systemTools and stubs.
type mac struct {
	*testing.T
	home string
}

func newMac(t *testing.T) mac {
	m := mac{t, t.TempDir()}
	for name, body := range stubs {
		m.write("stubs/"+name, "#!/usr/bin/env bash\n"+body+"\n")
	}
	for _, tool := range append(slices.Collect(maps.Keys(systemTools)), "bash", "echo", "make", "sh", "true") {
		if _, stubbed := stubs[tool]; stubbed {
			continue
		}
		path, err := exec.LookPath(tool)
		m.check(err)
		m.check(os.Symlink(path, m.path("stubs/"+tool)))
	}
	m.write("bash-env", "enable -n mapfile readarray 2>/dev/null || true\n")
	m.check(os.MkdirAll(m.path("clone/bin"), 0o755))
	for _, name := range pinnedFiles {
		m.write("clone/"+name, repositoryFile(t, name))
	}

	for _, name := range []string{"package.json", "gun.js", "bin/napi-v6/darwin/arm64/libonnxruntime.1.24.3.dylib"} {
		m.write("package/"+name, libraryContent)
	}
	m.mustRun("cd .. && tar -czf package.tgz package")
	packageSum := sum(m.read("package.tgz"))
	for _, name := range scriptNames(t) {
		text := repositoryFile(t, name)
		text = archivePin.ReplaceAllString(text, "sum="+packageSum+" folder=")
		text = libraryPin.ReplaceAllString(text, "darwin/arm64 sum="+sum(libraryContent))
		text = strings.ReplaceAll(text, " /Applications", " /nowhere") // on a real Mac, its browsers must not count
		m.write("clone/"+name, text)
	}
	return m
}

// The scripts' copies pin the stub package instead of the real ones.
var (
	archivePin = regexp.MustCompile(`sum=[0-9a-f]{64} folder=`)
	libraryPin = regexp.MustCompile(`darwin/arm64 sum=[0-9a-f]{64}`)
)

func sum(text string) string { return fmt.Sprintf("%x", sha256.Sum256([]byte(text))) }

func repositoryFile(t *testing.T, name string) string {
	t.Helper()
	b, err := os.ReadFile(filepath.Join(repository, name))
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

func (m mac) check(err error) {
	m.Helper()
	if err != nil {
		m.Fatal(err)
	}
}

func (m mac) path(name string) string { return filepath.Join(m.home, name) }

func (m mac) read(name string) string {
	m.Helper()
	b, err := os.ReadFile(m.path(name))
	m.check(err)
	return string(b)
}

func (m mac) write(name, text string) {
	m.Helper()
	m.check(os.MkdirAll(filepath.Dir(m.path(name)), 0o755))
	m.check(os.RemoveAll(m.path(name))) // it may be a link to a tool of the system
	m.check(os.WriteFile(m.path(name), []byte(text), 0o755))
}

func (m mac) installChrome() {
	m.write("Applications/Google Chrome.app/Contents/MacOS/Google Chrome", "#!/bin/sh\necho \"Chrome $1\"\n")
}

// signsOfLinux matches advice that a Mac cannot follow, and the complaints of a shell about what a Mac lacks.
var signsOfLinux = regexp.MustCompile(`apt-get|setup: no Vulkan|found a Vulkan|not found|unbound variable`)

// run runs a command line in the clone, and returns its output and exit code.
func (m mac) run(line string) (string, int) {
	m.Helper()
	c := exec.Command(m.path("stubs/bash"), "-c", line)
	c.Dir = m.path("clone")
	c.Env = []string{"HOME=" + m.home, "TMPDIR=" + m.home, "PATH=" + m.path("stubs"), "STUBS=" + m.path("stubs"),
		"BASH_COMPAT=3.2", "BASH_ENV=" + m.path("bash-env")}
	out, err := c.CombinedOutput()
	if c.ProcessState == nil {
		m.Fatal(err)
	}
	if sign := signsOfLinux.Find(out); sign != nil {
		m.Errorf("%s says %q:\n%s", line, sign, out)
	}
	return string(out), c.ProcessState.ExitCode()
}

// expect runs a command line, checks its exit code and some phrases of its output, and returns the output.
func (m mac) expect(line string, code int, phrases ...string) string {
	m.Helper()
	out, got := m.run(line)
	if got != code {
		m.Fatalf("%s: exit %d, want %d\n%s", line, got, code, out)
	}
	for _, phrase := range phrases {
		if !strings.Contains(out, phrase) {
			m.Errorf("%s does not say %q:\n%s", line, phrase, out)
		}
	}
	return out
}

func (m mac) mustRun(line string, phrases ...string) string {
	m.Helper()
	return m.expect(line, 0, phrases...)
}
