package view

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/linkload"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Limits of one response.
const (
	linkPoints     = 280
	maxLinkRows    = 24
	maxDisconnects = 200
)

// linksResponse is what a host's links did in an interval.
type linksResponse struct {
	Down        linkResponse `json:"down"`
	Up          linkResponse `json:"up"`
	Losses      []lossGroup  `json:"losses"` // the largest first
	Disconnects []disconnect `json:"disconnects"`
	More        int          `json:"more,omitempty"` // disconnects that were left out
}

type linkResponse struct {
	Summary string      `json:"summary"`
	Points  []linkPoint `json:"points"`
	Kinds   []linkRow   `json:"kinds"`
	Peers   []linkRow   `json:"peers"`
}

// linkPoint is a linkload.Point.
type linkPoint struct {
	At         int64   `json:"at"`
	Rate       float64 `json:"rate"`
	Throughput float64 `json:"throughput"`
	Queued     int     `json:"queued"`
	Delay      int64   `json:"delay"`
	Unsent     int     `json:"unsent"`
}

// linkRow is the linkload.Bytes of a kind of frame or of a peer.
type linkRow struct {
	Name          string  `json:"name"`
	Fresh         float64 `json:"fresh"`
	Repeats       float64 `json:"repeats"`
	Retransmitted float64 `json:"retransmitted"`
	Headers       float64 `json:"headers"`
	Acks          float64 `json:"acks"`
}

// lossGroup counts the packets from or to the host that were lost for one reason.
type lossGroup struct {
	Why     string `json:"why"`
	Packets int    `json:"packets"`
	Retried int    `json:"retried"` // those that the transport sends again
	First   int64  `json:"first"`
	Last    int64  `json:"last"`
}

type disconnect struct {
	At   int64  `json:"at"`
	Peer int    `json:"peer"`
	Why  string `json:"why"`
}

func (v *Viewer) serveLinks(q url.Values) (any, error) {
	if v.run.Recording {
		return nil, notFound("a recording does not say what its host's links carried")
	}
	h, err := v.parseHost("host", q.Get("host"))
	if err != nil {
		return nil, err
	}
	from, to, err := v.intervalParams(q)
	if err != nil {
		return nil, err
	}
	links := v.index.links.Recorder
	a := &linksResponse{
		Down:   describeLink(links, linkload.Link{Host: h, Direction: linkload.Down}, from, to),
		Up:     describeLink(links, linkload.Link{Host: h, Direction: linkload.Up}, from, to),
		Losses: groupLosses(links.Losses(h, from, to)), Disconnects: []disconnect{},
	}
	all := links.Disconnects(h, from, to)
	a.More = max(0, len(all)-maxDisconnects)
	for _, d := range all[:len(all)-a.More] {
		a.Disconnects = append(a.Disconnects, disconnect{int64(d.At), int(d.Peer), describeDisconnect(d)})
	}
	return a, nil
}

func describeLink(links *linkload.Recorder, l linkload.Link, from, to time.Duration) linkResponse {
	u := links.Usage(l, from, to)
	a := linkResponse{Summary: u.String(), Points: []linkPoint{}, Kinds: []linkRow{}, Peers: []linkRow{}}
	for _, p := range links.Curve(l, from, to, linkPoints) {
		a.Points = append(a.Points, linkPoint{int64(p.At), p.Rate, p.Throughput, p.Queued, int64(p.Delay), p.Unsent})
	}
	for _, k := range u.ByKind {
		a.Kinds = addRow(a.Kinds, k.Kind, k.Bytes)
	}
	for _, p := range u.ByPeer {
		a.Peers = addRow(a.Peers, fmt.Sprint("host ", p.Peer), p.Bytes)
	}
	return a
}

// addRow appends a row or, if there are enough, adds it to the last.
func addRow(rows []linkRow, name string, b linkload.Bytes) []linkRow {
	if len(rows) < maxLinkRows {
		return append(rows, linkRow{name, b.Fresh, b.Repeats, b.Retransmitted, b.Headers, b.Acks})
	}
	r := rows[len(rows)-1]
	rows[len(rows)-1] = linkRow{"all others", r.Fresh + b.Fresh, r.Repeats + b.Repeats, r.Retransmitted + b.Retransmitted, r.Headers + b.Headers, r.Acks + b.Acks}
	return rows
}

func groupLosses(losses []linkload.Loss) []lossGroup {
	groups, indexOf := []lossGroup{}, map[string]int{}
	for _, l := range losses {
		why := l.String()
		if _, known := indexOf[why]; !known {
			indexOf[why] = len(groups)
			groups = append(groups, lossGroup{Why: why, First: int64(l.At)})
		}
		g := &groups[indexOf[why]]
		g.Packets++
		g.Last = int64(l.At)
		if l.Retried {
			g.Retried++
		}
	}
	slices.SortStableFunc(groups, func(a, b lossGroup) int { return cmp.Compare(b.Packets, a.Packets) })
	return groups
}

// describeDisconnect returns the reason that the process learns, and the cause.
func describeDisconnect(d linkload.Disconnect) string {
	if d.Cause == sim.EndClosed {
		return d.String()
	}
	return fmt.Sprintf("%v, because %v", d.Reason, d)
}

// findDisconnect returns the cause of a host's ConnDown input. A recording has none.
func (x *index) findDisconnect(h sim.HostID, at time.Duration, conn step.Conn) (d linkload.Disconnect, found bool) {
	for _, d := range x.links.Disconnects(h, at, at+1) {
		if d.Conn == conn {
			return d, true
		}
	}
	return d, false
}

// wayOf returns the way of a host's send, or false if there is no record of it.
func (x *index) wayOf(from, to sim.HostID, serial uint32, sent time.Duration) (m linkload.Message, found bool) {
	for _, m := range x.links.Messages(from, to, sent, sent+1) {
		if m.Serial == serial {
			return m, true
		}
	}
	return m, false
}

// describeFate says what became of a send that no step received.
func (x *index) describeFate(from sim.HostID, s *send) string {
	if loss := x.links.LossOf(from, s.serial); loss != nil {
		return "never arrives: " + loss.String()
	}
	if m, _ := x.wayOf(from, s.to, s.serial, s.at); m.Arrived == 0 || m.Arrived > x.end {
		return "still on its way when the run ends"
	}
	return "still waits for its host when the run ends"
}

// leastWait is the shortest wait that is worth naming.
const leastWait = 10 * time.Millisecond

// describeWaits says where a message that a step received has waited, or returns "".
func (x *index) describeWaits(f *frame, received message) string {
	m, found := x.wayOf(sim.HostID(received.From.Host), f.host, f.origin, time.Duration(received.Sent))
	if !found || m.Arrived == 0 {
		return ""
	}
	var parts []string
	add := func(wait time.Duration, where string) {
		if wait >= leastWait {
			parts = append(parts, fmt.Sprintf("%.3f s %s", wait.Seconds(), where))
		}
	}
	add(m.InSendBuffer, "in the send buffer")
	add(m.OnUplink, "on the sender's uplink")
	add(m.OnDownlink, "in the downlink's queue")
	add(f.Key.At-m.Arrived, "at the busy host")
	if len(parts) == 0 {
		return ""
	}
	add(m.InNetwork, "in transit or behind earlier messages")
	text := "It spent " + strings.Join(parts, ", ") + "."
	if m.Retransmissions > 0 {
		text += fmt.Sprintf(" Retransmitted packets: %d.", m.Retransmissions)
	}
	return text
}
