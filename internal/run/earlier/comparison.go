package earlier

import (
	"bufio"
	"cmp"
	"errors"
	"fmt"
	"io"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/idname"
	"github.com/lifegraph-os/lgos-sim/internal/run/tracepeer"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Behaviour is the checker name under which a difference between two builds is reported.
const Behaviour = "behaviour"

// comparison is an observer that compares a run's events with the other build's trace.
type comparison struct {
	before  *bufio.Reader
	events  int                       // read from the other build
	steps   map[sim.HostID]commonStep // the latest step of each host; steps of different hosts interleave
	latest  string                    // the id of the last input that both builds have
	verdict *results.Verdict
}

// commonStep is the part of a step on which both builds agree.
type commonStep struct {
	input string // as a trace line
	op    string // the operation that the step concerns
}

func (c *comparison) Name() string                   { return Behaviour }
func (c *comparison) Wants() sim.Kinds               { return (&scenarios.Tracer{}).Wants() }
func (c *comparison) Sample(time.Duration, sim.View) {}
func (c *comparison) Verdict(sim.End) sim.Verdict    { return sim.Verdict{Checker: Behaviour} }

// next returns the next line of the other build's trace, or "" at its end.
func (c *comparison) next() string {
	line, err := c.before.ReadString('\n')
	if err != nil && !errors.Is(err, io.EOF) {
		return ""
	}
	if line != "" {
		c.events++
	}
	return tracepeer.Strip(strings.TrimSuffix(line, "\n"))
}

// Observe compares one event.
func (c *comparison) Observe(e *sim.Event) {
	if c.verdict != nil {
		return
	}
	now, before := idname.Comparable(scenarios.TraceLine(e)), idname.Comparable(c.next())
	if now != before {
		c.reportDivergence(now, before, results.Seconds(e.Key.At))
		return
	}
	s := c.steps[e.Host]
	if e.Index < 0 {
		s, c.latest = commonStep{input: now}, e.ID()
	}
	s.op = cmp.Or(s.op, notedOperation(now))
	c.steps[e.Host] = s
}

// end reports a divergence if the other build's trace continues after this run has ended.
func (c *comparison) end(at results.Seconds) {
	if before := c.next(); before != "" {
		c.reportDivergence("", before, at)
	}
}

// traceEvent is a parsed trace line, such as "1.234567890s/17/42.3 host 17.1 -> reply …".
type traceEvent struct {
	key    sim.Key
	id     string
	host   sim.HostID
	what   string
	effect bool
}

func parseTraceLine(line string) (d traceEvent, ok bool) {
	id, rest, _ := strings.Cut(line, " host ")
	life, what, _ := strings.Cut(rest, " ")
	host, _, _ := strings.Cut(life, ".")
	key, _, _ := strings.Cut(id, " ")
	at := strings.LastIndexByte(key, '.')
	if at < 0 {
		return d, false
	}
	k, err := sim.ParseKey(key[:at])
	n, _ := strconv.ParseUint(host, 10, 32) // 0 is the world
	d = traceEvent{key: k, id: id, host: sim.HostID(n)}
	d.what, d.effect = strings.CutPrefix(what, "-> ")
	d.what = strings.TrimPrefix(d.what, "<- ")
	return d, err == nil
}

// sameStep reports whether two events belong to the same step.
func (d *traceEvent) sameStep(o *traceEvent) bool { return d.key == o.key && d.host == o.host }

// reportDivergence sets the verdict: what each build does next, and in response to which input.
func (c *comparison) reportDivergence(now, before string, at results.Seconds) {
	is, nowOK := parseTraceLine(now)
	was, beforeOK := parseTraceLine(before)
	// If the events belong to different steps, report the step that has already started, or else the earlier one.
	first, a, b := is, c.stepStarted(&is), c.stepStarted(&was)
	if !nowOK || beforeOK && !is.sameStep(&was) && (b && !a || a == b && was.key.Compare(is.key) < 0) {
		first = was
	}
	if stripPayloads(is.what) != stripPayloads(was.what) { // otherwise only the payloads differ, so keep them
		is.what, was.what = stripPayloads(is.what), stripPayloads(was.what)
	}
	does := func(d *traceEvent, ok bool) string {
		switch {
		case ok && d.sameStep(&first):
			return withIDName(d.what)
		case first.effect:
			return "nothing more"
		}
		return "nothing"
	}
	event, about := first.id, notedOperation(now)
	if about == "" {
		about = notedOperation(before)
	}
	var remarks []string
	violation := results.Violation{Hosts: []int{int(first.host)}, At: at}
	if s := c.steps[first.host]; c.stepStarted(&first) {
		input, _ := parseTraceLine(s.input)
		event, about = input.id, cmp.Or(s.op, about)
		remarks = append(remarks, "while handling "+Handling(s.input))
		if words := strings.Fields(input.what); len(words) > 1 && words[0] == "request" {
			violation.Request, _ = strconv.ParseUint(words[1], 10, 64) // 0 is no request
		}
	}
	if about != "" {
		remarks = append(remarks, "about operation "+about)
		violation.Ops = []string{about} // a trace has only the first digits of an id
	}
	why := fmt.Sprintf("host %d: now %s; before %s", first.host, withoutUnset(does(&is, nowOK)), withoutUnset(does(&was, beforeOK)))
	if len(remarks) > 0 {
		why += " (" + strings.Join(remarks, ", ") + ")"
	}
	violation.Property = Behaviour + "/" + eventType(does(&is, nowOK)) + "-instead-of-" + eventType(does(&was, beforeOK))
	violation.What, violation.Event = why, event
	c.verdict = &results.Verdict{
		Checker: Behaviour, Outcome: results.Fail, Checked: c.events, At: at, Event: event, Why: why,
		Violations: []results.Violation{violation},
	}
}

// unsetField matches the fields that a note does not use.
var unsetField = regexp.MustCompile(` (peer|op|n) 0+\b`)

func withoutUnset(event string) string {
	return strings.TrimSpace(unsetField.ReplaceAllString(event, ""))
}

// eventType reduces an event of a trace to the words that stay the same while a run is shrunk, as in
// "timer-flush-disk-in". Ids, numbers, times and the dotted names of operation kinds and compute kernels are left out.
func eventType(event string) string {
	var words []string
	for _, field := range strings.Fields(event) {
		name, _, _ := strings.Cut(strings.Trim(field, ",:()"), "#")
		if name != "" && !strings.ContainsAny(name, "0123456789.") {
			words = append(words, name)
		}
	}
	return strings.Join(words, "-")
}

// stepStarted reports whether d is an effect of a step whose input both builds saw.
func (c *comparison) stepStarted(d *traceEvent) bool {
	input, _ := parseTraceLine(c.steps[d.host].input)
	return d.effect && input.sameStep(d)
}

// stripPayloads removes payload sizes and hashes from a line.
func stripPayloads(what string) string {
	return regexp.MustCompile(`,? \d+ B [0-9a-f]{8}\b`).ReplaceAllString(what, "")
}

// Handling describes the input that a line of a trace shows, as in "request 7 (send_message)".
func Handling(line string) string {
	input, _ := parseTraceLine(line)
	return describeInput(stripPayloads(input.what))
}

// describeInput formats an input. Requests read as in checkers' messages: "request 7 (send_message)".
func describeInput(input string) string {
	words := strings.Fields(input)
	if len(words) > 2 && words[0] == "request" {
		return fmt.Sprintf("request %s (%s)", words[1], words[len(words)-1])
	}
	return withIDName(input)
}

// leadingID matches the id of the timer, commit, job or request that the text of an event is about.
var leadingID = regexp.MustCompile(`^(timer|commit|committed|run|job|request|reply|note authored peer \d+ op \w+ n) (\d+)\b`)

// withIDName replaces the leading id with its name. It works on text, because the earlier build's events are known only
// as trace lines.
func withIDName(what string) string {
	m := leadingID.FindStringSubmatch(what)
	if m == nil {
		return what
	}
	id, err := strconv.ParseUint(m[2], 10, 64)
	if err != nil {
		return what
	}
	name := idname.Request(id)
	switch m[1] {
	case "timer":
		name = idname.Timer(step.TimerID(id))
	case "commit", "committed":
		name = idname.Commit(id)
	case "run", "job":
		name = idname.Job(id)
	}
	return m[1] + " " + name + what[len(m[0]):]
}

// notedOperation returns the abbreviated id of the operation in a note, or "".
func notedOperation(line string) string {
	_, rest, ok := strings.Cut(line, " -> note ")
	if !ok {
		return ""
	}
	_, rest, _ = strings.Cut(rest, " op ")
	id, _, _ := strings.Cut(rest, " ")
	if strings.Trim(id, "0") == "" {
		return ""
	}
	return id
}
