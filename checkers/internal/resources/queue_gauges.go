package resources

import (
	"strconv"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// gauge is one queue of all hosts.
type gauge struct {
	most   int // at any sample
	bound  int
	capped bool
	unit   string
}

// queued judges a host's answer to step.InspectQueues. Caps are the Truth's: of a host's own it matters only that it has one, for a
// queue that the Truth knows by another name would go unjudged.
func (b *Bounds) queued(at time.Duration, h sim.HostID, answer []byte) {
	if len(answer) == 0 {
		return
	}
	for line := range strings.Lines(string(answer[1:])) {
		name, rest, _ := strings.Cut(line, " ")
		number, own, _ := strings.Cut(rest, " ")
		g := b.gauge(name)
		switch length, err := strconv.Atoi(number); {
		case err != nil:
			b.Fail(at, "", "host %d tells of a queue without a length: %q", h, line)
		case !g.capped && own != "-\n":
			b.Fail(at, "", "host %d has a cap on %s, of which the scenario knows nothing", h, name)
		case g.capped && length > g.bound:
			b.Fail(at, "", "host %d has %d in %s; it is to have %d at most", h, length, name, g.bound)
			fallthrough
		default:
			g.most = max(g.most, length)
		}
	}
}

// gauge finds that of a queue, of whichever space, or makes it.
func (b *Bounds) gauge(name string) *gauge {
	if strings.Count(name, ".") > 1 {
		name = name[:strings.LastIndexByte(name, '.')]
	}
	g := b.queues[name]
	if g == nil {
		g = &gauge{}
		if g.bound, g.capped = b.truth.Node.Queues[name]; strings.HasSuffix(name, "-bytes") {
			g.unit = "B"
		}
		b.queues[strings.Clone(name)] = g
	}
	return g
}
