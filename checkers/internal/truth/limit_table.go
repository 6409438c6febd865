package truth

// The tunable limits. Package node/internal/limits explains each, and node/launcher the last two.
const (
	WaitingOps Limit = iota
	WaitingBytes
	WaitingShares
	RefusedOps
	DamagedRecords
	BootPage
	MigrationRecords
	MigrationStepMS
	SnapshotThreshold
	CompactionThreshold

	TabLinks
	SideLinks
	WalksPerCycle
	LostPeers
	Anchors
	RetainedBudgets
	IncompatiblePeers
	ReassemblyBytes
	SignalCallers
	SignalAnswers

	FrameRate
	FrameBurst
	WantRate
	WantBurst
	DirectRate
	DirectBurst

	SmallOpBytes
	OutboxBytes
	Announcements
	RetainedScores
	TreeLeaders
	RebuildWaves
	CatchUpBytes
	WantedOps
	PullsServed
	IdlePeriods

	OwedReceipts
	ReceiptsPerPush
	QuorumWrites
	BeaconQuestions
	RemoteReads
	UnconfirmedBytes

	OpenTasks
	KeptTasks
	KeptTaskBytes
	WorkerLoad
	BusyWorkers
	WorkerBackoffMS
	QueuedJobs
	QueuedJobsPerUser
	AnsweredJobs
	JobBytes
	TransferWindow
	PartialTransfers

	Subscriptions
	AgentRuns
	Ingestions
	FetchedFiles
	FetchRequests
	UserContent

	PageItems
	TitleLength
	PreviewLength
	ChannelThreads
	ChannelAuthors
	HubItems
	HubWindow
	HubGroups
	HubFeeds
	MemberGrants

	ServeRate
	PeerTimeoutMS

	limitCount
)

// limitRow describes a limit. floor <= undeclared <= ceiling.
type limitRow struct {
	name string // under which a build declares it
	// undeclared is the value in a build that does not declare it, such as v0.1 and v0.2. It never changes.
	undeclared int
	// A build may declare any value between these. Above the ceiling, a limit no longer protects a tab's memory, its uplink or
	// its user's time. Below the floor, a node could refuse ordinary work.
	floor, ceiling int
}

