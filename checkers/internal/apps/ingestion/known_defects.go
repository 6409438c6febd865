package ingestion

import "github.com/lifegraph-os/lgos-sim/checkers/internal/truth"

// defectOfFailure returns the known defect that explains why an ingestion has failed for a reason, or nil.
func (o *oracle) defectOfFailure(x *ingestion, reason string) *truth.KnownGap {
	if x.ended || !x.isLong || reason != "compute" {
		return nil
	}
	return truth.GapIn(o.History.Truth.Host(x.Host), x.Life, truth.FailsLongImports)
}

// defectOfContent returns the known defect that explains why a document differs from its file, or nil.
func (o *oracle) defectOfContent(x *ingestion) *truth.KnownGap {
	if !x.hasNoListTypes {
		return nil
	}
	return truth.GapIn(o.History.Truth.Host(x.Host), x.Life, truth.DropsListTypes)
}
