package search

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/bounded"
	"github.com/lifegraph-os/lgos-sim/internal/input/folder"
	"github.com/lifegraph-os/lgos-sim/internal/text/filename"
	"github.com/lifegraph-os/lgos-sim/results"
)

// A corpus is a folder with one index for each generator, size and seed that has filled it. An index has only recipes, and a directed search makes
// each run again before it believes anything of it. So a stale or damaged one costs only time.
const (
	indexVersion = 1
	indexPattern = "reach-*.json"

	maxIndexes     = 30     // in a folder; the oldest go
	maxIndexedRuns = 20_000 // in an index; the oldest go
	maxSuggestions = 200    // for one search
)

// reachIndex says which functions of the node some generated runs have reached.
type reachIndex struct {
	Version   int          `json:"lgos-sim-corpus"`
	Generator int          `json:"generator"`
	Seed      uint64       `json:"seed"`
	Nodes     int          `json:"nodes"`
	Functions []string     `json:"functions"`
	Runs      []indexedRun `json:"runs"`
}

type indexedRun struct {
	Recipe  int    `json:"recipe"`
	Events  uint64 `json:"events"`
	Reached []byte `json:"reached"` // a bit for each of the functions, with the lowest first

	sweep sweepOrigin
}

func (r indexedRun) reached(function int) bool { return r.Reached[function/8]>>(function%8)&1 == 1 }

// parseIndex reads an index. An error names the field.
func parseIndex(text []byte) (*reachIndex, error) {
	x := &reachIndex{}
	err := json.Unmarshal(text, x)
	if err != nil {
		return nil, err
	}
	if x.Version != indexVersion {
		return nil, fmt.Errorf("lgos-sim-corpus: version %d, this build reads %d", x.Version, indexVersion)
	}
	for i := range x.Runs {
		run := &x.Runs[i]
		switch {
		case run.Recipe < 0 || run.Recipe >= alternativeStride:
			return nil, fmt.Errorf("runs[%d].recipe: %d is not the number of a run", i, run.Recipe)
		case len(run.Reached) != (len(x.Functions)+7)/8:
			return nil, fmt.Errorf("runs[%d].reached: %d bytes for %d functions", i, len(run.Reached), len(x.Functions))
		}
		run.sweep = sweepOrigin{x.Seed, x.Generator}
	}
	return x, nil
}

// reaching returns the runs that have reached a function.
func (x *reachIndex) reaching(function string) (runs []indexedRun) {
	i := slices.Index(x.Functions, function)
	for _, run := range x.Runs {
		if i >= 0 && run.reached(i) {
			runs = append(runs, run)
		}
	}
	return runs
}

// readCorpus returns the indexes whose recipes this search can use.
func (d *Director) readCorpus() (list []*reachIndex) {
	if d.o.Corpus == "" {
		return nil
	}
	files, _ := filename.Glob(d.o.Corpus, indexPattern) // the folder need not exist yet
	fills := d.o.Since == ""
	if fills {
		files = slices.DeleteFunc(files, func(file string) bool { return filepath.Base(file) != d.indexName() })
	} else if len(files) == 0 {
		d.say("the corpus %s %s, so the search has no suggestions", d.o.Corpus, whyEmpty(d.o.Corpus))
	}
	var others folder.Listing
	for _, file := range files {
		var x *reachIndex
		text, err := bounded.ReadRegular(file, bounded.Limit{Bytes: 256 << 20, Of: "an index of a corpus"})
		if err == nil {
			x, err = parseIndex(text)
		}
		switch {
		case err != nil:
			d.say("%s is ignored, and you can delete it: %v", file, err)
		case d.usesGenerator(x.Generator) && x.Nodes == d.o.Nodes: // a recipe is made by the generator of its index
			list = append(list, x)
		default:
			others = append(others, folder.Entry{Path: file, LeftOut: "runs of another generator or size"})
		}
	}
	if fills {
		return list
	}
	for _, note := range append(others, strangersIn(d.o.Corpus, files)...).Notes() {
		d.say("%s", note)
	}
	if len(files) > 0 && len(list) == 0 {
		d.say("the corpus %s has no runs of this generator and size, so the search has no suggestions", d.o.Corpus)
	}
	return list
}

// strangersIn returns what a corpus holds beside its indexes.
func strangersIn(corpus string, indexes []string) (strangers folder.Listing) {
	listing, _ := folder.Kind{}.List(corpus) // whyEmpty has explained an error
	for _, e := range listing {
		if !slices.Contains(indexes, e.Path) {
			strangers = append(strangers, folder.Entry{Path: e.Path, LeftOut: "the indexes of a corpus are named " + indexPattern})
		}
	}
	return strangers
}

// usesGenerator reports whether the search can use an index of a generator. A directed search also takes those of earlier ones.
func (d *Director) usesGenerator(version int) bool {
	return version == d.o.Generator || d.o.Since != "" && 0 < version && version < d.o.Generator
}

