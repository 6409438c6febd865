package truth

// Need is a set of things that a host, or the path between two, needs for some work.
type Need uint32

// What a fault may take away.
const (
	Up         Need = 1 << iota // the node is not kept down
	Power                       // a crash keeps the relaxed commits
	WholeSteps                  // no crash comes between the effects of a step
	Scheduled                   // the node is neither frozen nor asleep
	Responsive                  // and, for a Clock, has handled the inputs that queued up meanwhile
	Foreground                  // its timers are not throttled

	DiskSpace
	DiskAnswers   // commits succeed or fail in the usual time
	KeptDisk      // the disk is not wiped
	CurrentDisk   // nor put back to a backup
	IntactRecords // nor damaged
	KnownFormat   // nor stamped by a future release

	WallClock
	MonotonicClock

	Contact       // packets pass in at least one direction
	CleanLinks    // no more of them are lost, repeated or reordered than usual
	UsualLatency  // links are not slowed
	Flow          // packets are not held, to arrive long after their sender may have crashed
	IntactPackets // their bytes are not altered
	SharedVersion // no minimum version parts the hosts

	Device    // the compute device works
	Downloads // the static host serves true files

	Everything Need = 1<<iota - 1
)

// What usual kinds of work need.
const (
	CPU          = Up | Scheduled | Responsive
	Timers       = CPU | Foreground
	Commits      = Timers | DiskAnswers // even if the answers are refusals
	Storage      = Commits | DiskSpace
	PromptTimers = Scheduled | Foreground // while the node is up
	WritableDisk = DiskSpace | DiskAnswers
	DiskContents = KeptDisk | CurrentDisk | IntactRecords
	Clocks       = WallClock | MonotonicClock
	Jobs         = Device | Downloads
	Gossip       = Everything &^ (DiskSpace | WallClock | Device) // to keep links and to use them
)

// leftWorking returns what a kind of fault leaves working for the hosts that it strikes. A user's own kind is not declared. It
// counts as a disturbance of the network, so it excuses no loss of data.
func leftWorking(kind string) (left Need, isDeclared bool) {
	const (
		steps   = Scheduled | Responsive | Foreground | WholeSteps
		process = Up | Power | steps
		disk    = WritableDisk | DiskContents | KnownFormat
		network = Contact | CleanLinks | UsualLatency | Flow | IntactPackets | SharedVersion
		host    = process | disk | Clocks | Jobs
		around  = Clocks | Jobs | network // all but the process and its disk
	)
	switch kind {
	case "partition", "partial-partition", "offline":
		return host | network&^Contact, true
	case "one-way-cut", "lossy", "duplicate", "reorder", "nat-rebinding":
		return host | network&^CleanLinks, true
	case "slow":
		return host | network&^UsualLatency, true
	case "hold":
		return host | network&^Flow, true
	case "corrupt":
		return host | network&^IntactPackets, true
	case MinimumCut:
		return host | network&^SharedVersion, true
	case "tab-crash", "closed-tab", "late-tab":
		return around | disk | steps | Power, true
	case "power-loss":
		return around | disk | steps, true
	case "torn-step": // the node runs while the fault is armed
		return around | disk | process&^WholeSteps, true
	case "hidden-tab":
		return around | disk | process&^Foreground, true
	case "frozen-tab":
		return around | disk | Up | Power | WholeSteps, true
	case "sleep":
		return WallClock | Jobs | network | disk | Up | Power | WholeSteps, true
	case "full-disk":
		return around | process | disk&^DiskSpace, true
	case "stalled-disk":
		return around | process | disk&^DiskAnswers, true
	case "newer-disk":
		return around | process | disk&^KnownFormat, true
	case "lost-disk":
		return around | steps | Power | disk&^KeptDisk, true
	case "restored-disk":
		return around | steps | Power | disk&^CurrentDisk, true
	case "bad-disk":
		return around | steps | disk&^IntactRecords, true
	case "clock-skew", "clock-jump":
		return process | disk | network | Jobs | MonotonicClock, true
	case "gpu-loss":
		return process | disk | network | Clocks | Downloads, true
	case "poisoned-model", "bad-hosting":
		return process | disk | network | Clocks | Device, true
	}
	return host | network&^CleanLinks, false
}

// leaves reports whether a kind of fault leaves all of a need working.
func leaves(kind string, need Need) bool {
	left, _ := leftWorking(kind)
	return need&^left == 0
}
