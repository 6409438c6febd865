package search

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/output/derived"
)

// findingName returns the name of the folder for a run of this sweep.
func (w *sweep) findingName(scenario string, number int) string {
	return fmt.Sprintf("%s-%d-%d", scenario, w.Seed, number)
}

// removeStaleFindings removes what earlier sweeps found in the runs that this one is about to make. Findings of other seeds
// or scenarios stay, since sweeps may share a folder.
func (w *sweep) removeStaleFindings(resumed []SweepRun) error {
	entries, _ := os.ReadDir(w.Out) // without a history, the folder may not exist yet
	var names []string
	for i := range max(len(w.Bases), 1) {
		s, _, _, err := w.make(Recipe{i})
		if err != nil {
			return err
		}
		names = append(names, s.Name)
	}
	current := map[string]bool{}
	for i := range resumed {
		current[filepath.Base(resumed[i].Dir)] = true
	}
	for _, e := range entries {
		folder := e.Name()
		number, err := strconv.Atoi(folder[strings.LastIndex(folder, "-")+1:])
		planned := err == nil && (w.Runs == 0 || number < w.Runs)
		own := slices.ContainsFunc(names, func(name string) bool { return folder == w.findingName(name, number) })
		if !planned || !own || current[folder] {
			continue
		}
		err = derived.RemoveRun(filepath.Join(w.Out, folder), w.InputFiles)
		if err != nil {
			return err
		}
	}
	return nil
}
