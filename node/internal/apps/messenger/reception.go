package messenger

// reception measures one incoming stream as RTP does (RFC 3550, 6.4.1), and rejects duplicates.
type reception struct {
	lowest, highest uint32 // sequence numbers
	window          uint64 // bit i is set if frame highest-i has arrived
	received        int64

	transit uint32 // of the latest frame: its arrival less its timestamp, in microseconds on unrelated clocks
	jitter  int64  // in 1/16 microseconds
}

// windowFrames is how far a frame may lag behind the newest. An older one counts as lost: it is over a second late.
const windowFrames = 64

// add records a frame, and reports whether it is new. Times are microseconds that wrap around.
func (r *reception) add(seq, sent, arrived uint32) bool {
	switch {
	case r.received == 0:
		r.lowest, r.highest, r.transit = seq, seq, arrived-sent
	case seq > r.highest:
		r.window, r.highest = r.window<<(seq-r.highest), seq
	case r.highest-seq >= windowFrames || r.window>>(r.highest-seq)&1 == 1:
		return false
	}
	r.window |= 1 << (r.highest - seq)
	r.lowest = min(r.lowest, seq)
	r.received++
	change := int64(int32(arrived - sent - r.transit))
	r.transit = arrived - sent
	r.jitter += max(change, -change) - (r.jitter+8)/16
	return true
}

// lost returns how many frames are missing between the first and the last that arrived.
func (r *reception) lost() int64 { return int64(r.highest-r.lowest) + 1 - r.received }

// jitterMicros returns the smoothed difference between the transit times of consecutive arrivals.
func (r *reception) jitterMicros() int64 { return r.jitter / 16 }
