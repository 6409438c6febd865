package agents

import "github.com/lifegraph-os/lgos-sim/checkers/internal/report"

// properties are what the agents checker verifies (NODE-2, TASK-5).
type properties struct {
	ownSpace, readRights, ownUser, onlyAnswers  *report.Property
	allowedRequests, faithfulCalls, localOnly   *report.Property
	namesSources                                *report.Property
	limits, faithfulResult, runsEnd, noSpurious *report.Property
}

func declareProperties(t *report.Table) properties {
	return properties{
		ownSpace: t.Safety("own-space",
			"An agent reads and writes only the space that it was started in."),
		readRights: t.Safety("read-rights",
			"A node answers an agent's query only while the agent's user has a role in the space."),
		ownUser: t.Safety("own-user",
			"Once another user has signed in, a node makes no request for an agent and shows nothing of its output."),
		onlyAnswers: t.Safety("only-answers",
			"A step gets the requested module, its arguments and the answers to its own calls, and nothing else."),
		allowedRequests: t.Safety("allowed-requests",
			"An agent makes only the listed queries and proposals, never subscribes, and proposes nothing in a read-only run."),
		faithfulCalls: t.Safety("faithful-calls",
			"Each request or inference that a node makes for an agent is the call that the agent's last step ended with."),
		localOnly: t.Safety("local-by-default",
			"Workers get an agent's steps or inferences only if the request asks for that."),
		limits: t.Safety("limits",
			"A run stays within its fuel and the limits on host calls, proposals, log and output."),
		faithfulResult: t.Safety("faithful-result",
			"The last reply to a run has the agent's own output or failure, and lists the operations signed for it."),
		namesSources: t.Safety("names-sources",
			"Under charter version 3, a hint or a message of an agent names as sources all whose text the agent was shown."),
		noSpurious: t.Safety("no-spurious-failure",
			"A node ends a run early only for a reason that holds: a limit, the deadline, another user or a failed job."),
		runsEnd: t.Liveness("runs-end",
			"Every run ends with an output or a reported failure, unless its host goes down."),
	}
}
