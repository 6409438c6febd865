package truth

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/source/released"
)

// Gap names something that a released build lacks or gets wrong, and that later code has or gets right.
type Gap string

// The gaps of released builds. ReleaseGaps describes them.
const (
	NoDenialCodes      Gap = "no-denial-codes"
	NoReadOnlyViews    Gap = "no-read-only-views"
	NoDeletedView      Gap = "no-deleted-view"
	NoDomainRules      Gap = "no-domain-rules"
	NoRememberedPeers  Gap = "no-remembered-peers"
	LinksSwallowText   Gap = "links-swallow-text"
	NoFragmentation    Gap = "no-fragmentation"
	SignInPanics       Gap = "sign-in-panics"
	NoStorageBudget    Gap = "no-storage-budget"
	EvictsOnlyOnce     Gap = "evicts-only-once"
	RunsSettledTasks   Gap = "runs-settled-tasks"
	DeletionsSpread    Gap = "deletions-spread"
	FalseNotifications Gap = "false-notifications"
	GhostsInCalls      Gap = "ghosts-in-calls"
	RoomsInPlaintext   Gap = "rooms-in-plaintext"
	NewcomersLockedOut Gap = "newcomers-locked-out"
	EditsLoseIntent    Gap = "edits-lose-intent"
	DropsListTypes     Gap = "drops-list-types"
	FailsLongImports   Gap = "fails-long-imports"

	GivesUpTasks         Gap = "gives-up-tasks"
	RedrawsFailedWorkers Gap = "redraws-failed-workers"
	IgnoresPendingWrites Gap = "ignores-pending-writes"
	TrustsPendingWrites  Gap = "trusts-pending-writes"
	EmptyPrivateReads    Gap = "empty-private-reads"
	ResumesOverdueTasks  Gap = "resumes-overdue-tasks"
	ForgetsWithdrawals   Gap = "forgets-withdrawals"
	IgnoresDeviceField   Gap = "ignores-device-field"
)

// ReleaseName returns the name of the release that a compiled build is, or else the build's own name.
func ReleaseName(build string) string {
	for _, r := range released.All() {
		if r.Commit == build {
			return r.Name
		}
	}
	return build
}

// KnownGap is one row of ReleaseGaps. It is either a feature that the build never promised, whose checks are skipped or
// adapted, or a known defect, whose violations are counted and shown but fail nothing.
type KnownGap struct {
	Gap
	Build      string   // the release that has it
	What       string   // a sentence without a full stop, whose subject is the node
	Properties []string // those that a defect may violate; none if no violation is excused
	Instead    string   // what the build is held to
	FixedIn    string   // the first release without it or, if there is none yet, "after " and the newest

	Schema     uint8 // if it is not 0, this build has it too as the node release with that schema, since the two must agree
	DiskFormat uint8 // if it is not 0, this build has it too as the node releases with that disk format
}

// ReleaseGaps returns everything in which the checkers treat a released build differently. A row applies only to that
// compiled build: never to another revision, nor to this build's node acting as an old release unless it says so. It takes effect only
// where a checker asks for it, about the host and the boot whose own doing a violation is.
func ReleaseGaps() []KnownGap {
	return slices.Concat(
		gapsClosedByV04(),
		recoveryDefects(),
		taskDefects(),
		trashDefects(),
		trashedFileDefects(),
		noticeDefects(),
		viewDefects(),
		defectsOfLeaving(),
		clockDefects(),
		textDefects(),
		keyDefects(),
		rollbackDefects(),
		linkDefects(),
		membershipDefects(),
		availabilityDefects(),
	)
}

