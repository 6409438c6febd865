// Package linkload records what the hosts' links carry in a run, and why packets and connections are lost. It reads only the
// bytes on the wire, so it works for every build of the node.
//
//	links := linkload.New()
//	set.Links = links // of scenarios.Settings; one recorder serves one run
//	outcome, err := plan.Run(set)
//
//	down := linkload.Link{Host: 6, Direction: linkload.Down}
//	u := links.Usage(down, 20*time.Second, 276*time.Second) // rates, u.Busy, u.PeakDelay, u.ByKind, u.ByPeer, u.Total.Repeats
//	fmt.Println(u)                                          // the same as a sentence
//	points := links.Curve(down, 0, end, 200)                // rate, throughput, queued bytes and delay over time
//
//	for _, m := range links.Messages(3, 6, begin, end) { // where each message from host 3 to host 6 waited
//		fmt.Println(m.Kind, m.InSendBuffer, m.OnUplink, m.OnDownlink, m.Retransmissions, m.Loss)
//	}
//	for _, l := range links.Losses(6, begin, end) { fmt.Println(l) }      // "dropped by fault 2 (partition)"
//	for _, d := range links.Disconnects(6, begin, end) { fmt.Println(d) } // "host 3 was down after fault 1 (crash)"
//
// It follows the simulator's model of a link: a lost packet occupies the sender's uplink but no downlink, so only an uplink
// carries retransmissions; and acknowledgements occupy only an uplink that has a rate. Under netsim.Config.Packets, both links
// carry acknowledgements, consent checks and needless retransmissions too.
package linkload

import (
	"fmt"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Direction is one half of a host's access link.
type Direction uint8

const (
	Up Direction = iota
	Down
)

func (d Direction) String() string { return [...]string{"uplink", "downlink"}[d] }

// Link is a host's uplink or downlink.
type Link struct {
	Host      sim.HostID
	Direction Direction
}

func (l Link) String() string { return fmt.Sprintf("host %d's %v", l.Host, l.Direction) }

// Recorder is a sim.ReassemblyObserver. It needs about 80 bytes for each message. Its queries change nothing, so after the run they may
// be concurrent. They return nothing for a host that does not exist. An interval includes its beginning but not its end.
type Recorder struct {
	net    *netsim.Network
	faults []sim.Window
	hosts  []hostRecord // by host; 0 is unused
	frames frameReader
	limits []netsim.RateLimit // those from which the uplinks' latest rates were computed
}

type hostRecord struct {
	links       [2]linkRecord // by Direction
	sends       []send        // by serial number minus 1
	losses      []lossRecord  // of its packets, in the order of time
	disconnects []Disconnect
	reassembled map[uint32]time.Duration // by serial number: when a message that travelled in parts was complete at its receiver
}

type linkRecord struct {
	rates    []Rate
	passages passageLog
}

// send is a message that a process has sent.
type send struct {
	at       time.Duration
	to       sim.HostID
	size     uint32
	repeated [2]fraction // by Direction: the share of its frame that is repeats
	kind     kindID
	reliable bool
	buffered bool    // it may wait in the send buffer
	passed   [2]bool // by Direction: all of it has been on that link, in one packet
}

// New returns a recorder for one run.
func New() *Recorder { return &Recorder{} }

// Start begins the recording.
func (r *Recorder) Start(c *sim.Config) {
	*r = Recorder{net: c.Net, faults: c.Plan.Faults, hosts: make([]hostRecord, len(c.Seats)+1), frames: newFrameReader(c.Classify == nil)}
	for h := 1; h < len(r.hosts); h++ {
		_, down := c.Net.Rates(sim.HostID(h))
		r.hosts[h].links[Down].rates = []Rate{{Bits: down, Slowest: down}}
	}
	r.recordUplinkRates(0, c.Net.RateLimits())
}

// host returns a host's record, or an empty one if there is no such host.
func (r *Recorder) host(h sim.HostID) *hostRecord {
	if int(h) >= len(r.hosts) {
		return &hostRecord{}
	}
	return &r.hosts[h]
}

// Sends returns how many messages a host has sent so far, which is the serial number of the latest. A checker sees a sim.OnSend
// just before it is counted here.
func (r *Recorder) Sends(h sim.HostID) uint32 { return uint32(len(r.host(h).sends)) }

// Sent records a message.
func (r *Recorder) Sent(m sim.LinkMessage) {
	h := &r.hosts[m.From]
	s := send{at: m.At, to: m.To, size: uint32(len(m.Bytes)), kind: r.frames.kindOf(m.Bytes), reliable: isReliable(m.Channel)}
	s.buffered = s.reliable || r.net.SharedWindow()
	h.sends = append(h.sends, s)
	if m.To != 0 && int(m.To) < len(r.hosts) {
		r.findRepeats(stream{m.From, m.To, m.Conn, Up}, m.Serial, m.Bytes)
	}
}

// Passed records a packet on a link.
func (r *Recorder) Passed(p sim.LinkPassage) {
	x := passage{at: p.At, end: p.End, occupied: p.Occupied, peer: p.To, serial: p.Serial, size: p.Size, header: p.Header, ack: p.Ack, again: p.Again, check: p.Check}
	link := Link{p.From, Up}
	if p.Downlink {
		link, x.peer = Link{p.To, Down}, p.From
	}
	if p.Serial > 0 && !p.Part {
		s := &r.hosts[p.From].sends[p.Serial-1]
		x.again = x.again || s.passed[link.Direction]
		s.passed[link.Direction] = s.passed[link.Direction] || p.Size == int(s.size)
		if p.Downlink && !x.again {
			r.findRepeats(stream{p.From, p.To, p.Conn, Down}, p.Serial, p.Bytes)
		}
	}
	r.hosts[link.Host].links[link.Direction].passages.add(x)
}

// Reassembled records that all parts of a message have arrived and, if it is reliable, all earlier reliable ones.
func (r *Recorder) Reassembled(m sim.LinkMessage) {
	h := &r.hosts[m.From]
	if h.reassembled == nil {
		h.reassembled = map[uint32]time.Duration{}
	}
	h.reassembled[m.Serial] = m.At
	r.findRepeats(stream{m.From, m.To, m.Conn, Down}, m.Serial, m.Bytes)
}

// sendOf returns the message of a passage on a link, or nil if the passage belongs to none.
func (r *Recorder) sendOf(l Link, p *passage) *send {
	switch {
	case p.serial == 0:
		return nil
	case l.Direction == Up:
		return &r.hosts[l.Host].sends[p.serial-1]
	}
	return &r.hosts[p.peer].sends[p.serial-1]
}

// faultName names a fault by its position in the plan, from 1.
func (r *Recorder) faultName(n int) string {
	if n < 1 || n > len(r.faults) {
		return ""
	}
	return fmt.Sprintf("fault %d (%s)", n, r.faults[n-1].Kind)
}
