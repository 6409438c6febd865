package truth

import "github.com/lifegraph-os/lgos-sim/internal/source/released"

// The defects of tasks up to v0.7.
const (
	AcceptsInvalidInputs Gap = "accepts-invalid-inputs"
	NoFreivalds          Gap = "no-freivalds"
	RetriesLostDevices   Gap = "retries-lost-devices"
	NoOperands           Gap = "no-operands"
	AnswersOnClosedLink  Gap = "answers-on-closed-link"
	DeadlinesIgnoreSleep Gap = "deadlines-ignore-sleep"
	TasksIgnoreCredit    Gap = "tasks-ignore-credit"
	TrustsLastIndex      Gap = "trusts-last-index"
	ForgetsConsent       Gap = "forgets-consent"
)

func taskDefects() (rows []KnownGap) {
	for _, build := range []string{released.V02, released.V03, released.V04} {
		rows = append(rows, KnownGap{
			Gap: DeadlinesIgnoreSleep, Build: build, FixedIn: released.V05,
			What:       "postpones a task's deadline while it sleeps",
			Properties: []string{"compute/task-ends", "compute/task-no-work-after-end"},
			Instead:    "It meets the postponed one.",
		}, KnownGap{
			Gap: TasksIgnoreCredit, Build: build, FixedIn: released.V05,
			What:       "sends tasks' data without send credit",
			Properties: []string{"bounds/send-buffer"},
			Instead:    "Its other frames fit the buffer.",
		})
	}
	for _, build := range []string{released.V02, released.V03, released.V04, released.V05} {
		rows = append(rows, KnownGap{
			Gap: TrustsLastIndex, Build: build, FixedIn: released.V06,
			What:       "accepts any index for the last place of a top-k",
			Properties: []string{"compute/task-correct-result", "compute/task-cheater-convicted"},
			Instead:    "The scores are right.",
		})
	}
	for _, build := range []string{released.V02, released.V03, released.V04, released.V05, released.V06} {
		rows = append(rows, KnownGap{
			Gap: AnswersOnClosedLink, Build: build, FixedIn: released.V07,
			What:       "loses a job's answer if a copy of the job arrives on a link that then closes, and it or the requester is older than node release 6",
			Properties: []string{"compute/task-worker-serves"},
			Instead:    "The requester assigns the job again when its lease ends.",
		})
	}
	for _, build := range []string{released.V02, released.V03, released.V04, released.V05, released.V06, released.V07} {
		rows = append(rows, KnownGap{
			Gap: RetriesLostDevices, Build: build, FixedIn: "after " + released.V07,
			What:       "spends a private task's retries on devices that have failed",
			Properties: []string{"compute/task-justified-failure"},
			Instead:    "Each such failure costs at most one retry.",
		}, KnownGap{
			Gap: AcceptsInvalidInputs, Build: build, FixedIn: "after " + released.V07,
			What:    "accepts a private task whose input is invalid",
			Instead: "The task ends without a result.",
		}, KnownGap{
			Gap: NoFreivalds, Build: build, FixedIn: "after " + released.V07,
			What:    "lacks the verification strategy `freivalds`",
			Instead: "It denies such a task, and does not resume one that a later release has stored. It can be a worker.",
		})
	}
	for _, build := range []string{released.V04, released.V05, released.V06, released.V07} {
		rows = append(rows, KnownGap{
			Gap: NoOperands, Build: build, FixedIn: "after " + released.V07,
			What:    "knows no kept operands, and no side of a matrix above 1,024",
			Instead: "It denies the requests and fields for operands, gets no such task, and ignores evidence about one.",
		})
	}
	for _, build := range []string{released.V01, released.V02, released.V03, released.V04, released.V05, released.V06, released.V07} {
		rows = append(rows, KnownGap{
			Gap: ForgetsConsent, Build: build, FixedIn: "after " + released.V07,
			What:       "returns to an earlier withdrawal if it loses power just after its user has consented again",
			Properties: []string{"compute/worker-responds"},
			Instead:    "It computes once the user consents again.",
		})
	}
	return rows
}
