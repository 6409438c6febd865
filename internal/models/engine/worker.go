package engine

import (
	"context"
	"encoding/gob"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"time"
)

const (
	// requestTimeout is the time after which a worker counts as hung. The longest request loads a gigabyte of weights, and
	// runs them on the CPU.
	requestTimeout = 5 * time.Minute

	workerVariable = "LGOS_MODEL_WORKER" // set in a worker's environment
	replyFile      = 3                   // the worker's file descriptor for replies, since drivers may print to stdout
)

// worker is the child process that has the WebGPU provider, so that a driver's crash is an error and nothing more.
type worker struct {
	ctx      context.Context
	cmd      *exec.Cmd
	pipe     *os.File
	requests *gob.Encoder
	replies  *gob.Decoder
	stderr   firstBytes
}

// startWorker starts a worker, and gives it its first request.
func startWorker(ctx context.Context, opts Options, first request) (*worker, error) {
	w := &worker{ctx: ctx}
	if err := w.start(opts.Worker); err != nil {
		return nil, fmt.Errorf("the provider's process cannot start: %w", err)
	}
	if _, err := w.ask(first); err != nil {
		w.stop()
		return nil, err
	}
	return w, nil
}

func (w *worker) start(command []string) error {
	if os.Getenv(workerVariable) != "" { // a program that lacks the command would start itself forever
		return errors.New("this process is itself one")
	}
	if len(command) == 0 {
		self, err := os.Executable()
		if err != nil {
			return err
		}
		command = []string{self, "models", "worker"}
	}
	w.cmd = exec.CommandContext(w.ctx, command[0], command[1:]...)
	w.cmd.Env = append(os.Environ(), workerVariable+"=1", "HF_HUB_OFFLINE=1")
	w.cmd.Stderr = &w.stderr
	stdin, err := w.cmd.StdinPipe()
	if err != nil {
		return err
	}
	ours, theirs, err := os.Pipe()
	if err != nil {
		return err
	}
	defer theirs.Close()
	w.cmd.ExtraFiles = []*os.File{theirs} // the first is replyFile
	if err := w.cmd.Start(); err != nil {
		ours.Close()
		return err
	}
	w.pipe, w.requests, w.replies = ours, gob.NewEncoder(stdin), gob.NewDecoder(ours)
	return nil
}

// ask sends a request and waits for its reply. An error has one line.
func (w *worker) ask(q request) (r reply, err error) {
	timeout := time.AfterFunc(requestTimeout, func() { w.cmd.Process.Kill() })
	err = w.requests.Encode(q)
	if err == nil {
		err = w.replies.Decode(&r)
	}
	hung := !timeout.Stop()
	switch {
	case err == nil && r.Error == "":
		return r, nil
	case err == nil:
		return reply{}, errors.New(r.Error)
	}
	w.stop()
	switch {
	case w.ctx.Err() != nil:
		return reply{}, context.Cause(w.ctx)
	case hung:
		return reply{}, fmt.Errorf("the provider did not answer within %v", requestTimeout)
	}
	return reply{}, fmt.Errorf("the provider's process died (%s)", w.causeOfDeath())
}

// causeOfDeath returns the line with which Go or the C++ library reported a crash, without the stack trace, or else the exit status.
func (w *worker) causeOfDeath() string {
	report := regexp.MustCompile(`(?m)^(SIG[A-Z]+: |panic: |fatal error: |terminate called |lgos-sim: ).{0,200}`).Find(w.stderr)
	if report == nil {
		return w.cmd.ProcessState.String()
	}
	return strings.TrimSpace(string(report))
}

// stop ends the process. It may be called again.
func (w *worker) stop() {
	w.cmd.Process.Kill()
	w.cmd.Wait()
	w.pipe.Close()
}

// firstBytes keeps the first 64 KiB that are written to it.
type firstBytes []byte

func (b *firstBytes) Write(p []byte) (int, error) {
	*b = append(*b, p[:min(len(p), 64<<10-len(*b))]...)
	return len(p), nil
}
