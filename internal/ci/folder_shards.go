package ci

import (
	"bytes"
	"encoding/gob"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/input/bounded"
	"github.com/lifegraph-os/lgos-sim/internal/output/triage"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// shardsName is the folder in which each shard stores its report for the others to merge.
const shardsName = ".shards"

// storedName is the name of such a report, from Report.identity and the shard.
const storedName = "%d-shard-%d-of-%d.gob"

// identity is equal for the shards of one ci: it is the commit's seed, mixed with any other seed that was given.
func (r *Report) identity() uint64 {
	ofCommit, _ := Seed(r.Commit)
	if r.Seed == ofCommit {
		return ofCommit
	}
	return sim.Seed(ofCommit).Stream(fmt.Sprint("ci/seed/", r.Seed)).Uint64()
}

func (r *Report) storedFile(dir string, s Shard) string {
	return filepath.Join(dir, shardsName, fmt.Sprintf(storedName, r.identity(), s.Index, s.Count))
}

// storedShards lists the shards of this ci that have stored a report, and the files of other commits or numbers of shards.
func (r *Report) storedShards(dir string) (shards []Shard, stale []string) {
	entries, _ := os.ReadDir(filepath.Join(dir, shardsName)) // missing until a shard writes
	for _, e := range entries {
		var seed uint64
		var s Shard
		_, err := fmt.Sscanf(e.Name(), storedName, &seed, &s.Index, &s.Count)
		switch {
		case err != nil: // a temporary file
		case seed == r.identity() && s.Count == r.Shard.Count:
			shards = append(shards, s)
		default:
			stale = append(stale, filepath.Join(dir, shardsName, e.Name()))
		}
	}
	slices.SortFunc(shards, func(a, b Shard) int { return a.Index - b.Index })
	return shards, stale
}

// writeWithOtherShards stores this shard's report, and writes the files from all stored ones. It needs no lock, which a killed
// shard could leave behind: after writing, it reads the reports again, and repeats if one has changed.
func (r *Report) writeWithOtherShards(dir string) error {
	err := r.render().store(r.storedFile(dir, r.Shard))
	if err != nil {
		return err
	}
	var written rendered
	for {
		merged, err := r.mergeShards(dir)
		if err != nil || reflect.DeepEqual(merged, written) {
			return err
		}
		err = merged.write(dir)
		if err != nil {
			return err
		}
		written = merged
	}
}

func (f rendered) store(file string) error {
	var b bytes.Buffer
	err := gob.NewEncoder(&b).Encode(f)
	if err != nil {
		return err
	}
	err = os.MkdirAll(filepath.Dir(file), 0o755)
	if err != nil {
		return err
	}
	return results.WriteFile(file, b.Bytes())
}

// loadShard reads a stored report. For one that it cannot read, it returns a report of that error.
func (r *Report) loadShard(dir string, s Shard) (f rendered) {
	b, err := bounded.ReadRegular(r.storedFile(dir, s), reportLimit)
	if err == nil {
		err = gob.NewDecoder(bytes.NewReader(b)).Decode(&f)
	}
	if err == nil && f.Page.Command == "" {
		err = errors.New("an older lgos-sim wrote it")
	}
	if err != nil {
		why := fmt.Sprintf("%s is damaged (%v): run shard %v again", r.storedFile(dir, s), err, s)
		lost := Report{Commit: r.Commit, Seed: r.Seed, Nodes: r.Nodes, Shard: s, Error: why}
		return lost.render()
	}
	return f
}

func (r *Report) mergeShards(dir string) (rendered, error) {
	shards, _ := r.storedShards(dir)
	if !slices.Contains(shards, r.Shard) {
		return rendered{}, fmt.Errorf("--out %s: a ci of another commit or number of shards uses the folder: give each its own", dir)
	}
	all := rendered{Outcome: results.Pass, Issues: []issue{}, Page: r.emptyPage(results.Pass)}
	var summaries []string
	for _, s := range shards {
		part := r.loadShard(dir, s)
		all.Outcome = results.Decide(results.Result{Outcome: all.Outcome}, results.Result{Outcome: part.Outcome})
		all.Suites = append(all.Suites, part.Suites...)
		all.Issues = append(all.Issues, part.Issues...)
		summaries = append(summaries, part.Summary)
		all.Page.Add("shard "+s.String(), &part.Page)
	}
	all.Page.Outcome = all.Outcome
	all.Page.Facts = append(all.Page.Facts, triage.Fact{Label: "Shards in this folder", Text: fmt.Sprintf("%d of %d", len(shards), r.Shard.Count)})
	if len(shards) > 1 {
		all.Summary = fmt.Sprintf("# lgos-sim, %d of %d shards: %s\n\nCommit %s.\n\n", len(shards), r.Shard.Count, all.Outcome, r.commitSpan())
	}
	all.Summary += strings.Join(summaries, "\n")
	return all, nil
}
