// Package timing declares the node's timing parameters that other hosts or a client can observe. The layers use these
// constants, and the harness reads them through kernel.Version.Timing to derive the checkers' deadlines. So retuning
// one takes an edit here and nowhere else.
package timing

import "time"

// Boot. These are the most CPU time for each operation on the disk.
const (
	BootVerify = 70 * time.Microsecond // to decode and verify it
	BootReplay = 5 * time.Microsecond  // to pack, admit and apply it
)

// Connections.
const (
	Handshake    = 10 * time.Second       // a connection without a Hello is closed; the same as Go's limit for TLS
	Relink       = 250 * time.Millisecond // from losing a link to dialling another
	BackoffMin   = 250 * time.Millisecond // the first dial back-off, which doubles with each round of dials
	BackoffMax   = 4 * time.Second        // the longest dial back-off
	ProbeTimeout = 5 * time.Second        // for a quiet neighbour to answer a liveness probe
	ShuffleCycle = 10 * time.Second       // between two shuffles of the passive view, by default
)

// Signaling.
const (
	SignalRenewal   = 10 * time.Second       // of a registration; also detects a service that has forgotten it
	SignalLease     = 90 * time.Second       // a service keeps a silent client; a hidden tab's timers fire once a minute
	SignalRedialMin = 500 * time.Millisecond // the first back-off for a lost service
	SignalRedialMax = 4 * time.Second        // the longest one
)

// Spreading operations.
const (
	GossipPeriod    = time.Second            // between two comparisons of heads, by default
	Flush           = 100 * time.Millisecond // from receiving an operation to committing it
	Repair          = 250 * time.Millisecond // from noticing missing dependencies to requesting them
	CatchUp         = 3 * time.Second        // after this long, another neighbour may be asked for a catch-up
	AnnounceBatch   = 200 * time.Millisecond // announcements are batched for this long, by default
	AnnounceTimeout = 2 * time.Second        // an announced operation is requested after this long, by default
	TreeRebuild     = time.Minute            // between two rebuilds of the broadcast tree
)

// Replication.
const (
	Retry         = 2 * time.Second        // before other neighbours are asked for receipts, or a failed commit is retried
	QuorumRound   = 8 * time.Second        // a round of requests to beacons or replicas is abandoned after this long
	QuorumPace    = 250 * time.Millisecond // the least interval between repeats of such a request
	Hedge         = time.Second            // a page is requested from one more replica after this long
	BeaconSilence = 10 * time.Second       // a spare replaces a beacon that has been silent this long, by default
)

// The ceilings of the timeouts that follow a link's delay and rate; see package flow.
const (
	LongestSilence = 10 * time.Second // of a peer, before another is asked
	LongestWait    = 30 * time.Second // for one request, while those before it are being answered
)

// Leaves.
const (
	LeafLinger   = 8 * time.Second // a leaf rejoins the mesh once its link has had no queue for this long, which doubles at a relapse
	LeafStay     = 5 * time.Minute // it rejoins after this long in any case
	LeafRotation = time.Minute     // between two replacements of its oldest bridge
)

// Checkpoints.
const (
	CheckpointPeriod = 5 * time.Second        // new work waits this long for a checkpoint, unless it is urgent
	CheckpointGap    = 500 * time.Millisecond // the least time from one vote on a checkpoint to the next
	CheckpointStall  = 15 * time.Second       // without a checkpoint for waiting work, until view_finality reports it
	VoteRound        = 2 * time.Second        // the timeout of the first round of votes; later ones get longer
	VoteRepeat       = 500 * time.Millisecond // before a voter repeats its votes; the interval then doubles
)

// Erasure.
const (
	Sweep    = 10 * time.Second // at most, from a change of a space until a node lists the text that is deleted there
	SweepGap = 2 * time.Second  // at least, between two sweeps for the user's own deletions
)

// The disk's format.
const (
	MigrationStep  = 100 * time.Millisecond // between two steps of a disk's migration
	RollbackWindow = 7 * 24 * time.Hour     // of running time for which a disk stays whole for the previous format, by default
)

// Shared computation.
const (
	TaskTimeout = 6 * time.Second // before a task without a quorum is given to more workers
	TaskTries   = 3               // further timeouts that a requester waits once no worker is left to ask
)

// Private tasks.
const (
	TaskLease    = 10 * time.Second       // for a worker to answer or make progress, by default
	TaskReach    = 3 * time.Second        // for a link to a worker, and then its first message, before another takes its place
	TaskTick     = 250 * time.Millisecond // between two checks of leases and links
	TaskBusy     = time.Second            // a worker whose queue was full is not drawn for this long,
	TaskDeclined = 5 * time.Second        // one that declined for another reason for this long,
	TaskSilent   = 10 * time.Second       // and one that let its lease expire or broke the protocol for this long
)
