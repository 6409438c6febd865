package mutants

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"math"
	"os"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/input/bounded"
	"github.com/lifegraph-os/lgos-sim/results"
)

// Detection summarizes the effort needed to kill mutants.
type Detection struct {
	Killed    int             `json:"killed"`
	Rate      float64         `json:"rate_percent"` // of all mutants that were run
	Seeds     int             `json:"median_seeds"`
	MostSeeds int             `json:"most_seeds"`
	CPU       results.Seconds `json:"median_cpu_s"` // of all runs up to the detecting one, excluding the build
	MostCPU   results.Seconds `json:"most_cpu_s"`
}

func detection(fates []Fate) (d Detection) {
	var seeds []int
	var cpu []results.Seconds
	bugs := 0
	for i := range fates {
		if fates[i].CaughtBy != harmless && fates[i].Status != Retired {
			bugs++
		}
		if fates[i].Status == Killed {
			seeds, cpu = append(seeds, fates[i].Seed), append(cpu, fates[i].CPU)
		}
	}
	if d.Killed = len(seeds); d.Killed == 0 {
		return d
	}
	slices.Sort(seeds)
	slices.Sort(cpu)
	mid, last := (len(seeds)-1)/2, len(seeds)-1
	d.Rate = math.Round(1000*float64(d.Killed)/float64(bugs)) / 10
	d.Seeds, d.MostSeeds, d.CPU, d.MostCPU = seeds[mid], seeds[last], cpu[mid], cpu[last]
	return d
}

// Cell values of the mutant-by-checker matrix.
const (
	cellKilled     = "killed" // the predicted checker failed
	cellFailed     = "failed" // another checker failed too
	cellSilent     = "silent" // the checker must not fail, and did not
	cellUnexpected = "loud"   // the checker must not fail, but did
)

// cells returns a mutant's row of the matrix.
func cells(f *Fate, checkers []string) []string {
	row := make([]string, len(checkers))
	for i, c := range checkers {
		failed, silent := slices.Contains(f.By, c), slices.Contains(f.Silent, c)
		switch {
		case failed && silent:
			row[i] = cellUnexpected
		case failed && c == f.CaughtBy:
			row[i] = cellKilled
		case failed:
			row[i] = cellFailed
		case silent && f.Status != Stale && f.Status != Undone:
			row[i] = cellSilent
		}
	}
	return row
}

// heads returns the column headings: three letters per checker.
func heads(checkers []string) string {
	var b strings.Builder
	for _, c := range checkers {
		head := c[:min(3, len(c))]
		if len(c) > 3 && strings.Contains(b.String(), head) { // convergence and conservation
			head = c[:1] + c[2:4]
		}
		b.WriteString(head + " ")
	}
	return strings.TrimRight(b.String(), " ")
}

func marks(row []string) string {
	var b strings.Builder
	for _, c := range row {
		b.WriteString(" " + map[string]string{cellKilled: "K", cellFailed: "x", cellSilent: "·", cellUnexpected: "!", "": " "}[c] + "  ")
	}
	return strings.TrimRight(b.String(), " ")
}

// totals returns the row that counts each checker's predicted kills.
func totals(r *Report) string {
	var b strings.Builder
	for i := range r.Checkers {
		n := 0
		for k := range r.Mutants {
			if len(r.Mutants[k].Cells) > i && r.Mutants[k].Cells[i] == cellKilled {
				n++
			}
		}
		fmt.Fprintf(&b, "%-3s ", fmt.Sprintf("%2d", n))
	}
	return strings.TrimRight(b.String(), " ")
}

// Detections is the file that records how each mutant was last detected, sorted by name.
type Detections struct {
	Mutants []Detected `json:"mutants"`
}

// Detected records the seed and the checkers that detected a mutant.
type Detected struct {
	Name string   `json:"name"`
	Seed int      `json:"seed"`
	By   []string `json:"by"`
}

// ReadDetections reads and validates a detections file.
func ReadDetections(path string) (d Detections, err error) {
	b, err := bounded.ReadFile(path, bounded.Limit{Bytes: 64 << 20, Of: "a file of detections"})
	if err != nil {
		return d, err
	}
	dec := json.NewDecoder(bytes.NewReader(b))
	dec.DisallowUnknownFields()
	if err := dec.Decode(&d); err != nil {
		return d, fmt.Errorf("%s: not a detections file (write one with mutants DIR --keep FILE): %w", path, err)
	}
	if _, err := dec.Token(); err != io.EOF {
		return d, fmt.Errorf("%s: unexpected data after the detections", path)
	}
	for i, m := range d.Mutants {
		switch {
		case m.Name == "" || i > 0 && d.Mutants[i-1].Name >= m.Name:
			return d, fmt.Errorf("%s: mutants[%d].name: %q is out of order: sort the names and remove duplicates", path, i, m.Name)
		case m.Seed < 1 || m.Seed > maxSeeds:
			return d, fmt.Errorf("%s: mutants[%d].seed: %d is not in 1..%d", path, i, m.Seed, maxSeeds)
		case len(m.By) == 0:
			return d, fmt.Errorf("%s: mutants[%d].by: name the checkers that failed", path, i)
		}
	}
	return d, nil
}

// compare lists the mutants that now need more seeds or are caught by other checkers, and those without an entry.
func (d Detections) compare(fates []Fate) (differ, missing []string) {
	for i := range fates {
		f := &fates[i]
		if f.CaughtBy == harmless || f.Status == Retired {
			continue
		}
		k, found := slices.BinarySearchFunc(d.Mutants, f.Name, func(m Detected, name string) int { return strings.Compare(m.Name, name) })
		if !found {
			missing = append(missing, f.Name)
			continue
		}
		was := d.Mutants[k]
		if f.Status == Killed && f.Seed > was.Seed {
			differ = append(differ, fmt.Sprintf("%s needs %d seeds, previously %d", f.Name, f.Seed, was.Seed))
		}
		if f.Status == Killed && !slices.Equal(f.By, was.By) {
			differ = append(differ, fmt.Sprintf("%s is caught by %s, previously by %s", f.Name, strings.Join(f.By, ", "), strings.Join(was.By, ", ")))
		}
	}
	return differ, missing
}

// saveDetections writes results to a detections file. If whole is set it replaces the file, otherwise only these
// mutants' entries.
func saveDetections(path string, fates []Fate, whole bool) error {
	var d Detections
	if !whole {
		var err error
		if d, err = ReadDetections(path); err != nil && !os.IsNotExist(err) {
			return err
		}
	}
	for i := range fates {
		f := &fates[i]
		if f.Status == Retired { // it keeps its entry, for the waiver may be withdrawn
			continue
		}
		d.Mutants = slices.DeleteFunc(d.Mutants, func(m Detected) bool { return m.Name == f.Name })
		if f.CaughtBy != harmless {
			d.Mutants = append(d.Mutants, Detected{f.Name, f.Seed, f.By})
		}
	}
	slices.SortFunc(d.Mutants, func(a, b Detected) int { return strings.Compare(a.Name, b.Name) })
	var b strings.Builder
	b.WriteString("{\"mutants\": [\n")
	for i, m := range d.Mutants { // one per line, for readable diffs
		line, err := json.Marshal(m)
		if err != nil {
			return err
		}
		b.Write(line)
		if i < len(d.Mutants)-1 {
			b.WriteByte(',')
		}
		b.WriteByte('\n')
	}
	b.WriteString("]}\n")
	return results.WriteFile(path, []byte(b.String()))
}
