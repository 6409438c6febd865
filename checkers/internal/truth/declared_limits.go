package truth

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// Limit names a tunable limit of the node. The checkers keep no copy of one: each build declares its own.
type Limit int

// Limits holds what one build declares. A nil Limits is that of a build that declares nothing.
type Limits struct {
	declared [limitCount]int
	checked  [limitCount]int // the declared values, brought within their floors and ceilings, or those that the scenario sets
	unknown  int             // declared names that the checkers do not know
}

// DeclareLimits returns the limits of a build that declares some values by name.
func DeclareLimits(values map[string]int) *Limits {
	l := &Limits{unknown: len(values)}
	for i, row := range limitRows() {
		value, declared := values[row.name]
		if declared {
			l.unknown--
		} else {
			value = row.undeclared
		}
		l.declared[i] = value
		l.checked[i] = min(max(value, row.floor), row.ceiling)
	}
	return l
}

// LowerLimits returns a build's limits after a scenario has lowered some, by name. Floors apply only to what the build declares.
func LowerLimits(l *Limits, values map[string]int) *Limits {
	lowered := *cmp.Or(l, DeclareLimits(nil))
	for i, row := range limitRows() {
		if values[row.name] > 0 {
			lowered.checked[i] = min(lowered.checked[i], values[row.name])
		}
	}
	return &lowered
}

// LimitOf returns the value by which to check a build: the lowered one, or else the declared one within its floor and its ceiling.
func LimitOf(l *Limits, limit Limit) int {
	if l == nil {
		return limitRows()[limit].undeclared
	}
	return l.checked[limit]
}

// DelayOf is LimitOf for a limit in milliseconds.
func DelayOf(l *Limits, limit Limit) time.Duration {
	return time.Duration(LimitOf(l, limit)) * time.Millisecond
}

// Declaration is one limit of a build, with the range that the checkers allow.
type Declaration struct {
	Name                  string
	Value, Floor, Ceiling int
}

// Declarations lists the limits that the checkers know, and counts the others that the build declares.
func Declarations(l *Limits) (list []Declaration, unknown int) {
	if l == nil {
		return nil, 0
	}
	for i, row := range limitRows() {
		list = append(list, Declaration{row.name, l.declared[i], row.floor, row.ceiling})
	}
	return list, l.unknown
}

// SetLimits makes some limits those of this build, and fills in the figures that follow from them. It needs Views.Active and
// Views.Passive.
func SetLimits(t *Truth, l *Limits) {
	t.Limits = l
	for limit := range limitCount {
		figure := t.figure(limit)
		if figure != nil {
			*figure = LimitOf(l, limit)
		}
	}
	t.Node.Queues = queueCaps(t, l)
}

// figure returns the field that holds a limit of this build, or nil if only Limits does. The fields are older than Limits,
// and a program may set them.
func (t *Truth) figure(limit Limit) *int {
	switch limit {
	case WaitingOps:
		return &t.Node.Waiting
	case OwedReceipts:
		return &t.Node.Debts
	case CatchUpBytes:
		return &t.Node.Answer
	case PullsServed:
		return &t.Node.Pulls.Served
	case IdlePeriods:
		return &t.Node.Pulls.Idle
	case SmallOpBytes:
		return &t.Broadcast.Small
	case WalksPerCycle:
		return &t.Views.Walks
	case TabLinks:
		return &t.Views.Degree
	case SideLinks:
		return &t.Views.Side
	}
	return nil
}

// LimitsIn returns the limits of the build that a host runs in a boot.
func (t Index) LimitsIn(h sim.HostID, life uint32) *Limits {
	return t.limitsOf(ReleaseIn(t.Host(h), life))
}

func (t Index) limitsOf(r Release) *Limits {
	if r.Compiled {
		return t.CompiledLimits[r.Name]
	}
	return t.Limits
}

// Limit returns a limit of the build that a host runs in a boot.
func (t Index) Limit(h sim.HostID, life uint32, limit Limit) int {
	if len(t.CompiledLimits) == 0 {
		return t.limitOf(Release{}, limit)
	}
	return t.limitOf(ReleaseIn(t.Host(h), life), limit)
}

