package sim

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// LinkObserver sees what happens below the processes: each packet on each host's uplink and downlink, and why packets and
// connections are lost. It does not affect the run, and must not change the network.
type LinkObserver interface {
	// Start is called once, before the first event.
	Start(c *Config)
	// FaultActed is called after each call to a fault, which may have changed the network's rules.
	FaultActed(at time.Duration)
	Sent(m LinkMessage)
	Passed(p LinkPassage)
	Lost(l PacketLoss)
	Ended(e ConnEnd)
}

// ReassemblyObserver is a LinkObserver that also learns when a message whose parts travelled on their own is complete. Conn is
// then the receiver's.
type ReassemblyObserver interface {
	LinkObserver
	Reassembled(m LinkMessage)
}

// WorkObserver is a LinkObserver that also learns when a host's CPU and disk are occupied. It is told in advance, so a crash or
// a stalled disk may still change that.
type WorkObserver interface {
	LinkObserver
	Computed(h HostID, begin, end time.Duration)  // the CPU time of a step
	Committed(h HostID, begin, end time.Duration) // a transaction, without its wait for earlier ones
}

// LinkMessage is a Send effect.
type LinkMessage struct {
	At       time.Duration
	From, To HostID // To is 0 if the connection does not exist
	Serial   uint32 // counts the Send effects of From over all its boots, from 1
	Conn     step.Conn
	Channel  step.Channel
	Bytes    []byte
}

// LinkPassage is a packet on an uplink, or a whole message on a downlink.
type LinkPassage struct {
	From, To HostID
	Serial   uint32 // of its message; 0 for the packets that open and close connections, and for acknowledgements

	Downlink bool // it is on the downlink of To, and not on the uplink of From
	Ack      bool // it is the acknowledgements of a message, which occupy only an uplink, and only one with a rate
	Again    bool // it is a segment that is retransmitted under congestion control

	// Part is set for the parts of a packet under netsim.Config.Packets, on either link: a segment, an acknowledgement, or
	// (Check) a consent check or its answer. On a downlink they have no Bytes, and Again means that an earlier copy got there.
	Part, Check bool

	Size, Header int
	At, End      time.Duration // when it joined the link's queue, and when its last byte had passed
	Occupied     time.Duration // how long the link carried it. On a downlink, some of that may have been before At

	Conn    step.Conn // on a downlink: the receiver's connection, the channel and the message
	Channel step.Channel
	Bytes   []byte
}

// LossCause is why a packet or a message was lost.
type LossCause uint8

const (
	LostAtRandom       LossCause = iota + 1
	LostInCut                    // a partition or a one-way cut blocked it
	LostToCorruption             // a checksum discarded it
	LostInFullQueue              // the sender's uplink had no room
	LostAtRelay                  // its relay circuit had reached its limit of bytes
	LostHostDown                 // the receiver was down or frozen, or had restarted
	LostConnClosed               // the receiver no longer had the connection
	LostNoConn                   // the sender had no open connection
	LostToOverflow               // it did not fit into the send buffer
	LostInSendBuffer             // the connection ended, or the sender crashed, before all of it was sent
	LostInFullDownlink           // the receiver's downlink had no room
	LostAbandoned                // it was unreliable, and the sender took a part of it for lost before it had sent the rest
)

// PacketLoss is the loss of a message or of one of its packets.
type PacketLoss struct {
	At       time.Duration
	From, To HostID
	Serial   uint32 // as in LinkPassage
	Cause    LossCause
	Fault    int // the position in the plan, from 1, of the fault that caused it; 0 is none

	// As in LinkPassage. Whatever the cause, a Part's message may still arrive, or have arrived, by another copy.
	Part, Ack, Check bool
}

// EndCause is why a connection ended or a dial failed.
type EndCause uint8

const (
	EndClosed           EndCause = iota + 1 // the process closed it
	EndHostDown                             // the host had crashed, or had not booted
	EndNoSuchHost                           // the address is nobody's, or the dialer's own
	EndUnacknowledged                       // retransmissions made no progress until the timeout
	EndDialUnanswered                       // the handshake or the WebRTC set-up got no answer
	EndOfferUnanswered                      // no answer came through signaling
	EndBadDescription                       // the answer was invalid, or had another fingerprint than the peer
	EndHandshakeReset                       // the acceptor had stopped waiting for the confirmation
	EndOverflow                             // the send buffer was full, or a message too large
	EndConnLimit                            // the browser had reached its limit of peer connections
	EndCircuit                              // the relay ended the circuit at a limit, or crashed
	EndRebound                              // the NAT dropped its mappings
	EndFrozen                               // the tab was frozen for too long
	EndChecksUnanswered                     // ICE's consent checks got no answer in time
)

// ConnEnd is the cause of a ConnDown input.
type ConnEnd struct {
	At         time.Duration
	Host, Peer HostID
	Conn       step.Conn
	Reason     step.DownReason // all that the process learns
	Cause      EndCause
	Origin     HostID // where the cause arose: at Host, at Peer or at a relay
	Fault      int    // as in PacketLoss
}
