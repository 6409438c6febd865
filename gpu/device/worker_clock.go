//go:build cgo && !nogpu && (linux || darwin) && (amd64 || arm64)

package device

import (
	"errors"
	"math"
	"time"

	"github.com/cogentcore/webgpu/wgpu"
)

// A timed submission has a timestamp before, between and after its three phases.
const (
	stampCount = 4
	stampsSize = 8 * stampCount
)

// clock turns the card's timestamps into time. The binding does not report their period, so it is measured against the host's clock.
type clock struct {
	offered  bool    // the device has timestamps, and they have not proved wrong
	period   float64 // nanoseconds for each tick; 0 before the first timed submission
	queries  *wgpu.QuerySet
	resolved *wgpu.Buffer
}

// hasTimestamps reports whether a submission can be timed by the card's clock.
func (c *card) hasTimestamps() bool {
	if c.clock.offered && c.clock.period == 0 {
		c.clock.offered = c.calibrate() == nil
	}
	return c.clock.offered
}

// reading is a timestamp, and when the host saw it taken.
type reading struct {
	ticks uint64
	at    time.Time
	error time.Duration // at most, in either direction
}

// calibrate measures the period to within 0.5 %, over as long a time as that takes.
func (c *card) calibrate() (err error) {
	t := &c.clock
	if t.queries, err = c.device.CreateQuerySet(&wgpu.QuerySetDescriptor{Type: wgpu.QueryTypeTimestamp, Count: stampCount}); err != nil {
		return err
	}
	if t.resolved, err = c.device.CreateBuffer(&wgpu.BufferDescriptor{Size: stampsSize, Usage: wgpu.BufferUsageQueryResolve | wgpu.BufferUsageCopySrc}); err != nil {
		return err
	}
	first, err := c.readClock()
	for wait := 10 * time.Millisecond; err == nil && wait < 2*time.Second; wait *= 2 {
		time.Sleep(wait)
		var last reading
		if last, err = c.readClock(); err != nil || last.ticks <= first.ticks {
			break
		}
		if elapsed := last.at.Sub(first.at); elapsed > 200*(first.error+last.error) {
			t.period = float64(elapsed) / float64(last.ticks-first.ticks)
			return nil
		}
	}
	return errors.Join(err, errors.New("the timestamps cannot be calibrated"))
}

// readClock returns the most precise of a few readings.
func (c *card) readClock() (reading, error) {
	best, t := reading{error: math.MaxInt64}, &c.clock
	for range 8 {
		commands, err := c.encode(t.stamp(0), t.stamp(1), t.stamp(2), t.stamp(3), t.resolve(c.trailer))
		if err != nil {
			return best, err
		}
		began := time.Now()
		c.submit(commands)
		commands.Release()
		if err := c.mapAndWait(mapping{c.trailer, wgpu.MapModeRead, trailerSize}); err != nil {
			return best, err
		}
		half := time.Since(began) / 2
		_, stamps, err := c.readTrailer()
		if err != nil {
			return best, err
		}
		if half < best.error {
			best = reading{stamps[0], began.Add(half), half}
		}
	}
	return best, nil
}

func (t *clock) stamp(i uint32) step {
	return func(encoder *wgpu.CommandEncoder) error { return encoder.WriteTimestamp(t.queries, i) }
}

// resolve copies the timestamps to the trailer.
func (t *clock) resolve(trailer *wgpu.Buffer) step {
	return func(encoder *wgpu.CommandEncoder) error {
		if err := encoder.ResolveQuerySet(t.queries, 0, stampCount, t.resolved, 0); err != nil {
			return err
		}
		return encoder.CopyBufferToBuffer(t.resolved, 0, trailer, markerSize, stampsSize)
	}
}

// intervals returns the times between the timestamps of a submission for which the host has waited. A counter may be reset
// when the GPU sleeps, or change its rate. If the timestamps cannot be true, the whole wait counts as the compute phase, and
// later submissions are timed by waiting.
func (t *clock) intervals(stamps [stampCount]uint64, waited time.Duration) (times []time.Duration, ok bool) {
	var total float64
	for i := range stampCount - 1 {
		took := float64(stamps[i+1]-stamps[i]) * t.period // huge if the counter went back
		times = append(times, time.Duration(took))
		total += took
	}
	if total == 0 || total > 1.02*float64(waited) {
		t.offered = false
		return []time.Duration{0, waited, 0}, false
	}
	return times, true
}