func gapsClosedByV04() []KnownGap {
	return []KnownGap{
		{
			Gap: NoDenialCodes, Build: released.V01, FixedIn: released.V02,
			What:    "denies requests without a code",
			Instead: "A denial gives a reason, and must be justified like any other.",
		},
		{
			Gap: NoReadOnlyViews, Build: released.V01, FixedIn: released.V02,
			What:    "cannot be asked for a view from outside the run",
			Instead: "Assertions about views skip it. Those about queries, and the views that clients get, are checked.",
		},
		{
			Gap: NoDeletedView, Build: released.V01, FixedIn: released.V02,
			What:    "shows a deleted channel with its messages, and does not say that it is deleted",
			Instead: "Its view equals the reference's view of a channel that is not marked as deleted.",
		},
		{
			Gap: NoDomainRules, Build: released.V01, FixedIn: released.V02,
			What: "lets generic graph operations break an application's domain rules",
			Properties: []string{
				"policy/permitted-creation", "policy/permitted-change", "policy/permitted-deletion", "convergence/invalid-requests-denied",
			},
			Instead: "Its state, views and query results equal the reference without domain rules.",
		},
		{
			Gap: NoFragmentation, Build: released.V01, FixedIn: released.V02,
			What:       "sends messages above 64 KiB, which a browser may refuse",
			Properties: []string{"bounds/message-size"},
			Instead:    "It has at most 1 MiB unsent on a connection.",
		},
		{
			Gap: NoRememberedPeers, Build: released.V01, FixedIn: released.V02,
			What:       "forgets its neighbours when it restarts, and stays alone while its invitation's contacts are offline",
			Properties: []string{"delivery/no-stragglers"},
			Instead:    "It catches up from every peer that it has met since it booted.",
		},
		{
			Gap: NoStorageBudget, Build: released.V01, FixedIn: released.V02, DiskFormat: 1,
			What:       "keeps no reserve for its user's writes, and cannot evict where deleted space comes back late",
			Properties: []string{"durability/room-for-own-writes", "durability/reserve-for-own-writes"},
			Instead:    "It makes room on a disk that frees space at once, and never loses what it has confirmed. Node releases 1 to 3 have the defect too.",
		},
		{
			Gap: EvictsOnlyOnce, Build: released.V01, FixedIn: released.V02,
			What:       "denies a write if the quota falls between an eviction and the retry, although it could evict more",
			Properties: []string{"durability/room-for-own-writes"},
			Instead:    "It evicts and retries once before it denies a write.",
		},
		{
			Gap: SignInPanics, Build: released.V01, FixedIn: released.V02,
			What:    "panics if another user signs in while a client watches a sealed space",
			Instead: "A panic ends the run and fails it, so `--against` keeps such clients on new hosts.",
		},
		{
			Gap: LinksSwallowText, Build: released.V01, FixedIn: released.V02,
			What:       "puts typed text inside a link whose last character was deleted",
			Properties: []string{"convergence/mark-boundaries"},
			Instead:    "All replicas show the same text and marks.",
		},
		{
			Gap: DeletionsSpread, Build: released.V02, FixedIn: released.V03,
			What: "lets the deletion of a milestone, module, role, policy or hint change other elements",
			Properties: []string{
				"convergence/goals-tasks-stay", "convergence/learn-lessons-stay", "convergence/access-offers-stay",
				"convergence/hints-stay-replaced",
			},
			Instead: "Its views and decisions equal those of node release 4.",
		},
		{
			Gap: FalseNotifications, Build: released.V02, FixedIn: released.V03,
			What:       "lists each keystroke in the Hub, drops unread mentions from it, and ignores the mentions of an edit",
			Properties: []string{"convergence/hub-mentions", "convergence/hub-edits-condensed", "convergence/chat-edited-mentions"},
			Instead:    "Its views equal those of node release 4.",
		},
		{
			Gap: GhostsInCalls, Build: released.V02, FixedIn: released.V03,
			What:       "joins calls without a lease, and lists a participant who has crashed for good",
			Properties: []string{"convergence/call-no-ghosts"},
			Instead:    "It lists a participant until a leave or a removal.",
		},
		{
			Gap: RoomsInPlaintext, Build: released.V02, FixedIn: released.V03,
			What:       "writes into private and team rooms in a form that every member of the space can read",
			Properties: []string{"confidentiality/room-writes-encrypted", "confidentiality/room-secrets"},
			Instead:    "Messenger's own views hide the room from non-members.",
		},
		{
			Gap: NewcomersLockedOut, Build: released.V02, FixedIn: released.V03,
			What:       "hides the channels, rooms, documents, goals and courses that it writes from later members under `sealed: joined`",
			Properties: []string{"confidentiality/newcomers-take-part"},
			Instead:    "The members of its time can read them.",
		},
		runsSettledTasks(released.V01),
		runsSettledTasks(released.V02),
		givesUpTasks(released.V01),
		givesUpTasks(released.V02),
		{
			Gap: RedrawsFailedWorkers, Build: released.V02, FixedIn: released.V03,
			What:       "spends a private task's time and retries on workers that are down or have already failed it",
			Properties: []string{"compute/task-served"},
			Instead:    "It draws another worker whenever a lease ends, until the deadline or the last retry.",
		},
		{
			Gap: EditsLoseIntent, Build: released.V02, FixedIn: released.V03, Schema: v02Schema,
			What: "misplaces text when a document's structure changes, and accepts outdated proposals",
			Properties: []string{
				"intent/untouched-blocks", "intent/typed-text-in-place", "intent/same-change-once", "intent/rectangular-tables",
				"intent/cells-under-columns", "intent/approved-only", "intent/rival-suggestions",
			},
			Instead: "It neither loses nor repeats text, and shows no deleted text.",
		},
		{
			Gap: DropsListTypes, Build: released.V02, FixedIn: released.V03,
			What:       "imports a list that counts in letters or Roman numerals as one in digits",
			Properties: []string{"convergence/ingest-whole-document"},
			Instead:    "It keeps all blocks and text, and makes the same document of such a file as other hosts of its build.",
		},
		{
			Gap: FailsLongImports, Build: released.V02, FixedIn: released.V03,
			What:       "fails to import a file whose parsed content has over 16 MiB as JSON",
			Properties: []string{"convergence/ingest-ends"},
			Instead:    "It imports every smaller one.",
		},
		{
			Gap: IgnoresPendingWrites, Build: released.V03, FixedIn: released.V04,
			What:       "misplaces text if it edits a document while its user's previous edit is being committed, and either changes blocks",
			Properties: []string{"intent/untouched-blocks", "intent/typed-text-in-place"},
			Instead:    "Text that neither edit concerns stays in place.",
		},
		{
			Gap: TrustsPendingWrites, Build: released.V03, FixedIn: released.V04,
			What:       "denies a request about an invitation because of a write that it then fails to store",
			Properties: []string{"convergence/subscription-requests"},
			Instead:    "The denial would be right if that write had been stored.",
		},
		{
			Gap: EmptyPrivateReads, Build: released.V03, FixedIn: released.V04,
			What:       "answers a quorum read of a private room's element with no operations, instead of denying it",
			Properties: []string{"linearizability/grow-only-set"},
			Instead:    "Its reads of all other elements are linearizable.",
		},
		{
			Gap: ResumesOverdueTasks, Build: released.V03, FixedIn: released.V04,
			What:       "gives out work for an overdue task as it restarts",
			Properties: []string{"compute/task-no-work-after-end"},
			Instead:    "It ends the task at once.",
		},
		forgetsWithdrawals(released.V02),
		forgetsWithdrawals(released.V03),
		ignoresDeviceField(released.V01),
		ignoresDeviceField(released.V02),
	}
}

