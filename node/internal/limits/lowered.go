package limits

// Settable is a limit that a node's configuration may lower, so that a short test reaches it.
type Settable int

// The settable limits. Each stands for the constant of the same name without "Limit".
const (
	WaitingOpsLimit Settable = iota
	RefusedOpsLimit
	AnnouncementsLimit
	TreeLeadersLimit
	WantedOpsLimit
	OwedReceiptsLimit
	QuorumWritesLimit
	KeptTasksLimit
	BusyWorkersLimit
	QueuedJobsLimit
	SnapshotThresholdLimit
	CompactionThresholdLimit
	UserContentLimit

	settableCount
)

// declaration returns a limit's entry in All.
func (s Settable) declaration() (name string, value int) {
	switch s {
	case WaitingOpsLimit:
		return "journal.waiting", WaitingOps
	case RefusedOpsLimit:
		return "journal.refused", RefusedOps
	case AnnouncementsLimit:
		return "broadcast.announcements", Announcements
	case TreeLeadersLimit:
		return "broadcast.leaders", TreeLeaders
	case WantedOpsLimit:
		return "reconcile.wanted", WantedOps
	case OwedReceiptsLimit:
		return "replica.debts", OwedReceipts
	case QuorumWritesLimit:
		return "quorum.writes", QuorumWrites
	case KeptTasksLimit:
		return "tasks.kept", KeptTasks
	case BusyWorkersLimit:
		return "tasks.busy-workers", BusyWorkers
	case QueuedJobsLimit:
		return "tasks.assigned", QueuedJobs
	case SnapshotThresholdLimit:
		return "snapshot.threshold", SnapshotThreshold
	case CompactionThresholdLimit:
		return "compaction.threshold", CompactionThreshold
	case UserContentLimit:
		return "content.per-user", UserContent
	}
	panic("limits: not a settable limit")
}

// Lowered holds the limits that one node has lowered, and records which of them it has reached. A nil Lowered lowers none.
type Lowered struct {
	values     [settableCount]int // 0 if not lowered
	reached    [settableCount]bool
	unreported []Settable // reached since the last Report
}

// Lower lowers some limits, given by their names in All. It ignores other names and values below 1, and raises no limit.
func Lower(values map[string]int) *Lowered {
	if len(values) == 0 {
		return nil
	}
	l := &Lowered{}
	for s := range settableCount {
		name, declared := s.declaration()
		l.values[s] = min(max(values[name], 0), declared)
	}
	return l
}

func (l *Lowered) lowers(s Settable) bool { return l != nil && l.values[s] > 0 }

// Of returns the value of a limit.
func (l *Lowered) Of(s Settable) int {
	if l.lowers(s) {
		return l.values[s]
	}
	_, declared := s.declaration()
	return declared
}

// Allows reports whether a count is within a limit. If it is not, the limit counts as reached, so test other conditions first.
func (l *Lowered) Allows(s Settable, count int) bool {
	if count <= l.Of(s) {
		return true
	}
	if l.lowers(s) && !l.reached[s] {
		l.reached[s] = true
		l.unreported = append(l.unreported, s)
	}
	return false
}

// Reaches reports whether a count has reached a threshold. As with Allows, test other conditions first.
func (l *Lowered) Reaches(s Settable, count int) bool { return !l.Allows(s, count+1) }

// Report calls reached for each lowered limit that has been reached and not yet reported.
func (l *Lowered) Report(reached func(name string, value int)) {
	if l == nil {
		return
	}
	for _, s := range l.unreported {
		name, _ := s.declaration()
		reached(name, l.values[s])
	}
	l.unreported = nil
}
