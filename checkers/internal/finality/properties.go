package finality

import "github.com/lifegraph-os/lgos-sim/checkers/internal/report"

// properties are what the finality checker verifies.
type properties struct {
	oneChain, verdictStays, truthfulReply, truthfulView, truthfulTime, idle *report.Property
	storedVotes, oneVote, lockRespected, provenLocks                        *report.Property
	progress, voterReturns, votersFollow, replied                           *report.Property
	erasedDropped, erasureProven, timeOrder                                 *report.Property

	excuses excuses
}

func declareProperties(t *report.Table) properties {
	x := declareExcuses(t)
	return properties{
		excuses: x,
		oneChain: t.Safety("one-chain",
			"The voters certify at most one successor of each checkpoint, and of concurrent upgrades that name them.", x.byzantine),
		verdictStays: t.Safety("verdict-stays",
			"An operation has effect at every replica that has a checkpoint which covers it, or at none, and that never changes."),
		truthfulReply: t.Safety("truthful-reply",
			"The reply final means that a checkpoint covers the write and that it has effect; invalidated, that it has none."),
		truthfulView: t.Safety("truthful-view",
			"view_finality shows a checkpoint that was certified, with its time and its voters. view_charter shows the charter that the host has."),
		truthfulTime: t.Safety("truthful-time",
			"A checkpoint's time is within 6 s of the span from the writes that it covers to its certificate.", x.wrongClocks),
		timeOrder: t.Safety("time-never-goes-back",
			"No checkpoint is dated before its predecessor.", x.byzantineProposer),
		idle: t.Safety("no-idle-checkpoints",
			"A checkpoint covers new work, erases text, changes the voters, or lets one vote again.", x.byzantineProposer),
		storedVotes: t.Safety("stored-votes",
			"A vote is strictly on the voter's disk before it is sent."),
		oneVote: t.Safety("one-vote",
			"A voter sends one prevote and one precommit in a round, also after it has lost its disk."),
		lockRespected: t.Safety("lock-respected",
			"After a precommit, a voter prevotes for another checkpoint only with a later lock on that one."),
		provenLocks: t.Safety("proven-locks",
			"A voter precommits only to a checkpoint for which a quorum has prevoted."),
		erasedDropped: t.Safety("erased-dropped",
			"A replica has no payload that one of its checkpoints has erased."),
		erasureProven: t.Liveness("erasure-proven",
			"In the end a replica lacks only payloads that one of its checkpoints has erased, whatever its peers have withheld.",
			x.outsideCore, x.checkpointLost, x.withheld),
		progress: t.Liveness("progress",
			"While a quorum of honest voters has its votes, every operation is covered by a checkpoint in the end.",
			x.byzantine, x.noQuorum, x.lockedOnLost, x.noUpgrade),
		voterReturns: t.Liveness("voter-returns",
			"With such a quorum, a voter that has lost its votes may vote again in the end.",
			x.byzantine, x.noQuorum, x.lockedOnLost, x.noUpgrade, x.outsideCore),
		votersFollow: t.Liveness("voters-follow-placement",
			"With such a quorum, the beacons to which an owner has moved a space are its voters in the end.",
			x.byzantine, x.noQuorum, x.lockedOnLost, x.noUpgrade, x.newBeacons),
		replied: t.Liveness("final-replied",
			"A write that asked for the reply final gets it, or invalidated, once its host has a checkpoint that covers it.", x.otherUser, x.keyMissing),
	}
}

// Reasons for skipping a case that several properties share.
const (
	skipNotDue = "not due by the end"
	skipCut    = "run cut short"
)
