package learn

import (
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// practiceBelow is the average score under which a learner is also sent to the optional lessons.
const practiceBelow = 70

// advice is a step that a learner can take. An element that it is not about is zero.
type advice struct {
	action             string
	lesson, assignment op.Element
}

// urgency orders the actions: repair a failure, then go on, and wait only if nothing else can be done.
func (a advice) urgency() int {
	switch a.action {
	case "review", "retry":
		return 3
	case "study", "submit":
		return 2
	case "wait":
		return 1
	}
	return 0
}

// nextStep recommends what to do next in a course.
func (p *progress) nextStep(course op.Element, t standing) advice {
	if t.Complete {
		return advice{action: "done"}
	}
	best := advice{action: "none"}
	offer := func(a advice) {
		if a.urgency() > best.urgency() {
			best = a
		}
	}
	for _, i := range p.wanted(course, t.Average != nil && *t.Average < practiceBelow) {
		at, e := p.lessons[i], p.catalog.Vertices[i]
		if at.state == locked {
			continue
		}
		if !at.studied {
			offer(advice{action: "study", lesson: e})
		}
		for k, r := range at.results {
			offer(advice{r.action(), e, p.catalog.lessons[i].assignments[k]})
		}
	}
	return best
}

// action returns what an assignment calls for, or "" if it is passed.
func (r result) action() string {
	switch {
	case r.state == open:
		return "submit"
	case r.state == submitted:
		return "wait"
	case r.state == passed:
		return ""
	case 2*r.best < r.passMark:
		return "review"
	}
	return "retry"
}

// wanted returns the incomplete lessons that a course demands, with those that they need, in the order of the catalog.
func (p *progress) wanted(course op.Element, practice bool) []int {
	var queue []int
	for _, i := range p.catalog.parts[course] {
		if practice || !p.catalog.lessons[i].optional {
			queue = append(queue, i)
		}
	}
	found := map[int]bool{}
	for ; len(queue) > 0; queue = queue[1:] {
		if i := queue[0]; !found[i] && p.lessons[i].state != complete {
			found[i], queue = true, append(queue, p.catalog.Needs[i]...)
		}
	}
	return slices.Sorted(maps.Keys(found))
}
