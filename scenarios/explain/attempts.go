package explain

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// maxAttempts limits the lines for the attempts that precede an omission.
const maxAttempts = 6

// attempt is something that the watched host did towards what a checker waits for.
type attempt struct {
	at   time.Duration
	step int32
	text string
}

// attemptIn describes an effect if it is work towards a checker's liveness properties, and otherwise returns "".
func attemptIn(checker string, effect step.Effect) string {
	switch x := effect.(type) {
	case *step.Dial:
		if checker == "overlay" || checker == "signaling" || checker == "eclipse" {
			return "dials " + hostName(sim.HostOf(x.Peer))
		}
	case *step.Send:
		if checker == "rollout" && step.IsUpdateFrame(x.Bytes) {
			return "sends a frame of the update protocol"
		}
	case *step.Note:
		kinds := map[string]step.NoteKind{"rollout": step.NoteUpdate, "compute": step.NoteTask, "agents": step.NoteAgent, "migration": step.NoteDisk}
		if x.Kind != kinds[checker] {
			return ""
		}
		text := fmt.Sprintf("reports %q", x.Kind.String()+" "+x.Text)
		if x.Peer != 0 {
			text += " (peer: " + hostName(sim.HostOf(x.Peer)) + ")"
		}
		return text
	}
	return ""
}

// onWatchedEvent records the attempts of the watched host, and the commits that fail there.
func (t *trace) onWatchedEvent(e *sim.Event, h *hostState) {
	t.rounds.observe(e, h)
	text := attemptIn(t.subject.checker, e.Effect)
	if c, isCommit := e.Input.(*step.Committed); isCommit && e.Effect == nil && c.Err != 0 {
		text = fmt.Sprintf("fails to commit to its disk (%v)", c.Err)
	}
	if text != "" && e.Key.At <= t.subject.at {
		t.attempts = append(t.attempts, attempt{e.Key.At, h.last, text})
	}
}

// addAttempts adds the last attempts of a host at which something never happened, with one line for equal ones.
func (w *storyBuilder) addAttempts() {
	left := slices.Clone(w.t.attempts)
	if p := w.s.parting; p != nil {
		left = slices.DeleteFunc(left, func(a attempt) bool { return a.at < p.end })
	}
	for n := 0; n < maxAttempts && len(left) > 0; n++ {
		last := left[len(left)-1]
		same := func(a attempt) bool { return a.text == last.text }
		first := left[slices.IndexFunc(left, same)]
		before := len(left)
		left = slices.DeleteFunc(left, same)
		text := last.text
		if times := before - len(left); times > 1 {
			text += fmt.Sprintf(", for the last of %d times since %s", times, clock(first.at))
		}
		w.addCause(Line{At: last.at, Host: w.s.watch, Text: text, step: last.step, order: 2, context: true})
	}
}

// addFullQueues names the queues that are at their limits in the last samples, since they take no more work.
func (w *storyBuilder) addFullQueues() {
	samples := w.t.state.queues
	if len(samples) == 0 {
		return
	}
	last := samples[len(samples)-1]
	for _, name := range slices.Sorted(maps.Keys(last.queues)) {
		from := len(samples)
		for from > 0 && samples[from-1].queues[name].isFull() {
			from--
		}
		if from < len(samples)-1 {
			w.conclude("full", "%s of %s is at its limit of %d in every sample from %s on",
				name, w.x.hosts.name(w.s.watch), last.queues[name].limit, clock(samples[from].at))
		}
	}
}
