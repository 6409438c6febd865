package script

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// meets reports whether a step's replies meet one expectation, or the default if that is empty. final is the client
// that saw how the step ended.
func (c *client) meets(expected string, final *client) bool {
	denial := final.denial()
	succeeded := denial == nil && final.failure() == "" && !final.unfinished()
	switch expected {
	case AnyReply:
		return true
	case "":
		return succeeded && (len(c.replies) > 0 || c.request != 0 && c.lgosRequest() == watchText)
	case step.Accepted.String():
		onlyDurable := c.external && c.reply(step.Durable) != nil
		return c.reply(step.Accepted) != nil || onlyDurable || isLongWork(c.lgosRequest()) && c.began()
	case step.Durable.String():
		return succeeded && c.reply(step.Durable) != nil
	case step.Final.String():
		return succeeded && c.reply(step.Final) != nil
	case step.Invalidated.String():
		return c.reply(step.Invalidated) != nil
	case step.Shown.String():
		return succeeded && c.reply(step.Shown) != nil
	case failedReply:
		return final.failure() != "" || isLongWork(c.lgosRequest()) && c.began() && denial != nil
	case step.Denied.String():
		return denial != nil
	}
	return denial != nil && expected == string(denial.Code)
}

// meetsAny reports whether a step was answered as it expects.
func (r *Run) meetsAny(c *client) bool {
	final := r.finalClient(c)
	if len(c.Reply) == 0 {
		return c.meets("", final)
	}
	return slices.ContainsFunc(c.Reply, func(expected string) bool { return c.meets(expected, final) })
}

// stepOutcome compares a step's replies with its expectation.
func (r *Run) stepOutcome(c *client, end results.Seconds, cut bool, v sim.View) (o outcome) {
	want := strings.Join(c.Reply, " or ")
	switch {
	case want != "":
	case isLongWork(c.lgosRequest()) || c.failure() != "":
		want = "success"
	default:
		want = "no denial"
	}
	host := &r.env.Hosts[c.Host-1]
	o.property = results.Property{
		ID: results.StepsChecker + "/" + c.Label, Class: results.Safety,
		Statement: fmt.Sprintf("%s by %v at %v: expected %s.", c.Request(), host, c.At, want),
	}
	met := r.meetsAny(c)
	final := r.finalClient(c)
	switch {
	case !met && cut && final.denial() == nil && final.failure() == "" && c.blocked == "":
		o.skip(skipCut)
		return o
	case met && c.request == 0:
		o.skip("not made, which reply: any allows")
		return o
	}
	o.property.Checked = 1
	if met {
		return o
	}
	x := &results.Violation{Want: want, Hosts: []int{int(c.Host)}, Request: c.request, Line: c.Line}
	var what string
	what, x.Got, x.At = final.describeEnd(end)
	x.What = fmt.Sprintf("%v, %s by %v at %v, %s", &c.Planned, c.Do, host, c.At, what)
	if c.request != 0 && x.At == end && v.Life(c.Host) != c.life {
		x.What += "; the host went down after it"
	}
	if final.denial() != nil && !c.external {
		x.What += releaseHint(c.Step, host, c.life)
	}
	r.addSteps(x, func(other *client) bool { return other == c || precedes(other, c) })
	o.property.Violated = 1
	o.violation = x
	return o
}

// describeEnd says what happened to a step that was not answered as expected, what it got, and when that was certain.
func (c *client) describeEnd(end results.Seconds) (what, got string, at results.Seconds) {
	denial := c.denial()
	switch {
	case c.request == 0:
		return "could not be made: " + cmp.Or(c.blocked, "the host was down"), "no request", results.Seconds(c.At)
	case denial != nil && c.external:
		return fmt.Sprintf("was denied: %.*q", maxShown, denial.Why), "a denial", results.Seconds(c.reply(step.Denied).at)
	case denial != nil:
		return "was denied: " + denial.Why, "the denial " + string(denial.Code), results.Seconds(c.reply(step.Denied).at)
	case c.failure() != "":
		return "failed: " + c.failure(), "a failure", results.Seconds(c.latest.at)
	case c.unfinished():
		return "had not ended when the run did; to expect only that it begins, write reply: accepted", "no result", end
	case len(c.replies) == 0:
		return "was never answered", "no reply", end
	}
	if asksForFinal(&c.Step) && c.reply(step.Accepted) != nil {
		last := c.replies[len(c.replies)-1]
		if last.status == step.Durable {
			return "never became final; that needs a space on beacons, of which a quorum can vote", last.status.String(), end
		}
		return "was not answered as expected", last.status.String(), end
	}
	first := c.replies[0]
	at = results.Seconds(first.at)
	if first.status == step.Accepted && (slices.Contains(c.Reply, step.Durable.String()) || slices.Contains(c.Reply, step.Shown.String())) {
		at = end // until then, the expected reply could still have come
	}
	return "was not answered as expected", first.status.String(), at
}
