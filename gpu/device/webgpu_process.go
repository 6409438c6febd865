package device

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"sync"
	"time"
)

// workerEnvVar is set in the environment of every worker.
const workerEnvVar = "LGOS_GPU_WORKER"

// ServeIfWorker lets a program use a GPU. Call it first in main, or in TestMain. A GPU belongs to a child process, which is the
// same executable: in that process the function serves the parent and exits, and in any other it returns at once.
func ServeIfWorker() {
	if os.Getenv(workerEnvVar) == "" {
		return
	}
	if err := ServeWorker(os.Stdin, os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	os.Exit(0)
}

// worker is one instance of the child process.
type worker struct {
	cmd     *exec.Cmd
	in      io.WriteCloser
	replies *json.Decoder
	stderr  *tailBuffer
	memory  *sharedMemory
}

// startWorker starts a worker and greets it.
func startWorker(opts Options, greeting hello) (*worker, welcome, error) {
	var answer welcome
	if !workerBuilt {
		return nil, answer, ErrNotBuilt
	}
	command, err := workerCommand(opts)
	if err != nil {
		return nil, answer, err
	}
	c := &worker{cmd: exec.Command(command[0], command[1:]...), stderr: &tailBuffer{}}
	c.cmd.Env = append(append(os.Environ(), workerEnvVar+"=1"), opts.Env...)
	if err := c.start(); err != nil {
		return nil, answer, fmt.Errorf("the GPU worker cannot start: %w", err)
	}
	if err := c.exchange(greeting, &answer, timeLimit(0)); err != nil {
		lastWords := c.stop()
		if _, isOtherOutput := errors.AsType[*json.SyntaxError](err); isOtherOutput || strings.Contains(lastWords, errNoWorker.Error()) {
			return nil, answer, errNoWorker
		}
		return nil, answer, fmt.Errorf("the GPU worker died during startup: %w%s", err, lastWords)
	}
	if answer.Error != "" {
		c.stop()
		return nil, answer, errors.New(answer.Error)
	}
	return c, answer, nil
}

var errNoWorker = errors.New("this program does not serve as its own GPU worker: call device.ServeIfWorker first in main or TestMain")

func workerCommand(opts Options) ([]string, error) {
	if os.Getenv(workerEnvVar) != "" { // a program that does not serve would otherwise spawn itself forever
		return nil, errNoWorker
	}
	if len(opts.Worker) > 0 {
		return opts.Worker, nil
	}
	self, err := os.Executable()
	if err != nil {
		return nil, fmt.Errorf("the GPU worker cannot start: %w", err)
	}
	if strings.HasSuffix(self, ".test") || strings.HasSuffix(self, ".test.exe") {
		return []string{self, "-test.run=^$"}, nil // if it does not serve, it must not repeat its tests
	}
	return []string{self, "gpu-worker"}, nil
}

func (c *worker) start() (err error) {
	if c.memory, err = newSharedMemory(); err != nil {
		return err
	}
	c.cmd.ExtraFiles = []*os.File{c.memory.file}
	c.cmd.Stderr = c.stderr
	var out io.Reader
	if c.in, err = c.cmd.StdinPipe(); err == nil {
		if out, err = c.cmd.StdoutPipe(); err == nil {
			err = c.cmd.Start()
		}
	}
	if err != nil {
		c.memory.close()
		return err
	}
	c.replies = json.NewDecoder(out)
	return nil
}

// exchange sends a message and waits for the answer. It kills the worker after the limit.
func (c *worker) exchange(message, answer any, limit time.Duration) error {
	timer := time.AfterFunc(limit, func() { c.cmd.Process.Kill() })
	defer timer.Stop()
	if err := json.NewEncoder(c.in).Encode(message); err != nil {
		return err
	}
	return c.replies.Decode(answer)
}

// stop ends the process and returns its last stderr output, formatted for appending to an error.
func (c *worker) stop() string {
	c.in.Close()
	c.cmd.Process.Kill()
	c.cmd.Wait()
	c.memory.close()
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
