//go:build cgo && !nogpu && (linux || darwin) && (amd64 || arm64)

package device

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"time"

	"github.com/cogentcore/webgpu/wgpu"
	"golang.org/x/sys/unix"

	"github.com/lifegraph-os/lgos-sim/internal/run/submission"
)

// errReadback means that a submission's result could not be read whole. The device's state is then unknown, so the worker
// exits, and its parent repeats the jobs in a new one.
var errReadback = errors.New("the result cannot be read")

// The trailer has a marker and then the timestamps. The marker is the submission's number, which follows the uploaded data,
// and which the last command copies. If the device dropped the submission, the buffers hold the result of an earlier one, and
// only the marker shows that.
const (
	markerSize  = 8
	trailerSize = markerSize + stampsSize
)

// step records a part of a submission.
type step func(*wgpu.CommandEncoder) error

// execution is one submission on its way through the card.
type execution struct {
	*card
	*submission.Commands
}

// execute carries out a submission whose data is in memory, and leaves there what it has read.
func (c *card) execute(s *submission.Commands, memory []byte) (phases Phases, err error) {
	stamped := s.Timed && c.hasTimestamps()
	began := time.Now()
	e := execution{c, s}
	batches, err := e.prepare(stamped)
	if err != nil {
		return phases, err
	}
	defer releaseAll(batches)
	if err := e.stage(memory); err != nil {
		return phases, fmt.Errorf("%w: %w", errReadback, err)
	}
	phases.Host = time.Since(began)

	var waits []time.Duration
	for i, commands := range batches {
		began = time.Now()
		c.submit(commands)
		if len(batches) == 1 { // otherwise it is a part of the wait
			phases.Host += time.Since(began)
		}
		if i < len(batches)-1 {
			c.await(func(idle bool) bool { return idle })
		} else if err := e.mapAll(); err != nil {
			return phases, fmt.Errorf("%w: %w", errReadback, err)
		}
		waits = append(waits, time.Since(began))
	}

	began = time.Now()
	stamps, err := e.readBack(memory)
	if err != nil {
		return phases, fmt.Errorf("%w: %w", errReadback, err)
	}
	phases.Host += time.Since(began)
	switch {
	case !s.Timed:
		return Phases{}, nil
	case stamped:
		waits, phases.Timestamps = c.clock.intervals(stamps, waits[0])
	}
	phases.Upload, phases.Compute, phases.Readback = waits[0], waits[1], waits[2]
	return phases, nil
}

// prepare does all that the library may refuse, before any staging buffer changes its state. It returns one command buffer, or
// one for each phase if those must be timed by waiting.
func (e execution) prepare(stamped bool) (batches []*wgpu.CommandBuffer, err error) {
	if err := e.update(e.Commands); err != nil {
		return nil, err
	}
	if err := cmp.Or(e.uploads.grow(e.device, e.UploadSize+markerSize), e.downloads.grow(e.device, e.ReadSize)); err != nil {
		return nil, err
	}
	plan := [][]step{{e.upload, e.dispatch, e.download, e.mark}}
	switch {
	case stamped:
		t := &e.clock
		plan = [][]step{{t.stamp(0), e.upload, t.stamp(1), e.dispatch, t.stamp(2), e.download, t.stamp(3), t.resolve(e.trailer), e.mark}}
	case e.Timed:
		plan = [][]step{{e.upload}, {e.dispatch}, {e.download, e.mark}}
	}
	for _, steps := range plan {
		commands, err := e.encode(steps...)
		if err != nil {
			releaseAll(batches)
			return nil, err
		}
		batches = append(batches, commands)
	}
	return batches, nil
}

func releaseAll(batches []*wgpu.CommandBuffer) {
	for _, commands := range batches {
		commands.Release()
	}
}

// encode records some steps in one command buffer.
func (c *card) encode(steps ...step) (*wgpu.CommandBuffer, error) {
	encoder, err := c.device.CreateCommandEncoder(nil)
	if err != nil {
		return nil, err
	}
	defer encoder.Release()
	for _, record := range steps {
		if err := record(encoder); err != nil {
			return nil, err
		}
	}
	return encoder.Finish(nil)
}

// stage copies the data and the marker to where the GPU can read them.
func (e execution) stage(memory []byte) error {
	e.serial++
	marker := binary.LittleEndian.AppendUint64(nil, e.serial)
	submission.MoveAll(append(e.uploads.moves(0, memory[:e.UploadSize]), e.uploads.moves(e.UploadSize, marker)...))
	return e.uploads.unmap(e.UploadSize + markerSize)
}

