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
	for p := range sender.links[Up].passages.all() {
		if i, wanted := indexOf[p.serial]; wanted {
			m := &messages[i]
			m.InSendBuffer, m.OnUplink = p.at-m.Sent, p.end-p.at
			if p.again {
				m.Retransmissions++
			}
		}
	}
	for p := range r.host(to).links[Down].passages.all() {
		if i, wanted := indexOf[p.serial]; wanted && p.peer == from && !p.again {
			m := &messages[i]
			m.Arrived, m.OnDownlink = p.end, p.end-p.at
			m.InNetwork = p.at - m.Sent - m.InSendBuffer - m.OnUplink
		}
	}
	for _, l := range sender.lossesSince(begin) {
		if i, wanted := indexOf[l.serial]; wanted && messages[i].Loss == nil {
			if loss := r.loss(from, &l); !loss.Retried {
				messages[i].Loss = &loss
			}
		}
	}
	return messages
}
