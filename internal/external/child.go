package external

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"sync"
	"time"
)

const (
	maxLine     = 64 << 20 // bytes of one answer
	watchPeriod = 50 * time.Millisecond
	exitTimeout = time.Second // for a process to end by itself once its input is closed
)

// The ways in which a process breaks the protocol. Each is the subject of the run's problem, by which equal failures are grouped.
var (
	errEnded   = errors.New(CrashRule)
	errSilent  = errors.New("the command did not answer")
	errGarbage = errors.New("the command's answer is malformed")
)

// StopRule is the sim.Breach.Rule of a step that Program.Stop ended. The process did nothing wrong.
const StopRule = "the run was stopped"

var errStopped = errors.New(StopRule)

// child is a running process that answers each line with a line.
type child struct {
	cmd     *exec.Cmd
	in, out *os.File
	reader  *bufio.Reader
	line    []byte
	stderr  *stderrPipe
	log     io.Writer // nil unless the conversation is logged

	timeout  time.Duration // of one answer; not positive if there is none
	mustStop func() bool   // see Program.Stop
	exited   chan struct{} // closed once cmd.ProcessState is set

	mu      sync.Mutex
	turns   uint64 // odd while an answer is awaited
	aborted error  // why watch killed the process
}

// startChild is the only place in which a scenario's command is started. No shell is involved.
func startChild(args []string, folder string, timeout time.Duration, mustStop func() bool, log io.Writer) (*child, error) {
	if !Allowed() {
		return nil, ErrNotAllowed
	}
	childIn, in, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	defer childIn.Close()
	out, childOut, err := os.Pipe()
	if err != nil {
		in.Close()
		return nil, err
	}
	defer childOut.Close()
	stderr, childErr, err := newStderrPipe(log)
	if err != nil {
		in.Close()
		out.Close()
		return nil, err
	}
	defer childErr.Close()
	// Fd makes the pipes blocking, which spares each step two passes through Go's poller.
	in.Fd()
	out.Fd()

	c := &child{in: in, out: out, reader: bufio.NewReaderSize(out, 64<<10), log: log, timeout: timeout, exited: make(chan struct{})}
	c.stderr, c.mustStop = stderr, mustStop
	c.cmd = exec.Command(args[0], args[1:]...)
	c.cmd.Dir = folder
	c.cmd.Env = environment()
	c.cmd.Stdin, c.cmd.Stdout, c.cmd.Stderr = childIn, childOut, childErr
	isolate(c.cmd)
	started := make(chan error)
	go c.supervise(started)
	err = <-started
	if err != nil {
		in.Close()
		out.Close()
		stderr.file.Close()
		return nil, err
	}
	go c.watch()
	return c, nil
}

// environment returns this process's variables without the credentials of a sweep, and fixes what makes common runtimes
// differ between runs.
func environment() (env []string) {
	for _, v := range os.Environ() {
		if !strings.HasPrefix(v, "NATS_") {
			env = append(env, v)
		}
	}
	return append(env, "PYTHONHASHSEED=0", "TZ=UTC")
}

// supervise starts the process and waits for it. It keeps its thread, whose end would kill the process on Linux.
func (c *child) supervise(started chan<- error) {
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	err := c.cmd.Start()
	started <- err
	if err != nil {
		return
	}
	_ = c.cmd.Wait()    // ProcessState says how it ended
	kill(c.cmd.Process) // what it started may hold the pipes open
	close(c.exited)
}

// exchange sends a line, which ends in a newline, and returns the answer. That is valid until the next call.
func (c *child) exchange(line []byte) ([]byte, error) {
	_ = c.nextTurn() // no exchange follows an aborted one
	if c.log != nil {
		fmt.Fprintf(c.log, "> %s", line)
	}
	_, _ = c.in.Write(line) // if the process has ended, what it printed or the end of its output says more
	answer, err := c.readLine()
	c.stderr.catchUp()
	aborted := c.nextTurn()
	switch {
	case aborted != nil:
		return nil, aborted
	case errors.Is(err, errGarbage):
		return nil, err
	case err != nil:
		c.stop()
		return nil, fmt.Errorf("%w (%v)", errEnded, c.cmd.ProcessState)
	}
	if c.log != nil {
		fmt.Fprintf(c.log, "< %s", answer)
	}
	return answer, nil
}

// nextTurn begins or ends the wait for an answer, and returns why the process was killed, if it was.
func (c *child) nextTurn() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.turns++
	return c.aborted
}

// watch kills the process if the run must stop while an answer is awaited, or if one takes the whole timeout. It polls, since a
// timer for each step would slow every step, and would count the time for which this process was suspended.
func (c *child) watch() {
	tick := time.NewTicker(watchPeriod)
	defer tick.Stop()
	var turn uint64
	var waited time.Duration
	for aborted := false; !aborted; {
		select {
		case <-c.exited:
			return
		case <-tick.C:
		}
		c.mu.Lock() // the step cannot end meanwhile, so mustStop may read what the run writes
		waited += watchPeriod
		if turn != c.turns {
			turn, waited = c.turns, 0
		}
		switch {
		case turn%2 == 0:
		case c.mustStop != nil && c.mustStop():
			c.aborted = errStopped
		case c.timeout > 0 && waited >= c.timeout:
			c.aborted = fmt.Errorf("%w within %v; it must write one line for each input, and flush it", errSilent, c.timeout)
		}
		aborted = c.aborted != nil
		c.mu.Unlock()
	}
	c.kill()
}

func (c *child) readLine() ([]byte, error) {
	c.line = c.line[:0]
	for len(c.line) <= maxLine {
		part, err := c.reader.ReadSlice('\n')
		c.line = append(c.line, part...)
		if !errors.Is(err, bufio.ErrBufferFull) {
			return c.line, err
		}
	}
	return nil, fmt.Errorf("%w: a line has over %d MiB", errGarbage, maxLine>>20)
}

func (c *child) kill() {
	select {
	case <-c.exited: // its id may be another process's by now
	default:
		kill(c.cmd.Process)
	}
}

// stop ends the process and waits for it. It may be called again.
func (c *child) stop() {
	c.in.Close()
	select {
	case <-c.exited:
	case <-time.After(exitTimeout):
		c.kill()
		<-c.exited
	}
	c.out.Close()
	c.stderr.close()
}
