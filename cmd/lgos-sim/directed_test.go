//go:build !lean

package main

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/ci"
	"github.com/lifegraph-os/lgos-sim/internal/source/gobuild"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/pagetest"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/results"
)

// scratchClone is a git repository with a copy of the module.
type scratchClone struct {
	t   *testing.T
	dir string
}

func newScratchClone(t *testing.T) scratchClone {
	source := scratchClone{t, filepath.Join("..", "..")}
	c := scratchClone{t, t.TempDir()}
	files := source.run(exitPass, "git", "ls-files", "-z", "--cached", "--others", "--exclude-standard")
	for name := range strings.SplitSeq(strings.TrimSuffix(files, "\x00"), "\x00") {
		text, err := os.ReadFile(filepath.Join(source.dir, name))
		if err == nil { // otherwise it was deleted
			c.write(name, string(text))
		}
	}
	c.run(exitPass, "git", "init", "-q")
	c.commit()
	return c
}

func (c scratchClone) write(name, text string) {
	file := filepath.Join(c.dir, name)
	err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o755), os.WriteFile(file, []byte(text), 0o644))
	if err != nil {
		c.t.Fatal(err)
	}
}

func (c scratchClone) commit() {
	c.run(exitPass, "git", "add", ".")
	c.run(exitPass, "git", "-c", "user.name=test", "-c", "user.email=test@example.com", "-c", "commit.gpgsign=false", "commit", "-qm", "edit")
}

// run returns the output of a program, which must exit with a code.
func (c scratchClone) run(code int, program string, args ...string) string {
	c.t.Helper()
	cmd := exec.CommandContext(c.t.Context(), program, args...)
	cmd.Dir, cmd.Env = c.dir, append(gobuild.Env(), "GITHUB_STEP_SUMMARY=")
	out, err := cmd.CombinedOutput()
	if cmd.ProcessState == nil || cmd.ProcessState.ExitCode() != code {
		c.t.Fatalf("%s %q: want exit code %d, got %v\n%s", program, args, code, err, out)
	}
	return string(out)
}

func requireMatches(t *testing.T, text string, patterns ...string) {
	t.Helper()
	t.Log(text)
	for _, pattern := range patterns {
		if !regexp.MustCompile("(?m)" + pattern).MatchString(text) {
			t.Errorf("the output does not match %s", pattern)
		}
	}
}

// checkDirectedPage checks the page of a search in TestDirectedSearch that has found the bug.
func checkDirectedPage(t *testing.T, dir string) {
	t.Helper()
	page := filepath.Join(dir, results.ReportName)
	wantAll(t, strings.Join(pagetest.Texts(t, page, "#diff summary"), "\n"), "node/replica/replica.go 2 of 3 lines ran")
	pagetest.WantTexts(t, page, ".unreached .code", `panic("unreachable")`)
	wantAll(t, strings.Join(pagetest.Texts(t, page, "#untested tr"), "\n"), "r.cfg.Receipts < -5 was never true")
	wantAll(t, strings.Join(pagetest.Texts(t, page, ".story"), ""), "fails durability/receipt-quorum: ",
		"<- the first wrong step [changed code ran: node/replica/replica.go:")
}

