package ci

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/input/bounded"
	"github.com/lifegraph-os/lgos-sim/internal/output/derived"
	"github.com/lifegraph-os/lgos-sim/internal/output/triage"
	"github.com/lifegraph-os/lgos-sim/internal/run/memlimit"
	"github.com/lifegraph-os/lgos-sim/results"
)

// The files in the output folder, beside the findings and the page, which is results.ReportName.
const (
	JUnitName   = "junit.xml"
	SummaryName = "summary.md"
	QualityName = "gl-code-quality-report.json" // the name that GitLab's own jobs use
)

var reportLimit = bounded.Limit{Bytes: 256 << 20, Of: "a report of ci"}

// rendered is the content of those files.
type rendered struct {
	Outcome results.Outcome
	Suites  []results.Suite
	Issues  []issue
	Summary string
	Page    triage.Page
}

// Write writes the JUnit file, the summary, the page and GitLab's report to a folder. They include the results of the commit's other
// shards in that folder.
func (r *Report) Write(dir string) error {
	if r.Shard.whole() {
		return r.render().write(dir)
	}
	return r.writeWithOtherShards(dir)
}

func (r *Report) render() rendered {
	return rendered{Outcome: r.Outcome(), Suites: r.suites(), Issues: r.codeQuality(), Summary: r.Markdown(), Page: r.page()}
}

func (f rendered) write(dir string) error {
	var junit bytes.Buffer
	err := results.WriteSuites(&junit, f.Suites)
	if err != nil {
		return err
	}
	quality, err := json.MarshalIndent(f.Issues, "", "  ")
	if err != nil {
		return err
	}
	return errors.Join(
		results.WriteFile(filepath.Join(dir, SummaryName), []byte(f.Summary)), // first, since it marks the folder as ci's
		results.WriteFile(filepath.Join(dir, JUnitName), junit.Bytes()),
		results.WriteFile(filepath.Join(dir, QualityName), append(quality, '\n')),
		f.Page.Write(dir),
	)
}

// unfinishedIn returns the error in the report that remains if the process is killed or crashes.
func unfinishedIn(phase string) error {
	return fmt.Errorf("unfinished: in the phase %q, ci is still running, or was killed%s", phase, memlimit.OfProcess().Hint())
}

// Begin replaces the results of an earlier ci in Out with a report that says that this one is unfinished. It needs only Out,
// Commit, Seed and Shard. Run does the same, so Begin is for a caller that takes time to complete the options.
func Begin(o Options) error {
	_, err := Aborted(o, unfinishedIn("setup"))
	return err
}

// replaceEarlier writes the first report, and removes earlier findings so that they cannot pass for new ones.
func (r *Report) replaceEarlier(dir string) error {
	err := claimFolder(dir)
	if err != nil {
		return err
	}
	// A shard stores a report before it finds anything. So with this order, no finding of a running shard looks abandoned.
	finds, _ := os.ReadDir(filepath.Join(dir, findsName))
	errs := []error{r.Write(dir)}
	others, stale := r.storedShards(dir)
	others = slices.DeleteFunc(others, func(s Shard) bool { return s == r.Shard })
	for _, e := range finds {
		ofOtherShard := slices.ContainsFunc(others, func(s Shard) bool { return strings.HasSuffix(e.Name(), s.suffix()) })
		if !ofOtherShard {
			errs = append(errs, derived.RemoveRun(filepath.Join(dir, findsName, e.Name()), nil))
		}
	}
	for _, file := range stale {
		errs = append(errs, derived.Remove(file, nil))
	}
	if r.Shard.whole() {
		derived.RemoveIfEmpty(filepath.Join(dir, findsName))
		derived.RemoveIfEmpty(filepath.Join(dir, shardsName))
	}
	return errors.Join(errs...)
}

// claimFolder creates the output folder, or checks that it is empty or ci's. Hidden files, such as the temporary ones of
// another shard, do not count.
func claimFolder(dir string) error {
	if dir == "" {
		return errors.New("--out: name a folder")
	}
	entries, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return os.MkdirAll(dir, 0o755)
	}
	if err != nil {
		return err
	}
	used := slices.ContainsFunc(entries, func(e fs.DirEntry) bool { return !strings.HasPrefix(e.Name(), ".") })
	summary, _ := bounded.ReadRegular(filepath.Join(dir, SummaryName), reportLimit)
	if used && !bytes.HasPrefix(summary, []byte("# lgos-sim")) {
		return fmt.Errorf("--out %s: the folder is not empty and has no %s from an earlier ci: name a new or empty folder", dir, SummaryName)
	}
	return nil
}
