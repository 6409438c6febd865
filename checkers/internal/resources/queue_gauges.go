package resources

import (
	"strconv"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// gauge follows one kind of queue over all hosts.
type gauge struct {
	most int // at any sample
	unit string
}

// checkQueues checks a host's response to step.InspectQueues against the caps of its build. Of the cap in the response it
// matters only that there is one: a queue that the ground truth knows by another name would otherwise go unchecked.
func (b *Bounds) checkQueues(at time.Duration, h sim.HostID, caps map[string]int, answer []byte) {
	if len(answer) == 0 {
		return
	}
	for line := range strings.Lines(string(answer[1:])) {
		name, rest, _ := strings.Cut(line, " ")
		number, own, _ := strings.Cut(rest, " ")
		kind := kindOfQueue(name)
		g := b.gauge(kind)
		bound, capped := caps[kind]
		b.props.knownQueues.Check()
		switch length, err := strconv.Atoi(number); {
		case err != nil:
			b.props.knownQueues.Fail(report.At(at, h), "host %d reported a queue without a length: %q", h, line)
		case !capped && own != "-\n":
			b.props.knownQueues.Fail(report.At(at, h), "host %d has a cap on queue %s that the scenario does not know", h, name)
		case capped:
			b.props.queueLengths.Check()
			if length > bound {
				b.props.queueLengths.Fail(report.At(at, h).Want("at most %d", bound).Got("%d", length),
					"host %d overfilled queue %s", h, name)
			}
			fallthrough
		default:
			g.most = max(g.most, length)
		}
	}
}

// kindOfQueue returns a queue's name without its space.
func kindOfQueue(name string) string {
	if strings.Count(name, ".") > 1 {
		return name[:strings.LastIndexByte(name, '.')]
	}
	return name
}

// gauge returns the gauge of a kind of queue, and creates it on first use.
func (b *Bounds) gauge(name string) *gauge {
	g := b.queues[name]
	if g == nil {
		g = &gauge{}
		if strings.HasSuffix(name, "-bytes") {
			g.unit = "B"
		}
		b.queues[strings.Clone(name)] = g
	}
	return g
}
