package view

import (
	"bytes"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/live/recording/recordingtest"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

func hostAt(t *testing.T, v *Viewer, s stepRef) *hostResponse {
	t.Helper()
	return ask[momentResponse](t, v, "/api/moment", "host", fmt.Sprint(s.Host), "event", s.Key).Host
}

// TestStoryLinksToSteps checks that a line which signs or receives an operation links to a step that does so.
func TestStoryLinksToSteps(t *testing.T) {
	for checker, v := range map[string]*Viewer{"delivery": deaf(t), "policy": misdirected(t), "compute": canary(t)} {
		a, signs, receives := explained(t, v, ""), 0, 0
		for _, l := range a.Lines {
			id, text := l.Text.firstOperation(), l.Text.plain()
			switch {
			case strings.HasPrefix(text, "signs "):
				signs++
				isSigning := func(e effect) bool {
					return strings.HasPrefix(e.Text, "note authored") && e.Linked.firstOperation() == id
				}
				if !slices.ContainsFunc(hostAt(t, v, l.Step).Effects, isSigning) {
					t.Errorf("%q links to %+v, which does not sign it", text, l.Step)
				}
			case strings.HasPrefix(text, "receives ") && id != "":
				receives++
				if p := hostAt(t, v, l.Step).Packet; p == nil || p.message != *l.Message || !strings.Contains(formatFields(p.Fields), id[:12]) {
					t.Errorf("%q links to the packet %+v", text, p)
				}
			}
		}
		if a.Checker != checker || signs == 0 || receives == 0 {
			t.Errorf("the story of %s signs %d and receives %d operations, want some in a story of %s", a.Checker, signs, receives, checker)
		}
	}
	life := recorded(t, recordingtest.Life(t, ""))
	if code, _, body := get(life, "/api/explanation"); code != http.StatusNotFound || life.run.Explainable {
		t.Errorf("a recording is explained: %d %s", code, body)
	}
}

// TestCloseEndsTheReruns checks that a closed viewer's explanation ends with an error instead of running on.
func TestCloseEndsTheReruns(t *testing.T) {
	e := newExplanations(canary(t).explanations.plan, canary(t).explanations.settings)
	e.closed.Store(true)
	e.poll("")
	e.close()
	if job := e.poll(""); job.err == nil {
		t.Errorf("the explanation is %+v, want an error", job)
	}
}

func stateAt(h *holder, at time.Duration) string {
	state := ""
	for _, c := range h.Changes {
		if c.At <= int64(at) {
			state = c.State
		}
	}
	return state
}

// checkHolders verifies for some operations and times that the hosts said to have applied one are those whose
// journals list it, and that it reaches a host only from one that it has reached.
func checkHolders(t *testing.T, v *Viewer) {
	var ops []operationResponse
	for i := 0; i < len(v.index.ops); i += max(1, len(v.index.ops)/12) {
		if id := v.index.ops[i]; v.index.operations[shortID(id[:])] > 0 {
			ops = append(ops, ask[operationResponse](t, v, "/api/operation", "op", id.String()))
		}
	}
	seen := map[string]bool{}
	for host := 1; host <= v.run.Nodes; host++ { // in this order, each host is replayed once
		for _, at := range []time.Duration{2300 * time.Millisecond, 2850 * time.Millisecond, v.end / 8, v.end} {
			for _, o := range ops {
				state := ""
				if i := slices.IndexFunc(o.Hosts, func(h *holder) bool { return h.Host == host }); i >= 0 {
					state = stateAt(o.Hosts[i], at)
				}
				seen[state] = true
				if has, known := journalHas(t, v, sim.HostID(host), at, o.ID); known && has != (state == stateApplied) {
					t.Errorf("at %v, operation %.12s is %q at host %d; in its journal: %v", at, o.ID, state, host, has)
				}
			}
		}
	}
	if !seen[""] || !seen[stateApplied] || !seen[stateDown] {
		t.Errorf("only the states %v occur", seen)
	}
	for _, o := range ops {
		checkPath(t, v, &o)
	}
}

// journalHas replays a host. The answer is unknown while it opens its disk.
func journalHas(t *testing.T, v *Viewer, h sim.HostID, at time.Duration, id string) (has, known bool) {
	n, err := v.locate(h, at, nil)
	if err != nil || n == 0 {
		return false, err == nil
	}
	s, err := v.replay(h, n)
	if err != nil {
		t.Fatal(err)
	}
	if c := s.frame.crashed; c != nil && c.key.At <= at {
		return false, true
	}
	return s.inspect(step.InspectOp+" "+id) != nil, s.player.Up()
}

func checkPath(t *testing.T, v *Viewer, o *operationResponse) {
	reached := map[int]int64{}
	for _, h := range o.Hosts {
		reached[h.Host] = h.reachedAt()
	}
	for _, h := range o.Hosts {
		m := h.Received
		if m == nil || o.Signed == nil || v.stage.Hosts[m.From.Host-1].Liar != "" {
			continue
		}
		if reached[m.From.Host] > m.Sent {
			t.Errorf("operation %.12s reaches host %d from host %d, which gets it only later", o.ID, h.Host, m.From.Host)
		}
	}
}

func TestWhoHasAnOperation(t *testing.T) { checkHolders(t, deaf(t)) }

// TestLostOperation follows the operation that the deaf host drops.
func TestLostOperation(t *testing.T) {
	v := deaf(t)
	story := explained(t, v, "")
	dropped := story.Lines[slices.IndexFunc(story.Lines, func(l storyLine) bool { return l.Mark != "" })]
	o := ask[operationResponse](t, v, "/api/operation", "op", strings.ToUpper(dropped.Text.firstOperation()[:10]))
	if o.Kind != "graph.edit" || o.Signed == nil || o.Hosts[0].Host != o.Signed.Host || !strings.Contains(formatFields(o.Fields), "space: project") {
		t.Fatalf("the operation is %+v", o)
	}
	for _, h := range o.Hosts[1:] {
		if lacks := stateAt(h, v.end) == ""; lacks != (h.Host == deafHost) || h.Received == nil {
			t.Errorf("host %d has the history %+v", h.Host, h)
		}
		if h.Host == deafHost && h.Received.To != dropped.Step {
			t.Errorf("it first reaches the deaf host in %+v, want explain's %+v", h.Received.To, dropped.Step)
		}
	}
}

// TestUnreportedOperation follows an operation whose Byzantine author does not report the signing.
func TestUnreportedOperation(t *testing.T) {
	v := deaf(t)
	refused := ask[searchResponse](t, v, "/api/search", "kind", "refused", "text", "rights").Found[0]
	o := ask[operationResponse](t, v, "/api/operation", "op", refused.Linked.firstOperation())
	if o.Signed != nil || o.FirstSent == nil || v.stage.Hosts[o.FirstSent.Host-1].Liar == "" {
		t.Fatalf("it is signed in %+v and first sent in %+v, want only the latter, at the trespasser", o.Signed, o.FirstSent)
	}
	if c := o.Hosts[0].Changes[0]; c.State != stateRefused || c.Reason != step.RefuseRights {
		t.Errorf("its first change is %+v", c)
	}
}

func (c *compareResponse) section(title string) difference {
	return c.Sections[slices.IndexFunc(c.Sections, func(d difference) bool { return d.Title == title })]
}

func TestCompareHosts(t *testing.T) {
	v := deaf(t)
	total := func(h string) int {
		return ask[momentResponse](t, v, "/api/moment", "at", "1h", "host", h).Host.Spaces[0].Ops
	}
	c := ask[compareResponse](t, v, "/api/compare", "at", "1h", "host", "2", "with", fmt.Sprint(deafHost))
	ops := c.section("Operations of project")
	if want := total("2") - total(fmt.Sprint(deafHost)); len(ops.Rows) != want || want == 0 || ops.Same != total(fmt.Sprint(deafHost)) {
		t.Errorf("the operations differ in %+v, want %d rows", ops, want)
	}
	for _, row := range ops.Rows {
		if row.Left != "applied" || row.Right != "" || row.Name.firstOperation() == "" {
			t.Errorf("the row %+v, want an operation that only the left has", row)
		}
	}
	if state := c.section("State of project"); len(state.Rows) == 0 || state.Rows[0].Left != "present" {
		t.Errorf("the states differ in %+v", state)
	}
	c = ask[compareResponse](t, v, "/api/compare", "at", "1h", "host", "2", "with", "1")
	for _, title := range []string{"Operations of project", "State of project", "Roles in project"} {
		if d := c.section(title); len(d.Rows) > 0 || d.Same == 0 {
			t.Errorf("converged hosts differ in %+v", d)
		}
	}
	for host, list := range v.index.downtimes {
		c = ask[compareResponse](t, v, "/api/compare", "at", time.Duration(list[0].From+1).String(), "host", fmt.Sprint(deafHost), "with", fmt.Sprint(host))
		if !strings.HasPrefix(c.Right.NotRunning, "is down (tab crash") || len(c.Sections) > 0 {
			t.Errorf("a host that is down is compared: %+v", c)
		}
	}
}

func TestCompareStep(t *testing.T) {
	v := misdirected(t)
	applied := ask[searchResponse](t, v, "/api/search", "kind", "applied", "host", "1", "from", "2s").Found[0]
	c := ask[compareResponse](t, v, "/api/compare", "host", "1", "event", applied.Key, "with", "before")
	var rows bytes.Buffer
	for _, d := range c.Sections {
		for _, row := range d.Rows {
			fmt.Fprintf(&rows, "%s: %q to %q\n", row.Name.plain(), row.Left, row.Right)
		}
	}
	for _, want := range []string{applied.Op[:12] + `: "" to "applied"`, applied.Op[:12] + `.0 Channel: "" to "present"`, "hall"} {
		if !strings.Contains(rows.String(), want) {
			t.Errorf("the step changes\n%swant %s", &rows, want)
		}
	}
	if c.Left.Step.N+1 != c.Right.Step.N || c.Right.Step.Key != applied.Key {
		t.Errorf("it compares %+v with %+v", c.Left, c.Right)
	}
	if c = ask[compareResponse](t, v, "/api/compare", "host", "1", "n", "1", "with", "before"); c.Left.NotRunning == "" {
		t.Errorf("before its boot the host is %+v", c.Left)
	}
}
