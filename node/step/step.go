// Package step defines the interface between a process and its environment: inputs go in, and an ordered list of
// effects comes out. It imports nothing from this module, knows neither LGOS nor the simulator, and has no behaviour
// beyond pooling effects.
//
// There are three environments: the simulator, the browser's driver and the native one. internal/live/conformance holds
// them all to the contracts that are stated here.
package step

import "time"

// Now is the time as a process sees it. Mono is performance.now: it starts at 0 at boot and never goes back. Wall is
// Date.now as an offset from the Unix epoch: it may be wrong, and may jump in either direction.
type Now struct{ Mono, Wall time.Duration }

// Addr is a peer's address. It is opaque to a process, which may only compare it for equality. Zero means no peer.
type Addr uint32

// Conn identifies one end of a connection within one boot of a process. The numbers are small and dense, and are not
// reused within a boot. Zero means no connection.
type Conn uint32

// TimerID identifies a timer and is chosen by the process. Setting a pending timer replaces it.
type TimerID uint64

// Channel is the delivery mode of a message, as in WebRTC data channels.
type Channel uint8

const (
	Reliable   Channel = iota // in order and intact: loss causes delay, and eventually ConnDown
	Unreliable                // may be lost, duplicated, reordered or corrupted
)

func (c Channel) String() string {
	if c == Reliable {
		return "reliable"
	}
	return "unreliable"
}

// Per-connection flow control, in bytes. A process may send SendCredit bytes on a connection, and receives one Drained
// for every SendCredit bytes that have left the host. Queueing more than SendLimit bytes fails the connection (ConnDown
// with Overflow), and so does a message above the transport's limit. A browser would throw, so its driver does this.
const (
	SendCredit = 64 << 10
	SendLimit  = 1 << 20
)

// Record is one entry of the disk's key-value store.
type Record struct {
	Key   string
	Value []byte
}
