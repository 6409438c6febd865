// Package limits declares the node's tunable limits that other hosts or a client can observe. The layers and the modules use
// these constants, and the checkers read them through All, so retuning one takes an edit here and nowhere else. A number on
// which two nodes must agree is part of the protocol, and does not belong here.
package limits

import "github.com/lifegraph-os/lgos-sim/node/internal/timing"

// The journal.
const (
	WaitingOps       = 4096    // operations of one peer in one space that wait for their parents
	WaitingBytes     = 4 << 20 // their size
	WaitingShares    = 8       // all peers together may use this multiple of both
	RefusedOps       = 4096    // refusals that are remembered in one space
	DamagedRecords   = 64      // damaged records that stay on the disk
	BootPage         = 512     // records in a page of the disk at boot, by default
	MigrationRecords = 32      // records that one step of a migration copies
)

// Snapshots and compaction.
const (
	SnapshotThreshold   = 256 // least operations between two snapshots, and least characters of a text that is saved and not replayed
	CompactionThreshold = 16  // least records that a boot compacts
)

// Connections.
const (
	TabLinks          = 250     // connections of a tab
	SideLinks         = 40      // those of them that no active view may use
	WalksPerCycle     = 100     // random walks that are accepted from one neighbour
	LostPeers         = 3       // silent peers that are dialled again
	Anchors           = 12      // anchors, over all spaces
	RetainedBudgets   = 64      // disconnected peers whose rate limiters are kept
	IncompatiblePeers = 256     // remembered peers without a common protocol
	ReassemblyBytes   = 8 << 20 // unfinished fragmented frames, over all links
	SignalCallers     = 256     // peers whose offers are answered in a period
	SignalAnswers     = 8       // offers of one of them
)

// Rates for one peer. A rate is per second.
const (
	FrameRate   = 5000 // frames that it may send
	FrameBurst  = 20_000
	WantRate    = 1_000_000 // bytes of operations that it may request by id
	WantBurst   = 4_000_000
	DirectRate  = 1_000_000 // bytes of direct frames that it is sent
	DirectBurst = 1_000_000
)

// Spreading operations.
const (
	SmallOpBytes   = 1 << 10   // operations up to this size are sent before larger ones
	OutboxBytes    = 256 << 10 // operations that are queued for one peer
	Announcements  = 1024      // pending announcements of or for one peer
	RetainedScores = 64        // bad records of disconnected peers
	TreeLeaders    = 32        // candidates for the root of the tree
	RebuildWaves   = 16        // concurrent rebuilds of the tree that are forwarded
	CatchUpBytes   = 144 << 10 // operations in one packed response, before packing
	WantedOps      = 1024      // operations that one peer has requested and not yet been sent
	PullsServed    = 16        // pulls that are served to one neighbour in each timing.CatchUp
	IdlePeriods    = 20        // between comparisons with a neighbour that has the same operations
)

// Replication.
const (
	OwedReceipts     = 256      // receipts that wait for the disk, for one connection
	ReceiptsPerPush  = 64       // receipts that answer one push at once
	QuorumWrites     = 16       // rounds of writes in one space
	BeaconQuestions  = 256      // requests of one connection that wait at a beacon
	RemoteReads      = 64       // views that wait for other hosts
	UnconfirmedBytes = 16 << 20 // of a remote space, from one holder
)

// Private tasks.
const (
	OpenTasks         = 4096      // unfinished tasks of a requester
	KeptTasks         = 1 << 16   // finished tasks that it keeps
	KeptTaskBytes     = 32 << 20  // their size
	WorkerLoad        = 8         // its unanswered attempts at one worker
	BusyWorkers       = 24        // it starts no task while this many workers have attempts
	QueuedJobs        = 64        // jobs of others at a worker
	QueuedJobsPerUser = 16        // those of one user
	AnsweredJobs      = 64        // finished jobs that a worker keeps
	JobBytes          = 128 << 20 // the size of the queued and of the finished jobs, each
	TransferWindow    = 4         // chunks that have been requested and have not arrived
	PartialTransfers  = 4         // unfinished transfers that are kept for later attempts
)

// What a node's clients may have under way.
const (
	Subscriptions = 256 // to views and texts, and as many to view_chat
	AgentRuns     = 16  // runs of agents
	Ingestions    = 16  // files that are being imported
	FetchedFiles  = 4   // pieces of content that are being fetched
	FetchRequests = 64  // requests that wait for them

	UserContent = 64 << 20 // bytes of one user's files in one space, on its own node and on each that keeps them
)

