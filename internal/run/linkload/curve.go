package linkload

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// Point describes a link from its time to that of the next point.
type Point struct {
	At         time.Duration
	Rate       float64       // in bit/s, at At; 0 is unlimited
	Throughput float64       // the mean in bit/s, with headers and acknowledgements
	Queued     int           // the peak of the bytes in the link's queue
	Delay      time.Duration // the peak of the time that the queue needs to drain
	Unsent     int           // on an uplink, the bytes that wait at At in the connections' send buffers, as for a congestion window
}

// bins are points at equal distances.
type bins struct {
	points []Point
	width  time.Duration
}

// index returns the bin of a time, which may lie outside the points.
func (b bins) index(at time.Duration) int {
	if at < b.points[0].At {
		return -1
	}
	return int(min((at-b.points[0].At)/b.width, time.Duration(len(b.points))))
}

// Curve divides an interval into at most n equal parts, and describes a link in each.
func (r *Recorder) Curve(l Link, begin, end time.Duration, n int) []Point {
	rates := r.Rates(l, begin, end)
	if end <= begin || n < 1 || len(rates) == 0 {
		return nil
	}
	b := bins{width: (end-begin-1)/time.Duration(n) + 1}
	for at := begin; at < end; at += b.width {
		for len(rates) > 1 && rates[1].At <= at {
			rates = rates[1:]
		}
		b.points = append(b.points, Point{At: at, Rate: rates[0].Bits})
	}
	for p, part := range r.carried(l) {
		for i := max(0, b.index(part.begin)); i <= min(b.index(part.end), len(b.points)-1); i++ {
			point := &b.points[i]
			point.Throughput += 8 * float64(p.bytes()) * p.shareIn(part, period{point.At, point.At + b.width}) / b.width.Seconds()
		}
	}
	r.addQueue(l, b)
	if l.Direction == Up {
		r.addUnsent(l.Host, b)
	}
	return b.points
}

// queue holds the passages that have not ended, in their order.
type queue struct {
	waiting []passage
	bytes   int
}

// raisePeaks raises a point's peaks to the state of the queue at a time. The times must ascend.
func (q *queue) raisePeaks(point *Point, at time.Duration) {
	q.drain(at)
	if len(q.waiting) == 0 {
		return
	}
	first, last := &q.waiting[0], &q.waiting[len(q.waiting)-1]
	point.Queued = max(point.Queued, q.bytes-first.bytes()+first.remaining(at))
	point.Delay = max(point.Delay, max(first.end, last.end)-at)
}

func (q *queue) drain(at time.Duration) {
	for len(q.waiting) > 0 && q.waiting[0].end <= at {
		q.bytes -= q.waiting[0].bytes()
		q.waiting = q.waiting[1:]
	}
}

// addQueue sets Queued and Delay. A queue has its peak at the beginning of a bin or just after a packet has joined it.
func (r *Recorder) addQueue(l Link, b bins) {
	var q queue
	begun := 0 // bins whose beginning has been looked at
	beginBins := func(upTo int) {
		for ; begun <= min(upTo, len(b.points)-1); begun++ {
			q.raisePeaks(&b.points[begun], b.points[begun].At)
		}
	}
	for p := range r.host(l.Host).links[l.Direction].passages.all() {
		i := b.index(p.at)
		if i == len(b.points) {
			break
		}
		beginBins(i)
		q.drain(p.at)
		q.waiting = append(q.waiting, *p)
		q.bytes += p.bytes()
		if i >= 0 {
			q.raisePeaks(&b.points[i], p.at)
		}
	}
	beginBins(len(b.points))
}

// addUnsent sets Unsent. The bytes of a buffered message wait from its send until they first join the uplink or are discarded.
func (r *Recorder) addUnsent(host sim.HostID, b bins) {
	h := r.host(host)
	changes := make([]int, len(b.points)+2) // at i, what has changed up to the time of point i
	unsent := make([]int, len(h.sends))
	change := func(serial uint32, at time.Duration, bytes int) {
		if serial == 0 || !h.sends[serial-1].buffered {
			return
		}
		bytes = max(bytes, -unsent[serial-1])
		unsent[serial-1] += bytes
		changes[b.index(at-1)+1] += bytes
	}
	for i, s := range h.sends {
		change(uint32(i+1), s.at, int(s.size))
	}
	for p := range h.links[Up].passages.all() {
		if !p.again {
			change(p.serial, p.at, -p.size)
		}
	}
	for _, l := range h.losses { // also for the first attempts that found the uplink's queue full
		if l.serial > 0 {
			change(l.serial, l.at, -l.discarded(&h.sends[l.serial-1]))
		}
	}
	sum := 0
	for i := range b.points {
		sum += changes[i]
		b.points[i].Unsent = sum
	}
}
