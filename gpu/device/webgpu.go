package device

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"sync"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

const (
	maxTries     = 3                 // attempts per job; limited because the job itself may be what kills the worker
	jobTimeout   = 60 * time.Second  // a worker that has not replied by then is considered hung, and is killed
	workerEnvVar = "LGOS_GPU_WORKER" // set in the environment of every worker
)

// OpenWebGPU starts a worker process, queries its adapter and runs the self-test. The device is a *GPU.
func OpenWebGPU(opts Options) (Device, error) {
	if !workerBuilt {
		return nil, ErrNotBuilt
	}
	if os.Getenv(workerEnvVar) != "" { // a program without the gpu-worker subcommand would otherwise spawn itself forever
		return nil, errors.New("this process is itself a GPU worker")
	}
	w := &webgpu{opts: opts}
	if err := w.start(); err != nil {
		return nil, err
	}
	g, err := NewGPU(w, opts)
	if err != nil {
		return nil, err
	}
	return g, nil
}

// webgpu is an Adapter accessed through a worker process, because the library aborts on some errors and drivers can crash.
// If the worker dies, it is restarted and the job in flight is retried.
type webgpu struct {
	opts Options
	info Info

	lock     sync.Mutex // one job at a time: a GPU has one queue
	worker   *worker
	next     uint32
	restarts int
	closed   bool

	killInFlight bool // test hook: kill the worker once it has received the next job
}

// worker is one instance of the child process.
type worker struct {
	cmd    *exec.Cmd
	in     io.WriteCloser
	out    io.ReadCloser
	stderr *tailBuffer

	killInFlight bool
}

func (w *webgpu) start() error {
	command := w.opts.Worker
	if len(command) == 0 {
		self, err := os.Executable()
		if err != nil {
			return fmt.Errorf("the GPU worker cannot start: %w", err)
		}
		if strings.HasSuffix(self, ".test") || strings.HasSuffix(self, ".test.exe") {
			return errors.New("a test binary cannot be a GPU worker: specify a command that calls device.ServeWorker, such as lgos-sim gpu-worker")
		}
		command = []string{self, "gpu-worker"}
	}
	cmd := exec.Command(command[0], command[1:]...)
	cmd.Env = append(append(os.Environ(), workerEnvVar+"=1"), w.opts.Env...)
	c := &worker{cmd: cmd, stderr: &tailBuffer{}}
	cmd.Stderr = c.stderr
	var err error
	if c.in, err = cmd.StdinPipe(); err == nil {
		if c.out, err = cmd.StdoutPipe(); err == nil {
			err = cmd.Start()
		}
	}
	if err != nil {
		return fmt.Errorf("the GPU worker cannot start: %w", err)
	}
	reply, err := c.roundTrip(frameHello, 0)
	if err == nil && reply.kind != frameInfo {
		err = fmt.Errorf("%w: got kind %d, want an info frame", errFrame, reply.kind)
	}
	var info Info
	if err == nil {
		info, err = reply.info()
	}
	if err != nil {
		return fmt.Errorf("the GPU worker died during startup: %w%s", err, c.stop())
	}
	if reply.id != 0 { // the worker runs but has no adapter, and SelfTest gives the reason
		c.stop()
		return errors.New(info.SelfTest)
	}
	if w.info.Kind != "" && info != w.info {
		c.stop()
		return fmt.Errorf("the restarted GPU worker has a different adapter, %s, which has not been self-tested", info)
	}
	w.info = info
	w.worker = c
	return nil
}

func (w *webgpu) Info() Info { return w.info }

// Run leaves validation to the worker, which lowers the job. Its errors arrive as text, so a job that fails is validated
// again here, to return an InputError.
func (w *webgpu) Run(job Job) (output []byte, phases Phases, err error) {
	err = errFrame // unless the input fits in one
	if len(job.Input) <= gpu.MaxInput {
		output, phases, err = w.send(job)
	}
	if err == nil {
		return output, phases, nil
	}
	if k, ok := gpu.Find(job.Kernel); ok {
		if _, invalid := k.Work(job.Input); invalid != nil {
			err = invalid
		}
	}
	return nil, Phases{}, err
}

// send gives a job to the worker, and restarts that if it dies.
func (w *webgpu) send(job Job) ([]byte, Phases, error) {
	kind, head := encodeJob(job)
	w.lock.Lock()
	defer w.lock.Unlock()
	var last error
	for range maxTries {
		if w.closed {
			return nil, Phases{}, errors.New("the device is closed")
		}
		if w.worker == nil {
			w.restarts++
			if last = w.start(); last != nil {
				continue
			}
		}
		w.next++
		w.worker.killInFlight, w.killInFlight = w.killInFlight, false
		reply, err := w.worker.roundTrip(kind, w.next, head, job.Input)
		switch {
		case err == nil && reply.id != w.next:
			err = fmt.Errorf("%w: got a reply to job %d, want job %d", errFrame, reply.id, w.next)
		case err == nil && reply.kind == frameDone:
			return reply.result(job.Timed)
		case err == nil && reply.kind == frameFailed:
			return nil, Phases{}, fmt.Errorf("%s on %s: %s", job.Kernel, w.info, reply.payload)
		case err == nil:
			err = fmt.Errorf("%w: got kind %d, want a job result", errFrame, reply.kind)
		}
		last = fmt.Errorf("the GPU worker died: %w%s", err, w.worker.stop())
		w.worker = nil
	}
	return nil, Phases{}, fmt.Errorf("%s: failed after %d attempts: %w", job.Kernel, maxTries, last)
}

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

// roundTrip sends a frame and waits for the reply. It kills the worker after jobTimeout.
func (c *worker) roundTrip(kind byte, id uint32, pieces ...[]byte) (frame, error) {
	limit := time.AfterFunc(jobTimeout, func() { c.cmd.Process.Kill() })
	defer limit.Stop()
	if err := writeFrame(c.in, kind, id, pieces...); err != nil {
		return frame{}, err
	}
	if c.killInFlight {
		c.cmd.Process.Kill()
	}
	return readFrame(c.out)
}

// stop ends the process and returns its last stderr output, formatted for appending to an error.
func (c *worker) stop() string {
	c.in.Close()
	c.cmd.Process.Kill()
	c.cmd.Wait()
	if output := c.stderr.String(); output != "" {
		return " (stderr: " + output + ")"
	}
	return ""
}

// tailBuffer keeps the last 4 KiB written to it.
type tailBuffer struct {
	lock sync.Mutex
	b    []byte
}

func (t *tailBuffer) Write(p []byte) (int, error) {
	t.lock.Lock()
	defer t.lock.Unlock()
	t.b = append(t.b, p...)
	if len(t.b) > 4096 {
		t.b = bytes.Clone(t.b[len(t.b)-4096:])
	}
	return len(p), nil
}

// String returns the last three lines, joined, omitting Mesa's routine warnings.
func (t *tailBuffer) String() string {
	t.lock.Lock()
	defer t.lock.Unlock()
	var lines []string
	for l := range strings.Lines(string(t.b)) {
		if l = strings.TrimSpace(l); l != "" && !strings.Contains(l, "not a conformant vulkan implementation") && !strings.Contains(l, "XDG_RUNTIME_DIR") {
			lines = append(lines, l)
		}
	}
	return strings.Join(lines[max(0, len(lines)-3):], " | ")
}