func (t Index) limitOf(r Release, limit Limit) int {
	figure := t.figure(limit)
	if figure != nil && !r.Compiled {
		return *figure
	}
	return LimitOf(t.limitsOf(r), limit)
}

// LimitRange returns the least and the greatest value of a limit among the builds that a host may run, for checks that span boots.
func (t Index) LimitRange(h sim.HostID, limit Limit) (least, most int) {
	var values []int
	for _, r := range ReleasesOf(t.Host(h)) {
		values = append(values, t.limitOf(r, limit))
	}
	return slices.Min(values), slices.Max(values)
}

// GreatestLimit returns the greatest value of a limit among the builds of the run.
func (t Index) GreatestLimit(limit Limit) int {
	most := t.limitOf(Release{}, limit)
	for _, name := range slices.Sorted(maps.Keys(t.CompiledLimits)) {
		most = max(most, LimitOf(t.CompiledLimits[name], limit))
	}
	return most
}

// DeclaringBuilds returns the limits of every build in the run, and names the builds as messages do.
func (t Index) DeclaringBuilds() (names []string, limits []*Limits) {
	names, limits = []string{Describe(Release{Current: true})}, []*Limits{t.Limits}
	for _, name := range slices.Sorted(maps.Keys(t.CompiledLimits)) {
		names = append(names, name)
		limits = append(limits, t.CompiledLimits[name])
	}
	return names, limits
}

// QueueCaps returns NodeFigures.Queues for the build that a host runs in a boot.
func (t Index) QueueCaps(h sim.HostID, life uint32) map[string]int {
	r := ReleaseIn(t.Host(h), life)
	if !r.Compiled {
		return t.Node.Queues
	}
	return queueCaps(t.Truth, t.limitsOf(r))
}

// queueCaps returns the caps of the queues that a node keeps on behalf of others (I16). Those that follow from no limit are
// the scenario's or the protocol's.
func queueCaps(t *Truth, l *Limits) map[string]int {
	of := func(limit Limit) int { return LimitOf(l, limit) }
	return map[string]int{
		"journal.waiting":               of(WaitingShares) * of(WaitingOps),
		"journal.waiting-bytes":         of(WaitingShares) * of(WaitingBytes),
		"journal.share-bytes":           of(WaitingBytes),
		"journal.share-evicted":         of(WaitingOps),
		"journal.refused":               of(RefusedOps),
		"overlay.passive":               t.Views.Passive,
		"overlay.requests":              3 * max(3, t.Views.Active),
		"overlay.legacy-inbound":        of(SideLinks) / 2,
		"overlay.suggested":             t.Views.Passive / 4,
		"overlay.lost":                  of(LostPeers),
		"overlay.anchors":               of(Anchors),
		"overlay.budgets":               of(RetainedBudgets),
		"overlay.incompatible":          of(IncompatiblePeers),
		"overlay.reassembly-bytes":      of(ReassemblyBytes),
		"overlay.link-reassembly-bytes": 1 << 20, // one frame
		"signaling.callers":             of(SignalCallers),
		"signaling.answers":             of(SignalAnswers),
		"broadcast.outbox-bytes":        of(OutboxBytes),
		"broadcast.announcements":       of(Announcements),
		"broadcast.awaited":             of(Announcements),
		"broadcast.doubts":              of(RetainedScores),
		"broadcast.leaders":             of(TreeLeaders),
		"broadcast.scores":              of(RetainedScores),
		"reconcile.wanted":              of(WantedOps),
		"reconcile.cells":               t.Node.Pulls.Cells,
		"replica.debts":                 of(OwedReceipts),
		"quorum.writes":                 of(QuorumWrites),
		"tasks.kept":                    of(KeptTasks),
		"tasks.assigned":                of(QueuedJobs),
		"tasks.answered":                of(AnsweredJobs),
		"tasks.partial":                 of(PartialTransfers),
		"beacon.questions":              of(BeaconQuestions),
		"shelf.loans":                   of(RemoteReads),
		"shelf.unconfirmed-bytes":       of(UnconfirmedBytes),
		"shelf.copies-with-orphans":     0,
		"lender.orders":                 2, // for the whole space and for a subgraph
		"node.views":                    of(Subscriptions),
	}
}
