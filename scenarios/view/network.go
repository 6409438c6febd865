package view

import (
	"slices"
	"time"
)

// network records which hosts are up and connected, as the hosts themselves see it.
type network struct {
	boots            []uint32 // how often each host has booted
	up               []bool
	ends             [][]endpoint // of each host
	byzantineActions []uint32
	size             int // total number of endpoints
	last             int // the entry of the latest snapshot
}

// endpoint is one side of a connection.
type endpoint struct{ conn, peer uint32 }

// snapshot is the network state before an entry.
type snapshot struct {
	entry int
	net   *network
}

// snapshotEvery is the minimum number of entries between snapshots. In a large network they are further apart, so that
// all snapshots take little more memory than the entries.
const snapshotEvery = 1 << 15

func newNetwork(hosts int) *network {
	return &network{boots: make([]uint32, hosts+1), up: make([]bool, hosts+1), ends: make([][]endpoint, hosts+1), byzantineActions: make([]uint32, hosts+1)}
}

// snapshotDue reports whether to take a snapshot before this entry, and if so notes that one is taken.
func (n *network) snapshotDue(entry int) bool {
	if entry > 0 && entry-n.last < max(snapshotEvery, n.size+len(n.boots)) {
		return false
	}
	n.last = entry
	return true
}

// clone copies the state. The endpoints of all hosts share one array.
func (n *network) clone() *network {
	c := &network{boots: slices.Clone(n.boots), up: slices.Clone(n.up), ends: make([][]endpoint, len(n.ends)), byzantineActions: slices.Clone(n.byzantineActions), size: n.size}
	flat := make([]endpoint, 0, n.size)
	for h, list := range n.ends {
		from := len(flat)
		flat = append(flat, list...)
		c.ends[h] = flat[from:len(flat):len(flat)]
	}
	return c
}

// peer returns the host at the other side of a connection, or 0 if it is not open.
func (n *network) peer(host, conn uint32) uint32 {
	for _, e := range n.ends[host] {
		if e.conn == conn {
			return e.peer
		}
	}
	return 0
}

func (n *network) apply(e *entry) {
	h := e.host
	switch e.kind {
	case kindBoot:
		n.boots[h], n.up[h] = e.ref, true
	case kindConnUp:
		n.ends[h] = append(n.ends[h], endpoint{e.ref, e.peer})
		n.size++
	case kindConnDown, kindClose:
		if i := slices.IndexFunc(n.ends[h], func(x endpoint) bool { return x.conn == e.ref }); i >= 0 {
			n.ends[h] = slices.Delete(n.ends[h], i, i+1)
			n.size--
		}
	case kindCrash, kindPanic:
		n.up[h] = false
		n.size -= len(n.ends[h])
		n.ends[h] = nil
	case kindByzantine:
		n.byzantineActions[h]++
	}
}

// at returns the network state after all events up to a time.
func (x *index) at(at time.Duration) *network {
	end := x.upTo(at)
	i, found := slices.BinarySearchFunc(x.snapshots, end, func(s snapshot, e int) int { return s.entry - e })
	if !found {
		i--
	}
	if i < 0 {
		return newNetwork(len(x.now.boots) - 1)
	}
	n := x.snapshots[i].net.clone()
	for k := x.snapshots[i].entry; k < end; k++ {
		n.apply(x.entry(k))
	}
	return n
}

// link is a connection between hosts a < b. ends says which has it open: 1 for a, 2 for b, 3 for both.
type link struct{ a, b, ends uint32 }

// links returns one link per connected pair of hosts.
func (n *network) links() []link {
	var list []link
	for h, ends := range n.ends {
		for _, e := range ends {
			l := link{uint32(h), e.peer, 1}
			if l.a > l.b {
				l = link{l.b, l.a, 2}
			}
			list = append(list, l)
		}
	}
	slices.SortFunc(list, func(p, q link) int {
		if p.a != q.a {
			return int(p.a) - int(q.a)
		}
		return int(p.b) - int(q.b)
	})
	out := list[:0]
	for _, l := range list {
		if k := len(out) - 1; k >= 0 && out[k].a == l.a && out[k].b == l.b {
			out[k].ends |= l.ends
			continue
		}
		out = append(out, l)
	}
	return out
}
