package firstdiff

import (
	"fmt"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/earlier"
	"github.com/lifegraph-os/lgos-sim/internal/source/change"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/probed"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// The blocks of the edit in these tests.
const (
	statement = iota
	condition
	otherValue
)

var edit = &change.Change{
	Blocks:      []change.Block{statement: {}, condition: {}, otherValue: {Kind: change.Difference}},
	Lines:       []change.Line{{File: "a.go", Number: 5, Blocks: []int{statement}}, {File: "b.go", Number: 9, Blocks: []int{condition}}},
	Expressions: []change.Expression{{File: "b.go", Line: 9, Text: "n > 1", Differs: otherValue}},
}

func stepAt(host sim.HostID, second int) probed.Step {
	id := fmt.Sprintf("%d.000000000s/%d/1.-1", second, host)
	line := fmt.Sprintf("%s host %d.1 <- packet 4 reliable 9 B 0badcafe push", id, host)
	return probed.Step{Number: second, Host: host, At: time.Duration(second) * time.Second, Event: id, Input: line}
}

func use(block int, host sim.HostID, first, last int) probed.Use {
	return probed.Use{Block: block, First: stepAt(host, first), Last: stepAt(host, last)}
}

func TestCause(t *testing.T) {
	onHost3 := []results.Violation{{Hosts: []int{3}}}
	event := &earlier.Difference{At: 7 * time.Second, Host: 3, Step: stepAt(3, 7).Event, What: "host 3: now a; before b"}
	const first = "the first difference from main is at 7 s, on host 3: now a; before b"
	const valueAt2 = "`n > 1` had another value than the old code (b.go:9) on host 3 at 2 s, while handling packet 4 reliable push"
	const same = "no cause: main does not have this failure, although all its events are the same; "
	for _, c := range []struct {
		name       string
		difference *earlier.Difference
		history    []probed.Use
		reached    []probed.Reach
		want       string
	}{
		{"in the step", event, []probed.Use{use(statement, 3, 1, 7), use(condition, 3, 1, 7), use(otherValue, 3, 2, 7)}, nil,
			first + ". Changed in that step: b.go:9, a.go:5"},
		{"an earlier value on that host", event, []probed.Use{use(otherValue, 1, 1, 6), use(otherValue, 3, 2, 4)}, nil,
			first + ". Before that, " + valueAt2},
		{"an earlier statement on that host", event, []probed.Use{use(condition, 1, 1, 6), use(statement, 3, 2, 4)}, nil,
			first + ". That step ran no changed line; the changed a.go:5 last ran on host 3 at 4 s, while handling packet 4 reliable push"},
		{"outside the steps", event, nil, []probed.Reach{{Block: statement}},
			first + ". That step ran no changed line; the changed a.go:5 ran only later or outside the steps, as for a job or a checker's query"},
		{"only a value differs", nil, []probed.Use{use(otherValue, 3, 2, 4)}, nil, "the first known difference from main is within a step: " + valueAt2},
		{"nothing is known to differ", nil, nil, nil, same + "no changed line of the node ran at all"},
	} {
		run := &probed.Result{Compared: &earlier.Compared{Difference: c.difference}, History: c.history, Reached: c.reached}
		facts := Facts{Base: "main", Failure: &results.Verdict{Violations: onHost3}, Change: edit, Run: run}
		got, err := facts.Cause()
		if err != nil {
			got = "no cause: " + err.Error()
		}
		if got != c.want {
			t.Errorf("%s:\ngot  %s\nwant %s", c.name, got, c.want)
		}
	}
}
