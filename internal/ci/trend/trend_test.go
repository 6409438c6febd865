package trend

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/ci"
	"github.com/lifegraph-os/lgos-sim/results"
)

// saveBaseline writes ten rounds of a time, and a count. The day orders the measurements.
func saveBaseline(t testing.TB, file, commit, day, cpu string, seconds, count float64) {
	var rounds []float64
	for i := range 10 {
		rounds = append(rounds, seconds*(1+float64(i)/100))
	}
	list := results.Baselines{Entries: []results.Baseline{{
		Benchmark: "engine", Made: "2026-01-" + day + "T00:00:00Z", Machine: results.Machine{CPU: cpu, Cores: 2}, Build: results.Build{Commit: commit},
		Rows: []results.Measure{
			{Name: "cpu", Kind: results.Timed, Unit: "s", Better: "lower", Values: rounds},
			{Name: "<events>", Kind: results.Counted, Values: []float64{count}},
		},
	}}}
	err := list.Save(file)
	if err != nil {
		t.Fatal(err)
	}
}

// saveRun has ci write the folder of one shard, in which one scenario had the given outcome.
func saveRun(t testing.TB, folder, commit string, shard int, scenario string, outcome results.Outcome) {
	report := ci.Report{Commit: commit, Shard: ci.Shard{Index: shard, Count: 2}, Scenarios: []ci.Trial{{Scenario: scenario, Outcome: outcome, Why: "the reason"}}}
	err := os.MkdirAll(folder, 0o755)
	if err == nil {
		err = report.Write(folder)
	}
	if err != nil {
		t.Fatal(err)
	}
}

// newRepository returns a folder with three commits, oldest first.
func newRepository(t *testing.T) (folder string, commits []string) {
	folder = t.TempDir()
	cmd := exec.Command("sh", "-c", `git init -q && for s in first second third; do
		git -c user.name=a -c user.email=a@example.com -c commit.gpgsign=false commit -q --allow-empty -m $s && git rev-parse HEAD; done`)
	cmd.Dir = folder
	out, err := cmd.Output()
	if err != nil {
		t.Fatal(err)
	}
	return folder, strings.Fields(string(out))
}

func pageOf(t *testing.T, repository string, last int, folders ...string) *Page {
	found, err := Read(folders)
	if err != nil {
		t.Fatal(err)
	}
	return found.Page(t.Context(), repository, last)
}

func labels(p *Page) (list []string) {
	for _, c := range p.Columns {
		list = append(list, c.Label())
	}
	return list
}

func TestBenchmarksFollowTheHistory(t *testing.T) {
	repository, c := newRepository(t)
	folder := t.TempDir()
	saveBaseline(t, filepath.Join(folder, "a.json"), c[2], "01", "X", 2, 7) // the newest commit was measured first
	saveBaseline(t, filepath.Join(folder, "b.json"), c[1][:12], "02", "X", 1.005, 7)
	saveBaseline(t, filepath.Join(folder, "deep", "c.json"), c[0], "04", "X", 1, 5)
	saveBaseline(t, filepath.Join(folder, "replaced.json"), c[0], "03", "X", 50, 5)
	saveBaseline(t, filepath.Join(folder, "elsewhere.json"), c[1], "05", "Y", 9, 7)

	p := pageOf(t, repository, 100, folder, folder)
	if !slices.Equal(labels(p), []string{c[0][:7], c[1][:7], c[2][:7]}) || len(p.Benchmarks) != 2 || len(p.Notes) != 1 {
		t.Fatalf("commits %q, %d benchmarks, notes %q", labels(p), len(p.Benchmarks), p.Notes)
	}
	b := p.Benchmarks[slices.IndexFunc(p.Benchmarks, func(b *benchmark) bool { return strings.HasPrefix(b.Machine, "X") })]
	var got []string
	for _, x := range b.Changes {
		got = append(got, x.Subject+" "+x.Row+" "+x.What)
	}
	want := []string{"third cpu slower, +99.0 %", "second <events> different count, +40.0 %"}
	if !slices.Equal(got, want) {
		t.Errorf("want the changes %q, got %q", want, got)
	}
	marks := b.Charts[0].Marks
	if marks[2].Y >= marks[1].Y || marks[2].X <= marks[1].X || marks[2].Class != "fail" || marks[1].Class != "" {
		t.Errorf("the slowdown is drawn as %+v", marks)
	}
	html, err := p.HTML()
	if err != nil || strings.Contains(string(html), "<events>") || strings.Contains(string(html), "ZgotmplZ") {
		t.Errorf("the page is not escaped properly (error: %v)", err)
	}

	p = pageOf(t, t.TempDir(), 2, folder)
	if !slices.Equal(labels(p), []string{c[1][:7], c[0][:7]}) || !strings.Contains(p.Order, "measured") {
		t.Errorf("outside the repository: the last two commits are %q, %s", labels(p), p.Order)
	}
}

