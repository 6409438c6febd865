package history

import "github.com/lifegraph-os/lgos-sim/checkers/internal/report"

// property is a guarantee that a scenario may promise.
type property struct {
	*report.Property
	promised bool
}

type properties struct {
	convergence, noLostWrite, noInventedValue       *property
	readYourWrites, monotonicReads, linearizability *property
	insertionInPlace, progress                      *property
}

func declareProperties(t *report.Table, promises func(name string) bool) properties {
	declare := func(class func(string, string, ...*report.Excuse) *report.Property, name, statement string) *property {
		p := &property{class(name, statement), promises(name)}
		if !p.promised {
			p.OnlyCount("not promised")
		}
		return p
	}
	return properties{
		convergence: declare(t.Liveness, "convergence", "At the end of the quiescent period, all clients of an object read the same."),
		noLostWrite: declare(t.Liveness, "no-lost-write",
			"At the end, every client reads each acknowledged write, unless a write that was not before it has replaced or removed it."),
		noInventedValue: declare(t.Safety, "no-invented-value",
			"A read shows only what writes that had begun and were not denied can produce, and no value twice."),
		readYourWrites: declare(t.Safety, "read-your-writes",
			"A session reads each of its acknowledged writes, where it put it, unless a write that was not before it has replaced or removed it."),
		monotonicReads: declare(t.Safety, "monotonic-reads",
			"A session's read reflects every write that its earlier reads did, and shows characters in the same order."),
		insertionInPlace: declare(t.Safety, "insertion-in-place",
			"Every client reads an inserted character at the position that its writer gave, in the text that the writer had read or a later one."),
		progress: declare(t.Liveness, "progress",
			"Once the faults have ended, every request is answered, and an external node that has acknowledged a write acknowledges another, and some of each kind."),
		linearizability: declare(t.Safety, "linearizability",
			"Each operation on an object appears to take effect at one instant between its request and its reply."),
	}
}

// The reasons for which a case is skipped.
const (
	skipRights     = "a change of rights may have invalidated writes"
	skipQuota      = "a quota may have invalidated one of its writes"
	skipUnwritten  = "no write, or every one denied"
	skipNotRead    = "no final read: host out of service, or run too short"
	skipDisk       = "the writer's disk was lost or damaged"
	skipSearch     = "the search for an order exceeded its limit"
	skipFaults     = "the faults had not ended"
	skipHostDown   = "the host went down"
	skipTooShort   = "run too short"
	skipFewTries   = "a kind of write never succeeded, but had few tries without a fault"
	skipSlowWrites = "writes take longer than the run had left"
)
