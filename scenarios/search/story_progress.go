package search

import (
	"fmt"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/run/clientlog"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// A violation of history/progress needs no assertion: its request becomes a step that expects a reply.

// wrongReplyName is the name of that step.
const wrongReplyName = "request"

// wrongReply says how the step fails.
type wrongReply struct {
	expected []string // as in Step.Reply
	denied   bool     // otherwise it gets no reply
}

// expectProgress makes the request of a violation of progress the step whose failure the story keeps.
func (w *storyWriter) expectProgress(s *scenarios.Scenario, t *loggedTranscript, x results.Violation) error {
	all := t.operations()
	i := slices.IndexFunc(all, func(op *clientlog.Op) bool { return op.Request == x.Request })
	if i < 0 {
		return fmt.Errorf("%w: this violation of %s names no request", ErrNoStory, w.asserts)
	}
	request := all[i]
	t.Require(request.Request, wrongReplyName)
	w.wrongReply = wrongReply{denied: request.Outcome == clientlog.Denied}
	w.wrongReply.expected = []string{step.Accepted.String(), step.Shown.String()}
	if !w.wrongReply.denied { // a denial is progress too
		w.wrongReply.expected = append(w.wrongReply.expected, step.Denied.String())
	}
	// A host may deny all writes, but not begin to.
	earlier := slices.IndexFunc(all, func(op *clientlog.Op) bool {
		return op.Host == request.Host && op.Action != clientlog.Read && op.Outcome == clientlog.Answered
	})
	if w.wrongReply.denied && earlier >= 0 {
		t.Require(all[earlier].Request, "")
	}
	s.Assert, s.Promises = nil, nil
	w.kind = Kind{Checker: results.StepsChecker}
	return nil
}

// expectIn gives the step its expected replies, if the story has such a step.
func (r wrongReply) expectIn(steps []scenarios.Step) {
	i := slices.IndexFunc(steps, func(s scenarios.Step) bool { return s.As == wrongReplyName })
	if i >= 0 && r.expected != nil {
		steps[i].Reply = r.expected
	}
}

// is reports whether a violation is that of the step. No other step expects the same replies.
func (r wrongReply) is(x results.Violation) bool {
	got := "no reply"
	if r.denied {
		got = "a denial"
	}
	return r.expected != nil && x.Want == strings.Join(r.expected, " or ") && x.Got == got
}
