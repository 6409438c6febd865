//go:build cgo && !nogpu && (linux || darwin) && (amd64 || arm64)

package device

import (
	"bytes"
	"errors"
	"fmt"
	"time"

	"github.com/cogentcore/webgpu/wgpu"
	"golang.org/x/sys/unix"
)

// errReadback means that a job's result could not be read whole. The device's state is then unknown, so the worker
// exits, and its parent repeats the job in a new one.
var errReadback = errors.New("the result cannot be read")

// endMarker is what a job's last command copies behind the output. The result buffer starts as zeros, so a job that
// the device dropped or has not finished lacks it.
const endMarker = "done"

// driver holds the calls that run a job on the GPU. Tests replace them to inject faults.
type driver struct {
	beginPass func(*wgpu.CommandEncoder) *wgpu.ComputePassEncoder
	submit    func(*wgpu.CommandBuffer)
	poll      func(result *wgpu.Buffer, wait bool)
}

// readBack waits for the submitted job and returns the first size bytes of result, which endMarker must follow.
func (a *adapter) readBack(result *wgpu.Buffer, size int) ([]byte, error) {
	whole := size + len(endMarker)
	var status wgpu.BufferMapAsyncStatus
	called := false
	if err := result.MapAsync(wgpu.MapModeRead, 0, uint64(whole), func(s wgpu.BufferMapAsyncStatus) { status, called = s, true }); err != nil {
		return nil, fmt.Errorf("%w: %w", errReadback, err)
	}
	// A blocking poll must not be used. In wgpu-core, Device::maintain waits on the fence for 5 s at most, ignores
	// whether it timed out, and treats the job as finished: it maps the buffer and frees what the job still uses. A
	// non-blocking poll reads the fence's real value. The parent's jobTimeout bounds this loop.
	for began := time.Now(); ; {
		if a.poll(result, false); called {
			break
		}
		pause(min(time.Since(began)/16, 2*time.Millisecond))
	}
	if status != wgpu.BufferMapAsyncStatusSuccess {
		return nil, fmt.Errorf("%w: mapping it ended with %s", errReadback, status)
	}
	out := bytes.Clone(result.GetMappedRange(0, uint(whole)))
	if err := result.Unmap(); err != nil {
		return nil, fmt.Errorf("%w: %w", errReadback, err)
	}
	if len(out) != whole || string(out[size:]) != endMarker {
		return nil, fmt.Errorf("%w: the device did not finish the job", errReadback)
	}
	return out[:size], nil
}

// pause sleeps for about d. time.Sleep rounds up to a millisecond in an idle process, which is longer than a small job.
func pause(d time.Duration) {
	timeout := unix.NsecToTimeval(int64(d))
	_, _ = unix.Select(0, nil, nil, nil, &timeout) // a signal only shortens the pause
}
