// Package idname turns the numeric ids of a node's timers, commits, jobs and requests into readable names.
//
// Each layer of the node puts a letter in the top byte of its ids, so that they print as numbers such as
// 5404319552844595202. The names are for display only: digests and records keep the numbers.
// A name is always one word, and an id that is not recognized is printed as its number.
package idname

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/launcher"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// schedulerJobs names the scheduler's timers, in the order of the kernel.Job constants in node/jobs.go.
var schedulerJobs = []struct{ constant, name string }{
	{"compareHeads", "compare-heads"},
	{"maintainLinks", "maintain-connections"},
	{"flushDisk", "flush-disk"},
	{"fetchMissing", "fetch-missing-dependencies"},
	{"requestReceipts", "request-receipts"},
	{"refreshViews", "refresh-views"},
	{"writeCaches", "write-caches"},
	{"sendAnnouncements", "send-announcements"},
	{"requestOverdue", "request-overdue-operations"},
	{"maintainMembership", "maintain-membership"},
	{"connectBeacons", "connect-to-beacons"},
	{"retryRemoteReads", "retry-remote-reads"},
	{"probeBeacons", "probe-beacons"},
	{"shareKeys", "share-keys"},
	{"migrateDisk", "migrate-disk"},
	{"refreshEstimate", "refresh-storage-estimate"},
	{"runModuleTimers", moduleTimers},
	{"advanceVotes", "votes"},
	{"beatBroadcast", "broadcast-heartbeat"},
}

// split returns the layer's letter and the rest of an id.
func split(id uint64) (layer byte, n uint64) { return byte(id >> 56), id & (1<<56 - 1) }

// Timer names a timer, for example "flush-disk".
func Timer(id step.TimerID) string {
	switch layer, n := split(uint64(id)); {
	case layer == 'K' && n < uint64(len(schedulerJobs)):
		return schedulerJobs[n].name
	case layer == 'C' && n == 1:
		return "compute-deadline"
	case layer == 'T' && n == 0:
		return "private-tasks"
	case layer == 'S' && n == 1<<32:
		return "signaling-offer"
	case layer == 'S' && n < 1<<32:
		return fmt.Sprintf("signaling-service#%d", n+1)
	case layer == 'Z' && n == 0:
		return "byzantine-action"
	case layer == 'Z':
		return fmt.Sprintf("byzantine-action#%d", n)
	}
	return ofLauncher(uint64(id))
}

// The calls that modules schedule share one timer. When it fires, its name is callPrefix and that of the call.
const moduleTimers, callPrefix = "module-timers", "module:"

// DueTimer is Timer for one that a host is about to handle. If the view is not nil, it asks which module's call is due.
func DueTimer(id step.TimerID, h sim.HostID, v sim.View) string {
	name := Timer(id)
	if name != moduleTimers || v == nil {
		return name
	}
	if call := v.Inspect(h, step.InspectNextCall); len(call) > 1 {
		return callPrefix + string(call[1:])
	}
	return name
}

// TimerLine is Line for timers alone. The view is as for DueTimer.
func TimerLine(e *sim.Event, line string, v sim.View) string {
	word, id, name := subject(e)
	if word != "timer" {
		return line
	}
	if e.Effect == nil {
		name = DueTimer(step.TimerID(id), e.Host, v)
	}
	return strings.Replace(line, word+" "+strconv.FormatUint(id, 10), word+" "+name, 1)
}

// Comparable returns a line of a trace with its timer as Timer names it. Builds up to v0.7 print the number instead.
func Comparable(line string) string {
	before, rest, hasTimer := strings.Cut(line, " timer ")
	if !hasTimer {
		return line
	}
	word, _, _ := strings.Cut(rest, " ")
	name := word
	if id, err := strconv.ParseUint(word, 10, 64); err == nil {
		name = Timer(step.TimerID(id))
	} else if strings.HasPrefix(word, callPrefix) {
		name = moduleTimers
	}
	return before + " timer " + name + rest[len(word):]
}

// ofLauncher names an id that is not the node's.
func ofLauncher(id uint64) string { return cmp.Or(launcher.IDName(id), strconv.FormatUint(id, 10)) }

// singleCommits names the commits that always have the same id, by their layer's letter.
var singleCommits = map[byte]string{'K': "device-key", 'R': "compute-consent", 'B': "beacon-complete", 'Y': "priority-subgraph"}

// Commit names a disk commit by what it writes, for example "journal#12".
func Commit(id uint64) string {
	switch layer, n := split(id); {
	case layer == 'J':
		return fmt.Sprintf("journal#%d", n)
	case layer == 'T':
		return fmt.Sprintf("private-task#%d", n)
	case layer == 'Q': // by space
		return fmt.Sprintf("votes#%d", n)
	case n == 0 && singleCommits[layer] != "":
		return singleCommits[layer]
	}
	return ofLauncher(id)
}

// Job names a compute job, for example "compute#3".
func Job(id uint64) string {
	if layer, _ := split(id); layer == 'A' {
		return Request(id)
	}
	switch layer, n := split(id); layer {
	case 'C':
		return fmt.Sprintf("compute#%d", n)
	case 'T':
		return fmt.Sprintf("private-task#%d", n)
	}
	return ofLauncher(id)
}

// Request names a request by its sender. "client7#2" is the second request of the seventh client.
func Request(id uint64) string {
	switch layer, n := split(id); {
	case layer == 'C':
		return fmt.Sprintf("compute#%d", n)
	case layer == 'T':
		return fmt.Sprintf("evidence#%d", n)
	case layer == 'A': // the node's run, counted from its boot, and the host calls so far
		return fmt.Sprintf("agent%d#%d", n>>8&(1<<20-1), uint8(n))
	case layer == 'P' && n == 0:
		return "replication"
	case layer == 0 && n>>32 > 0:
		return fmt.Sprintf("client%d#%d", n>>32, uint32(n))
	}
	return strconv.FormatUint(id, 10)
}

// Line replaces the event's id by its name in line, which is sim.FormatEvent's text for e or a part of that text.
func Line(e *sim.Event, line string) string {
	word, id, name := subject(e)
	if word == "" {
		return line
	}
	return strings.Replace(line, word+" "+strconv.FormatUint(id, 10), word+" "+name, 1)
}

// subject returns the id that an event is about, its name, and the word before it in sim.FormatEvent's text.
func subject(e *sim.Event) (word string, id uint64, name string) {
	if e.What != "" {
		return "", 0, ""
	}
	switch x := e.Effect.(type) {
	case nil:
		return inputSubject(e.Input)
	case *step.SetTimer:
		return "timer", uint64(x.ID), Timer(x.ID)
	case *step.Commit:
		return "commit", x.ID, Commit(x.ID)
	case *step.Run:
		return "run", x.ID, Job(x.ID)
	case *step.Reply:
		return "reply", x.Request, Request(x.Request)
	case *step.Note:
		if x.Kind == step.NoteAuthored && x.N >= 0 {
			return " n", uint64(x.N), Request(uint64(x.N))
		}
	}
	return "", 0, ""
}

func inputSubject(in step.Input) (word string, id uint64, name string) {
	switch x := in.(type) {
	case *step.Timer:
		return "timer", uint64(x.ID), Timer(x.ID)
	case *step.Committed:
		if x.Err != 0 {
			return "commit", x.ID, Commit(x.ID)
		}
		return "committed", x.ID, Commit(x.ID)
	case *step.JobDone:
		return "job", x.ID, Job(x.ID)
	case *step.Request:
		return "request", x.ID, Request(x.ID)
	}
	return "", 0, ""
}