// TestDirectedSearch takes an edit with a bug and an unreachable line through sweep --directed, and its commit through ci --base.
func TestDirectedSearch(t *testing.T) {
	slow.Skip(t)
	const file, correct = "node/replica/replica.go", "if len(p.from) < r.cfg.Receipts {"
	const edited = "if r.cfg.Receipts < -5 {\npanic(\"unreachable\")\n}\nif len(p.from)+1 < r.cfg.Receipts {"
	c := newScratchClone(t)
	binary, out := filepath.Join(t.TempDir(), "lgos-sim"), filepath.Join(t.TempDir(), "out")
	text, err := os.ReadFile(filepath.Join(c.dir, file))
	if err != nil || !strings.Contains(string(text), correct) {
		t.Fatalf("%s lacks %s (%v)", file, correct, err)
	}
	c.write(file, strings.Replace(string(text), correct, edited, 1))
	c.run(exitPass, "go", "build", "-buildvcs=false", "-ldflags", "-s -w", "-o", binary, "./cmd/lgos-sim")
	const unreached = `^not run node/replica/replica\.go:\d+$`

	swept := t.TempDir()
	got := c.run(exitFail, binary, "sweep", "--directed", "--seeds", "20", "-j", "1", "--out", swept)
	checkDirectedPage(t, swept)
	requireMatches(t, got, `^tests   Test\w+`, `^effort  catch-up`)
	const neverTrue = "^gap     node/replica/replica.go:\\d+: `r.cfg.Receipts < -5` was never true$"
	requireMatches(t, got, `^ +durability/receipt-quorum: `, neverTrue, `[1-9] made a\s+difference\s+there`, `^lines   2 of 3 changed lines`, unreached, `^fail .* 1 fail`)
	plan := regexp.MustCompile(`replay  lgos-sim replay (.*)`).FindStringSubmatch(got)[1]
	requireMatches(t, c.run(exitPass, binary, "replay", plan), `^same    digest and verdicts as recorded`)

	const cause = `cause +the first difference from \w+ is at (?s:.*?)Changed\s+in\s+that\s+step:\s+node/replica/replica\.go:\d+`
	requireMatches(t, got, `^ +shrunk  to 3 hosts`, `^ +`+cause)
	shrunk := filepath.Join(filepath.Dir(plan), shrunkName)
	requireMatches(t, c.run(exitPass, binary, "explain", shrunk, "--base", "HEAD", "--moments", "0"), `^`+cause)
	requireMatches(t, c.run(exitPass, binary, "explain", shrunk, "--base", binary, "--moments", "0"), `fails\s+in\s+this\s+plan\s+too`)

	c.commit()
	common := []string{"ci", "--base", "HEAD~1", "--commit", "0123456", "-j", "1", "--repeat", "0", "--compare", "none", "--annotations", "github", "--out", out}
	// The last of so many shards has no plan or scenario, which would find the bug first.
	got = c.run(exitFail, binary, append(common, "--shard", "1000/1000", "--seeds", "3000")...)
	requireMatches(t, got, `^fail    durability/receipt-quorum: `, `^found   in the directed search, `, `^base    \w+ does not violate `, `^shrunk  to `, `^`+cause,
		`^search  directed, 3 runs: `, `^sweep   3 runs: `, unreached, `^::notice title=no run reached node/replica/replica\.go.*,file=node/replica/replica\.go,line=\d+::`)
	checkDirectedPage(t, out)
	summary, err := os.ReadFile(filepath.Join(out, ci.SummaryName))
	if err != nil {
		t.Fatal(err)
	}
	requireMatches(t, string(summary), `2 of 3 changed lines of the node ran in this shard`, "^- `node/replica/replica.go:\\d+`$")

	// Without the bug, the phases search for all their time, and must still end within the budget.
	const budget = 100 * time.Second
	c.write(file, strings.Replace(string(text), correct, strings.Replace(edited, "+1", "+0", 1), 1))
	c.run(exitPass, "go", "build", "-buildvcs=false", "-ldflags", "-s -w", "-o", binary, "./cmd/lgos-sim")
	c.run(exitPass, binary, "sweep", "--directed", "--skip-tests", "--since", "HEAD~1", "--seeds", "2", "-j", "1", "--out", t.TempDir()) // it compiles the probes
	began := time.Now()
	got = c.run(exitPass, binary, append(common, "--shard", "200/200", "--budget", budget.String())...)
	requireMatches(t, got, `^runs    [1-9].* as expected`, `^search  directed, .* [1-9]\d* reached the change`, `^sweep   [1-9]`, unreached)
	if took := time.Since(began); took > budget || strings.Contains(got, "rounds") {
		t.Errorf("want no rounds and an end within %v, took %v", budget, took)
	}
	if status := c.run(exitPass, "git", "status", "--porcelain"); status != " M "+file+"\n" {
		t.Errorf("the repository has changed:\n%s", status)
	}
}

func TestDirectedMistakes(t *testing.T) {
	t.Chdir(t.TempDir())
	for args, want := range map[string]string{
		"sweep --directed":                        "--directed: it needs the go command and a clone",
		"sweep --directed calm-day":               "remove the names",
		"sweep --directed --only 3":               "--only does not work with --directed",
		"sweep --corpus c --resume":               "--resume does not work with --directed or --corpus",
		"mutants . --directed":                    "--directed needs --generated",
		"mutants . --generated 5 --corpus c":      "--corpus needs --directed",
		"mutants . --generated 5 --cpu 10ms":      "give whole seconds",
		"sweep --skip-tests":                      "--skip-tests needs --directed",
		"mutants . --generated 5 --skip-sweep":    "--skip-sweep needs --directed",
		"sweep --since HEAD":                      "--since needs --directed",
		"sweep --directed --since=":               "give a git revision",
		"ci calm-day --corpus c --commit 0123456": "remove the flag or the names",
	} {
		code, _, errs := command(t, strings.Fields(args)...)
		if code != exitUsage || !strings.Contains(strings.Join(strings.Fields(errs), " "), want) {
			t.Errorf("%s: exit %d, %q; want %q", args, code, errs, want)
		}
	}
}
