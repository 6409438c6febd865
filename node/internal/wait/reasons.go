package wait

import "github.com/lifegraph-os/lgos-sim/node/step"

// Reason is why work is held back. Only its name leaves the node, so the numbers may change.
type Reason uint8

// The reasons. table says what each means.
const (
	None Reason = iota

	// Connections.
	Dial
	Handshake
	Redial
	PeerAvoided
	SpaceNotShared
	NeighbourRequest
	SearchPaused
	NoPeerKnown

	// Room on links.
	Jammed
	LeafJammed
	SendCredit
	DirectRate
	PathWindow
	SharedWindow
	PushWindow
	CallBudget
	LinkBacklog
	OperationsFirst
	FileTurn
	VoiceConnection

	// The way of operations.
	SpaceMissing
	OperationMissing
	ParentMissing
	ParentRequest
	NotAdvertised
	BroadcastDelay
	PullBackoff
	Pull
	PullTurnedAway
	PackWindow
	LowPriority

	// Writes and reads.
	WriteQueue
	Commit
	Receipt
	EarlierWrite
	StorageBudget
	PayloadMissing
	RoundLimit
	RoundWindow
	BeaconAnswer
	BeaconDisagrees
	BeaconRecovering
	Page
	Checkpoint
	DecidingKey

	// Content.
	DownloadQueue
	NoHolder
	ChunkList
	Chunk
	DownloadWindow
	ContentIncomplete
	ContentAbsent
	ContentReleased
	FasterReader
	ContentReceipt

	// Private tasks.
	SignedOut
	BusyWorkers
	NoWorker
	WorkerLoad
	WorkerDeclined
	JobFailed
	LeaseExpired
	WorkerRejected
	WorkerAnswer
	JobInput
	JobSlots
	JobShare
	JobVersion
	ModelDownload
	Job

	reasons // their number, with None
)

// entry describes a reason.
type entry struct {
	name   string
	awaits step.Awaited
	file   string // that decides it, below node
	text   string // see step.Wait
}

// detailMark stands for Wait.Detail in a text.
const detailMark = "{detail}"