func runsSettledTasks(build string) KnownGap {
	return KnownGap{
		Gap: RunsSettledTasks, Build: build, FixedIn: released.V03,
		What:       "runs a public task if the extension that selects it arrives after the task's acceptance",
		Properties: []string{"compute/no-work-after-acceptance"},
		Instead:    "It stops at an acceptance that arrives after it was selected.",
	}
}

func givesUpTasks(build string) KnownGap {
	return KnownGap{
		Gap: GivesUpTasks, Build: build, FixedIn: released.V03,
		What:       "never repeats a failed job or download for a public task",
		Properties: []string{"compute/served", "compute/worker-responds"},
		Instead:    "It answers every task whose job succeeds at the first try.",
	}
}

func forgetsWithdrawals(build string) KnownGap {
	return KnownGap{
		Gap: ForgetsWithdrawals, Build: build, FixedIn: released.V04,
		What:       "computes after a restart while its withdrawal of consent lacks parents",
		Properties: []string{"compute/consent"},
		Instead:    "It stops once it has them.",
	}
}

func ignoresDeviceField(build string) KnownGap {
	return KnownGap{
		Gap: IgnoresDeviceField, Build: build, FixedIn: released.V03,
		What:    "ignores a delegation's unknown field `device`",
		Instead: "It signs a plain delegation.",
	}
}

// v02Schema is the schema of v0.2 and of node release 4.
const v02Schema = 4

// GapOf returns the row of ReleaseGaps that gives a release a gap, or nil if it does not have it. The row names the
// build as r does.
func GapOf(r Release, g Gap) *KnownGap {
	if !r.Compiled && r.Schema != v02Schema && g != NoStorageBudget { // no other numbered release has any
		return nil
	}
	rows := ReleaseGaps()
	i := slices.IndexFunc(rows, func(k KnownGap) bool {
		if r.Compiled {
			return k.Gap == g && k.Build == ReleaseName(r.Name)
		}
		return k.Gap == g && (k.Schema != 0 && k.Schema == r.Schema || k.DiskFormat == r.DiskFormat())
	})
	if i < 0 {
		return nil
	}
	rows[i].Build = r.Name
	if !r.Compiled {
		rows[i].Build = "release " + r.Name
	}
	return &rows[i]
}

// Has reports whether the release is a released build with a gap.
func (r Release) Has(g Gap) bool { return GapOf(r, g) != nil }

// GapIn is GapOf for the release that a host runs in a boot.
func GapIn(h *Host, life uint32, g Gap) *KnownGap { return GapOf(ReleaseIn(h, life), g) }
