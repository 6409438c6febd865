// Package netsim models what happens to a packet: latency, jitter, loss, duplication, reordering, corruption, bandwidth
// limits, partitions, NATs and relays. It has no clock or event queue, and knows hosts only by number.
package netsim

import "time"

// HostID identifies a host. Hosts are numbered consecutively from 1; 0 is the simulator itself.
type HostID uint32

// Reason is why a packet was lost.
type Reason uint8

const (
	Kept      Reason = iota // not lost
	Loss                    // random loss
	Cut                     // blocked by a partition or a one-way cut
	Corrupted               // corrupted, and discarded by the layer below a reliable channel
	QueueFull               // a link's queue was full
	Down                    // the receiver was down or the connection closed; set by the simulator, never by netsim
	Reasons   = int(iota)
)

func (r Reason) String() string {
	return [...]string{"kept", "loss", "cut", "corrupted", "queue full", "receiver down"}[min(int(r), Reasons-1)]
}

// Packet is a datagram about to leave a host. N is its sequence number on the directed link, from 0. All random
// decisions about it derive from (seed, From, To, N), so adding or removing a packet affects no other link.
type Packet struct {
	From, To HostID
	N        uint32
	Size     int  // bytes, excluding headers
	Reliable bool // if set, corruption becomes loss, there are no duplicates, and the caller must undo reordering
	Bare     bool // Size includes all headers above UDP, so a link adds only Config.Header

	forwarded bool // From is a relay, whose uplink is bypassed
}

// Arrival is the outcome for one copy of a packet: when it reaches the receiver's downlink, or why it is lost.
type Arrival struct {
	At    time.Duration // for a lost packet, when it left the sender
	Cause int32         // cause of the rule that dropped, delayed, duplicated or corrupted it; 0 for the base network
	Bit   int32         // bit to flip, counted from the lowest bit of the first byte; -1 if not corrupted
	Size  int32         // bytes, excluding headers
	Lost  Reason
	Extra uint8  // 0 for the original, 1 and up for duplicates
	Bent  Effect // what a rule did to this copy, for the ledger

	HeldBy int32 // if Bent includes Held, the cause of the rule that held it
}

// Effect is a bit set of what rules did to an arrival.
type Effect uint8

const (
	Delayed Effect = 1 << iota
	Doubled
	Altered
	Reordered
	Held // credited to Arrival.HeldBy, in addition to any other effect
)
