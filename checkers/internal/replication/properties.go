package replication

import "github.com/lifegraph-os/lgos-sim/checkers/internal/report"

// linearizabilityProperties are what the linearizability checker verifies (REP-5).
type linearizabilityProperties struct {
	growOnlySet, wellFormedReads *report.Property
}

func declareLinearizability(t *report.Table) linearizabilityProperties {
	return linearizabilityProperties{
		growOnlySet: t.Safety("grow-only-set",
			"The durable writes and the quorum reads of each element form a linearizable grow-only set."),
		wellFormedReads: t.Safety("well-formed-reads",
			"The reply to a quorum read can be decoded."),
	}
}

// availabilityProperties are what the availability checker verifies (REP-1, REP-2, REP-4, REP-5).
type availabilityProperties struct {
	quorumRequired, admissibleAnswers, completeAnswers, correctQueries, admissibleCache *report.Property
	cacheQuota, onlyPriorityBodies                                                      *report.Property
	boundedWait, quorumServes, migrationCompletes, queriesAccepted, remoteFetch         *report.Property
	priorityReplication                                                                 *report.Property

	excuses excuses
}

func declareAvailability(t *report.Table) availabilityProperties {
	x := declareExcuses(t)
	return availabilityProperties{
		excuses: x,
		quorumRequired: t.Safety("quorum-required",
			"A node that is cut off from a quorum of beacons serves no quorum read and reports no write as durable."),
		admissibleAnswers: t.Safety("admissible-answers",
			"A view across spaces is built from admissible operations of exactly the spaces that it names."),
		completeAnswers: t.Safety("complete-answers",
			"A view across spaces has all that the honest replicas had, apart from the lag that a priority subgraph or a stale answer may have.",
			x.byzantine, x.restarted, x.retired),
		correctQueries: t.Safety("correct-queries",
			"A query across spaces returns what the reference model computes from the same operations.", x.byzantine),
		admissibleCache: t.Safety("admissible-cache",
			"A node caches only admissible operations of spaces that it does not replicate."),
		cacheQuota: t.Safety("cache-quota",
			"The cache of remote spaces stays within its quota while no view is waiting."),
		onlyPriorityBodies: t.Safety("only-priority-bodies",
			"A priority beacon stores no operation body from outside its priority subgraph."),
		boundedWait: t.Liveness("bounded-wait",
			"A request that needs other hosts gets a reply within a round, even if only to say that the result is unknown."),
		quorumServes: t.Liveness("quorum-serves",
			"A quorum read, or a write that its author has saved, is served within a round if a quorum of beacons is reachable.",
			x.noQuorum, x.congested, x.recoveryBlocked, x.content),
		migrationCompletes: t.Liveness("migration-completes",
			"At the end, no node still depends on beacons that were to be replaced.", x.noHonestQuorum, x.outsideCore, x.noCoreQuorum),
		queriesAccepted: t.Liveness("queries-accepted",
			"A node does not deny a well-formed query or other view across spaces that it may read."),
		remoteFetch: t.Liveness("remote-fetch",
			"A view across spaces is served fresh if replicas of each space are reachable.", x.unreachable, x.contested),
		priorityReplication: t.Liveness("priority-replication",
			"A priority beacon stores each operation of its subgraph soon after all full replicas have it.", x.priorityFault),
	}
}

// Reasons for skipping a case that several properties share.
const (
	skipHostDown = "host down"
	skipNotDue   = "not due by the end"
)
