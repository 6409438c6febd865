package search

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

	"github.com/lifegraph-os/lgos-sim/internal/idname"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Behaviour is the name under which two builds that do not do the same are told of, like a checker's.
const Behaviour = "behaviour"

// comparison holds what happens in a run to the trace of a predecessor. It is an observer.
type comparison struct {
	before  *bufio.Reader
	events  int                     // that the predecessor told of
	steps   map[sim.HostID]stepSeen // the last of each host: while one is busy others go on
	verdict *results.Verdict
}

// stepSeen is a step as far as both builds did the same.
type stepSeen struct {
	input string // as a trace prints it
	op    string // that it is about
}

func (c *comparison) Name() string                   { return Behaviour }
func (c *comparison) Wants() sim.Kinds               { return (&scenarios.Tracer{}).Wants() }
func (c *comparison) Sample(time.Duration, sim.View) {}
func (c *comparison) Verdict(sim.End) sim.Verdict    { return sim.Verdict{Checker: Behaviour} }

// next is the next line of the predecessor's trace; nothing where it is over.
func (c *comparison) next() string {
	line, err := c.before.ReadString('\n')
	if err != nil && !errors.Is(err, io.EOF) {
		return ""
	}
	if line != "" {
		c.events++
	}
	return strings.TrimSuffix(line, "\n")
}

// Observe compares one event.
func (c *comparison) Observe(e *sim.Event) {
	if c.verdict != nil {
		return
	}
	now, before := scenarios.TraceLine(e), c.next()
	if now != before {
		c.part(now, before, results.Seconds(e.Key.At))
		return
	}
	s := c.steps[e.Host]
	if e.Index < 0 {
		s = stepSeen{input: now}
	}
	s.op = cmp.Or(s.op, noted(now))
	c.steps[e.Host] = s
}

// end sees whether the predecessor's run goes on when this one is over.
func (c *comparison) end(at results.Seconds) {
	if before := c.next(); before != "" {
		c.part("", before, at)
	}
}

// happening is a line of a trace taken apart: "1.234567890s/17/42.3 host 17.1 -> reply …".
type happening struct {
	key    sim.Key
	id     string
	host   sim.HostID
	what   string
	effect bool
}

func readLine(line string) (d happening, ok bool) {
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
	d = happening{key: k, id: id, host: sim.HostID(n)}
	d.what, d.effect = strings.CutPrefix(what, "-> ")
	d.what = strings.TrimPrefix(d.what, "<- ")
	return d, err == nil
}

// same tells whether two are of one step.
func (d *happening) same(o *happening) bool { return d.key == o.key && d.host == o.host }

// part says how the builds part: what each does next, and upon what.
func (c *comparison) part(now, before string, at results.Seconds) {
	is, nowOK := readLine(now)
	was, beforeOK := readLine(before)
	// Of two steps the one that goes on in one build alone is where they part: one that had begun, else the earlier.
	first, a, b := is, c.begun(&is), c.begun(&was)
	if !nowOK || beforeOK && !is.same(&was) && (b && !a || a == b && was.key.Compare(is.key) < 0) {
		first = was
	}
	if plain(is.what) != plain(was.what) { // else the bytes are all that differs
		is.what, was.what = plain(is.what), plain(was.what)
	}
	does := func(d *happening, ok bool) string {
		switch {
		case ok && d.same(&first):
			return named(d.what)
		case first.effect:
			return "nothing more"
		}
		return "nothing"
	}
	event, about := first.id, noted(now)
	if about == "" {
		about = noted(before)
	}
	var remarks []string
	violation := results.Violation{Hosts: []int{int(first.host)}, At: at}
	if s := c.steps[first.host]; c.begun(&first) {
		input, _ := readLine(s.input)
		event, about = input.id, cmp.Or(s.op, about)
		remarks = append(remarks, "while handling "+asked(plain(input.what)))
		if words := strings.Fields(input.what); len(words) > 1 && words[0] == "request" {
			violation.Request, _ = strconv.ParseUint(words[1], 10, 64) // 0 is no request
		}
	}
	if about != "" {
		remarks = append(remarks, "about operation "+about)
		violation.Ops = []string{about} // a trace has only the first digits of an id
	}
	why := fmt.Sprintf("host %d: now %s; before %s", first.host, does(&is, nowOK), does(&was, beforeOK))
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

// begun tells whether an effect is of a step whose input both builds saw.
func (c *comparison) begun(d *happening) bool {
	input, _ := readLine(c.steps[d.host].input)
	return d.effect && input.same(d)
}

// plain leaves out of a line how many bytes there are, and their hash.
func plain(what string) string {
	return regexp.MustCompile(`,? \d+ B [0-9a-f]{8}\b`).ReplaceAllString(what, "")
}

// asked tells a request as checkers do, "request 7 (send_message)".
func asked(input string) string {
	words := strings.Fields(input)
	if len(words) > 2 && words[0] == "request" {
		return fmt.Sprintf("request %s (%s)", words[1], words[len(words)-1])
	}
	return named(input)
}

// leadingID matches the id of the timer, commit, job or request that the text of an event is about.
var leadingID = regexp.MustCompile(`^(timer|commit|committed|run|job|request|reply|note authored peer \d+ op \w+ n) (\d+)\b`)

// named replaces that id by its name. It works on text, because the earlier build's events are known only as lines of its trace.
func named(what string) string {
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

// noted is the operation that a note is about, by its first digits.
func noted(line string) string {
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
