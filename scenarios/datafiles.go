package scenarios

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/input/bounded"
	"github.com/lifegraph-os/lgos-sim/internal/input/datasets"
	"github.com/lifegraph-os/lgos-sim/internal/input/deviceprofile"
	"github.com/lifegraph-os/lgos-sim/internal/input/suggest"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
)

// dataFiles reads the files that a run depends on, and records their hashes for its plan.
type dataFiles struct {
	folder string            // see Scenario.DataFolder
	stored map[string][]byte // the files that the run's plan holds
	typed  []string          // files named on the command line, which are relative to the working directory

	names  []string
	hashes map[string]string
	bytes  map[string][]byte
	traces map[string]*workload.Recording
}

// File names with a special meaning: the measured data set if it is installed, and the synthetic editing trace.
const (
	best      = spec.BestData
	generated = "generated"
)

// generatedRounds makes the synthetic trace about a tenth as long as the recorded one.
const generatedRounds = 250

// resolveData maps "best" to file if that is in the data directory, and to fallback if not. It returns other names
// unchanged.
func resolveData(name, file, fallback string) string {
	switch {
	case name != best:
		return name
	case exists(filepath.Join(dataDir(), file)):
		return filepath.Base(file)
	}
	return fallback
}

// dataDir returns the directory of third-party data sets.
func dataDir() string {
	dir, _ := datasets.Folder()
	return dir
}

func exists(file string) bool {
	_, err := os.Stat(file)
	return err == nil
}

// find returns the path of a data file. It looks in the scenario's folder, then in the working directory and, for a bare
// name, in the data directory.
func (d *dataFiles) find(name string) (string, error) {
	paths := []string{name}
	if d.folder != "" && !filepath.IsAbs(name) && !slices.Contains(d.typed, name) {
		paths = []string{filepath.Join(d.folder, filepath.FromSlash(strings.ReplaceAll(name, `\`, "/"))), name}
	}
	tried := strings.Join(paths, ", ")
	if !strings.ContainsAny(name, `/\`) {
		paths = append(paths, filepath.Join(dataDir(), name), filepath.Join(dataDir(), "latency", name))
		tried += " and $LGOS_DATA"
	}
	if i := slices.IndexFunc(paths, exists); i >= 0 {
		return paths[i], nil
	}
	var nearby []string
	entries, _ := os.ReadDir(filepath.Dir(paths[0])) // only for the hint
	for _, e := range entries {
		nearby = append(nearby, e.Name())
	}
	return "", fmt.Errorf("cannot open %s: %w%s; tried %s", name, fs.ErrNotExist, suggest.Hint(filepath.Base(name), nearby), tried)
}

// open reads a data file and caches it.
func (d *dataFiles) open(name string) (b []byte, err error) {
	if b, ok := d.bytes[name]; ok {
		return b, nil
	}
	b, stored := d.stored[name]
	switch {
	case stored:
	case name == generated:
		b, err = json.Marshal(workload.Generated(generatedRounds))
	default:
		var path string
		if path, err = d.find(name); err == nil {
			b, err = readFile(path)
		}
	}
	if err != nil {
		return nil, err
	}
	if d.bytes == nil {
		d.bytes, d.hashes = map[string][]byte{}, map[string]string{}
	}
	sum := sha256.Sum256(b)
	d.names = append(d.names, name)
	d.bytes[name], d.hashes[name] = b, hex.EncodeToString(sum[:])
	return b, nil
}

// maxData limits the size of a data file.
const maxData = 256 << 20

// readFile reads a regular file of limited size. A device or pipe might never end.
func readFile(name string) ([]byte, error) {
	return bounded.ReadRegular(name, bounded.Limit{Bytes: maxData, Of: "a data file"})
}

func (d *dataFiles) recording(name string) (*workload.Recording, error) {
	if r, ok := d.traces[name]; ok {
		return r, nil
	}
	b, err := d.open(name)
	if err != nil {
		return nil, err
	}
	r, err := workload.ReadRecording(name, b)
	if err != nil {
		return nil, err
	}
	if d.traces == nil {
		d.traces = map[string]*workload.Recording{}
	}
	d.traces[name] = r
	return r, nil
}

// withDataFolder returns a scenario that was read from path with an absolute DataFolder, if it needs one. Its files are then
// found from any working directory, also after it has been passed on as text.
func withDataFolder(s Scenario, path string) Scenario {
	names := append(script.Files(s.Steps), s.Network.File)
	for _, w := range s.Work {
		if t, ok := w.Spec.(*workload.Trace); ok {
			names = append(names, t.File)
		} else if a, ok := w.Spec.(*workload.Agents); ok {
			names = append(names, a.File)
		} else if c, ok := w.Spec.(*workload.Calls); ok {
			names = append(names, c.File)
		}
	}
	for _, g := range s.Groups {
		if deviceprofile.IsFile(g.Device) {
			names = append(names, g.Device)
		}
	}
	if s.Embedding != nil {
		names = append(names, s.Embedding.Folder)
	}
	isRelative := func(name string) bool {
		return name != "" && name != best && name != generated && !filepath.IsAbs(name)
	}
	if !filepath.IsAbs(s.DataFolder) && (slices.ContainsFunc(names, isRelative) || spec.External(&s)) {
		s.DataFolder = filepath.Join(filepath.Dir(path), s.DataFolder)
		if abs, err := filepath.Abs(s.DataFolder); err == nil {
			s.DataFolder = abs
		}
	}
	return s
}
