package explain

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// slowWrite is a request that did not become durable in time.
type slowWrite struct {
	clientRequest
	due      time.Duration // time allowed after its acceptance; 0 is until the end of the run
	deadline time.Duration
}

// pickSlowWrite takes the request that the violation names, or else chooses one that illustrates the shortfall. It prefers, in this order: one that counts towards
// the share, one that never became durable, one whose host no fault affected, the slowest, and the earliest.
func (s *subject) pickSlowWrite(t *trace, x *explainer) {
	if r := t.request(s.requestHost, s.request); r != nil && r.accepted > 0 {
		s.watchSlowWrite(*r, t, x.view)
		return
	}
	type candidate struct {
		slowWrite
		rank int
	}
	var all []candidate
	for _, a := range t.requests {
		c := candidate{slowWrite: s.slowWriteOf(a)}
		if a.accepted == 0 || x.view.Liar(a.host) || a.durable > 0 && a.durable <= c.deadline || c.deadline > s.at {
			continue
		}
		disturbed := func(h sim.HostID) bool {
			return slices.ContainsFunc(x.rec.Faults, func(f results.Fault) bool {
				return time.Duration(f.Begin) <= c.deadline && time.Duration(f.End) >= a.accepted && affects(&f, h)
			})
		}
		if s.faultFree && disturbed(0) {
			c.rank += 4
		}
		if a.durable > 0 {
			c.rank += 2
		}
		if disturbed(a.host) {
			c.rank++
		}
		all = append(all, c)
	}
	if len(all) == 0 {
		return
	}
	best := slices.MinFunc(all, func(a, b candidate) int {
		return cmp.Or(cmp.Compare(a.rank, b.rank), cmp.Compare(b.latency(), a.latency()), cmp.Compare(a.accepted, b.accepted))
	})
	s.watchSlowWrite(best.clientRequest, t, x.view)
}

func (s *subject) slowWriteOf(r clientRequest) slowWrite {
	if s.within > 0 {
		return slowWrite{r, s.within, r.accepted + s.within}
	}
	return slowWrite{clientRequest: r, deadline: s.at}
}

// watchSlowWrite makes the story that of one request and its operation, and of no other.
func (s *subject) watchSlowWrite(r clientRequest, t *trace, view sim.View) {
	write := s.slowWriteOf(r)
	s.slowWrite, s.ops = &write, nil
	s.requestHost, s.request, s.watch = r.host, r.id, r.host
	s.follow(r.op, "", t, view)
}

// pickUndurableWrite makes the violation's operation the slow write, if its author had not reported it durable by then.
func (s *subject) pickUndurableWrite(t *trace) {
	r := t.request(s.watch, s.request)
	switch {
	case r == nil || r.accepted == 0 || s.index(r.op) != 0:
	case r.durable == 0 || r.durable > s.at:
		s.slowWrite = &slowWrite{clientRequest: *r, deadline: s.at}
	}
}

// latency returns how long the request took to become durable, or 0 if it never did.
func (l *slowWrite) latency() time.Duration { return max(0, l.durable-l.accepted) }

// affects reports whether a fault applies to a host. Host 0 stands for any host, and a fault that names no hosts
// applies to all.
func affects(f *results.Fault, h sim.HostID) bool {
	all := true
	for _, arg := range f.Args {
		set, err := netsim.ParseHosts(arg.Value)
		if err != nil || arg.Name != "hosts" && arg.Name != "from" && arg.Name != "to" {
			continue
		}
		if all = false; h == 0 || set.Has(h) {
			return true
		}
	}
	return all
}
