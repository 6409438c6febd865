//go:build !lean

package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	lgossim "github.com/lifegraph-os/lgos-sim"
	"github.com/lifegraph-os/lgos-sim/internal/ci"
	"github.com/lifegraph-os/lgos-sim/internal/source/change"
	"github.com/lifegraph-os/lgos-sim/internal/source/gitrepo"
	"github.com/lifegraph-os/lgos-sim/results"
)

func builtNode(t *testing.T) change.Sources {
	t.Helper()
	built, err := change.ReadFS(lgossim.NodeSources())
	if err != nil {
		t.Fatal(err)
	}
	return built
}

func TestWholeNodeIsEmbedded(t *testing.T) {
	inCheckout, err := change.Read(filepath.Join("..", ".."))
	if err != nil {
		t.Fatal(err)
	}
	if missing := change.Differing(builtNode(t), inCheckout); len(missing) > 0 {
		t.Errorf("ci would refuse every build: add %q to the patterns in sources.go", missing)
	}
}

// commitFolder commits the working folder, which it makes a repository if need be, and returns the hash.
func commitFolder(t *testing.T) string {
	t.Helper()
	if !exists(".git") {
		gitIn(t, "", "init", "-q")
	}
	gitIn(t, "", "-c", "core.compression=0", "add", ".")
	gitIn(t, "", "commit", "-q", "--allow-empty", "-m", "next")
	hash, err := gitrepo.Resolve(t.Context(), "", "HEAD")
	if err != nil {
		t.Fatal(err)
	}
	return hash
}

// wantCI runs ci with few runs, checks its exit code and that it prints some texts, and returns all that it prints as one line.
func wantCI(t *testing.T, code int, line string, texts ...string) string {
	t.Helper()
	t.Setenv("GITHUB_STEP_SUMMARY", "")
	got, out, errs := command(t, strings.Fields("ci --seeds 1 --repeat 0 -j 1 --annotations github --out out "+line)...)
	if got != code {
		t.Errorf("ci %s: exit %d, want %d\n%s%s", line, got, code, out, errs)
	}
	wantAll(t, unwrapped(out+errs), texts...)
	return unwrapped(out + errs)
}

func wantInEveryFile(t *testing.T, texts ...string) {
	t.Helper()
	for _, name := range []string{ci.SummaryName, ci.JUnitName, ci.QualityName, results.ReportName} {
		wantAll(t, ciFile(t, name), texts...)
	}
}

// builtCommit is a commit that no repository has.
const builtCommit = "fedcba9876543210fedcba9876543210fedcba98"

func TestCIRefusesAnotherNode(t *testing.T) {
	stampCommit(t, builtCommit)
	enterFolder(t, map[string]string{"go.mod": "module " + change.Module + "\n", "node/a.go": "package node\n", "t.yaml": tinyScenario, ".gitignore": "out\n"})
	commitFolder(t)
	head := commitFolder(t)
	for _, mode := range []string{"", "t.yaml", "--base HEAD~1", "--base HEAD~1 --undirected", "--corpus c", "--shard 2/4", "--performance only --compare HEAD~1 --fail-slower 25%"} {
		wantCI(t, exitNotGreen, "--plans . --commit "+head+" "+mode, "another node than that of commit "+head[:12], "::notice title=the binary that ran", builtCommit)
		wantInEveryFile(t, builtCommit, "nothing was tested")
	}
	const ofFolder = "another node than that of the working folder"
	wantCI(t, exitNotGreen, "t.yaml", ofFolder)
	t.Chdir("node")
	t.Setenv("PATH", "") // neither git nor go
	wantCI(t, exitNotGreen, "../t.yaml --commit "+head, ofFolder)
}

func TestCIAcceptsTheSameNode(t *testing.T) {
	stampCommit(t, builtCommit)
	files := map[string]string{"t.yaml": tinyScenario, "node/new_test.go": "package node\n", ".gitignore": "out\n"}
	for name, text := range builtNode(t) {
		files[name] = string(text)
	}
	enterFolder(t, files)
	first := commitFolder(t)
	head := commitFolder(t)

	// These commits have no command, and so stand for a base that does not compile.
	unbuilt := "there is nothing to compare with: " + first[:7] + " cannot be built: "
	wantCI(t, exitPass, "t.yaml --base HEAD~1 --compare "+first[:7]+" --commit "+head, unbuilt, "sweep 1 run", "::notice title=the search is not directed::")
	wantInEveryFile(t, builtCommit+", which has the node of commit "+head[:12], "not directed", "only the named scenarios run")
	wantAll(t, ciFile(t, ci.SummaryName), unbuilt)
	wantCI(t, exitNotGreen, "t.yaml --performance only --commit "+head, "undone the comparison of performance: there is nothing to compare with: "+head+"~1 cannot be built")

	const added = "internal/fold/added.go"
	putFile(t, added, "package fold\n")
	wantCI(t, exitPass, "t.yaml --commit "+head, "the working folder has another node than commit "+head[:12]+", and is not tested: "+added+" differs")
	wantCI(t, exitNotGreen, "--base HEAD~1 --commit "+head, "builds its probes from that folder")
	edited := commitFolder(t)
	if err := os.Remove(added); err != nil { // as if the binary were built with that uncommitted change
		t.Fatal(err)
	}
	wantCI(t, exitNotGreen, "t.yaml --commit "+edited, added+" differs", "leave out --commit")
	wantCI(t, exitPass, "t.yaml", "which has the node of the working folder")
}
