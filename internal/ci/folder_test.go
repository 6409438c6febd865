package ci

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/pagetest"
	"github.com/lifegraph-os/lgos-sim/results"
)

func outputText(t *testing.T, dir, name string) string {
	t.Helper()
	b, err := os.ReadFile(filepath.Join(dir, name))
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

// TestShardsShareAFolder checks that a finding stays until its own shard, another commit or another split replaces it.
func TestShardsShareAFolder(t *testing.T) {
	bad := sourceOf(t, "bad", tiny+"assert: [{query: 'note | count', equals: 99}]\n")
	good := sourceOf(t, "good", tiny)
	o := options(t)
	for i, step := range []struct {
		commit string
		shard  Shard
		source Source
		finds  int
	}{
		{commit, Shard{1, 2}, bad, 1}, {commit, Shard{2, 2}, good, 1}, {commit, Shard{1, 2}, good, 0},
		{commit, Shard{1, 2}, bad, 1}, {"fffffff", Shard{2, 2}, good, 0},
		{commit, Shard{1, 2}, bad, 1}, {commit, Shard{}, good, 0}, {commit, Shard{2, 2}, good, 0},
	} {
		o.Commit, o.Shard, o.Scenarios = step.commit, step.shard, []Source{step.source}
		do(t, o)
		finds, _ := os.ReadDir(filepath.Join(o.Out, findsName))
		if len(finds) != step.finds {
			t.Errorf("step %d: want %d findings, got %v", i, step.finds, finds)
		}
		page := filepath.Join(o.Out, results.ReportName)
		shown, heading := pagetest.Texts(t, page, ".story"), pagetest.Texts(t, page, "h1")[0]
		if len(shown) != step.finds || strings.Contains(heading, "fail") != (step.finds > 0) {
			t.Errorf("step %d: want %d findings, got %d explanations under %q", i, step.finds, len(shown), heading)
		}
		if i == 1 { // the first shard has the scenario, and each has one run in its sweep
			pagetest.WantTexts(t, page, ".frequency", "2 of its 2 runs")
		}
		title, _, _ := strings.Cut(outputText(t, o.Out, SummaryName), "\n")
		for mark, text := range map[string]string{"<failure": outputText(t, o.Out, JUnitName), "critical": outputText(t, o.Out, QualityName), "fail": title} {
			if strings.Contains(text, mark) != (step.finds > 0) {
				t.Errorf("step %d: with %d findings, %q is wrongly present or absent in:\n%.300s", i, step.finds, mark, text)
			}
		}
	}
}

func TestShardsWriteAtOnce(t *testing.T) {
	const shards = 8
	dir := filepath.Join(t.TempDir(), "out")
	var wait sync.WaitGroup
	for i := range shards {
		wait.Go(func() {
			_, err := Aborted(Options{Commit: commit, Out: dir, Shard: Shard{i + 1, shards}}, fmt.Errorf("error %d", i))
			if err != nil {
				t.Error(err)
			}
		})
	}
	wait.Wait()
	got := strings.Count(outputText(t, dir, JUnitName), "<error")
	if got != shards {
		t.Errorf("want the errors of %d shards, got %d", shards, got)
	}
}
