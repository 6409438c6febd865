package netsim

import (
	"slices"
	"time"
)

// Under congestion control a message reaches a downlink as segments, but the simulator has one event for it, at its last
// segment. So a downlink remembers when it was idle, and fits the earlier segments into those times afterwards.

const (
	maxIdlePeriods = 256     // that a downlink remembers. Forgetting one can only delay a message
	maxSavedBytes  = 1 << 20 // limits downlink.saved; no message is longer
)

// downlink is the receiving direction of a host's access link.
type downlink struct {
	link
	idle  []period      // before free, in which it has carried nothing; ascending
	saved time.Duration // with Config.BurstyDownlinks: the sum of all idle time that is not used yet
}

type period struct{ begin, end time.Duration }

// DownlinkTime returns how long one packet occupies a host's downlink.
func (n *Network) DownlinkTime(h HostID, size int) time.Duration {
	return time.Duration(uint64(int64(size)+n.header) * n.downlinks[h].ps / 1000)
}

// SegmentsTime returns how long the segments of a message occupy a host's downlink.
func (n *Network) SegmentsTime(h HostID, size int) time.Duration {
	full := segmentsOf(size) - 1
	return time.Duration(full)*n.DownlinkTime(h, SegmentBytes) + n.DownlinkTime(h, size-full*SegmentBytes)
}

func segmentsOf(size int) int { return max(1, (size+SegmentBytes-1)/SegmentBytes) }

// ArriveSince is Arrive for a message that travelled as segments. The first reached the downlink at began. now is when the last has
// passed a downlink that carries nothing else, so the result is later only if other traffic competes. The acknowledgements
// occupy the receiver's uplink.
func (n *Network) ArriveSince(began, now time.Duration, h HostID, size int) time.Duration {
	if u := &n.uplinks[h]; u.ps != 0 {
		if u.free <= now {
			u.rate = u.ps
		}
		n.serialise(u, now, int64(n.AckBytes(size)), u.rate)
	}
	return n.ArriveUnacknowledged(began, now, h, size)
}

// ArriveUnacknowledged is ArriveSince for a message whose connection the receiver no longer has. It takes only the downlink.
func (n *Network) ArriveUnacknowledged(began, now time.Duration, h HostID, size int) time.Duration {
	if n.burstyDownlinks {
		return n.arriveFromSavedTime(now, h, size)
	}
	d, needed := &n.downlinks[h], n.SegmentsTime(h, size)
	if needed == 0 {
		return now
	}
	d.idleUntil(now)
	d.free += needed - d.takeIdleTime(min(began, now-needed), needed)
	return d.free
}

// idleUntil records that nothing more has arrived before now.
func (d *downlink) idleUntil(now time.Duration) {
	if now <= d.free {
		return
	}
	if len(d.idle) == maxIdlePeriods {
		d.idle = slices.Delete(d.idle, 0, maxIdlePeriods/2)
	}
	d.idle = append(d.idle, period{d.free, now})
	d.free = now
}

// takeIdleTime uses up to the wanted amount of the idle time after from, the latest first. It returns how much there was.
func (d *downlink) takeIdleTime(from, wanted time.Duration) (taken time.Duration) {
	for len(d.idle) > 0 {
		last := &d.idle[len(d.idle)-1]
		part := min(last.end-max(last.begin, from), wanted-taken)
		if part <= 0 {
			break
		}
		taken += part
		last.end -= part
		if last.end == last.begin {
			d.idle = d.idle[:len(d.idle)-1]
		}
	}
	return taken
}

// arriveFromSavedTime is the model of Config.BurstyDownlinks.
func (n *Network) arriveFromSavedTime(now time.Duration, h HostID, size int) time.Duration {
	d, full := &n.downlinks[h], segmentsOf(size)-1
	if now > d.free {
		d.saved = min(d.saved+now-d.free, time.Duration(maxSavedBytes*d.ps/1000))
		d.free = now
	}
	earlier := time.Duration(full) * n.DownlinkTime(h, SegmentBytes)
	fitted := min(earlier, d.saved)
	d.saved -= fitted
	done := d.free + earlier - fitted
	d.free = done + n.DownlinkTime(h, size-full*SegmentBytes)
	return done
}