func limitRows() [limitCount]limitRow {
	return [limitCount]limitRow{
		WaitingOps:       {"journal.waiting", 4096, 256, 32_768},
		WaitingBytes:     {"journal.waiting-bytes", 4 << 20, 256 << 10, 32 << 20},
		WaitingShares:    {"journal.shares", 8, 2, 16},
		RefusedOps:       {"journal.refused", 4096, 256, 65_536},
		DamagedRecords:   {"journal.damaged", 64, 1, 1024},
		BootPage:         {"boot.page", 512, 16, 8192},
		MigrationRecords: {"migration.step-records", 32, 8, 512},
		MigrationStepMS:  {"migration.step-ms", 100, 1, 1000},

		SnapshotThreshold:   {"snapshot.threshold", 256, 1, 65_536},
		CompactionThreshold: {"compaction.threshold", 16, 1, 4096},

		TabLinks:          {"overlay.links", 250, 200, 500},
		SideLinks:         {"overlay.side-links", 40, 16, 100},
		WalksPerCycle:     {"overlay.walks", 100, 25, 1000},
		LostPeers:         {"overlay.lost", 3, 1, 32},
		Anchors:           {"overlay.anchors", 12, 2, 64},
		RetainedBudgets:   {"overlay.budgets", 64, 16, 1024},
		IncompatiblePeers: {"overlay.incompatible", 256, 16, 4096},
		ReassemblyBytes:   {"overlay.reassembly-bytes", 8 << 20, 1 << 20, 64 << 20},
		SignalCallers:     {"signaling.callers", 256, 32, 2048},
		SignalAnswers:     {"signaling.answers", 8, 2, 64},

		FrameRate:   {"rate.frames", 5000, 1000, 20_000},
		FrameBurst:  {"rate.frames-burst", 20_000, 4000, 80_000},
		WantRate:    {"rate.want-bytes", 1_000_000, 250_000, 8_000_000},
		WantBurst:   {"rate.want-bytes-burst", 4_000_000, 1_000_000, 32_000_000},
		DirectRate:  {"rate.direct-bytes", 1_000_000, 250_000, 8_000_000},
		DirectBurst: {"rate.direct-bytes-burst", 1_000_000, 250_000, 8_000_000},

		SmallOpBytes:   {"broadcast.small-bytes", 1 << 10, 256, 16 << 10},
		OutboxBytes:    {"broadcast.outbox-bytes", 256 << 10, 64 << 10, 4 << 20},
		Announcements:  {"broadcast.announcements", 1024, 64, 16_384},
		RetainedScores: {"broadcast.scores", 64, 8, 1024},
		TreeLeaders:    {"broadcast.leaders", 32, 4, 256},
		RebuildWaves:   {"broadcast.waves", 16, 8, 64},
		CatchUpBytes:   {"reconcile.response-bytes", 144 << 10, 64 << 10, 512 << 10},
		WantedOps:      {"reconcile.wanted", 1024, 256, 16_384},
		PullsServed:    {"reconcile.pulls", 16, 4, 128},
		IdlePeriods:    {"reconcile.idle-periods", 20, 1, 60},

		OwedReceipts:     {"replica.debts", 256, 64, 4096},
		ReceiptsPerPush:  {"replica.receipts-per-push", 64, 16, 512},
		QuorumWrites:     {"quorum.writes", 16, 1, 256},
		BeaconQuestions:  {"beacon.questions", 256, 32, 4096},
		RemoteReads:      {"shelf.loans", 64, 16, 1024},
		UnconfirmedBytes: {"shelf.unconfirmed-bytes", 16 << 20, 1 << 20, 128 << 20},

		OpenTasks:         {"tasks.open", 4096, 1024, 65_536},
		KeptTasks:         {"tasks.kept", 1 << 16, 1024, 1 << 18},
		KeptTaskBytes:     {"tasks.kept-bytes", 32 << 20, 8 << 20, 256 << 20},
		WorkerLoad:        {"tasks.load", 8, 1, 64},
		BusyWorkers:       {"tasks.busy-workers", 24, 8, 100},
		WorkerBackoffMS:   {"tasks.backoff-ms", 10_000, 1, 60_000},
		QueuedJobs:        {"tasks.assigned", 64, 16, 512},
		QueuedJobsPerUser: {"tasks.assigned-per-user", 16, 4, 128},
		AnsweredJobs:      {"tasks.answered", 64, 16, 512},
		JobBytes:          {"tasks.job-bytes", 128 << 20, 64 << 20, 512 << 20},
		TransferWindow:    {"tasks.window-chunks", 4, 1, 32},
		PartialTransfers:  {"tasks.partial", 4, 1, 32},

		Subscriptions: {"node.subscriptions", 256, 64, 4096},
		AgentRuns:     {"agents.runs", 16, 4, 128},
		Ingestions:    {"ingestion.open", 16, 2, 128},
		FetchedFiles:  {"content.fetched", 4, 1, 32},
		FetchRequests: {"content.fetches", 64, 8, 1024},
		UserContent:   {"content.per-user", 64 << 20, 16 << 20, 1 << 30},

		PageItems:      {"views.page", 50, 10, 200},
		TitleLength:    {"views.title", 80, 20, 400},
		PreviewLength:  {"chat.preview", 80, 20, 400},
		ChannelThreads: {"chat.threads", 100, 10, 1000},
		ChannelAuthors: {"chat.participants", 100, 10, 1000},
		HubItems:       {"hub.page", 20, 5, 100},
		HubWindow:      {"hub.window", 128, 32, 255},
		HubGroups:      {"hub.groups", 8, 3, 64},
		HubFeeds:       {"hub.feeds", 8, 4, 64},
		MemberGrants:   {"access.grants", 16, 4, 128},

		ServeRate:     {"launcher.serve-rate", 256 << 10, 32 << 10, 4 << 20},
		PeerTimeoutMS: {"launcher.peer-timeout-ms", 3000, 500, 15_000},
	}
}
