package compute

import "github.com/lifegraph-os/lgos-sim/checkers/internal/report"

// excuses are the circumstances in which a correct node may violate a property of public or private tasks.
type excuses struct {
	hostDown, diskFault, paused, clockFault, outsideCore, slowLink, cancellation *report.Excuse
	signedOut, noKey, rights, invalidated, revocation, unwilling, otherSpace     *report.Excuse
	oldRelease, busy, atLimit, failedJob, erased                                 *report.Excuse
	noOutput, unstableKernel, rounding, repeatedInput                            *report.Excuse
	fewWorkers, noReferee, noTime, failedAttempts                                *report.Excuse
	byzantineVouchers, byzantineValidator                                        *report.Excuse
}

func declareExcuses(t *report.Table) excuses {
	return excuses{
		hostDown:     t.Excuse("host-down", "the host was down or has restarted"),
		diskFault:    t.Excuse("disk-fault", "the host's disk was lost, damaged or restored, or refused a commit"),
		paused:       t.Excuse("host-paused", "a fault may have delayed the host's timers, commits or jobs"),
		clockFault:   t.Excuse("clock-fault", "a wall clock was wrong"),
		outsideCore:  t.Excuse("outside-core", "the host is outside the core"),
		slowLink:     t.Excuse("slow-link", "chunks waited for send credit, or took longer than the lease"),
		cancellation: t.Excuse("cancellation-in-flight", "the cancellation may not have reached the worker"),

		signedOut:   t.Excuse("signed-out", "the task's user was not signed in at the requester"),
		noKey:       t.Excuse("no-key", "the user may lack the key"),
		rights:      t.Excuse("no-right", "a user may have lacked the right to write"),
		invalidated: t.Excuse("invalidated", "an offer, an acceptance or an encrypted request to workers may be invalidated"),
		revocation:  t.Excuse("revocation-in-doubt", "the revocation may not bind"),
		unwilling:   t.Excuse("unwilling", "the worker had no device or no consent, or its user had set limits"),
		otherSpace:  t.Excuse("other-space", "the user may consent in another space"),

		oldRelease: t.Excuse("old-release", "the host's node release may be too old for the task"),
		busy:       t.Excuse("busy", "other jobs may have taken the worker's slots"),
		atLimit:    t.Excuse("at-limit", "the host may have reached a limit on tasks, attempts, transfers or work"),
		failedJob:  t.Excuse("failed-job", "a job or a download had failed at the worker"),
		erased:     t.Excuse("erased", "the host has erased text from which the task may derive"),

		noOutput:       t.Excuse("no-output", "the task has no valid output"),
		unstableKernel: t.Excuse("unstable-kernel", "honest devices may differ on the compute kernel"),
		rounding:       t.Excuse("rounding", "the scenario's devices round a matrix product further apart than the comparator allows"),
		repeatedInput:  t.Excuse("repeated-input", "several tasks have the same input"),

		fewWorkers:     t.Excuse("few-workers", "too few honest, willing workers were certainly available"),
		noReferee:      t.Excuse("no-referee", "no referee may have been available"),
		noTime:         t.Excuse("no-time", "the deadline left no time to ask each known worker once"),
		failedAttempts: t.Excuse("failed-attempts", "workers of the task cheated, declined, forfeited or were slow"),

		byzantineVouchers:  t.Excuse("byzantine-vouchers", "only Byzantine hosts vouched, and the client asked for no further check"),
		byzantineValidator: t.Excuse("byzantine-validator", "a Byzantine user may be a validator"),
	}
}

// The reasons for which a case is not evaluated, where several properties share them.
const (
	skipCutShort    = "run cut short"
	skipNotDue      = "not due by the end"
	skipSampled     = "sampling cap"
	skipNoSpec      = "parameters unknown: the node submitted the task itself"
	skipNoReference = "no reference"
	skipNoInput     = "input not seen"
)