func (e execution) upload(encoder *wgpu.CommandEncoder) error {
	for _, w := range e.Writes {
		for p := range e.uploads.pieces(w.At, w.Size) {
			if err := encoder.CopyBufferToBuffer(p.chunk, p.offset, e.objects.buffers[w.Buffer], p.skipped, p.size); err != nil {
				return err
			}
		}
	}
	for _, r := range e.Clears {
		if err := encoder.ClearBuffer(e.objects.buffers[r.Buffer], uint64(r.Offset), uint64(r.Size)); err != nil {
			return err
		}
	}
	return nil
}

// dispatch records all dispatches in one compute pass. On Metal the library takes two command buffers for each pass, and
// blocks for ever at 2,048.
func (e execution) dispatch(encoder *wgpu.CommandEncoder) error {
	pass := e.beginPass(encoder)
	defer pass.Release()
	for _, d := range e.Dispatches {
		group := e.objects.groups[submission.ID(d[0])]
		pass.SetPipeline(group.pipeline)
		pass.SetBindGroup(0, group.BindGroup, nil)
		pass.DispatchWorkgroups(d[1], d[2], d[3])
	}
	return pass.End()
}

func (e execution) download(encoder *wgpu.CommandEncoder) error {
	for _, r := range e.Reads {
		for p := range e.downloads.pieces(r.At, r.Size) {
			if err := encoder.CopyBufferToBuffer(e.objects.buffers[r.Buffer], p.skipped, p.chunk, p.offset, p.size); err != nil {
				return err
			}
		}
	}
	return nil
}

func (e execution) mark(encoder *wgpu.CommandEncoder) error {
	return encoder.CopyBufferToBuffer(e.uploads.chunks[e.UploadSize/chunkSize], uint64(e.UploadSize%chunkSize), e.trailer, 0, markerSize)
}

// mapAll waits for the submission: it maps what was read, and the buffers of the next upload.
func (e execution) mapAll() error {
	ranges := []mapping{{e.trailer, wgpu.MapModeRead, trailerSize}}
	for p := range e.downloads.pieces(0, e.ReadSize) {
		ranges = append(ranges, mapping{p.chunk, wgpu.MapModeRead, p.size})
	}
	for p := range e.uploads.pieces(0, e.UploadSize+markerSize) {
		ranges = append(ranges, mapping{p.chunk, wgpu.MapModeWrite, chunkSize})
	}
	return e.mapAndWait(ranges...)
}

// mapping is the start of a buffer.
type mapping struct {
	buffer *wgpu.Buffer
	mode   wgpu.MapMode
	size   uint64
}

func (c *card) mapAndWait(ranges ...mapping) (failure error) {
	left := len(ranges)
	mapped := func(status wgpu.BufferMapAsyncStatus) {
		left--
		if status != wgpu.BufferMapAsyncStatusSuccess {
			failure = fmt.Errorf("mapping it ended with %s", status)
		}
	}
	for _, r := range ranges {
		if err := r.buffer.MapAsync(r.mode, 0, r.size, mapped); err != nil {
			return err
		}
	}
	c.await(func(bool) bool { return left == 0 })
	return failure
}

// readBack copies the results to memory, and returns the timestamps.
func (e execution) readBack(memory []byte) (stamps [stampCount]uint64, err error) {
	marker, stamps, err := e.readTrailer()
	if err != nil {
		return stamps, err
	}
	if marker != e.serial {
		return stamps, errors.New("the device did not finish the job")
	}
	submission.MoveAll(e.downloads.moves(0, memory[:e.ReadSize]))
	return stamps, e.downloads.unmap(e.ReadSize)
}

// readTrailer reads and unmaps the trailer.
func (c *card) readTrailer() (marker uint64, stamps [stampCount]uint64, err error) {
	trailer := c.trailer.GetMappedRange(0, trailerSize)
	marker = binary.LittleEndian.Uint64(trailer)
	for i := range stamps {
		stamps[i] = binary.LittleEndian.Uint64(trailer[markerSize+8*i:])
	}
	return marker, stamps, c.trailer.Unmap()
}

// spinTime is how long the worker polls hardware without a pause. The shortest pause takes longer than a small job. A software
// renderer needs that core itself.
const spinTime = 2 * time.Millisecond

// await polls the device until a condition holds. The parent's time limit bounds the loop.
//
// A blocking poll must not be used. In wgpu-core, Device::maintain waits on the fence for 5 s at most, ignores whether it timed
// out, and treats the job as finished: it maps the buffer and frees what the job still uses. A non-blocking poll reads the
// fence's real value.
func (c *card) await(done func(idle bool) bool) {
	for began := time.Now(); !done(c.poll(c.trailer, false)); {
		if waited := time.Since(began); c.info.Software || waited > spinTime {
			pause(min(waited/32, 2*time.Millisecond))
		}
	}
}

// pause sleeps for about d. time.Sleep rounds up to a millisecond in an idle process, which is longer than a small job.
func pause(d time.Duration) {
	timeout := unix.NsecToTimeval(int64(d))
	_, _ = unix.Select(0, nil, nil, nil, &timeout) // a signal only shortens the pause
}
