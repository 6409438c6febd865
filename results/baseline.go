package results

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/bounded"
)

// BaselineVersion is the version of the baseline file format that this package reads and writes.
const BaselineVersion = 1

// Baselines is a file of benchmark results, one per benchmark and machine. It is read as strictly as a record: unknown,
// duplicate and missing fields are errors.
type Baselines struct {
	Schema  int        `json:"schema"`  // format version
	Entries []Baseline `json:"entries"` // at most one for each benchmark and machine
}

// Baseline is one benchmark on one machine.
type Baseline struct {
	Benchmark string    `json:"benchmark"`      // one of Benchmarks
	Made      string    `json:"made"`           // wall clock before the first round, RFC 3339, UTC
	Machine   Machine   `json:"machine"`        // where it was measured
	Load      float64   `json:"load,omitempty"` // one-minute load average before the first round; omitted if unknown
	Build     Build     `json:"build"`          // what was measured
	Rows      []Measure `json:"rows"`           // in the benchmark's order
}

// Machine holds what timings depend on, apart from the build.
type Machine struct {
	CPU    string `json:"cpu"`              // model; empty if unknown
	Cores  int    `json:"cores"`            // as reported by Go
	Memory uint64 `json:"memory_bytes"`     // 0 if unknown
	Kernel string `json:"kernel,omitempty"` // version of the operating system's kernel
}

// Measure is one metric of a benchmark. It keeps every round's value, so that a comparison can estimate the noise.
type Measure struct {
	Name   string    `json:"name"`             // unique within the benchmark, such as jitter/1000/cpu
	Kind   Kind      `json:"kind"`             // how it is compared
	Unit   string    `json:"unit,omitempty"`   // of the values
	Better string    `json:"better,omitempty"` // lower or higher; omitted if neither
	Values []float64 `json:"values,omitempty"` // one per round, in order
	Text   string    `json:"text,omitempty"`   // a digest's value, equal in every round
}

// Kind says how a measure is compared. Counts and digests are deterministic, so any difference is real. Times and
// memory are noisy.
type Kind string

const (
	Counted  Kind = "count"
	Timed    Kind = "time"
	Occupied Kind = "memory"
	Hashed   Kind = "digest"
)

// Exact reports whether the kind is deterministic, whatever the machine's load.
func (k Kind) Exact() bool { return k == Counted || k == Hashed }

// MaxRounds limits the values of a measure, because exact intervals take O(n^4) time.
const MaxRounds = 100

// SameMachine returns why the timings of two baselines are not comparable, or "" if they are. OS kernel versions may
// differ; that only causes a remark.
func (b *Baseline) SameMachine(c *Baseline) (why string) {
	x, y := b.Machine, c.Machine
	switch {
	case x.CPU == "" || y.CPU == "":
		return "the CPU model is unknown"
	case x.CPU != y.CPU:
		return fmt.Sprintf("its CPU is %q, this one's %q", x.CPU, y.CPU)
	case x.Cores != y.Cores:
		return fmt.Sprintf("it has %d cores, this one %d", x.Cores, y.Cores)
	case max(x.Memory, y.Memory)-min(x.Memory, y.Memory) > max(x.Memory, y.Memory)/16: // the OS reserves a varying amount
		return fmt.Sprintf("it has %s of memory, this one %s", Bytes(x.Memory), Bytes(y.Memory))
	case b.Build.Target != c.Build.Target:
		return fmt.Sprintf("it was built for %s, this for %s", b.Build.Target, c.Build.Target)
	}
	return ""
}

// Put adds a baseline, replacing any for the same benchmark and machine.
func (f *Baselines) Put(b Baseline) {
	if i := slices.IndexFunc(f.Entries, func(e Baseline) bool { return e.Benchmark == b.Benchmark && e.SameMachine(&b) == "" }); i >= 0 {
		f.Entries[i] = b
		return
	}
	f.Entries = append(f.Entries, b)
}

// Find returns the baseline for the same benchmark and machine, or else the last one for that benchmark, or nil.
func (f *Baselines) Find(of *Baseline) *Baseline {
	var found *Baseline
	for i := range f.Entries {
		e := &f.Entries[i]
		if e.Benchmark == of.Benchmark && e.SameMachine(of) == "" {
			return e
		}
		if e.Benchmark == of.Benchmark {
			found = e
		}
	}
	return found
}

// JSON returns the file's content, with each list of numbers on one line.
func (f *Baselines) JSON() ([]byte, error) {
	kept := *f
	kept.Schema = BaselineVersion
	b, err := json.MarshalIndent(&kept, "", "  ")
	return tidy(b), err
}

// Save checks that the content parses, then writes the file atomically.
func (f *Baselines) Save(path string) error {
	b, err := f.JSON()
	if err != nil {
		return err
	}
	if _, err := ParseBaselines(path, b); err != nil {
		return fmt.Errorf("not saved: %w", err)
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return err
	}
	return WriteFile(path, b)
}

