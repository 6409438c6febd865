package view

import (
	"net/url"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Limits of one diagram.
const (
	maxLanes    = 48
	maxMessages = 2000
)

// lookBack is how long before an interval a message may have been sent, to be shown if it arrives after the interval.
const lookBack = time.Second

// lanesQuery selects the messages between some hosts.
type lanesQuery struct {
	hosts    []sim.HostID
	hasLane  map[sim.HostID]bool
	from, to time.Duration
	kind     string // empty is all
}

// lanesResponse holds what the diagram shows of an interval.
type lanesResponse struct {
	Messages []message  `json:"messages"`
	TooMany  bool       `json:"too_many,omitempty"` // Messages and Signings are then empty
	Signings []signing  `json:"signings"`
	Down     []downtime `json:"down"`
}

// signing is a step in which a host signed an operation.
type signing struct {
	Step stepRef `json:"step"`
	Op   string  `json:"op"`
}

// downtime is an interval in which a host was down.
type downtime struct {
	Host int   `json:"host"`
	From int64 `json:"from"`
	To   int64 `json:"to"`
}

func (v *Viewer) serveLanes(p url.Values) (any, error) {
	q := lanesQuery{kind: p.Get("kind"), hasLane: map[sim.HostID]bool{}}
	for number := range strings.SplitSeq(p.Get("hosts"), ",") {
		h, err := v.parseHost("hosts", number)
		if err != nil {
			return nil, err
		}
		if !q.hasLane[h] {
			q.hosts = append(q.hosts, h)
			q.hasLane[h] = true
		}
	}
	if len(q.hosts) > maxLanes {
		return nil, badRequest("hosts: the list has %d; give at most %d", len(q.hosts), maxLanes)
	}
	var err error
	if q.from, q.to, err = v.intervalParams(p); err != nil {
		return nil, err
	}
	r := v.navigate()
	a := &lanesResponse{Messages: r.messagesBetween(&q), Signings: []signing{}, Down: v.downtimes(&q)}
	if len(a.Messages) > maxMessages {
		a.Messages, a.TooMany = []message{}, true
	} else {
		a.Signings = r.signings(&q)
	}
	return a, r.err
}

func (q *lanesQuery) wants(kind string) bool { return q.kind == "" || q.kind == kind }

// messagesBetween returns the messages that are sent, in transit or received in an interval. It stops once it has more
// than maxMessages.
func (r *navigator) messagesBetween(q *lanesQuery) []message {
	list := []message{}
	for _, h := range q.hosts {
		for f := range r.fromTime(h, q.from-lookBack) {
			if f.Key.At > q.to || len(list) > maxMessages {
				break
			}
			list = r.appendArrival(list, q, f)
			list = r.appendDepartures(list, q, f)
		}
	}
	return list
}

// appendArrival appends the message that a step received in the interval, if there is one.
func (r *navigator) appendArrival(list []message, q *lanesQuery, f *frame) []message {
	_, isPacket := f.In.(*step.Packet)
	if !isPacket || f.Key.At < q.from || !q.hasLane[r.index.senderOf(f)] {
		return list
	}
	if m := r.received(f); q.wants(m.Kind) {
		return append(list, m)
	}
	return list
}

// appendDepartures appends those messages of a step that appendArrival does not find.
func (r *navigator) appendDepartures(list []message, q *lanesQuery, f *frame) []message {
	for i := range f.sends {
		s := &f.sends[i]
		if !q.hasLane[s.to] || !q.wants(r.index.texts[s.kind]) {
			continue
		}
		m := r.sent(f, s)
		arrivesLater := m.To.At > int64(q.to)
		leavesWithoutArrival := m.To.N == 0 && s.at >= q.from
		if arrivesLater || leavesWithoutArrival {
			list = append(list, m)
		}
	}
	return list
}

// signings returns the steps of an interval in which the hosts signed operations.
func (r *navigator) signings(q *lanesQuery) []signing {
	x, list := r.index, []signing{}
	for i, end := x.upTo(q.from-1), x.upTo(q.to); i < end && len(list) < maxMessages; i++ {
		e := x.entry(i)
		if h := sim.HostID(e.host); e.kind == kindAuthored && e.ref > 0 && q.hasLane[h] {
			list = append(list, signing{refOf(r.frame(h, e.n)), x.ops[e.ref-1].String()})
		}
	}
	return list
}

// downtimes returns the downtimes that overlap an interval.
func (v *Viewer) downtimes(q *lanesQuery) []downtime {
	list := []downtime{}
	for _, h := range q.hosts {
		for _, d := range v.index.downtimes[uint32(h)] {
			if d.From <= int64(q.to) && d.To >= int64(q.from) {
				d.To = min(d.To, int64(v.end))
				list = append(list, d)
			}
		}
	}
	return list
}
