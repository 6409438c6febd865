package script

import (
	"bytes"
	"cmp"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Some requests start long work: a task, an agent's run, an import or a download. Their first reply only says that it
// has begun, and their step is judged by how it ends.

const (
	runTask    = "run_task"
	submitTask = "submit_task"
	taskStatus = "task_status"
)

// isLongWork reports whether a request starts or follows long work.
func isLongWork(request string) bool {
	return SubmitsPrivateTask(request) || slices.Contains([]string{
		"run_agent", "ingest_file", "fetch_file", "fetch_attachment", "fetch_image", submitTask, taskStatus,
	}, request)
}

// SubmitsPrivateTask reports whether a request is run_task or an analysis.
func SubmitsPrivateTask(request string) bool {
	return request == runTask || strings.HasPrefix(request, "analyze_")
}

// progress is what a reply says about long work.
type progress struct {
	State  string `cbor:"state"`
	Why    string `cbor:"why"`
	Damage string `cbor:"damage"` // of import_space
	Task   []byte `cbor:"task"`
}

func (c *client) progress() (p progress) {
	if isLongWork(c.lgosRequest()) || c.Do == "import_space" {
		_ = decodeCBOR(c.latest.body, &p) // a step that was shown nothing has made no progress
	}
	return p
}

// failure returns why the step's work failed without a denial, or "".
func (c *client) failure() string {
	p := c.progress()
	if p.State == "failed" || p.State == "refused" {
		return cmp.Or(p.Why, p.State)
	}
	return p.Damage
}

// unfinished reports whether the step has begun long work that has not ended.
func (c *client) unfinished() bool {
	switch {
	case !isLongWork(c.lgosRequest()) || !c.began() || c.denial() != nil:
		return false
	case c.Do == submitTask:
		return c.reply(step.Shown) == nil
	}
	return c.progress().State != "done" && c.failure() == ""
}

// began reports whether the step's first reply was no denial.
func (c *client) began() bool { return len(c.replies) > 0 && c.replies[0].status != step.Denied }

// finalClient returns the client that saw how a step ended. That is its own, unless a restart cut off the replies about
// a task and a later step asked for the task's status.
func (r *Run) finalClient(c *client) *client {
	if !SubmitsPrivateTask(c.Do) && c.Do != taskStatus || !c.unfinished() {
		return c
	}
	task := c.progress().Task
	for _, other := range r.clients {
		if other.Do == taskStatus && !other.unfinished() && bytes.Equal(other.progress().Task, task) {
			return other
		}
	}
	return c
}

// DevicesOf returns the device profiles to which a step limits its task, as far as it names them in plain words.
func DevicesOf(s Step) (profiles []string) {
	if !SubmitsPrivateTask(requestNamed(s.Do).Name) || s.Unchecked || expectsInvalid(&s) {
		return nil
	}
	written, _ := normalize(fieldIn(s.With, "devices"), 0)
	for _, item := range asList(written) {
		if name, isText := item.(string); isText && !strings.HasPrefix(name, "$") {
			profiles = append(profiles, name)
		}
	}
	return profiles
}
