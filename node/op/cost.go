package op

import "time"

// Virtual CPU time of an operation's handling, charged by every node for its own first sight, whatever the store had.
// Figures: RESEARCH §1 (Ed25519 verify 52-63 µs, sign 30 µs, SHA-256 of 256 B 0.26 µs; BenchmarkPack), rounded up.
const (
	CostVerify  = 60 * time.Microsecond
	CostSign    = 30 * time.Microsecond
	CostHashKB  = time.Microsecond     // decode, hash and compare
	CostAdmit   = 2 * time.Microsecond // links, clocks, indexes
	CostLookup  = 200 * time.Nanosecond
	CostRecover = 3 * time.Microsecond // reading one record, the verification apart
	CostPack    = 2 * time.Microsecond // putting one operation into a pack, or taking it out

	CostEnvelope = 100 * time.Microsecond // making or opening one: two scalar multiplications (BenchmarkRotation)
)

// OpenCost is what it costs to open bytes of this length that were never seen before.
func OpenCost(n int, first bool) time.Duration {
	d := CostVerify + HashCost(n)
	if first {
		d += CostVerify // the identity's certificate
	}
	return d
}

// HashCost is what it costs to decode and hash so many bytes.
func HashCost(n int) time.Duration { return CostHashKB * time.Duration(1+n/1024) }
