package replication

import "github.com/lifegraph-os/lgos-sim/checkers/internal/truth"

// knownDefect returns the defect that explains every read of an element, or nil.
func (l *Linearizability) knownDefect(at elementKey) (known *truth.KnownGap) {
	if !l.History.IsPrivateElement(at.element[:]) {
		return nil
	}
	for _, r := range l.reads[at] {
		known = truth.GapIn(l.History.Truth.Host(r.Host), r.Life, truth.EmptyPrivateReads)
		if known == nil {
			return nil
		}
	}
	return known
}

// incompleteAnswerDefect returns the known defect that explains an incomplete answer, or nil. hadToDoubt says that only retired
// holders may have answered, and that the host could tell.
func (a *Availability) incompleteAnswerDefect(x *attempt, hadToDoubt bool) *truth.KnownGap {
	if !hadToDoubt {
		return nil
	}
	return truth.GapIn(a.History.Truth.Host(x.Host), x.Life, truth.TrustsOldHolders)
}