func TestShardsAndRetriesOfCIAreMerged(t *testing.T) {
	repository, c := newRepository(t)
	folder := t.TempDir()
	saveRun(t, filepath.Join(folder, "1"), c[0], 1, "churn", results.Pass)
	saveRun(t, filepath.Join(folder, "2"), c[0][:7], 2, "calm-day", results.Pass)
	saveRun(t, filepath.Join(folder, "3"), c[1], 1, "churn", results.Fail)
	saveRun(t, filepath.Join(folder, "4"), c[1], 1, "churn", results.Pass)
	saveRun(t, filepath.Join(folder, "5"), c[2], 2, "calm-day", results.Pass)
	p := pageOf(t, repository, 100, folder)
	classes := func(cells []cell) (list []string) {
		for _, c := range cells {
			list = append(list, c.Class)
		}
		return list
	}
	if !slices.Equal(classes(p.CI.Outcomes), []string{"pass", "fail", "pass"}) || p.CI.Always != 1 || len(p.CI.Rows) != 1 {
		t.Fatalf("%+v", p.CI)
	}
	row := p.CI.Rows[0]
	if row.Name != "churn" || !slices.Equal(classes(row.Cells), []string{"pass", "fail", "none"}) || !strings.Contains(row.Cells[1].Title, "the reason") {
		t.Errorf("%+v", row)
	}
}

func TestBadInput(t *testing.T) {
	for _, c := range []struct{ file, text, want string }{
		{"record.json", `{"schema": 2}`, "found no saved benchmark"},
		{"table.json", `{"rows": []}`, "use bench --save"},
		{"cut.json", `{"schema": 1, "entries": [{"benchmark": "eng`, "cut.json"},
		{"later.json", `{"schema": 9, "entries": [{"benchmark": "engine"}]}`, "later.json"},
		{"junit.xml", `<testsuites/>`, "has no summary.md"},
	} {
		folder := t.TempDir()
		err := os.WriteFile(filepath.Join(folder, c.file), []byte(c.text), 0o644)
		if err != nil {
			t.Fatal(err)
		}
		_, err = Read([]string{folder})
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: want an error with %q, got %v", c.file, c.want, err)
		}
	}
}

func FuzzPage(f *testing.F) {
	folder := f.TempDir()
	saveRun(f, folder, "abcdef0", 1, "churn", results.Fail)
	saveBaseline(f, filepath.Join(folder, "a.json"), "abcdef0", "01", "X", 1, 1)
	saveBaseline(f, filepath.Join(folder, "b.json"), "1234567", "02", "X", 2, 2)
	names := []string{junitName, summaryName, "a.json"}
	var seeds [3][]byte
	for i, name := range names {
		seeds[i], _ = os.ReadFile(filepath.Join(folder, name))
	}
	f.Add(seeds[0], seeds[1], seeds[2])
	f.Fuzz(func(t *testing.T, junit, summary, baseline []byte) {
		for i, text := range [][]byte{junit, summary, baseline} {
			err := os.WriteFile(filepath.Join(folder, names[i]), text, 0o644)
			if err != nil {
				t.Fatal(err)
			}
		}
		found, err := Read([]string{folder})
		if err != nil {
			return
		}
		_, err = found.Page(t.Context(), folder, 100).HTML()
		if err != nil {
			t.Fatal(err)
		}
	})
}