// LoadBaselines reads a baseline file. If mayMiss is set, a missing file counts as empty.
func LoadBaselines(path string, mayMiss bool) (*Baselines, error) {
	b, err := bounded.ReadFile(path, bounded.Limit{Bytes: 64 << 20, Of: "a baseline"})
	if mayMiss && os.IsNotExist(err) {
		return &Baselines{Schema: BaselineVersion}, nil
	}
	if pathErr, ok := err.(*fs.PathError); ok {
		return nil, fmt.Errorf("%s: %w", path, pathErr.Err)
	}
	if err != nil {
		return nil, err
	}
	return ParseBaselines(path, b)
}

// ParseBaselines parses a baseline file strictly. Errors are *FieldError and name file.
func ParseBaselines(file string, b []byte) (*Baselines, error) {
	const again = "measure again with bench --save"
	p := &reader{file: file, text: b, kind: fmt.Sprintf("baseline of layout %d", BaselineVersion), again: again}
	f := new(Baselines)
	if err := checkLayout(file, b, BaselineVersion, again); err != nil {
		return nil, err
	}
	if err := p.decode(f); err != nil {
		return nil, err
	}
	for i := range f.Entries {
		at := fmt.Sprintf("entries[%d]", i)
		if field, why, fix := f.Entries[i].validate(); why != "" {
			return nil, &FieldError{File: file, Field: at + "." + field, Why: why, Mend: fix}
		}
		for j := range f.Entries[:i] {
			if f.Entries[j].Benchmark == f.Entries[i].Benchmark && f.Entries[j].SameMachine(&f.Entries[i]) == "" {
				return nil, &FieldError{File: file, Field: at, Why: fmt.Sprintf("has the same benchmark and machine as entries[%d]", j), Mend: "keep the newer one"}
			}
		}
	}
	return f, nil
}

// Benchmarks lists the benchmarks that can have baselines.
func Benchmarks() []string { return []string{"engine", "gossip", "gpu", "crdt", "tasks", "scale"} }

var commitForm = regexp.MustCompile(`^([0-9a-f]{7,64})?$`)

// validate checks the constraints that the types do not express.
func (b *Baseline) validate() (field, why, fix string) {
	if !slices.Contains(Benchmarks(), b.Benchmark) {
		return "benchmark", fmt.Sprintf("there is no %q", b.Benchmark), suggest(b.Benchmark, Benchmarks())
	}
	if at, err := time.Parse(time.RFC3339, b.Made); err != nil || at.Location() != time.UTC {
		return "made", fmt.Sprintf("%q is not a time", b.Made), "write it as 2026-01-31T12:00:00Z"
	}
	if b.Machine.Cores < 1 {
		return "machine.cores", fmt.Sprintf("%d cores", b.Machine.Cores), "a machine has at least one"
	}
	if b.Load < 0 {
		return "load", fmt.Sprintf("%v is below 0", b.Load), "omit it if it is unknown"
	}
	if !commitForm.MatchString(b.Build.Commit) {
		return "build.commit", fmt.Sprintf("%q is not a commit", b.Build.Commit), "leave it empty if it is unknown"
	}
	if len(b.Rows) == 0 {
		return "rows", "there are none", "a baseline has at least one row"
	}
	names := map[string]bool{}
	for i := range b.Rows {
		r, at := &b.Rows[i], fmt.Sprintf("rows[%d].", i)
		if field, why, fix := r.validate(); why != "" {
			return at + field, why, fix
		}
		if names[r.Name] {
			return at + "name", fmt.Sprintf("%q is a duplicate", r.Name), "each measure has one row"
		}
		names[r.Name] = true
	}
	return "", "", ""
}

func (m *Measure) validate() (field, why, fix string) {
	kinds := []string{string(Counted), string(Timed), string(Occupied), string(Hashed)}
	switch {
	case m.Name == "":
		return "name", "is empty", "a measure has a name"
	case !slices.Contains(kinds, string(m.Kind)):
		return "kind", fmt.Sprintf("there is no kind %q", m.Kind), suggest(string(m.Kind), kinds)
	case m.Better != "" && m.Better != "lower" && m.Better != "higher":
		return "better", fmt.Sprintf("%q is not a direction", m.Better), "write lower or higher, or leave it out"
	case m.Kind == Hashed && (m.Text == "" || len(m.Values) > 0):
		return "text", "a digest has a text and no values", "give text alone"
	case m.Kind != Hashed && m.Text != "":
		return "text", fmt.Sprintf("is not allowed for a %s", m.Kind), "give values alone"
	case m.Kind != Hashed && (len(m.Values) == 0 || len(m.Values) > MaxRounds):
		return "values", fmt.Sprintf("there are %d", len(m.Values)), fmt.Sprintf("a measure has 1 to %d, one for each round", MaxRounds)
	case !m.Kind.Exact() && m.Better == "":
		return "better", "is missing", "a " + string(m.Kind) + " must say whether lower or higher is better"
	}
	for i, v := range m.Values {
		if !m.Kind.Exact() && v <= 0 {
			return fmt.Sprintf("values[%d]", i), fmt.Sprintf("%v is not above 0", v), "a " + string(m.Kind) + " must be positive"
		}
	}
	return "", "", ""
}
