//go:build !wasm

package gun

import "time"

// Limits of what a client sends. Sizes are in bytes.
const (
	maxFrame     = 2 << 20
	maxDepth     = 8 // a put in a batch needs 6
	maxBatch     = 4096
	maxName      = 1024 // of a soul, a key or an id
	maxText      = 4000 // with its state it fits in op.MaxValue
	maxPutFields = 256
	maxAhead     = 5 * time.Second // of a state, against the gateway's clock
)

// Limits of what clients occupy.
const (
	maxClients     = 64
	maxClientSouls = 8192
	maxSouls       = 32768    // that all clients together subscribe to
	maxBacklog     = 16 << 20 // bytes that a client has not read yet
	maxIdleBytes   = 32 << 20 // of souls that no client subscribes to any more
	maxParked      = 256      // puts of a client that wait for a message's text
	maxAwaited     = 1024     // puts that wait for the beacons
)

// Rates. A client that sends too much is read more slowly. Writes are counted for the whole gateway, and refused.
const (
	messagesPerSecond, messageBurst = 500, maxBatch
	bytesPerSecond, byteBurst       = 1 << 20, 2 * maxFrame
	fieldsPerSecond, fieldBurst     = 100, 1024
)

// Timeouts. GUN's client gives up on an acknowledgement after 9 seconds.
const (
	pollEvery   = 25 * time.Millisecond
	storagePoll = 250 * time.Millisecond
	parkFor     = 2 * time.Second
	durableWait = 8 * time.Second
	pingEvery   = 30 * time.Second
	sendTimeout = 30 * time.Second
)
