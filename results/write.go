package results

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

// PlanName is the file name of the plan next to a record.
const PlanName = "plan.yaml"

// numberList matches a list of numbers as MarshalIndent writes it, one per line. It cannot match inside a string, where
// line breaks are escaped.
var numberList = regexp.MustCompile(`\[\n[-+.0-9eE,\s]+\]`)

// nullList matches a nil slice, the only null in a record. It cannot match inside a string, whose line ends with a
// quote.
var nullList = regexp.MustCompile(`(?m)": null(,?)$`)

// JSON returns the record in its file format.
func (r *Record) JSON() ([]byte, error) {
	kept := *r
	kept.Schema = SchemaVersion
	kept.Decided = Decide(r.Result())
	if kept.Decided == r.Outcome {
		kept.Decided = "" // older readers reject the key
	}
	kept.Warnings = append(kept.Warnings[:len(kept.Warnings):len(kept.Warnings)], dropUndefined(&kept)...)
	b, err := json.MarshalIndent(&kept, "", "  ")
	if err != nil {
		return nil, err
	}
	return tidy(b), nil
}

// tidy puts each list of numbers on one line, replaces null with an empty list, and adds a final newline.
func tidy(b []byte) []byte {
	b = numberList.ReplaceAllFunc(b, func(list []byte) []byte { return []byte(strings.Join(strings.Fields(string(list)), "")) })
	return append(nullList.ReplaceAll(b, []byte(`": []$1`)), '\n')
}

// dropUndefined removes NaN and infinite values, which JSON cannot represent, and returns warnings about them. A
// division by zero must not cost a run its record. It copies the slices that it changes.
func dropUndefined(r *Record) (warnings []string) {
	finite := func(f float64) bool { return !math.IsNaN(f) && !math.IsInf(f, 0) }
	metrics := func(of string, in []Metric) (out []Metric) {
		for _, m := range in {
			if finite(m.Value) {
				out = append(out, m)
			} else {
				warnings = append(warnings, fmt.Sprintf("%s: %s is %v and was left out", of, m.Name, m.Value))
			}
		}
		return out
	}
	r.Metrics = metrics("metrics", r.Metrics)
	r.Verdicts = append([]Verdict{}, r.Verdicts...)
	for i := range r.Verdicts {
		v := &r.Verdicts[i]
		v.Metrics = metrics(v.Checker, v.Metrics)
		v.Series = append([]Series(nil), v.Series...)
		for j, s := range v.Series {
			whole := Series{Name: s.Name, Unit: s.Unit}
			for k, y := range s.Y {
				if finite(y) {
					whole.At, whole.Y = append(whole.At, s.At[k]), append(whole.Y, y)
				}
			}
			if n := len(s.Y) - len(whole.Y); n > 0 {
				warnings = append(warnings, fmt.Sprintf("%s: %d points of %s are not finite and were left out", v.Checker, n, s.Name))
			}
			v.Series[j] = whole
		}
	}
	return warnings
}

// Save writes the record and its plan into dir, creating it if necessary, and sets r.Plan. Each file is written
// atomically.
func (r *Record) Save(dir string, plan []byte) error {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	sum := sha256.Sum256(plan)
	r.Plan = File{Name: PlanName, SHA256: hex.EncodeToString(sum[:])}
	b, err := r.JSON()
	if err != nil {
		return err
	}
	if err := WriteFile(filepath.Join(dir, PlanName), plan); err != nil {
		return err
	}
	return WriteFile(filepath.Join(dir, FileName), b)
}

// Dir returns the record's directory: out itself for a single run, or a subdirectory if there are several.
func (r *Record) Dir(out string, several bool) string {
	if several {
		return filepath.Join(out, fmt.Sprintf("%s-%d", r.Title(), r.Seed))
	}
	return out
}

// WriteFile writes a file atomically: a reader sees either the old content or the new.
func WriteFile(path string, b []byte) (err error) {
	f, err := os.CreateTemp(filepath.Dir(path), "."+filepath.Base(path)+"-*")
	if err != nil {
		return err
	}
	defer func() {
		if err != nil {
			f.Close()
			os.Remove(f.Name())
		}
	}()
	if _, err = bytes.NewReader(b).WriteTo(f); err != nil {
		return err
	}
	if err = f.Sync(); err != nil {
		return err
	}
	if err = f.Chmod(0o644); err != nil {
		return err
	}
	if err = f.Close(); err != nil {
		return err
	}
	return os.Rename(f.Name(), path)
}
