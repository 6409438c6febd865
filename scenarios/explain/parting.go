package explain

import (
	"encoding/hex"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/linkload"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// This file explains a host that the overlay leaves apart from the others, by the end of the last link that joined them.

// parting is the end of the last link between two parts of the overlay, as the host that ended it first saw it.
type parting struct {
	neighbourship
	apart []sim.HostID // the part with the failing host
}

func (p *parting) isBetween(a, b sim.HostID) bool {
	return a == p.conn.host && b == p.conn.peer || a == p.conn.peer && b == p.conn.host
}

// mutualLink is an interval in which two hosts have each other as neighbours.
type mutualLink struct {
	interval
	endsFirst *neighbourship
}

// mutualLinks returns those of the violation's space that began before it.
func (s *subject) mutualLinks(t *trace) (links []mutualLink) {
	byHosts := map[[2]sim.HostID][]*neighbourship{}
	for _, n := range t.neighbourships {
		if n.begin > s.at || !strings.HasPrefix(hex.EncodeToString(n.space[:]), s.space) {
			continue
		}
		for _, back := range byHosts[[2]sim.HostID{n.conn.peer, n.conn.host}] {
			l := mutualLink{interval{n.begin, min(n.end, back.end)}, back}
			if n.end < back.end {
				l.endsFirst = n
			}
			if l.length() > 0 {
				links = append(links, l)
			}
		}
		pair := [2]sim.HostID{n.conn.host, n.conn.peer}
		byHosts[pair] = append(byHosts[pair], n)
	}
	return links
}

// findParting returns how the failing host came to be apart from the violation's second host, or from all others if there is none.
// It returns nil if it is not apart, or always was.
func (s *subject) findParting(t *trace) *parting {
	if s.checker != "overlay" || s.space == "" || len(s.hosts) == 0 {
		return nil
	}
	links := s.mutualLinks(t)
	apart := map[sim.HostID]bool{s.hosts[0]: true}
	joins := func(l mutualLink) bool { return apart[l.endsFirst.conn.host] != apart[l.endsFirst.conn.peer] }
	for before := 0; before < len(apart); {
		before = len(apart)
		for _, l := range links {
			if l.end > s.at && joins(l) {
				apart[l.endsFirst.conn.host], apart[l.endsFirst.conn.peer] = true, true
			}
		}
	}
	if len(s.hosts) > 1 && apart[s.hosts[1]] || len(s.hosts) == 1 && len(apart) > 1 {
		return nil
	}
	var last *parting
	for _, l := range links {
		if joins(l) && (last == nil || l.end > last.end) {
			last = &parting{neighbourship: *l.endsFirst}
		}
	}
	if last != nil {
		last.apart = sortedHosts(apart)
	}
	return last
}

// addParting adds the end of the last link, with the exchange that it cut off. A parting long ago is only the start of the story: the
// overlay had time to reconnect, so what matters is the attempts since.
func (w *storyBuilder) addParting() {
	p := w.s.parting
	host, peer := p.conn.host, p.conn.peer
	w.involve(host)
	w.involve(peer)
	how := fmt.Sprintf("drops %s as a neighbour while handling %s", w.peer(peer), w.describeInput(p.endStep))
	if p.conn.endStep == p.endStep {
		how = w.describeEnd(p.conn)
	}
	w.addCause(Line{At: p.end, Host: host, Text: how, step: p.endStep, order: 2, isCrash: p.conn.crashed && p.conn.endStep == p.endStep})
	text := fmt.Sprintf("the last link from %s to the other hosts ends at %s, when %s %s", listed(p.apart), clock(p.end), w.peer(host), how)
	if request, answer := w.t.unansweredAt(host, p.endStep); request != nil {
		w.addExchange(request, answer)
		text += fmt.Sprintf(", with no answer yet to its %s frame of %s before", request.kind, span(p.end-request.sent))
		if back := w.t.transitBefore(peer, p.end); back > 0 {
			text += " on a round trip of " + span(request.arrived-request.sent+back)
		}
	}
	text = joinClauses(text, w.addSilence(p))
	if w.s.at-p.end > recentParting {
		text += fmt.Sprintf("; no other link takes its place in the %s that follow", span(w.s.at-p.end))
	}
	w.conclude("parted", "%s", text)
	w.markRoot(func(l *Line) bool { return l.Text == how }, "the end of the last link")
}

// recentParting is the time within which a new link could hardly have replaced a lost one.
const recentParting = 10 * time.Second

// describeEnd says how a connection ended at its host.
func (w *storyBuilder) describeEnd(c *connection) string {
	switch {
	case c.crashed:
		return "goes down with its connection to " + w.peer(c.peer)
	case c.reason != 0:
		if d, found := w.disconnectOf(c); found && d.Cause == sim.EndChecksUnanswered { // no frame shows that cause
			return fmt.Sprintf("loses its connection to %s, because %v", w.peer(c.peer), d)
		}
		return fmt.Sprintf("loses its connection to %s (%v)", w.peer(c.peer), c.reason)
	}
	return fmt.Sprintf("closes its connection to %s while handling %s", w.peer(c.peer), w.describeInput(c.endStep))
}

// disconnectOf returns why a host lost a connection, if the links were recorded.
func (w *storyBuilder) disconnectOf(c *connection) (d linkload.Disconnect, found bool) {
	if w.x.links == nil {
		return d, false
	}
	return firstMatch(w.x.links.Disconnects(c.host, c.open.end, c.open.end+1), func(d linkload.Disconnect) bool { return d.Peer == c.peer })
}

// unansweredAt returns the latest packet that a host sent before some step and that the peer answered in the step that received it, if
// that answer had not arrived by then. Of several in one step, it returns the first.
func (t *trace) unansweredAt(host sim.HostID, before int32) (request, answer *exchangedPacket) {
	for _, p := range slices.Backward(t.exchanged) {
		if p.from != host || !p.reliable || p.sentIn >= before {
			continue
		}
		if request != nil && p.sentIn != request.sentIn {
			break
		}
		back, isAnswered := firstMatch(t.exchanged, func(back *exchangedPacket) bool { return back.sentIn == p.arrivedIn })
		if isAnswered && back.arrived <= t.timeOf(before) {
			break
		}
		if isAnswered {
			request, answer = p, back
		}
	}
	return request, answer
}

// addSilence adds the first packet to the host of a parting that was lost since it last heard from its peer, and describes that silence.
// It returns "" if the silence is short.
func (w *storyBuilder) addSilence(p *parting) string {
	heard := p.conn.open.begin
	for _, packet := range w.t.exchanged {
		if packet.to == p.conn.host && packet.arrived <= p.end {
			heard = max(heard, packet.arrived)
		}
	}
	if p.end-heard < longWait {
		return ""
	}
	text := "it has heard nothing from there for " + span(p.end-heard)
	loss, isLost := firstMatch(w.x.links.Losses(p.conn.host, heard, p.end), func(l linkload.Loss) bool {
		return l.From == p.conn.peer && l.To == p.conn.host && !l.Ack && !l.Check // those are no frames
	})
	if !isLost {
		return text
	}
	w.addCause(Line{At: loss.At, Host: loss.From, Text: fmt.Sprintf("sends a %s frame to %s, which is %v", loss.Kind, w.peer(loss.To), loss), step: -1})
	return fmt.Sprintf("%s, in which a %s frame was %v", text, loss.Kind, loss)
}

// transitBefore returns the transit time of the last packet from a host that arrived by some time, or 0.
func (t *trace) transitBefore(from sim.HostID, at time.Duration) time.Duration {
	for _, p := range slices.Backward(t.exchanged) {
		if p.from == from && p.arrived <= at {
			return p.arrived - p.sent
		}
	}
	return 0
}

// addExchange adds a request and its answer.
func (w *storyBuilder) addExchange(request, answer *exchangedPacket) {
	text := fmt.Sprintf("sends %s a %s frame while handling %s", w.peer(request.to), request.kind, w.describeInput(request.sentIn))
	w.addCause(Line{At: request.sent, Host: request.from, Text: text, step: request.sentIn, order: 2})
	fate := "never arrives"
	if answer.arrived != never {
		fate = "arrives at " + clock(answer.arrived)
	}
	text = fmt.Sprintf("receives it %s later, and answers with a %s frame, which %s", span(request.arrived-request.sent), answer.kind, fate)
	w.addCause(Line{At: request.arrived, Host: request.to, From: []sim.HostID{request.from}, Text: text, step: request.arrivedIn, order: 2})
}
