//go:build !js && !wasip1

package search

import (
	"database/sql"
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	_ "modernc.org/sqlite" // the driver

	"github.com/lifegraph-os/lgos-sim/internal/text/filename"
	"github.com/lifegraph-os/lgos-sim/results"
)

// historyVersion is the schema version that this build reads and writes. It is stored in user_version.
const historyVersion = 1

// historySchema is the SQLite schema of the history. A killed sweep keeps every run that had finished.
const historySchema = `
CREATE TABLE IF NOT EXISTS sweep (   -- one per key, however often it was resumed
  id       INTEGER PRIMARY KEY,
  key      TEXT NOT NULL UNIQUE,     -- determines the runs: seed, build, scenarios, nodes, share of new runs
  seed     INTEGER NOT NULL,
  build    TEXT NOT NULL,            -- hash of the binary
  commit_  TEXT NOT NULL,            -- with "-dirty" if there were uncommitted changes
  draws    TEXT NOT NULL,            -- scenarios, or "drawn"
  started  TEXT NOT NULL             -- RFC 3339, UTC
);
CREATE TABLE IF NOT EXISTS run (     -- one for each run that ended
  sweep    INTEGER NOT NULL REFERENCES sweep(id),
  number   INTEGER NOT NULL,         -- its place in the sweep, from 0
  recipe   TEXT NOT NULL,            -- for sweep --only: the generated scenario and its mutations
  scenario TEXT NOT NULL,
  seed     INTEGER NOT NULL,
  luck     INTEGER NOT NULL,
  nodes    INTEGER NOT NULL,
  outcome  TEXT NOT NULL,            -- pass vacuous unknown invalid fail
  checker  TEXT NOT NULL,            -- that decided the outcome; empty for a pass
  why      TEXT NOT NULL,
  sort     TEXT NOT NULL,            -- a finding's outcome and kind; empty if the run is not a finding
  dir      TEXT NOT NULL,            -- directory with a finding's plan and record
  digest   TEXT NOT NULL,
  events   INTEGER NOT NULL,
  virtual_ns INTEGER NOT NULL,
  took_ns  INTEGER NOT NULL,         -- thread CPU time, or wall time if that is unavailable
  bare_ns  INTEGER NOT NULL,         -- the same without the sweep's observer; 0 if not measured
  repeated INTEGER NOT NULL,         -- 1: a second process got the same digest
  features BLOB NOT NULL,            -- FNV-1a of each, ascending, 4 bytes each, big endian
  PRIMARY KEY (sweep, number)
) WITHOUT ROWID;
CREATE TABLE IF NOT EXISTS feature ( -- names of features
  hash     INTEGER PRIMARY KEY,
  name     TEXT NOT NULL
);
CREATE TABLE IF NOT EXISTS session ( -- one per process that exited normally
  sweep    INTEGER NOT NULL REFERENCES sweep(id),
  started  TEXT NOT NULL,
  jobs     INTEGER NOT NULL,
  runs     INTEGER NOT NULL,
  features INTEGER NOT NULL,         -- the sweep's total so far
  wall_ns  INTEGER NOT NULL,
  cpu_ns   INTEGER NOT NULL
);
CREATE TABLE IF NOT EXISTS moment (  -- coverage goals, and how many runs reached each
  sweep    INTEGER NOT NULL REFERENCES sweep(id),
  name     TEXT NOT NULL,
  seen     INTEGER NOT NULL,
  PRIMARY KEY (sweep, name)
) WITHOUT ROWID;
`

// casesSchema is a table that a history of the same version may lack, and that older builds ignore.
const casesSchema = `
CREATE TABLE IF NOT EXISTS cases (   -- one for each run
  sweep    INTEGER NOT NULL REFERENCES sweep(id),
  number   INTEGER NOT NULL,
  tally    BLOB NOT NULL,            -- checked and skipped cases by property: a CaseTally as gzipped JSON
  PRIMARY KEY (sweep, number)
);
`

// database is a history in SQLite.
type database struct {
	db    *sql.DB
	sweep int64
	named map[uint32]bool
}

func openHistory(file string, _ func(string)) (history, error) {
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		return nil, err
	}
	db, err := openDatabase(file)
	if err != nil {
		return nil, err
	}
	_, err = db.Exec(casesSchema)
	if err != nil {
		db.Close()
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	return &database{db: db, named: map[uint32]bool{}}, nil
}

