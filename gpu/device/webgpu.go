package device

import (
	"errors"
	"fmt"
	"os"
	"sync"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/submission"
)

// OpenWebGPU starts a worker process, opens an adapter and runs the self-test. The device is a *GPU.
func OpenWebGPU(opts Options) (Device, error) {
	w := &webgpu{opts: opts}
	if err := w.start(); err != nil {
		return nil, err
	}
	if opts.Memory == nil {
		opts.Memory = cacheFolder{}
	}
	g, err := NewGPU(NewAdapter(w), opts)
	if err != nil {
		return nil, err
	}
	return g, nil
}

// Adapters lists the WebGPU adapters without testing them, the fastest kind first. There is at least one unless it fails.
func Adapters(opts Options) ([]Info, error) {
	c, answer, err := startWorker(opts, hello{ListOnly: true})
	if err != nil {
		return nil, err
	}
	c.stop()
	return answer.Adapters, nil
}

// webgpu is an Executor in a worker process, because the library aborts on some errors and drivers can crash. If the worker
// dies, the next submission starts another.
type webgpu struct {
	opts Options
	info Info // set by the first start

	lock     sync.Mutex
	worker   *worker
	restarts int
	closed   bool
}

func (w *webgpu) start() error {
	c, answer, err := startWorker(w.opts, hello{Adapter: w.opts.Adapter})
	if err != nil {
		return err
	}
	if w.info.Kind == "" {
		w.info = answer.Opened
	}
	if answer.Opened != w.info {
		c.stop()
		return fmt.Errorf("the restarted GPU worker has a different adapter or driver, %s, which has not been self-tested", answer.Opened)
	}
	w.worker = c
	return nil
}

func (w *webgpu) Info() Info { return w.info }

func (w *webgpu) Execute(s *submission.Submission) (Phases, error) {
	w.lock.Lock()
	defer w.lock.Unlock()
	if w.closed {
		return Phases{}, errors.New("the device is closed")
	}
	if w.worker == nil {
		w.restarts++
		if err := w.start(); err != nil {
			return Phases{}, fmt.Errorf("%w, and did not start again: %w", submission.ErrLost, err)
		}
	}
	memory, err := w.worker.memory.grow(max(s.UploadSize, s.ReadSize))
	if err != nil {
		return Phases{}, os.NewSyscallError("sharing memory with the GPU worker", err)
	}
	s.Fill(memory)
	var answer reply
	if err := w.worker.exchange(request{s.Commands, len(memory)}, &answer, timeLimit(s.Work)); err != nil {
		lastWords := w.worker.stop()
		w.worker = nil
		return Phases{}, fmt.Errorf("%w: %w%s", submission.ErrLost, err, lastWords)
	}
	if answer.Error != "" {
		return Phases{}, errors.New(answer.Error)
	}
	s.Deliver(memory)
	return answer.Phases, nil
}

// timeLimit returns the time after which a worker counts as hung. A software renderer needs minutes for the largest product.
func timeLimit(work uint64) time.Duration { return time.Minute + time.Duration(work>>28)*time.Second }

func (w *webgpu) Close() error {
	w.lock.Lock()
	defer w.lock.Unlock()
	w.closed = true
	if w.worker != nil {
		w.worker.stop()
		w.worker = nil
	}
	return nil
}
