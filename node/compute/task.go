package compute

import (
	"bytes"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Limits of a task. No worker runs a task that exceeds them.
const (
	MaxInput   = 32 << 10
	MaxOutput  = 32 << 10
	MaxKernel  = 128
	MaxWorkers = 64 << 10
)

func validTask(t *op.Task) bool {
	return t.Kernel != "" && t.Kernel != step.Fetch && len(t.Kernel) <= MaxKernel && len(t.Input) <= MaxInput && t.Quorum >= 1 && t.Quorum <= t.Workers && t.Workers <= MaxWorkers
}

// spaceState is this node's compute state in one space.
type spaceState struct {
	log         *journal.Log
	read        func(*journal.Log, *journal.Entry) *op.Operation // Config.Read
	offers      offers
	tasks       map[op.ID]*task // submitted by this node, or assigned to it
	offered     bool            // this device has made an offer here at some time
	consent     bool            // the user currently allows this space's tasks
	withdrawn   bool            // the user's last choice was no, even if it is not in the log yet
	limit       uint64          // the user's limit on concurrent jobs; 0 leaves it to the host
	lastOfferID op.ID           // the offer signed last in this boot
	lastOffer   *op.Operation   // that offer, once it is in the log
	reofferAt   time.Duration   // it is not repeated before this time
}

// task is one compute.task or compute.blind_task.
type task struct {
	space         *spaceState
	id            op.ID
	entry         uint32
	closed        bool          // an accepted result is in the log
	commitRequest uint64        // request id of an operation about it that is being committed; 0 if none
	commitOp      op.ID         // that operation
	work          workState     // on a worker
	output        []byte        // on a worker, once computed
	missingModel  string        // on a worker: the compute kernel whose model its job is fetching
	failures      int           // on a worker: of its job or that download
	retryAt       time.Duration // when it runs again after a failure; 0 until the wait is started
	idleTimeouts  int           // timeouts that passed with no workers left to ask
	round         *round        // nil without commit-reveal

	mine     bool   // this node is the requester; the remaining fields apply only then
	request  uint64 // of the waiting client; 0 after a reboot
	quorum   int
	workers  int // number requested so far
	winners  map[op.Key]bool
	results  []uint32      // entries, in order of arrival
	dirty    bool          // results or winners have changed since the last quorum check
	deadline time.Duration // the next timeout; 0 until it is started
}

// workState is a worker's progress on a task.
type workState uint8

const (
	waiting workState = iota
	running
	finished // its result is signed, or there will be none
)

// quorumOutput returns the output on which a quorum of winners agrees. Each identity counts once, by its first result,
// because a user can have any number of devices and gets a new one with every lost disk. Among several outputs it takes
// the one with the most votes, then the lowest. ids are the first results that make up a quorum, sorted, or nil if
// there is none.
func (t *task) quorumOutput(void func(entry uint32) bool) (output []byte, ids []op.ID) {
	type tally struct {
		output []byte
		ids    []op.ID
	}
	results := make([]*journal.Entry, 0, len(t.results))
	for _, r := range t.results {
		if e := t.space.entry(r); t.committedInTime(e, void) && t.winners[e.Op.Device] && !void(r) {
			results = append(results, e)
		}
	}
	slices.SortFunc(results, func(a, b *journal.Entry) int {
		if later(a.Op, b.Op) {
			return 1
		}
		return -1
	})
	counted := map[op.Key]bool{}
	var tallies []tally
	for _, e := range results {
		r, ok := op.ResultOf(e.Op.Args)
		if !ok || counted[*t.space.log.Author(e)] {
			continue
		}
		counted[*t.space.log.Author(e)] = true
		i := slices.IndexFunc(tallies, func(v tally) bool { return bytes.Equal(v.output, r.Output) })
		if i < 0 {
			i = len(tallies)
			tallies = append(tallies, tally{output: r.Output})
		}
		tallies[i].ids = append(tallies[i].ids, e.Op.ID)
	}
	var best tally
	for _, v := range tallies {
		if len(v.ids) > len(best.ids) || len(v.ids) == len(best.ids) && bytes.Compare(v.output, best.output) < 0 {
			best = v
		}
	}
	if len(best.ids) < t.quorum {
		return nil, nil
	}
	ids = best.ids[:t.quorum]
	slices.SortFunc(ids, op.ID.Compare)
	return best.output, ids
}