// Views.
const (
	PageItems      = 50  // items in a list, unless the request gives a number
	TitleLength    = 80  // characters of the title in a summary
	PreviewLength  = 80  // characters of a channel's latest message
	ChannelThreads = 100 // threads in the view of a channel
	ChannelAuthors = 100 // participants in that view
	HubItems       = 20  // items in a page of the Hub, unless the request gives a number
	HubWindow      = 128 // events over which it computes groups and priorities
	HubGroups      = 8   // groups in each of its rankings
	HubFeeds       = 8   // listed feeds of the user, and as many of others
	MemberGrants   = 16  // grants that are shown of one member
)

// All returns the limits by the names under which the checkers know them. It includes two delays, in milliseconds.
func All() map[string]int {
	return map[string]int{
		"journal.waiting":        WaitingOps,
		"journal.waiting-bytes":  WaitingBytes,
		"journal.shares":         WaitingShares,
		"journal.refused":        RefusedOps,
		"journal.damaged":        DamagedRecords,
		"boot.page":              BootPage,
		"migration.step-records": MigrationRecords,
		"migration.step-ms":      int(timing.MigrationStep.Milliseconds()),
		"snapshot.threshold":     SnapshotThreshold,
		"compaction.threshold":   CompactionThreshold,

		"overlay.links":            TabLinks,
		"overlay.side-links":       SideLinks,
		"overlay.walks":            WalksPerCycle,
		"overlay.lost":             LostPeers,
		"overlay.anchors":          Anchors,
		"overlay.budgets":          RetainedBudgets,
		"overlay.incompatible":     IncompatiblePeers,
		"overlay.reassembly-bytes": ReassemblyBytes,
		"signaling.callers":        SignalCallers,
		"signaling.answers":        SignalAnswers,

		"rate.frames":             FrameRate,
		"rate.frames-burst":       FrameBurst,
		"rate.want-bytes":         WantRate,
		"rate.want-bytes-burst":   WantBurst,
		"rate.direct-bytes":       DirectRate,
		"rate.direct-bytes-burst": DirectBurst,

		"broadcast.small-bytes":    SmallOpBytes,
		"broadcast.outbox-bytes":   OutboxBytes,
		"broadcast.announcements":  Announcements,
		"broadcast.scores":         RetainedScores,
		"broadcast.leaders":        TreeLeaders,
		"broadcast.waves":          RebuildWaves,
		"reconcile.response-bytes": CatchUpBytes,
		"reconcile.wanted":         WantedOps,
		"reconcile.pulls":          PullsServed,
		"reconcile.idle-periods":   IdlePeriods,

		"replica.debts":             OwedReceipts,
		"replica.receipts-per-push": ReceiptsPerPush,
		"quorum.writes":             QuorumWrites,
		"beacon.questions":          BeaconQuestions,
		"shelf.loans":               RemoteReads,
		"shelf.unconfirmed-bytes":   UnconfirmedBytes,

		"tasks.open":              OpenTasks,
		"tasks.kept":              KeptTasks,
		"tasks.kept-bytes":        KeptTaskBytes,
		"tasks.load":              WorkerLoad,
		"tasks.busy-workers":      BusyWorkers,
		"tasks.backoff-ms":        int(max(timing.TaskBusy, timing.TaskDeclined, timing.TaskSilent).Milliseconds()),
		"tasks.assigned":          QueuedJobs,
		"tasks.assigned-per-user": QueuedJobsPerUser,
		"tasks.answered":          AnsweredJobs,
		"tasks.job-bytes":         JobBytes,
		"tasks.window-chunks":     TransferWindow,
		"tasks.partial":           PartialTransfers,

		"node.subscriptions": Subscriptions,
		"agents.runs":        AgentRuns,
		"ingestion.open":     Ingestions,
		"content.fetched":    FetchedFiles,
		"content.fetches":    FetchRequests,
		"content.per-user":   UserContent,

		"views.page":        PageItems,
		"views.title":       TitleLength,
		"chat.preview":      PreviewLength,
		"chat.threads":      ChannelThreads,
		"chat.participants": ChannelAuthors,
		"hub.page":          HubItems,
		"hub.window":        HubWindow,
		"hub.groups":        HubGroups,
		"hub.feeds":         HubFeeds,
		"access.grants":     MemberGrants,
	}
}
