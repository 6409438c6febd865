package spec

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/input/quantity"
)

// NodeLimits lowers limits of native nodes, so that a short run reaches them. Each may be from 1 to the build's own value, which
// is the default. Compiled builds keep theirs, and no deadline is extended. A node emits the note "limit" when it first reaches one.
type NodeLimits struct {
	JournalWaiting         int `yaml:"journal_waiting,omitempty"`               // operations from one peer that wait for their parents
	JournalRefused         int `yaml:"journal_refused,omitempty"`               // refusals that are remembered in one space
	BroadcastAnnouncements int `yaml:"broadcast_announcements,omitempty"`       // pending announcements from or for one peer
	BroadcastLeaders       int `yaml:"broadcast_leaders,omitempty"`             // recent broadcasts that may shape the Plumtree tree
	ReconcileWanted        int `yaml:"reconcile_wanted,omitempty"`              // operations that one peer may request at once
	ReplicaDebts           int `yaml:"replica_debts,omitempty"`                 // receipts that are owed on one connection
	QuorumWrites           int `yaml:"quorum_writes,omitempty"`                 // concurrent rounds of writes to a space's beacons
	TasksKept              int `yaml:"tasks_kept,omitempty"`                    // finished private tasks that a requester keeps
	TasksBusyWorkers       int `yaml:"tasks_busy_workers,omitempty"`            // busy workers at which a requester starts no further task
	TasksAssigned          int `yaml:"tasks_assigned,omitempty"`                // jobs of others that a worker queues
	SnapshotThreshold      int `yaml:"snapshot_threshold,omitempty"`            // least operations between two snapshots, and least characters of a text in one
	CompactionThreshold    int `yaml:"compaction_threshold,omitempty"`          // least records that a boot compacts
	ContentPerUser         int `yaml:"content_per_user,omitempty" unit:"bytes"` // one user's files in one space, including those in the trash; each counts as at least 16 KiB
}

// LimitField is one field of a NodeLimits.
type LimitField struct {
	Name  string // under which the node declares the limit, and notes that it has reached it
	Value *int
}

// LimitFields lists the fields of l.
func LimitFields(l *NodeLimits) []LimitField {
	return []LimitField{
		{"journal.waiting", &l.JournalWaiting},
		{"journal.refused", &l.JournalRefused},
		{"broadcast.announcements", &l.BroadcastAnnouncements},
		{"broadcast.leaders", &l.BroadcastLeaders},
		{"reconcile.wanted", &l.ReconcileWanted},
		{"replica.debts", &l.ReplicaDebts},
		{"quorum.writes", &l.QuorumWrites},
		{"tasks.kept", &l.TasksKept},
		{"tasks.busy-workers", &l.TasksBusyWorkers},
		{"tasks.assigned", &l.TasksAssigned},
		{"snapshot.threshold", &l.SnapshotThreshold},
		{"compaction.threshold", &l.CompactionThreshold},
		{"content.per-user", &l.ContentPerUser},
	}
}

// key returns the field's key in YAML and in --set.
func (f LimitField) key() string { return strings.NewReplacer(".", "_", "-", "_").Replace(f.Name) }

// LoweredLimits returns the limits that n sets, by their declared names.
func LoweredLimits(n Node) map[string]int {
	lowered := map[string]int{}
	for _, f := range LimitFields(&n.Limits) {
		if *f.Value != 0 {
			lowered[f.Name] = *f.Value
		}
	}
	return lowered
}

func (l NodeLimits) check(path string) error {
	var errs []error
	for _, f := range LimitFields(&l) {
		if *f.Value != 0 {
			errs = append(errs, InRange(path+f.key(), *f.Value, 1, DeclaredLimits()[f.Name]))
		}
	}
	return errors.Join(errs...)
}

// noLowering is the value of --set limits that lowers none.
const noLowering = "usual"

// limitsSetting returns l as a value of --set limits.
func limitsSetting(l NodeLimits) string {
	var items []string
	for _, f := range LimitFields(&l) {
		if *f.Value != 0 {
			items = append(items, fmt.Sprintf("%s:%d", f.key(), *f.Value))
		}
	}
	return cmp.Or(strings.Join(items, ","), noLowering)
}

// setLimits changes the limits that v names, and keeps the scenario's others.
func setLimits(s *Scenario, v string) error {
	if v == noLowering {
		s.Node.Limits = NodeLimits{}
		return nil
	}
	fields := LimitFields(&s.Node.Limits)
	var known []string
	for _, f := range fields {
		known = append(known, f.key())
	}
	for item := range strings.SplitSeq(v, ",") {
		name, count, _ := strings.Cut(item, ":")
		n, err := quantity.Int(count)
		if err != nil {
			return fmt.Errorf("%q is not a limit and a count, as in quorum_writes:1", item)
		}
		i := slices.Index(known, name)
		if i < 0 {
			return NotOneOf(item, name, known)
		}
		*fields[i].Value = n
	}
	return s.Node.Limits.check("")
}

// SetWarnings returns a warning for each 0 among the overrides that stands for a default. Only limits has any: the other keys
// obey a 0 or refuse it.
func SetWarnings(set map[string]string) (warnings []string) {
	for item := range strings.SplitSeq(set["limits"], ",") {
		name, count, _ := strings.Cut(item, ":")
		n, err := quantity.Int(count)
		if err == nil && n == 0 {
			warnings = append(warnings, fmt.Sprintf("--set limits: %s: 0 stands for the build's own limit; the lowest is 1", name))
		}
	}
	return warnings
}
