package release

import (
	"database/sql"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"reflect"

	"github.com/lifegraph-os/lgos-sim/internal/ci"
	"github.com/lifegraph-os/lgos-sim/internal/input/deviceprofile"
	"github.com/lifegraph-os/lgos-sim/internal/text/filename"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Stored files, relative to snapshot.FilesDir.
const (
	RunDir       = "run"   // record, plan, event hashes and the recorded inputs of RecordedHost
	MixedDir     = "mixed" // record and plan of a failed run with steps, assertions and compiled nodes
	ShrunkFile   = "shrunk.yaml"
	SweepDir     = "sweep"
	KnownFile    = "known-failures.yaml"
	baselineFile = "baseline.json"
	diskFile     = "disk.json.gz"
	spaceSuffix  = ".space"
	launcherFile = "launcher.json.gz"
	LiveDir      = "live"         // the data folder of lgos-sim live
	TabFile      = "tab.lgoslife" // the recording of a tab of that space

	sealedDir      = "sealed"        // the data folder of a sealed space
	backupFile     = "sealed.backup" // of that folder
	publishDir     = "publish"       // both keys of lgos-sim publish, and a page with their manifest
	deviceFile     = "device.yaml"
	storyFile      = "story.json.gz"
	transcriptFile = "external.txt"

	ZerosDir    = "zeros"    // record and plan of a scenario with explicit zeros
	DelaysDir   = "delays"   // record and plan of a run with finished and unfinished work
	ExternalDir = "external" // record and plan of a run of external nodes, whose program is beside the folder

	LuckAtFile = "luck-at.yaml" // the plan of RunDir, with another network seed from a given time on
	CorpusDir  = "corpus"       // its reader is not exported, so a test of package search opens it
)

// RecordedHost is the host whose inputs RunDir keeps.
const RecordedHost = 3

// Read opens every stored file in dir with this build's readers. It runs no simulation, so its result does not depend on
// how nodes behave in a network. Opening may migrate or otherwise change a file: pass a copy.
//
// It passes over a file that dir lacks, since an older release had fewer kinds. If the release had it, the values that the
// release read from it are then missing from the result.
func Read(dir string) (Contents, error) {
	c := Contents{}
	var errs []error
	for _, r := range []struct {
		name, file string
		read       func(dir string) (any, error)
	}{
		{"record", RunDir, readRecord(RunDir)},
		{"plan", RunDir, readPlan(filepath.Join(RunDir, results.PlanName))},
		{"mixed record", MixedDir, readRecord(MixedDir)},
		{"mixed plan", MixedDir, readPlan(filepath.Join(MixedDir, results.PlanName))},
		{"record with zeros", ZerosDir, readRecord(ZerosDir)},
		{"plan with zeros", ZerosDir, readPlan(filepath.Join(ZerosDir, results.PlanName))},
		{"record with delays", DelaysDir, readRecord(DelaysDir)},
		{"plan with delays", DelaysDir, readPlan(filepath.Join(DelaysDir, results.PlanName))},
		{"external record", ExternalDir, readRecord(ExternalDir)},
		{"external plan", ExternalDir, readPlan(filepath.Join(ExternalDir, results.PlanName))},
		{"shrunk plan", ShrunkFile, readPlan(ShrunkFile)},
		{"plan with luck-at", LuckAtFile, readPlan(LuckAtFile)},
		{"sweep history", SweepDir, readHistory},
		{"baseline", baselineFile, readBaseline},
		{"known failures", KnownFile, readKnown},
		{"recorded inputs", RunDir, readRecording},
		{"exported spaces", diskFile, readSpaces},
		{"disk", diskFile, readDisk},
		{"launcher", launcherFile, readLauncher},
		{"data folder", LiveDir, readDataFolder(LiveDir)},
		{"sealed data folder", sealedDir, readDataFolder(sealedDir)},
		{"backup", backupFile, readBackup(backupFile)},
		{"data folder with founded spaces", foundedData, readDataFolder(foundedData)},
		{"backup with founded spaces", foundedBackup, readBackup(foundedBackup)},
		{"published release", publishDir, readPublished},
		{"device profile", deviceFile, readDeviceProfile},
		{"story", storyFile, readStory},
		{"external protocol", transcriptFile, readTranscript},
		{"tab recording", TabFile, readTabRecording},
		{"team's data folder", teamData, readDataFolder(teamData)},
		{"team's profile", teamProfile, readTeam((*storedTeam).openProfile)},
		{"team's export", teamExport, readTeam((*storedTeam).openExport)},
	} {
		if !Has(dir, r.file) {
			continue
		}
		if v, err := r.read(dir); err != nil {
			errs = append(errs, fmt.Errorf("%s: %w", r.name, err))
		} else {
			c.Add(r.name, v)
		}
	}
	return c, errors.Join(errs...)
}

// Has reports whether a release stored a file. dir is a copy of its files.
func Has(dir, file string) bool {
	_, err := os.Stat(filepath.Join(dir, file))
	return !errors.Is(err, os.ErrNotExist)
}

func readRecord(name string) func(dir string) (any, error) {
	return func(dir string) (any, error) {
		r, err := results.Load(filepath.Join(dir, name))
		if err == nil {
			r.Schema = 0 // a migration may raise it
		}
		return r, err
	}
}

func readBaseline(dir string) (any, error) {
	b, err := results.LoadBaselines(filepath.Join(dir, baselineFile), false)
	if err != nil {
		return nil, err
	}
	return b.Entries, nil
}

func readDeviceProfile(dir string) (any, error) {
	b, err := os.ReadFile(filepath.Join(dir, deviceFile))
	if err != nil {
		return nil, err
	}
	return deviceprofile.Parse(deviceFile, b)
}

func readPlan(name string) func(dir string) (any, error) {
	return func(dir string) (any, error) {
		b, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil {
			return nil, err
		}
		return scenarios.ReadPlan(name, b)
	}
}

func readKnown(dir string) (any, error) {
	names := []string{"drawn"}
	for _, s := range scenarios.All() {
		names = append(names, s.Name)
	}
	list, err := ci.ReadKnown(filepath.Join(dir, KnownFile), names, ci.Judges())
	for i := range list {
		list[i].File = filepath.Base(list[i].File)
	}
	return list, err
}

// readHistory returns the sweeps as ReadHistory sums them up, and every row that the database holds afterwards. Only the
// build that began a sweep resumes it, so no reader of ours returns an older build's rows. A migration that renames a table
// or a column must map it back here.
func readHistory(dir string) (any, error) {
	dir = filepath.Join(dir, SweepDir)
	sweeps, err := search.ReadHistory(dir)
	if err != nil {
		return nil, err
	}
	uri, err := filename.URI(filepath.Join(dir, search.HistoryName))
	if err != nil {
		return nil, err
	}
	db, err := sql.Open("sqlite", uri) // package search registers the driver
	if err != nil {
		return nil, err
	}
	defer db.Close()
	all := map[string]any{"sweeps": sweeps}
	orders := map[string]string{"sweep": "id", "run": "sweep, number", "feature": "hash", "session": "rowid", "moment": "sweep, name"}
	cases, err := readRows(db, "SELECT name FROM sqlite_schema WHERE name = 'cases'")
	if err != nil {
		return nil, err
	}
	if len(cases) > 0 { // from v0.4 on
		orders["cases"] = "sweep, number"
	}
	for table, order := range orders {
		rows, err := readRows(db, "SELECT * FROM "+table+" ORDER BY "+order)
		if err != nil {
			return nil, err
		}
		for _, row := range rows {
			if recipe, ok := row["recipe"].(string); ok {
				if row["parsed recipe"], err = search.ParseRecipe(recipe); err != nil {
					return nil, err
				}
			}
		}
		all["table "+table] = rows
	}
	return all, nil
}

func readRows(db *sql.DB, query string) (all []map[string]any, err error) {
	rows, err := db.Query(query)
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	columns, err := rows.Columns()
	if err != nil {
		return nil, err
	}
	for rows.Next() {
		cells := make([]any, len(columns))
		for i := range cells {
			cells[i] = new(any)
		}
		if err := rows.Scan(cells...); err != nil {
			return nil, err
		}
		row := map[string]any{}
		for i, name := range columns {
			row[name] = *cells[i].(*any)
		}
		all = append(all, row)
	}
	return all, rows.Err()
}

// readRecording plays the recorded inputs to a process that only notes them.
func readRecording(dir string) (any, error) {
	b, err := os.ReadFile(filepath.Join(dir, RunDir, fmt.Sprintf("host-%d.recording", RecordedHost)))
	if err != nil {
		return nil, err
	}
	rec := new(sim.Recording)
	if err := rec.UnmarshalBinary(b); err != nil {
		return nil, err
	}
	var inputs []map[string]any
	err = play(rec, func(now step.Now, in step.Input) { inputs = append(inputs, describeInput(now, in)) })
	return map[string]any{"host": rec.Host, "digest": rec.Digest, "count": rec.Len(), "inputs": inputs}, err
}

// describeInput returns a copy of an input under the name of its type, since the player may reuse the original.
func describeInput(now step.Now, in step.Input) map[string]any {
	input := reflect.ValueOf(in).Elem()
	return map[string]any{"now": now, input.Type().Name(): input.Interface()}
}

// listener is a process without effects.
type listener func(step.Now, step.Input)

func (l listener) Step(now step.Now, in step.Input, _ *step.Effects) { l(now, in) }
func (listener) Inspect(string) []byte                               { return nil }

func play(rec *sim.Recording, l listener) error {
	_, _, err := sim.ReplayHost(rec, func(uint32) sim.Process { return l })
	return err
}
