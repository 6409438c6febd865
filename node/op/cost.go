package op

import "time"

// Virtual CPU costs of handling an operation. Every node pays them when it first sees the operation, even if the shared
// store has cached it. They are rounded up from measurements: Ed25519 verify 52-63 µs, sign 30 µs, SHA-256 of 256 B
// 0.26 µs, and BenchmarkPack.
const (
	CostVerify  = 60 * time.Microsecond
	CostSign    = 30 * time.Microsecond
	CostHashKB  = time.Microsecond     // decode, hash and compare
	CostAdmit   = 2 * time.Microsecond // links, clocks, indexes
	CostLookup  = 200 * time.Nanosecond
	CostRecover = 3 * time.Microsecond // reading one record, excluding verification
	CostPack    = 2 * time.Microsecond // packing or unpacking one operation

	CostEnvelope = 100 * time.Microsecond // sealing or opening an envelope: two scalar multiplications (BenchmarkRotation)
)

// OpenCost returns the cost of decoding and verifying a new operation of n bytes; first marks the first of a chain.
func OpenCost(n int, first bool) time.Duration {
	d := CostVerify + HashCost(n)
	if first {
		d += CostVerify // the identity's certificate
	}
	return d
}

// HashCost returns the cost of decoding and hashing n bytes.
func HashCost(n int) time.Duration { return CostHashKB * time.Duration(1+n/1024) }
