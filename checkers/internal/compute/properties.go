package compute

import "github.com/lifegraph-os/lgos-sim/checkers/internal/report"

// properties are what the compute checker verifies (TASK-1 to TASK-4; I23, I24).
type properties struct {
	correctResult, validAcceptance, resultQuorum, selectedQuorum, validResult          *report.Property
	selectedWorkers, singleResult, consent, withdrawalHonoured, jobLimit, correctModel *report.Property
	consentHonoured, workerResponds, quorumAccepted, allWorkersAsked, resultShown      *report.Property
	failureReported, validTask, served                                                 *report.Property
	promptStart, noIdleWorker, noWorkAfterAcceptance, modelCached, promptAcceptance    *report.Property
	revealAfterClose, committedInTime, bindingCommitment, freshSalt, validClose        *report.Property
	spareCommitments, roundClosed                                                      *report.Property
	retryDoubling, retryInterval, giveUpDelay                                          *report.Property

	private privateProperties
	excuses excuses
}

func declareProperties(t *report.Table) properties {
	x := declareExcuses(t)
	ofRequester := []*report.Excuse{x.hostDown, x.outsideCore, x.signedOut, x.noKey, x.rights, x.invalidated, x.oldRelease}
	public := t.Topic("public tasks")
	return properties{
		correctResult: public.Safety("correct-result",
			"An output that an honest requester accepts equals that of the compute kernel's reference implementation, unless its client asked for a quorum of 1 and the worker is Byzantine.",
			x.byzantineVouchers),
		validAcceptance: public.Safety("valid-acceptance",
			"An acceptance comes from the task's requester, and cites only valid results for that task with the accepted output."),
		resultQuorum: public.Safety("result-quorum",
			"An acceptance cites results from as many different identities as the task requires."),
		selectedQuorum: public.Safety("selected-quorum",
			"An acceptance cites only results of workers that the lottery selected."),
		validTask: public.Safety("valid-task",
			"A worker starts only tasks that its release knows, that name a compute kernel and that are within the limits, whoever submitted them."),
		validResult: public.Safety("valid-result",
			"An honest worker's result names a well-formed task in its causal past."),
		selectedWorkers: public.Safety("selected-workers",
			"An honest worker gives results only for tasks for which the lottery selected it.", x.invalidated),
		singleResult: public.Safety("single-result",
			"A worker gives at most one result for a task, unless it has lost its disk.", x.diskFault),
		consent: public.Safety("consent",
			"A node neither runs a task nor gives a result without its user's consent."),
		withdrawalHonoured: public.Safety("withdrawal-honoured",
			"After its user has withdrawn consent, a node does not report that it may compute.", x.hostDown, x.otherSpace),
		jobLimit: public.Safety("job-limit",
			"A node runs no more jobs at once, public and private together, than its configuration and its user allow."),
		correctModel: public.Safety("correct-model",
			"A job runs with the model of its compute kernel."),
		revealAfterClose: public.Safety("reveal-after-close",
			"With commit-reveal, a worker reveals its output only after the requester's close has named its commitment."),
		committedInTime: public.Safety("committed-in-time",
			"With commit-reveal, an acceptance counts only workers that committed before any reveal was allowed."),
		bindingCommitment: public.Safety("binding-commitment",
			"An honest or accepted reveal opens a commitment to its task, its device and its output."),
		freshSalt: public.Safety("fresh-salt",
			"The salt of an honest commitment is used for no other task or device."),
		validClose: public.Safety("valid-close",
			"A close names one commitment each of at least a quorum of selected identities."),
		spareCommitments: public.Safety("spare-commitments",
			"A close names as many commitments as the task first asked workers, unless every worker has been asked.", x.invalidated),
		consentHonoured: public.Liveness("consent-honoured",
			"After its user has given consent, a node reports that it may compute.", x.hostDown, x.outsideCore, x.rights, x.invalidated),
		workerResponds: public.Liveness("worker-responds",
			"A selected worker that consents and is idle eventually gives a result, or commits and then reveals.",
			x.hostDown, x.outsideCore, x.signedOut, x.noKey, x.rights, x.invalidated, x.unwilling, x.oldRelease, x.busy, x.failedJob, x.noOutput),
		quorumAccepted: public.Liveness("quorum-accepted",
			"A requester that has a quorum of equal results eventually accepts them.", ofRequester...),
		roundClosed: public.Liveness("round-closed",
			"A requester that has a quorum of commitments eventually closes the round.", ofRequester...),
		allWorkersAsked: public.Liveness("all-workers-asked",
			"A requester without a quorum eventually asks every worker that had offered to compute.", ofRequester...),
		resultShown: public.Liveness("result-shown",
			"A waiting client is shown the output that its node accepted.", x.hostDown, x.invalidated),
		failureReported: public.Liveness("failure-reported",
			"A waiting client is told when no worker is left to ask.", ofRequester...),
		served: public.Liveness("served",
			"A client is not told that its task has no quorum while enough honest, willing workers have had the time, also after a failed job or download.",
			x.rights, x.invalidated, x.noOutput, x.fewWorkers),
		promptStart: public.Conformance("prompt-start",
			"A worker starts a task in the step in which the task arrives or becomes able to run.", x.unwilling, x.failedJob),
		noIdleWorker: public.Conformance("no-idle-worker",
			"A selected worker is not idle for a second while it knows of a task that it has not started.",
			x.hostDown, x.paused, x.noKey, x.rights, x.invalidated, x.unwilling, x.oldRelease, x.busy, x.failedJob),
		noWorkAfterAcceptance: public.Conformance("no-work-after-acceptance",
			"A worker does not start or answer a task whose acceptance it has seen.", x.noKey, x.invalidated),
		modelCached: public.Conformance("model-cached",
			"A node does not fetch a model that it has on its disk or has used since it booted."),
		promptAcceptance: public.Conformance("prompt-acceptance",
			"A requester accepts a quorum in the step that completes it.", x.hostDown, x.paused, x.rights),
		retryDoubling: public.Conformance("retry-doubling",
			"Each retry doubles the number of workers, up to the number that offer, and adds at least one.", x.invalidated),
		retryInterval: public.Conformance("retry-interval",
			"A requester asks more workers only when a timeout expires.", x.hostDown, x.paused),
		giveUpDelay: public.Conformance("give-up-delay",
			"A requester waits for its configured number of timeouts before it gives up a task.", ofRequester...),

		private: declarePrivateProperties(t.Topic("private tasks"), x),
		excuses: x,
	}
}
