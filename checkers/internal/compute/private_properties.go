package compute

import "github.com/lifegraph-os/lgos-sim/checkers/internal/report"

// privateProperties are what the compute checker verifies of private tasks (TASK-1 to TASK-5; I23 to I25).
type privateProperties struct {
	operands operandProperties

	correctResult, refereedResult, signedSupport, wrongRate, auditRate, warmUp, fairLottery *report.Property
	disputeRefereed, cheaterConvicted, noFalseConviction, evidencePublished, evidenceBinds  *report.Property
	convictedNotDrawn, resultsRevisited, eligibleWorker, freshProbe                         *report.Property
	consent, userLimits, timeShare, requesterRight, noWorkAfterEnd, noPoisonedCache         *report.Property
	graphVersion, graphAnswer, membersOnly                                                  *report.Property
	analysisAnswer, analysisInput, namedElements, criticalFirst                             *report.Property
	taskEnds, justifiedFailure, outcomeShown                                                *report.Property
	served, workerServes, downloadCompletes                                                 *report.Property
	priorityOrder, workerLoad, executionBound, auditCost, bisectionRounds                   *report.Property
	refereeOneStep, transferResumes                                                         *report.Property
}

func declarePrivateProperties(t *report.Table, x excuses) privateProperties {
	return privateProperties{
		correctResult: t.Safety("task-correct-result",
			"A private task's result is that of the reference, unless only Byzantine workers vouched for it, and neither a referee nor Freivalds' test checked it.",
			x.unstableKernel, x.byzantineVouchers),
		refereedResult: t.Safety("task-refereed-result",
			"A result that an honest referee decided is that of the reference.", x.unstableKernel, x.byzantineVouchers),
		signedSupport: t.Safety("task-signed-support",
			"A result rests on validly signed claims of as many different identities as its strategy requires, or on a referee's."),
		wrongRate: t.Safety("task-wrong-rate",
			"Wrong results are accepted no more often than their strategies allow for the Byzantine share of the workers."),
		auditRate: t.Safety("task-audit-rate",
			"Audits, probes and validations happen at least at the rate that their tasks state."),
		warmUp: t.Safety("task-warm-up",
			"Adaptive replication trusts no worker alone before it has had ten results accepted in a row."),
		fairLottery: t.Safety("task-fair-lottery",
			"No identity is drawn more often than a uniform lottery among the eligible identities explains."),
		freshProbe: t.Safety("task-fresh-probe",
			"A worker is not probed with a job that the requester has given it before.", x.repeatedInput),
		disputeRefereed: t.Safety("task-dispute-refereed",
			"Workers' disagreement goes to a referee, if the strategy has one.", x.noReferee, x.failedAttempts),
		cheaterConvicted: t.Safety("task-cheater-convicted",
			"A worker whose result a referee, a known answer or Freivalds' test contradicts is convicted.", x.hostDown, x.unstableKernel, x.byzantineValidator),
		noFalseConviction: t.Safety("task-no-false-conviction",
			"No honest node convicts an honest worker, whoever accuses it, if its rounding is within the comparator.", x.byzantineValidator, x.rounding),
		evidencePublished: t.Safety("task-evidence-published",
			"A conviction is backed by an operation that holds the worker's and the referee's differing, validly signed claims, or a claim that failed Freivalds' test.",
			x.hostDown, x.diskFault, x.rights),
		evidenceBinds: t.Safety("task-evidence-binds",
			"Evidence binds its author, also after a restart, and with a validator's ruling every requester that has it.",
			x.hostDown, x.diskFault, x.signedOut, x.oldRelease, x.atLimit, x.erased),
		convictedNotDrawn: t.Safety("task-convicted-not-drawn",
			"A requester gives no more work to a worker that it has convicted."),
		resultsRevisited: t.Safety("task-results-revisited",
			"No result stands that rests on a worker whom its requester has convicted.",
			x.hostDown, x.diskFault, x.signedOut, x.oldRelease, x.atLimit, x.erased),
		eligibleWorker: t.Safety("task-eligible-worker",
			"A task goes only to other devices whose terms fit it, once per identity, and only a validator referees for others."),
		consent: t.Safety("task-consent",
			"A node neither runs a private job for another nor returns its result without its user's consent and terms."),
		userLimits: t.Safety("task-user-limits",
			"A private or public job starts only within the user's hours, battery limit and kinds."),
		timeShare: t.Safety("task-time-share",
			"A node whose user shares part of the time runs one job at a time, and rests in proportion after each."),
		requesterRight: t.Safety("task-requester-right",
			"A worker runs a private job only for a user who has signed a pass for it and may submit tasks.", x.revocation),
		noWorkAfterEnd: t.Safety("task-no-work-after-end",
			"No new work starts for a task that was cancelled or whose deadline has passed.", x.clockFault, x.cancellation),
		noPoisonedCache: t.Safety("task-no-poisoned-cache",
			"A fetched model that does not match its hash is not written to the disk."),
		graphVersion: t.Safety("task-graph-version",
			"A query, index or view task is given out for the version that its client named, or else for all that its node had."),
		graphAnswer: t.Safety("task-graph-answer",
			"An honest worker's query result, index or view follows from the causal past of the pinned version alone.", x.oldRelease, x.atLimit, x.erased),
		analysisAnswer: t.Safety("analysis-answer",
			"An analysis shows the distances, groups or ranks that its user's graph had at the request, unless only Byzantine workers vouched.",
			x.byzantineVouchers),
		analysisInput: t.Safety("analysis-input",
			"Workers of an analysis get nothing of a private room, and in a sealed space they need every key that its user has."),
		namedElements: t.Safety("task-named-elements",
			"An analysis, or a task for a task of Goals, is denied as not-found exactly if its user lacks an element that it names."),
		criticalFirst: t.Safety("task-critical-first",
			"A task goes before all others, at its requester and its workers, exactly while a day's delay of its task of Goals would delay that goal."),
		membersOnly: t.Safety("task-members-only",
			"In a sealed space, a task's messages are encrypted for one other member, and none goes to a member whose removal the sender knows.", x.revocation),
		taskEnds: t.Liveness("task-ends",
			"An acknowledged private task has a result or has failed by its deadline, also if its requester restarts.",
			x.hostDown, x.diskFault, x.clockFault, x.signedOut, x.oldRelease, x.erased),
		justifiedFailure: t.Liveness("task-justified-failure",
			"A private task fails only for its stated cause, and not while enough honest, willing workers are within reach.",
			x.hostDown, x.diskFault, x.paused, x.clockFault, x.signedOut, x.oldRelease, x.atLimit, x.erased, x.noOutput, x.fewWorkers, x.noReferee),
		served: t.Liveness("task-served",
			"A private task does not fail if enough honest, willing workers are in reach, and its deadline and retries allow for asking each other worker once.",
			x.hostDown, x.paused, x.clockFault, x.signedOut, x.oldRelease, x.atLimit, x.noOutput, x.fewWorkers, x.noReferee, x.noTime, x.failedAttempts),
		workerServes: t.Liveness("task-worker-serves",
			"A willing worker neither declines a private job without cause, nor stays idle for a second while it has all that the job needs.",
			x.hostDown, x.diskFault, x.noKey, x.rights, x.unwilling, x.oldRelease),
		downloadCompletes: t.Liveness("task-download-completes",
			"The download of a private job's input, output or model goes on while its source is honest and connected.", x.slowLink),
		outcomeShown: t.Liveness("task-outcome-shown",
			"A client that follows a private task is shown what its node settled, and a restart does not take that back.",
			x.hostDown, x.diskFault, x.clockFault, x.signedOut),
		priorityOrder: t.Conformance("task-priority-order",
			"Neither a requester nor a worker starts a task while a like one of higher priority waits."),
		workerLoad: t.Conformance("task-worker-load",
			"A requester does not draw a worker that has eight of its attempts open."),
		executionBound: t.Conformance("task-execution-bound",
			"While nobody cheats or fails, a task is given to no more hosts than its strategy needs.", x.hostDown, x.failedJob, x.failedAttempts),
		auditCost: t.Conformance("task-audit-cost",
			"Probes and validations happen no more often than at the rate that their tasks state."),
		bisectionRounds: t.Conformance("task-bisection-rounds",
			"A bisection takes at most three rounds more than the binary logarithm of the steps, rounded up."),
		refereeOneStep: t.Conformance("task-referee-one-step",
			"The referee of a bisection computes one step."),
		transferResumes: t.Conformance("task-transfer-resumes",
			"An interrupted transfer of an input or output repeats at most one window of what had arrived.", x.atLimit, x.repeatedInput),
		operands: declareOperandProperties(t, x),
	}
}
