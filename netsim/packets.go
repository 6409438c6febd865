package netsim

import "time"

// Packets returns Config.Packets.
func (n *Network) Packets() bool { return n.packets }

// BareHeader returns the bytes that a link adds to a packet with Packet.Bare.
func (n *Network) BareHeader() int {
	if n.congestion == NoCongestion {
		return int(n.header)
	}
	return int(n.header) - segmentHeader
}

// BareTime returns how long a packet with Packet.Bare occupies a host's downlink.
func (n *Network) BareTime(h HostID, size int) time.Duration {
	return time.Duration(uint64(size+n.BareHeader()) * n.downlinks[h].ps / 1000)
}

// DownlinkIsFull reports whether a host's downlink would drop some bytes, headers included. Only under Config.Packets is its
// queue finite. An idle link takes any packet.
func (n *Network) DownlinkIsFull(now time.Duration, h HostID, bytes int) bool {
	d := &n.downlinks[h]
	return n.packets && n.queue != 0 && d.free > now && int64(d.free-now)*1000 > (n.queue-int64(bytes))*int64(d.ps)
}

// ArriveBare is Arrive for a packet with Packet.Bare. It returns false if the downlink's queue has no room for it.
func (n *Network) ArriveBare(now time.Duration, h HostID, size int) (passed time.Duration, fits bool) {
	d := &n.downlinks[h]
	if d.ps == 0 {
		return now, true
	}
	if n.DownlinkIsFull(now, h, size+n.BareHeader()) {
		return now, false
	}
	d.idleUntil(now)
	d.free += n.BareTime(h, size)
	return d.free, true
}