// table describes the reasons. A text must be true whenever its reason is stated, since explanations print it as a fact.
func table() [reasons]entry {
	return [...]entry{
		Dial:             {"dial", step.AwaitsConnection, "overlay/connection_pool.go", "dials {peer}"},
		Handshake:        {"handshake", step.AwaitsConnection, "overlay/overlay.go", "waits for the Hello of {peer}"},
		Redial:           {"redial", step.AwaitsConnection, "overlay/connection_pool.go", "has no connection to {peer}, and pauses before it dials"},
		PeerAvoided:      {"peer-avoided", step.AwaitsRule, "overlay/incompatible_peers.go", "does not dial {peer}, which is banned or incompatible"},
		SpaceNotShared:   {"space-not-shared", step.AwaitsRule, "overlay/link.go", "has a connection to {peer} that does not carry the space"},
		NeighbourRequest: {"neighbour-request", step.AwaitsPeer, "overlay/neighbour_search.go", "has asked {peer} to become a neighbour"},
		SearchPaused:     {"search-paused", step.AwaitsConnection, "overlay/neighbour_search.go", "lacks neighbours, and pauses before it tries {peer} again"},
		NoPeerKnown:      {"no-peer-known", step.AwaitsRule, "overlay/neighbour_search.go", "knows no peer of the space"},

		Jammed:          {"jammed", step.AwaitsRoom, "overlay/queue_watch.go", "has found a queue on its own link, and holds back dials and content"},
		LeafJammed:      {"leaf-jammed", step.AwaitsRoom, "overlay/queue_watch.go", "is a leaf with a queue on its link, and holds back dials and content"},
		SendCredit:      {"send-credit", step.AwaitsRoom, "overlay/link.go", "waits for its send buffer to {peer} to drain"},
		DirectRate:      {"direct-rate", step.AwaitsRule, "overlay/rate_limit.go", "has reached its rate of direct frames for {peer}"},
		PathWindow:      {"path-window", step.AwaitsRoom, "internal/flow/path.go", "has a full window on its path to {peer}"},
		SharedWindow:    {"shared-window", step.AwaitsRoom, "internal/flow/shared_window.go", "holds it back from {peer}, since the window that all its connections share is full"},
		PushWindow:      {"push-window", step.AwaitsRoom, "internal/flow/load.go", "holds it back from {peer} until earlier pushes are confirmed"},
		CallBudget:      {"call-budget", step.AwaitsRoom, "internal/flow/budget.go", "holds back chunks for {peer}, to leave room for a call"},
		LinkBacklog:     {"link-backlog", step.AwaitsRoom, "internal/flow/classes.go", "holds back chunks for {peer}, since it expects its uplink to stay busy"},
		OperationsFirst: {"operations-first", step.AwaitsRoom, "internal/flow/files.go", "holds back chunks for {peer}, since operations go first on its slow uplink"},
		FileTurn:        {"file-turn", step.AwaitsRoom, "internal/flow/files.go", "holds back chunks for {peer}, since another peer has the turn on its slow uplink"},
		VoiceConnection: {"voice-connection", step.AwaitsConnection, "overlay/bulk_link.go", "has no room for chunks on a second connection to {peer}, and voice or heartbeats use the first"},

		SpaceMissing:     {"space-missing", step.AwaitsRule, "waits.go", "does not replicate the space"},
		OperationMissing: {"operation-missing", step.AwaitsWork, "waits.go", "lacks the operation"},
		ParentMissing:    {"parent-missing", step.AwaitsWork, "journal/buffer.go", "buffers the operation until it has the ancestor {detail}"},
		ParentRequest:    {"parent-request", step.AwaitsPeer, "gossip/reconcile_missing.go", "has asked {peer} for it by id"},
		NotAdvertised:    {"not-advertised", step.AwaitsPeer, "gossip/reconcile_schedule.go", "waits for {peer} to push or advertise it"},
		BroadcastDelay:   {"broadcast-delay", step.AwaitsRule, "gossip/reconcile_schedule.go", "gives the broadcast time before it pulls from {peer}"},
		PullBackoff:      {"pull-backoff", step.AwaitsPeer, "gossip/reconcile_pull.go", "pauses its pulls from {peer}, whose last did not deliver"},
		Pull:             {"pull", step.AwaitsPeer, "gossip/reconcile_pull.go", "has a pull from {peer} open"},
		PullTurnedAway:   {"pull-turned-away", step.AwaitsRoom, "gossip/reconcile_supply.go", "turns away the pull of {peer}, since its slow link serves another backlog"},
		PackWindow:       {"pack-window", step.AwaitsRoom, "gossip/reconcile_supply.go", "sends {peer} a backlog, and waits for earlier packs to be confirmed"},
		LowPriority:      {"low-priority", step.AwaitsRoom, "gossip/outbox.go", "holds it back from {peer} behind smaller operations or a pull"},

		WriteQueue:       {"write-queue", step.AwaitsDisk, "write_queue.go", "queues the write until an earlier one is committed"},
		Commit:           {"commit", step.AwaitsDisk, "journal/disk.go", "waits for a strict commit"},
		Receipt:          {"receipt", step.AwaitsPeer, "replica/replica.go", "waits for a receipt from {peer}"},
		EarlierWrite:     {"earlier-write", step.AwaitsWork, "replica/receipt_backlog.go", "holds the write behind an earlier one"},
		StorageBudget:    {"storage-budget", step.AwaitsRule, "journal/promises.go", "has no room in its storage budget for a receipt"},
		PayloadMissing:   {"payload-missing", step.AwaitsRule, "receipts.go", "gives no receipt, since its copy lacks a payload"},
		RoundLimit:       {"round-limit", step.AwaitsWork, "replica/quorum_write.go", "has its limit of write rounds open, and waits for the oldest"},
		RoundWindow:      {"round-window", step.AwaitsRoom, "replica/quorum_pacing.go", "holds back the write round from {peer} for its windows"},
		BeaconAnswer:     {"beacon-answer", step.AwaitsPeer, "replica/quorums.go", "waits for the answer of the beacon on {peer}"},
		BeaconDisagrees:  {"beacon-disagrees", step.AwaitsPeer, "replica/quorum_round.go", "has an answer from the beacon on {peer} that names other operations or placements"},
		BeaconRecovering: {"beacon-recovering", step.AwaitsRule, "replica/beacon.go", "may have lost data, and answers nothing until it has caught up with the other beacons"},
		Page:             {"page", step.AwaitsPeer, "replica/remote_cache.go", "waits for a page of the space from {peer}"},
		Checkpoint:       {"checkpoint", step.AwaitsPeer, "final_replies.go", "waits for a checkpoint, for which {peer} votes"},
		DecidingKey:      {"deciding-key", step.AwaitsRule, "final_replies.go", "has a checkpoint for the write, but lacks a key to what may decide its effect"},

		DownloadQueue:     {"download-queue", step.AwaitsRule, "internal/content/replication.go", "lets the download wait for others"},
		NoHolder:          {"no-holder", step.AwaitsRule, "internal/content/seek.go", "knows no holder of the content, and seeks one"},
		ChunkList:         {"chunk-list", step.AwaitsPeer, "internal/content/download.go", "waits for the list of chunks from {peer}"},
		Chunk:             {"chunk", step.AwaitsPeer, "internal/content/chunk_requests.go", "waits for a chunk from {peer}"},
		DownloadWindow:    {"download-window", step.AwaitsRoom, "internal/content/chunk_requests.go", "has no room in its window to ask {peer} for a chunk"},
		ContentIncomplete: {"content-incomplete", step.AwaitsWork, "internal/content/frames.go", "is downloading the content itself"},
		ContentAbsent:     {"content-absent", step.AwaitsNothing, "internal/content/frames.go", "does not have the content"},
		ContentReleased:   {"content-released", step.AwaitsRule, "internal/content/frames.go", "does not serve the content, since it was deleted"},
		FasterReader:      {"faster-reader", step.AwaitsRoom, "internal/content/crowd.go", "holds back chunks for {peer} in favour of a faster reader"},
		ContentReceipt:    {"content-receipt", step.AwaitsPeer, "internal/content/replication.go", "waits for {peer} to store the content"},

		SignedOut:      {"signed-out", step.AwaitsRule, "internal/tasks/dispatch.go", "pauses the task while its user is signed out"},
		BusyWorkers:    {"busy-workers", step.AwaitsRule, "internal/tasks/dispatch.go", "has its limit of busy workers"},
		NoWorker:       {"no-worker", step.AwaitsRule, "internal/tasks/directory.go", "knows no further worker that is willing and entitled"},
		WorkerLoad:     {"worker-load", step.AwaitsRule, "internal/tasks/directory.go", "has its limit of open attempts at {peer}"},
		WorkerDeclined: {"worker-declined", step.AwaitsRule, "internal/tasks/declines.go", "backs off from {peer}, which has declined with the reason {detail}"},
		JobFailed:      {"job-failed", step.AwaitsDevice, "internal/tasks/declines.go", "backs off from {peer}, whose job has failed"},
		LeaseExpired:   {"lease-expired", step.AwaitsConnection, "internal/tasks/late.go", "backs off from {peer}, whose lease has expired"},
		WorkerRejected: {"worker-rejected", step.AwaitsRule, "internal/tasks/attempt.go", "backs off from {peer}, which has broken the protocol"},
		WorkerAnswer:   {"worker-answer", step.AwaitsPeer, "internal/tasks/attempt.go", "waits for the worker on {peer} to answer its message {detail}"},
		JobInput:       {"job-input", step.AwaitsPeer, "internal/tasks/assignment.go", "waits for the job's input or operand from {peer}"},
		JobSlots:       {"job-slots", step.AwaitsRule, "internal/tasks/execution.go", "has no free slot for the job"},
		JobShare:       {"job-share", step.AwaitsRule, "internal/tasks/terms.go", "rests, to keep to the share of time that its user has set"},
		JobVersion:     {"job-version", step.AwaitsRule, "internal/tasks/execution.go", "lacks operations of the version that the job reads"},
		ModelDownload:  {"model-download", step.AwaitsRule, "internal/tasks/execution.go", "downloads the job's model"},
		Job:            {"job", step.AwaitsDevice, "internal/tasks/execution.go", "runs the job"},
	}
}
