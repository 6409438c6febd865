package checktest

import (
	"bytes"
	"crypto/sha256"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/optest"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Task plays offers by hosts 1, 2 and 4, a task of host h, its results, and its acceptance.
func (s *Fixture) Task(
	h sim.HostID, kernel string, quorum, workers int,
) (task *optest.Op, results []*optest.Op, accept *optest.Op) {
	offering := []sim.HostID{1, 2, 4}
	for _, worker := range offering {
		s.Say(worker, "consent", "compute.offer", map[int]any{0: true, 1: 2, 2: "cpu"})
		s.Note(worker, step.Note{Kind: step.NoteConsent, N: 1})
	}
	s.immediateWorkers = offering[:quorum]
	task = s.Say(h, "submit_task", "compute.task", map[int]any{0: kernel, 1: []byte("input"), 2: quorum, 3: workers})
	s.Asker, s.immediateWorkers = h, nil
	out := []byte(kernel + ":input")
	for _, worker := range offering[:quorum] {
		w := s.Signers[worker-1].Write(s.Space, "compute.result", map[int]any{0: task.ID[:], 1: out}, nil, s.Heads...)
		results = append(results, s.Publish(worker, 0, w))
		s.Note(worker, step.Note{Kind: step.NoteResult, Op: task.ID})
	}
	accept = s.Accept(h, task, out, results...)
	s.Note(h, step.Note{Kind: step.NoteSettled, Op: task.ID, Data: out})
	return task, results, accept
}

// Accept has a host accept an output for a task on the basis of some results.
func (s *Fixture) Accept(h sim.HostID, task *optest.Op, out []byte, results ...*optest.Op) *optest.Op {
	ids := map[decode.Key]bool{}
	for _, r := range results {
		ids[r.ID] = true
	}
	list := [][]byte{}
	for _, id := range decode.SortedKeys(ids) {
		list = append(list, id[:])
	}
	w := s.Signers[h-1].Write(s.Space, "compute.accept", map[int]any{0: task.ID[:], 1: out, 2: list}, nil, s.Heads...)
	s.Asker = 0
	s.Publish(h, 0, w)
	if request := s.requestOf[task.ID]; request != 0 && !s.Mute {
		s.Reply(h, request, step.Shown, map[string]any{"task": task.ID[:], "output": out})
	}
	return w
}

// Withdraw has a host's user withdraw consent to compute.
func (s *Fixture) Withdraw(h sim.HostID) {
	request := s.Ask(h, map[string]any{"do": "consent", "on": false})
	w := s.Signers[h-1].Write(s.Space, "compute.offer", map[int]any{0: false, 1: 2, 2: "cpu"}, nil, s.Heads...)
	s.requestOf[w.ID] = request
	s.Publish(h, request, w)
}

// TaskBy has a host submit a task.
func (s *Fixture) TaskBy(h sim.HostID, quorum, workers int) *optest.Op {
	return s.Say(h, "submit_task", "compute.task", map[int]any{0: "sum", 1: []byte("input"), 2: quorum, 3: workers})
}

// Taken plays a task of host 3 that the given hosts start in the step that delivers it.
func (s *Fixture) Taken(by ...sim.HostID) *optest.Op {
	s.immediateWorkers = by
	task := s.TaskBy(3, 1, 1)
	s.immediateWorkers = nil
	return task
}

// Begins has a host finish one task, and then start the given number of tasks without finishing any.
func (s *Fixture) Begins(h sim.HostID, tasks int) {
	s.Say(h, "consent", "compute.offer", map[int]any{0: true, 1: s.Allows, 2: "cpu"})
	s.Taken(h)
	s.Event(h, sim.OnJobDone, &step.JobDone{ID: 1}, nil)
	for range tasks {
		s.Taken(h)
	}
}

// Offered plays offers by hosts 1, 2 and 4, a task of host h, and the results of the given workers.
func (s *Fixture) Offered(h sim.HostID, quorum int, out []byte, by ...sim.HostID) (task *optest.Op, results []*optest.Op) {
	for _, worker := range [...]sim.HostID{1, 2, 4} {
		s.Say(worker, "consent", "compute.offer", map[int]any{0: true, 1: 2, 2: "cpu"})
	}
	workers := 3
	if s.Workers != 0 {
		workers = s.Workers
	}
	task = s.TaskBy(h, quorum, workers)
	if s.Extend != 0 {
		w := s.Signers[h-1].Write(s.Space, "compute.extend", map[int]any{0: task.ID[:], 1: s.Extend}, nil, s.Heads...)
		s.Publish(h, 0, w)
	}
	if len(by) == 1 && by[0] == 0 {
		by[0] = s.lastInLottery(task)
	}
	for _, worker := range by {
		s.Asker = h
		w := s.Signers[worker-1].Write(s.Space, "compute.result", map[int]any{0: task.ID[:], 1: out}, nil, s.Heads...)
		results = append(results, s.Publish(worker, 0, w))
	}
	return task, results
}

// Work is Offered followed by Accept.
func (s *Fixture) Work(h sim.HostID, quorum int, out []byte, by ...sim.HostID) {
	task, results := s.Offered(h, quorum, out, by...)
	if s.Accepted != nil {
		out = s.Accepted
	}
	s.Accept(h, task, out, results...)
}

// AnswersAgain plays a worker that gives a result, goes through the events of between, and gives another. The requester
// accepts the first quorum of these results.
func (s *Fixture) AnswersAgain(quorum int, between func(h sim.HostID)) {
	out := []byte("sum:input")
	task, results := s.Offered(3, quorum, out, 4)
	between(4)
	again := s.Signers[3].Write(s.Space, "compute.result", map[int]any{0: task.ID[:], 1: out}, nil, s.Heads...)
	s.Accept(3, task, out, append(results, s.Publish(4, 0, again))[:quorum]...)
}

// Loser returns a placeholder for Offered and Work that stands for the last worker in the task's lottery.
func (s *Fixture) Loser() sim.HostID { return 0 }

func (s *Fixture) lastInLottery(task *optest.Op) sim.HostID {
	return slices.MaxFunc([]sim.HostID{1, 2, 4}, s.Order(task))
}

// Drawn returns the first worker in a task's lottery.
func (s *Fixture) Drawn(task *optest.Op) sim.HostID {
	return slices.MinFunc([]sim.HostID{1, 2, 4}, s.Order(task))
}

// Order compares hosts by their rank in a task's lottery.
func (s *Fixture) Order(task *optest.Op) func(a, b sim.HostID) int {
	return func(a, b sim.HostID) int { return bytes.Compare(s.ticket(task, a), s.ticket(task, b)) }
}

// ticket returns the hash that ranks a host in a task's lottery.
func (s *Fixture) ticket(task *optest.Op, h sim.HostID) []byte {
	d := optest.PublicKey(s.Signers[h-1].Device)
	sum := sha256.Sum256(slices.Concat([]byte("lgos-lottery-1"), task.ID[:], d[:]))
	return sum[:]
}
