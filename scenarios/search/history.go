package search

import "time"

// HistoryName is the name of the history file in a sweep's directory.
const HistoryName = "sweeps.sqlite"

// history stores runs as they finish, so that killing the process loses only the runs in progress.
type history interface {
	begin(k SweepKey) ([]SweepRun, error) // returns the sweep's stored runs, in number order
	add(r *SweepRun) error
	updateOutcome(r *SweepRun) error // changes the outcome of a stored run
	end(s SweepSummary) error
	close() error
}

// Past summarizes one sweep in a history.
type Past struct {
	Key      string
	Seed     uint64
	Commit   string
	Build    string
	Draws    string
	Started  time.Time
	Runs     int
	Tally    string // "970 pass, 30 invalid"
	Finds    int
	Sorts    []string // each kind of finding: its count and the key that groups it
	Examples []string // for each of Sorts: its count and the message of its first run
	Features int
	CPU      time.Duration
	Unseen   []string // coverage goals that were never reached
}
