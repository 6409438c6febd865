package linkload

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// Message is the way of one Send effect. Each fragment of a frame is a message.
//
// For a message that has arrived, the four durations add up to Arrived-Sent.
type Message struct {
	From, To sim.HostID
	Serial   uint32 // counts the sender's messages, from 1
	Kind     string
	Size     int
	Sent     time.Duration
	Arrived  time.Duration // when it had passed the receiver's downlink; 0 if it never reached that

	InSendBuffer time.Duration // until its last packet joined the uplink: the handshake, the congestion window and retransmissions
	OnUplink     time.Duration // that packet's time in the uplink's queue
	InNetwork    time.Duration // latency, its own time on an idle downlink, and the wait for earlier messages of its connection
	OnDownlink   time.Duration // behind other traffic

	Retransmissions int
	Loss            *Loss // why it was never delivered; nil if it was, or if the run ended first
}

// Messages returns the messages that one host sent to another in an interval, in their order.
func (r *Recorder) Messages(from, to sim.HostID, begin, end time.Duration) (messages []Message) {
	sender := r.host(from)
	indexOf := map[uint32]int{}
	for i, s := range sender.sends {
		if s.to == to && (period{begin, end}).has(s.at) {
			serial := uint32(i + 1)
			indexOf[serial] = len(messages)
			messages = append(messages, Message{From: from, To: to, Serial: serial, Kind: r.frames.kinds[s.kind], Size: int(s.size), Sent: s.at})
		}
	}
	if len(messages) == 0 {
		return nil
	}
	inParts := func(serial uint32) bool { return r.net.Packets() && sender.sends[serial-1].buffered }
	reached := make([]time.Duration, len(messages)) // when the last packet that each needed reached the downlink
	for p := range r.host(to).links[Down].passages.all() {
		i, wanted := indexOf[p.serial]
		if !wanted || p.peer != from || p.again && !inParts(p.serial) {
			continue
		}
		arrived := p.end
		if inParts(p.serial) {
			arrived = sender.reassembled[p.serial]
		}
		if p.end <= arrived {
			messages[i].Arrived, messages[i].OnDownlink, reached[i] = arrived, p.end-p.at, p.at
		}
	}
	for p := range sender.links[Up].passages.all() {
		i, wanted := indexOf[p.serial]
		if !wanted {
			continue
		}
		m := &messages[i]
		if p.again {
			m.Retransmissions++
		}
		if cameTooLate := inParts(p.serial) && m.Arrived != 0 && p.end+r.net.MinLatency() > reached[i]; !cameTooLate {
			m.InSendBuffer, m.OnUplink = p.at-m.Sent, p.end-p.at
		}
	}
	for i := range messages {
		if m := &messages[i]; m.Arrived != 0 {
			m.InNetwork = m.Arrived - m.Sent - m.InSendBuffer - m.OnUplink - m.OnDownlink
		}
	}
	for _, l := range sender.lossesSince(begin) {
		if i, wanted := indexOf[l.serial]; wanted && messages[i].Loss == nil && !sender.isMoot(&l) {
			if loss := r.loss(from, &l); !loss.Retried {
				messages[i].Loss = &loss
			}
		}
	}
	return messages
}
