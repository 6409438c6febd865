package explain

import (
	"fmt"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// submittedTask is a private task, as its requester reported it.
type submittedTask struct {
	id      op.ID
	host    sim.HostID
	request uint64 // 0 if the node submitted it by itself
}

// followTask adds what belongs to the task that a violation is about: the private task itself, or the acceptance of a public
// one, which leads to its results.
func (s *subject) followTask(t *trace, view sim.View) {
	if s.checker != "compute" && s.slowest == nil {
		return
	}
	if len(s.ops) == 0 {
		s.followPrivateTask(t)
		return
	}
	if s.slowest == nil || !s.isAboutTask() {
		return
	}
	s.ops[0].role = "task"
	for _, id := range t.order {
		a := t.authored[id]
		if a.host != s.hosts[0] {
			continue
		}
		o, err := op.NewStore(1 << 20).Open(a.bytes)
		if err != nil || o.Kind != op.ComputeAccept {
			continue
		}
		if accepted, ok := op.AcceptanceOf(o.Args); ok && accepted.Task == s.ops[0].id {
			s.follow(id, "", t, view)
		}
	}
}

func (s *subject) followPrivateTask(t *trace) {
	i := slices.IndexFunc(t.tasks, func(task submittedTask) bool {
		isRequested := s.request != 0 && task.request == s.request && task.host == s.requestHost
		return slices.Contains(s.opIDs, task.id.String()) || isRequested && len(s.opIDs) == 0
	})
	if i >= 0 {
		s.ops, s.privateTask = []subjectOp{{id: t.tasks[i].id, role: "task"}}, true
	}
}

// isAboutTask reports whether the slowest work is a compute task.
func (s *subject) isAboutTask() bool {
	name := s.slowest.Measure
	return name == "time to settle" || name == "time to compute locally" || strings.HasPrefix(name, "task ")
}

// addPrivateTask adds what the requester reported about a private task.
func (w *storyBuilder) addPrivateTask() {
	for i := range w.t.marks {
		m := &w.t.marks[i]
		if m.op != 0 || m.what != step.NoteTask.String() {
			continue
		}
		text := w.describeTaskNote(m)
		if text == "" {
			continue
		}
		w.involve(m.host)
		w.involve(m.peer)
		l := Line{At: m.at, Host: m.host, Text: text, step: m.step, rank: 1, order: 2, context: m.text != step.TaskSettled}
		if m.text == step.TaskSupported || m.text == step.TaskSettled || m.text == step.TaskFailed {
			l.rank = 0
		}
		w.add(l)
	}
}

// describeTaskNote words a note about a private task, or returns "" for one that a story does without.
func (w *storyBuilder) describeTaskNote(m *mark) string {
	task, peer := "task "+shortID(w.s.ops[0].id), "itself"
	if m.peer != 0 {
		peer = w.peer(m.peer)
	}
	switch m.text {
	case step.TaskSubmitted:
		return "submits " + task
	case step.TaskResumed:
		return "resumes " + task + " from its disk"
	case step.TaskAssigned:
		return fmt.Sprintf("assigns %s to %s", task, peer)
	case step.TaskReferred:
		return fmt.Sprintf("gives %s to %s as a referee", task, peer)
	case step.TaskSupported:
		return "accepts the result of " + peer
	case step.TaskSettled:
		return "settles " + task
	case step.TaskReopened:
		return "reopens " + task + ", whose result rests on a convicted worker"
	case step.TaskFailed:
		return "gives up " + task
	}
	return ""
}

// addWorkers adds when the workers began a public task.
func (w *storyBuilder) addWorkers() {
	began := map[sim.HostID]bool{}
	for _, m := range w.t.marks {
		if m.op == 0 && m.what == step.NoteTaken.String() && !began[m.host] {
			began[m.host] = true
			w.involve(m.host)
			w.add(Line{At: m.at, Host: m.host, Text: "takes " + w.opName(0), step: m.step, rank: 1, order: 2})
		}
	}
}
