package durability

import "github.com/lifegraph-os/lgos-sim/checkers/internal/report"

// properties are what the durability checker verifies (REP-2, REP-3, NODE-1, NODE-4, VM-7; I3).
type properties struct {
	noLoss, holderRetention, savedOnDisk, receiptOnDisk, genuineReceipts, receiptQuorum    *report.Property
	beaconQuorum, durableReply, validReplies, pendingCount, completeRecovery, safeEviction *report.Property
	safeRetirement, validReplacement                                                       *report.Property
	durableShare, durableLatency, eventualDurability, eventualPersistence, importFlush     *report.Property
	roomForOwnWrites, beaconRepair                                                         *report.Property
	receiptRequests, commitOnRequest, receiptOnCommit, ackOnLastReceipt, batchFlush        *report.Property
	writeRetry, strictRetry, separateRetry, cachesEvictedFirst                             *report.Property
	reserveForOwnWrites, withinBudget, budgetUsed, budgetView, noEvictionChurn             *report.Property
	contentOnDisk, contentBudget                                                           *report.Property

	excuses excuses
}

func declareProperties(t *report.Table) properties {
	x := declareExcuses(t)
	return properties{
		excuses: x,
		noLoss: t.Safety("no-loss",
			"A durable operation survives at an honest host unless w of its holders are Byzantine or lose their disks.", x.faultyHolders),
		holderRetention: t.Safety("holder-retention",
			"The author and the hosts whose receipts it counted keep a durable operation on their disks.", x.faultyHolders),
		savedOnDisk: t.Safety("saved-on-disk",
			"An author reports an operation as saved or durable only after a strict commit on its own disk."),
		receiptOnDisk: t.Safety("receipt-on-disk",
			"A host gives a receipt only for an operation that a strict commit on its disk covers."),
		genuineReceipts: t.Safety("genuine-receipts",
			"An author counts only receipts that other hosts gave it, and each host once. A beacon's receipt covers ancestors too."),
		receiptQuorum: t.Safety("receipt-quorum",
			"An author reports an operation as durable only with as many receipts as the space requires."),
		beaconQuorum: t.Safety("beacon-quorum",
			"In a space with beacons, an operation is reported as durable only once a quorum of each placement has it."),
		durableReply: t.Safety("durable-reply",
			"A client is told that its request is durable only after the operation is."),
		validReplies: t.Safety("valid-replies",
			"Each reply answers a request that was made, is well-formed and agrees with the earlier replies to it."),
		pendingCount: t.Safety("pending-count",
			"The storage view shows how many of the user's saved operations are not yet durable."),
		budgetView: t.Safety("budget-view",
			"From release 4, the storage view shows the quota, the budget and the bytes in use."),
		completeRecovery: t.Safety("complete-recovery",
			"A node reads back every intact operation on its disk when it boots."),
		safeEviction: t.Safety("safe-eviction",
			"A full disk never evicts an operation that its host wrote or gave a receipt for."),
		safeRetirement: t.Safety("safe-retirement",
			"The retirement of old beacons causally follows every operation that was durable before the move began.", x.faultyHolders),
		validReplacement: t.Safety("valid-replacement",
			"An automatic replacement swaps only silent beacons for spares, and keeps the quorum's size.", x.stalled),
		contentOnDisk: t.Safety("content-on-disk",
			"A file or attachment is accepted only once it is strictly on its author's disk, and durable only once it is on enough others.", x.contentDeleted),
		contentBudget: t.Safety("content-budget",
			"A node stores files only within its storage budget, and denies one for storage only if it does not fit."),
		durableShare: t.Liveness("durable-share",
			"Each accepted write whose host stays up is answered as durable, and so is any share of all writes that the scenario requires.",
			x.diskLost, x.outsideCore, x.noCoreQuorum, x.tooFewHosts, x.tooFewPeers, x.fullPeers, x.farBeacons, x.stranded, x.content),
		durableLatency: t.Liveness("durable-latency",
			"Each accepted write becomes durable in the time that its author, its neighbours and their links need.", x.tooFewHosts, x.tooFewPeers, x.content),
		eventualDurability: t.Liveness("eventual-durability",
			"Once faults have ended, every saved operation becomes durable if its author is up and has its disk.",
			x.diskLost, x.outsideCore, x.noCoreQuorum, x.tooFewHosts, x.tooFewPeers, x.fullPeers, x.farBeacons, x.stranded),
		eventualPersistence: t.Liveness("eventual-persistence",
			"Every operation that a node holds is eventually written to its disk.", x.diskLost, x.outsideCore),
		importFlush: t.Liveness("import-flush",
			"A node starts to write imported operations to its disk within the batch interval.", x.paused, x.commitRefused),
		roomForOwnWrites: t.Liveness("room-for-own-writes",
			"A node denies a request, other than for a private task, for a full disk only if no operation of another host can be evicted.",
			x.laterFormat, x.unreclaimed),
		reserveForOwnWrites: t.Liveness("reserve-for-own-writes",
			"Where deleted space comes back late, a node that knows its quota keeps a quarter of it for its user's writes.",
			x.quotaFell, x.reserveUsed, x.promised),
		withinBudget: t.Liveness("within-budget",
			"From release 4, a node evicts until its records take at most five eighths of its quota, or only promised ones are left.", x.diskLost, x.paused),
		budgetUsed: t.Liveness("budget-used",
			"A node keeps operations off its disk, or declines receipts, only when its quota is filling up.", x.diskLost, x.paused),
		beaconRepair: t.Liveness("beacon-repair",
			"Spares replace a failed minority of beacons in time, and store all that was durable.",
			x.faultyHolders, x.stalled, x.beaconsUnreachable, x.tooFewSpares),
		receiptRequests: t.Conformance("receipt-requests",
			"An author that waits for receipts asks each of its neighbours within one round of retries.", x.stalled, x.queued),
		commitOnRequest: t.Conformance("commit-on-request",
			"A node asked for a receipt for an operation it has written gives it or commits strictly in that step."),
		receiptOnCommit: t.Conformance("receipt-on-commit",
			"A node gives a requested receipt in the step in which the strict commit completes."),
		ackOnLastReceipt: t.Conformance("ack-on-last-receipt",
			"An author reports an operation as durable in the step that brings the last receipt it needs."),
		batchFlush: t.Conformance("batch-flush",
			"A node starts to write operations from its peers within the batch interval.", x.paused, x.commitRefused),
		writeRetry: t.Conformance("write-retry",
			"A node retries a write that its disk refused within the retry interval.", x.paused),
		strictRetry: t.Conformance("strict-retry",
			"A node retries a refused strict write strictly if it owes a receipt for it.", x.commitPending),
		separateRetry: t.Conformance("separate-retry",
			"A user's new operation does not fail because it shares a commit with writes that were refused before."),
		noEvictionChurn: t.Conformance("no-eviction-churn",
			"A node does not write an evicted operation again until its quota grows, it restarts or a receipt is requested."),
		cachesEvictedFirst: t.Conformance("caches-evicted-first",
			"On a full disk a node deletes its caches before it evicts an operation or denies a request."),
	}
}

// Reasons for skipping a case that several properties share.
const (
	skipCutShort = "run cut short"
	skipHostDown = "host down"
	skipNotDue   = "not due by the end"
)
