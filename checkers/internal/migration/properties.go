package migration

import "github.com/lifegraph-os/lgos-sim/checkers/internal/report"

// properties are what the migration checker verifies (VER-2, NODE-4, I27).
type properties struct {
	operationsKept, pinsKept, marksKept, deviceKeyKept  *report.Property
	rebuiltState, idempotence, formatStated             *report.Property
	wholeForRollback, laterFormatKept, unreadableIntact *report.Property
	completion, boundedSteps                            *report.Property
}

func declareProperties(t *report.Table) properties {
	return properties{
		operationsKept: t.Safety("operations-kept",
			"No commit, crash, upgrade or rollback takes an operation from a disk, unless the node evicts it."),
		pinsKept: t.Safety("pins-kept",
			"An operation that is pinned on a disk stays pinned."),
		marksKept: t.Safety("marks-kept",
			"A migrated operation counts as durable on the disk if it did before, and otherwise only once it has its receipts."),
		deviceKeyKept: t.Safety("device-key-kept",
			"The device key on a disk never changes."),
		rebuiltState: t.Safety("rebuilt-state",
			"After a change of disk format, a node has the operations on its disk, and the state that the reference builds from them."),
		idempotence: t.Safety("idempotence",
			"A migration that is resumed or repeated stores no record twice in the new format."),
		formatStated: t.Safety("format-stated",
			"A disk with records of format 2 states that format, and admits readers of format 1 only while they find the whole journal."),
		wholeForRollback: t.Safety("whole-for-rollback",
			"Within the rollback window, a release of format 1 finds every operation and pin on the disk."),
		laterFormatKept: t.Safety("later-format-kept",
			"A release neither changes nor deletes the records of a later disk format."),
		unreadableIntact: t.Safety("unreadable-disk-intact",
			"A node that cannot read its disk says so, denies requests for that reason, and neither writes, signs nor sends."),
		completion: t.Liveness("completion",
			"A migration finishes, and the records of format 1 go once the rollback window has passed."),
		boundedSteps: t.Conformance("bounded-steps",
			"One commit migrates at most 32 records."),
	}
}
