//go:build !js && !wasip1

package fleet

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

// workerProcesses supervises the workers on this machine. A worker that dies is restarted; one that exits cleanly has
// no work left.
type workerProcesses struct {
	spawn     func(env []string) *exec.Cmd
	env       []string
	jobs      int
	say       func(string)
	maxDeaths int64         // more consecutive deaths, with no result in between, than failing runs can explain
	deaths    atomic.Int64  // consecutive
	fail      chan error    // reports that no worker can run
	done      chan struct{} // closed when all workers have exited

	mu    sync.Mutex
	alive map[*exec.Cmd]io.Closer
	over  bool
	wait  sync.WaitGroup
}

// startWorkerProcesses starts n workers.
func startWorkerProcesses(n, tries int, env []string, spawn func([]string) *exec.Cmd, log func(string)) *workerProcesses {
	c := &workerProcesses{spawn: spawn, env: env, jobs: n, say: log, maxDeaths: int64(tries * (n + 1)), fail: make(chan error, 1), done: make(chan struct{}), alive: map[*exec.Cmd]io.Closer{}}
	for range n {
		c.wait.Go(c.supervise)
	}
	go func() {
		c.wait.Wait()
		close(c.done)
	}()
	return c
}

// supervise keeps one worker running.
func (c *workerProcesses) supervise() {
	for {
		cmd := c.spawn(c.env)
		if os.Getenv("GOMAXPROCS") == "" { // otherwise its garbage collector would use the other workers' cores
			cmd.Env = append(cmd.Environ(), fmt.Sprintf("GOMAXPROCS=%d", max(1, runtime.GOMAXPROCS(0)/c.jobs)))
		}
		stderr := &prefixBuffer{}
		if cmd.Stderr == nil {
			cmd.Stderr = stderr
		}
		if cmd.Stdout == nil {
			cmd.Stdout = &noteForwarder{say: c.say}
		}
		in, err := cmd.StdinPipe() // closing it tells the worker to exit
		c.mu.Lock()
		if c.over {
			c.mu.Unlock()
			return
		}
		if err == nil {
			err = cmd.Start()
		}
		if err != nil {
			c.mu.Unlock()
			c.abort(fmt.Errorf("a worker process does not start: %w", err))
			return
		}
		c.alive[cmd] = in
		c.mu.Unlock()
		err = cmd.Wait()
		c.mu.Lock()
		delete(c.alive, cmd)
		over := c.over
		c.mu.Unlock()
		var exit *exec.ExitError
		switch {
		case over || err == nil:
			return
		case errors.As(err, &exit) && exit.ExitCode() == exitUsage:
			c.abort(errors.New(stderr.all()))
			return
		}
		if c.deaths.Add(1) > c.maxDeaths {
			c.abort(fmt.Errorf("worker processes keep dying, the last with %w: %s", err, stderr.first()))
			return
		}
		say(c.say, "a worker process died (%v) and is restarted: %s", err, stderr.first())
	}
}

// exitUsage is the exit code for errors that a restart cannot fix.
const exitUsage = 3

func (c *workerProcesses) abort(err error) {
	select {
	case c.fail <- err:
	default: // keep the first error
	}
}

// interrupt asks all workers to exit after their current run.
func (c *workerProcesses) interrupt() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.over = true
	for cmd := range c.alive {
		_ = cmd.Process.Signal(os.Interrupt) // it may have exited
	}
}

// exitTime is how long a worker has to exit by itself, in which an instrumented build writes its coverage.
const exitTime = time.Second

// kill stops all workers, whatever they are doing.
func (c *workerProcesses) kill() {
	c.mu.Lock()
	c.over = true
	for cmd, in := range c.alive {
		in.Close()
		force := time.AfterFunc(exitTime, func() { _ = cmd.Process.Kill() }) // it may have exited
		defer force.Stop()
	}
	c.mu.Unlock()
	c.wait.Wait()
}

// prefixBuffer keeps the start of its input, because a crashing Go program prints the cause first.
type prefixBuffer struct {
	mu sync.Mutex
	b  []byte
}

func (h *prefixBuffer) Write(b []byte) (int, error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.b = append(h.b, b[:min(len(b), 4096-len(h.b))]...)
	return len(b), nil
}

func (h *prefixBuffer) all() string {
	h.mu.Lock()
	defer h.mu.Unlock()
	return strings.TrimPrefix(strings.TrimSpace(string(h.b)), "lgos-sim: ")
}

func (h *prefixBuffer) first() string {
	line, _, _ := strings.Cut(h.all(), "\n")
	if line == "" {
		return "no output"
	}
	return line
}

// noteForwarder forwards a worker's warning lines and drops its other output.
type noteForwarder struct {
	say  func(string)
	rest []byte
}

func (n *noteForwarder) Write(b []byte) (int, error) {
	n.rest = append(n.rest, b...)
	for {
		line, rest, ok := bytes.Cut(n.rest, []byte("\n"))
		if !ok {
			return len(b), nil
		}
		if text, ok := bytes.CutPrefix(line, []byte(NotePrefix)); ok {
			say(n.say, "%s", text)
		}
		n.rest = rest
	}
}