func whyEmpty(corpus string) string {
	_, err := os.ReadDir(corpus)
	switch {
	case errors.Is(err, os.ErrNotExist):
		return "does not exist"
	case err != nil:
		return fmt.Sprintf("cannot be read (%v)", errors.Unwrap(err))
	}
	return "is empty"
}

// indexName returns the name of the file that this search fills.
func (d *Director) indexName() string {
	return fmt.Sprintf("reach-%d-%d-%d.json", d.o.Generator, d.o.Nodes, d.o.Seed)
}

// runsFor returns the runs with a bit for each of some other functions, as those of a later node.
func (x *reachIndex) runsFor(functions []string) []indexedRun {
	if slices.Equal(x.Functions, functions) {
		return x.Runs
	}
	places := map[string]int{}
	for i, function := range functions {
		places[function] = i
	}
	runs := slices.Clone(x.Runs)
	for n, run := range x.Runs {
		runs[n].Reached = make([]byte, (len(functions)+7)/8)
		for i, function := range x.Functions {
			if place, exists := places[function]; exists && run.reached(i) {
				runs[n].Reached[place/8] |= 1 << (place % 8)
			}
		}
	}
	return runs
}

// firstUnindexed returns the number of the first run of a sweep that is beyond the indexes.
func firstUnindexed(indexes []*reachIndex, sweep sweepOrigin) (n int) {
	for _, x := range indexes {
		if x.Seed == sweep.seed && x.Generator == sweep.generator && len(x.Runs) > 0 {
			n = max(n, x.Runs[len(x.Runs)-1].Recipe+1)
		}
	}
	return n
}

// suggestions returns the runs of the corpus that have reached changed functions. The functions take turns, the rarest first, and
// each offers its cheapest runs first.
func (d *Director) suggestions(indexes []*reachIndex) (list []indexedRun) {
	if len(indexes) == 0 || d.o.Since == "" {
		return nil
	}
	var offers [][]indexedRun
	seen := map[string]bool{}
	for _, block := range d.change.Blocks {
		if seen[block.Function] {
			continue
		}
		seen[block.Function] = true
		var runs []indexedRun
		for _, x := range indexes {
			runs = append(runs, x.reaching(block.Function)...)
		}
		slices.SortStableFunc(runs, func(a, b indexedRun) int { return cmp.Compare(a.Events, b.Events) })
		offers = append(offers, runs)
	}
	slices.SortStableFunc(offers, func(a, b []indexedRun) int { return len(a) - len(b) })
	for turn := range maxSuggestions {
		for _, runs := range offers {
			if turn >= len(runs) || len(list) == maxSuggestions {
				continue
			}
			same := func(r indexedRun) bool { return r.sweep == runs[turn].sweep && r.Recipe == runs[turn].Recipe }
			if !slices.ContainsFunc(list, same) {
				list = append(list, runs[turn])
			}
		}
	}
	d.say("the corpus %s suggests %d runs", d.o.Corpus, len(list))
	return list
}

// saveCorpus writes the index of this search if it has added runs, after those that the index had.
func (d *Director) saveCorpus(earlier []*reachIndex, added []indexedRun) error {
	if len(added) == 0 {
		return nil
	}
	var runs []indexedRun
	for _, x := range earlier {
		runs = append(runs, x.runsFor(d.functions)...)
	}
	runs = append(runs, added...)
	runs = runs[max(0, len(runs)-maxIndexedRuns):]
	x := reachIndex{Version: indexVersion, Generator: d.o.Generator, Seed: d.o.Seed, Nodes: d.o.Nodes, Functions: d.functions, Runs: runs}
	text, err := json.Marshal(x)
	if err != nil {
		return err
	}
	err = os.MkdirAll(d.o.Corpus, 0o755)
	if err == nil {
		err = results.WriteFile(filepath.Join(d.o.Corpus, d.indexName()), text)
	}
	if err == nil {
		d.sum.Indexed = min(len(added), len(runs))
		d.sum.IndexedBefore = len(runs) - d.sum.Indexed
		err = removeOldIndexes(d.o.Corpus)
	}
	if err != nil {
		return fmt.Errorf("--corpus %s: %w; choose another folder", d.o.Corpus, err)
	}
	return nil
}

func removeOldIndexes(corpus string) error {
	files, err := filename.Glob(corpus, indexPattern)
	if err != nil || len(files) <= maxIndexes {
		return err
	}
	written := map[string]time.Time{}
	for _, file := range files {
		info, err := os.Stat(file)
		if err == nil {
			written[file] = info.ModTime()
		}
	}
	slices.SortStableFunc(files, func(a, b string) int { return written[b].Compare(written[a]) })
	for _, file := range files[maxIndexes:] {
		err := os.Remove(file)
		if err != nil && !errors.Is(err, os.ErrNotExist) { // another shard may have been first
			return err
		}
	}
	return nil
}
