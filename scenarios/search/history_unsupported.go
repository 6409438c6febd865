//go:build js || wasip1

package search

import "errors"

var errNoHistory = errors.New("this build keeps no history: SQLite does not run on this target")

func openHistory(_ string, say func(string)) (history, error) {
	if say != nil {
		say(errNoHistory.Error() + "; the sweep cannot be resumed")
	}
	return noHistory{}, nil
}

// ReadHistory returns an error, because this build has no SQLite.
func ReadHistory(string) ([]Past, error) { return nil, errNoHistory }

// noHistory is a history that stores nothing.
type noHistory struct{}

func (noHistory) begin(SweepKey) ([]SweepRun, error) { return nil, nil }
func (noHistory) add(*SweepRun) error                { return nil }
func (noHistory) updateOutcome(*SweepRun) error      { return nil }
func (noHistory) end(SweepSummary) error             { return nil }
func (noHistory) close() error                       { return nil }