func openDatabase(file string) (*sql.DB, error) {
	uri, err := filename.URI(file)
	if err != nil {
		return nil, err
	}
	db, err := sql.Open("sqlite", uri+"?_pragma=busy_timeout(10000)&_pragma=journal_mode(WAL)&_pragma=synchronous(NORMAL)")
	if err != nil {
		return nil, err
	}
	db.SetMaxOpenConns(1)
	version := 0
	if err = db.QueryRow("PRAGMA user_version").Scan(&version); err == nil && version != 0 && version != historyVersion {
		err = fmt.Errorf("schema version %d, but this build reads %d", version, historyVersion)
	}
	if err == nil && version == 0 {
		_, err = db.Exec(historySchema + fmt.Sprintf("PRAGMA user_version = %d", historyVersion))
	}
	if err != nil {
		db.Close()
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	return db, nil
}

func (d *database) begin(k SweepKey) ([]SweepRun, error) {
	_, err := d.db.Exec("INSERT INTO sweep (key, seed, build, commit_, draws, started) VALUES (?,?,?,?,?,?) ON CONFLICT DO NOTHING",
		k.String(), int64(k.Seed), k.Build, k.Commit, strings.Join(k.Names, " "), time.Now().UTC().Format(time.RFC3339))
	if err != nil {
		return nil, err
	}
	if err := d.db.QueryRow("SELECT id FROM sweep WHERE key = ?", k.String()).Scan(&d.sweep); err != nil {
		return nil, err
	}
	rows, err := d.db.Query(`SELECT number, recipe, scenario, seed, luck, nodes, outcome, checker, why, sort, dir, digest, events, virtual_ns, took_ns,
		bare_ns, repeated, features, tally FROM run LEFT JOIN cases USING (sweep, number) WHERE sweep = ? ORDER BY number`, d.sweep)
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	var all []SweepRun
	for rows.Next() {
		var r SweepRun
		var recipe string
		var seed, luck, events int64
		var features, cases []byte
		if err := rows.Scan(&r.Number, &recipe, &r.Scenario, &seed, &luck, &r.Nodes, (*string)(&r.Outcome), &r.Checker, &r.Why, &r.Sort, &r.Dir, &r.Digest, &events,
			&r.Virtual, &r.Took, &r.Bare, &r.Repeated, &features, &cases); err != nil {
			return nil, err
		}
		if r.Recipe, err = ParseRecipe(recipe); err != nil {
			return nil, err
		}
		r.Cases, err = unpackCases(cases)
		if err != nil {
			return nil, fmt.Errorf("run %d in %s is damaged (%w): use another --out", r.Number, HistoryName, err)
		}
		r.Seed, r.Luck, r.Events = uint64(seed), uint64(luck), uint64(events)
		for ; len(features) >= 4; features = features[4:] {
			r.Features = append(r.Features, binary.BigEndian.Uint32(features))
		}
		all = append(all, r)
	}
	return all, rows.Err()
}

// add atomically writes a run and the names of any new features.
func (d *database) add(r *SweepRun) (err error) {
	tx, err := d.db.Begin()
	if err != nil {
		return err
	}
	defer tx.Rollback()
	var features []byte
	for _, f := range r.Features {
		features = binary.BigEndian.AppendUint32(features, f)
	}
	_, err = tx.Exec("INSERT OR IGNORE INTO run VALUES (?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?)", d.sweep, r.Number, r.Recipe.String(), r.Scenario, int64(r.Seed), int64(r.Luck), r.Nodes,
		string(r.Outcome), r.Checker, r.Why, r.Sort, r.Dir, r.Digest, int64(r.Events), int64(r.Virtual), int64(r.Took), int64(r.Bare), r.Repeated, orEmpty(features))
	if err != nil {
		return err
	}
	err = d.addCases(tx, r)
	if err != nil {
		return err
	}
	for _, name := range r.Names {
		if h := sign(name); !d.named[h] {
			d.named[h] = true
			if _, err := tx.Exec("INSERT OR IGNORE INTO feature VALUES (?,?)", int64(h), name); err != nil {
				return err
			}
		}
	}
	return tx.Commit()
}

func (d *database) updateOutcome(r *SweepRun) error {
	_, err := d.db.Exec("UPDATE run SET outcome = ?, checker = ?, why = ?, sort = ? WHERE sweep = ? AND number = ?", string(r.Outcome), r.Checker, r.Why, r.Sort, d.sweep, r.Number)
	return err
}

func orEmpty(b []byte) []byte {
	if b == nil {
		return []byte{}
	}
	return b
}

func (d *database) end(s SweepSummary) error {
	_, err := d.db.Exec("INSERT INTO session VALUES (?,?,?,?,?,?,?)", d.sweep, time.Now().UTC().Format(time.RFC3339), s.Jobs, s.Runs-s.Resumed, s.Features, int64(s.Wall), int64(s.CPU))
	for _, m := range s.Moments {
		_, next := d.db.Exec("INSERT INTO moment VALUES (?,?,?) ON CONFLICT DO UPDATE SET seen = excluded.seen", d.sweep, m.Name, m.Seen)
		err = errors.Join(err, next)
	}
	return err
}

func (d *database) close() error { return d.db.Close() }

// ReadHistory returns the sweeps recorded in a directory, oldest first.
func ReadHistory(dir string) ([]Past, error) {
	file := filepath.Join(dir, HistoryName)
	if _, err := os.Stat(file); errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("%s has no sweep history", dir)
	}
	db, err := openDatabase(file)
	if err != nil {
		return nil, err
	}
	defer db.Close()
	rows, err := db.Query(`SELECT id, key, seed, commit_, build, draws, started,
		(SELECT COALESCE(SUM(cpu_ns), 0) FROM session WHERE sweep = id), (SELECT COALESCE(MAX(features), 0) FROM session WHERE sweep = id) FROM sweep ORDER BY id`)
	if err != nil {
		return nil, err
	}
	var all []Past
	var ids []int64
	for rows.Next() {
		var p Past
		var id, seed int64
		var started string
		if err := rows.Scan(&id, &p.Key, &seed, &p.Commit, &p.Build, &p.Draws, &started, &p.CPU, &p.Features); err != nil {
			rows.Close()
			return nil, err
		}
		p.Seed = uint64(seed)
		p.Started, _ = time.Parse(time.RFC3339, started)
		all, ids = append(all, p), append(ids, id)
	}
	if err := errors.Join(rows.Err(), rows.Close()); err != nil {
		return nil, err
	}
	for i := range all {
		if err := all[i].fill(db, ids[i]); err != nil {
			return nil, err
		}
	}
	return all, nil
}

