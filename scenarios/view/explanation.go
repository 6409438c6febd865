package view

import (
	"fmt"
	"net/url"
	"runtime/debug"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/explain"
)

// explanations runs explain in the background, when the page first asks. That takes several reruns, during which the
// page can be used.
type explanations struct {
	plan     *scenarios.PlanFile
	settings scenarios.Settings

	oneAtATime sync.Mutex // because each rerun holds a whole world
	running    sync.WaitGroup
	closed     atomic.Bool

	mu   sync.Mutex                // guards jobs and their fields
	jobs map[string]*explainResult // by checker; "" is explain's own choice
}

// explainResult is an explanation or, while report and err are nil, its progress.
type explainResult struct {
	progress string
	report   *explain.Report
	err      error
}

// newExplanations prepares reruns with the settings of the first run, but without its display of progress.
func newExplanations(plan *scenarios.PlanFile, set scenarios.Settings) *explanations {
	e := &explanations{plan: plan, jobs: map[string]*explainResult{}}
	set.Observe, set.Tape, set.Links, set.Ready, set.Progress, set.Say = nil, nil, nil, nil, nil, nil
	set.Stop = func() string {
		if e.closed.Load() {
			return "the viewer was closed"
		}
		return ""
	}
	e.settings = set
	return e
}

// poll returns the state of a checker's explanation, and starts it if necessary.
func (e *explanations) poll(checker string) explainResult {
	e.mu.Lock()
	defer e.mu.Unlock()
	job := e.jobs[checker]
	if job == nil {
		job = &explainResult{progress: "waiting for another explanation"}
		e.jobs[checker] = job
		e.running.Go(func() { e.complete(job, checker) })
	}
	return *job
}

func (e *explanations) complete(job *explainResult, checker string) {
	e.oneAtATime.Lock()
	defer e.oneAtATime.Unlock()
	defer debug.FreeOSMemory()
	report, err := e.explain(checker, func(progress string) {
		e.mu.Lock()
		defer e.mu.Unlock()
		job.progress = progress
	})
	e.mu.Lock()
	defer e.mu.Unlock()
	job.report, job.err = report, err
	if err == nil && e.jobs[report.Verdict.Checker] == nil {
		e.jobs[report.Verdict.Checker] = job
	}
}

func (e *explanations) explain(checker string, say func(string)) (report *explain.Report, err error) {
	defer func() { // as the server does for a request, so that the rest of the page keeps working
		if p := recover(); p != nil {
			err = fmt.Errorf("explain panicked: %v", p)
		}
	}()
	return explain.Run(e.plan.Run, explain.Options{Checker: checker, Set: e.settings, Say: say})
}

// close stops the reruns and waits for them.
func (e *explanations) close() {
	e.closed.Store(true)
	e.running.Wait()
}

// explanationResponse is the story of a violation. Until it is ready, only Progress is set.
type explanationResponse struct {
	Progress    string       `json:"progress,omitempty"`
	Checker     string       `json:"checker,omitempty"`
	Failure     linkedText   `json:"failure,omitempty"`
	Context     []linkedText `json:"context,omitempty"`
	Lines       []storyLine  `json:"lines,omitempty"`
	Conclusions []linkedText `json:"conclusions,omitempty"`
	Compare     *hostPair    `json:"compare,omitempty"` // two hosts whose states should agree
}

type storyLine struct {
	At      int64      `json:"at"`
	Step    stepRef    `json:"step"` // if the line is about no single step, only its host and time
	Text    linkedText `json:"text"`
	Mark    string     `json:"mark,omitempty"`
	End     bool       `json:"end,omitempty"`
	Message *message   `json:"message,omitempty"` // that the step received
}

type hostPair struct {
	At    int64 `json:"at"`
	Host  int   `json:"host"`
	Other int   `json:"other"`
}

func (v *Viewer) serveExplanation(q url.Values) (any, error) {
	checker := q.Get("checker")
	failed := func(x verdictResponse) bool { return x.Checker == checker && x.Outcome == string(results.Fail) }
	switch {
	case v.explanations == nil:
		return nil, notFound("there is nothing to explain: only a simulated run that fails has an explanation")
	case checker != "" && !slices.ContainsFunc(v.run.Verdicts, failed):
		return nil, notFound("checker: %q did not fail in this run", checker)
	}
	job := v.explanations.poll(checker)
	if job.report == nil {
		return &explanationResponse{Progress: job.progress}, job.err
	}
	outline, r := job.report.Outline(), v.navigate()
	a := &explanationResponse{
		Checker: job.report.Verdict.Checker, Failure: v.link(outline.Failure), Context: v.linkEach(outline.Context),
		Conclusions: v.linkEach(outline.Conclusions), Compare: pairToCompare(job.report),
	}
	for _, l := range outline.Lines {
		a.Lines = append(a.Lines, v.storyLine(r, l))
	}
	return a, r.err
}

func (v *Viewer) storyLine(r *navigator, l explain.OutlineLine) storyLine {
	line := storyLine{At: int64(l.At), Step: stepRef{Host: int(l.Host), At: int64(l.At)}, Text: v.link(l.Text), Mark: l.Mark, End: l.End}
	if l.Input == nil {
		return line
	}
	skip := l.Input.Earlier
	for f := range r.fromTime(l.Input.Host, l.Input.At) {
		if skip > 0 {
			skip--
			continue
		}
		if f.crashed != nil && f.crashed.key.At == l.At && l.At > f.Key.At { // the line is about the crash, not the step before it
			break
		}
		line.Step = refOf(f)
		if _, isPacket := f.In.(*step.Packet); isPacket {
			m := r.received(f)
			line.Message = &m
		}
		break
	}
	return line
}

// pairToCompare returns the two hosts that diverged, or else the first two that the violation names, or nil.
func pairToCompare(r *explain.Report) *hostPair {
	if d := r.Differ; d != nil && d.B != 0 && d.A != d.B {
		return &hostPair{int64(d.At), int(d.A), int(d.B)}
	}
	hosts := r.Verdict.FirstViolation().Hosts
	if len(hosts) < 2 || hosts[0] <= 0 || hosts[1] <= 0 {
		return nil
	}
	return &hostPair{int64(r.Verdict.At), hosts[0], hosts[1]}
}