func (p *Past) fill(db *sql.DB, id int64) error {
	tally := map[results.Outcome]int{}
	err := eachCount(db, "SELECT outcome, COUNT(*) FROM run WHERE sweep = ? GROUP BY outcome", id, func(name string, n int) {
		tally[results.Outcome(name)] = n
		p.Runs += n
	})
	p.Tally = tallyText(tally)
	err = errors.Join(err, p.readFindings(db, id))
	return errors.Join(err, eachCount(db, "SELECT name, seen FROM moment WHERE sweep = ? AND seen = 0 ORDER BY name", id, func(name string, _ int) { p.Unseen = append(p.Unseen, name) }))
}

func eachCount(db *sql.DB, query string, id int64, f func(name string, n int)) error {
	rows, err := db.Query(query, id)
	if err != nil {
		return err
	}
	defer rows.Close()
	for rows.Next() {
		var name string
		var n int
		if err := rows.Scan(&name, &n); err != nil {
			return err
		}
		f(name, n)
	}
	return rows.Err()
}

// readFindings describes each group of findings by the message of its first run.
func (p *Past) readFindings(db *sql.DB, id int64) error {
	// With MIN, SQLite takes the other columns from the row that has the minimum.
	rows, err := db.Query(`SELECT sort, COUNT(*), MIN(number), outcome, checker, why FROM run WHERE sweep = ? AND sort <> ''
		GROUP BY sort ORDER BY sort`, id)
	if err != nil {
		return err
	}
	defer rows.Close()
	for rows.Next() {
		var n, first int
		var sort, outcome, checker, why string
		if err := rows.Scan(&sort, &n, &first, &outcome, &checker, &why); err != nil {
			return err
		}
		why, _, _ = strings.Cut(why, "\n") // a stack trace may follow
		p.Sorts = append(p.Sorts, fmt.Sprintf("×%d %s", n, sort))
		p.Examples = append(p.Examples, fmt.Sprintf("×%d %s %s", n, outcome, results.Attribute(checker, why)))
		p.Finds += n
	}
	return rows.Err()
}
