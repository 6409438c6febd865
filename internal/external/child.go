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
	"sync/atomic"
	"time"
)

const (
	maxLine     = 64 << 20    // bytes of one answer
	keptStderr  = 4 << 10     // bytes of standard error that a failure shows
	exitTimeout = time.Second // for a process to end by itself once its input is closed
)

// The ways in which a process breaks the protocol. Each is the subject of the run's problem, by which equal failures are grouped.
var (
	errEnded   = errors.New("the command ended")
	errSilent  = errors.New("the command did not answer")
	errGarbage = errors.New("the command's answer is malformed")
)

// child is a running process that answers each line with a line.
type child struct {
	cmd     *exec.Cmd
	in, out *os.File
	reader  *bufio.Reader
	line    []byte
	stderr  tail
	log     io.Writer // nil unless the conversation is logged

	timeout  time.Duration // of one answer; not positive if there is none
	turns    atomic.Uint64 // odd while an answer is awaited
	timedOut atomic.Bool
	exited   chan struct{} // closed once cmd.ProcessState is set
}

// startChild is the only place in which a scenario's command is started. No shell is involved.
func startChild(args []string, folder string, timeout time.Duration, log io.Writer) (*child, error) {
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
	// Fd makes the pipes blocking, which spares each step two passes through Go's poller.
	in.Fd()
	out.Fd()

	c := &child{in: in, out: out, reader: bufio.NewReaderSize(out, 64<<10), log: log, timeout: timeout, exited: make(chan struct{})}
	c.stderr.copy = log
	c.cmd = exec.Command(args[0], args[1:]...)
	c.cmd.Dir = folder
	c.cmd.Env = environment()
	c.cmd.Stdin, c.cmd.Stdout, c.cmd.Stderr = childIn, childOut, &c.stderr
	c.cmd.WaitDelay = exitTimeout
	isolate(c.cmd)
	started := make(chan error)
	go c.supervise(started)
	err = <-started
	if err != nil {
		in.Close()
		out.Close()
		return nil, err
	}
	if timeout > 0 {
		go c.watch()
	}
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
	c.turns.Add(1)
	defer c.turns.Add(1)
	if c.log != nil {
		fmt.Fprintf(c.log, "> %s", line)
	}
	_, _ = c.in.Write(line) // if the process has ended, what it printed or the end of its output says more
	answer, err := c.readLine()
	switch {
	case c.timedOut.Load():
		return nil, fmt.Errorf("%w within %v; it must write one line for each input, and flush it", errSilent, c.timeout)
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

// watch kills the process if it awaits one answer for the whole timeout. It polls, since a timer for each step would slow every
// step, and would count the time for which this process was suspended.
func (c *child) watch() {
	const polls = 20
	tick := time.NewTicker(max(c.timeout/polls, time.Millisecond))
	defer tick.Stop()
	var last uint64
	for stalled := 0; stalled < polls; {
		select {
		case <-c.exited:
			return
		case <-tick.C:
		}
		turn := c.turns.Load()
		stalled++
		if turn != last || turn%2 == 0 {
			last, stalled = turn, 0
		}
	}
	c.timedOut.Store(true)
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
}

// tail keeps the end of what is written to it.
type tail struct {
	mu   sync.Mutex
	end  []byte
	copy io.Writer // receives everything; may be nil
}

func (t *tail) Write(b []byte) (int, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.copy != nil {
		_, _ = t.copy.Write(b) // a full log must not stop the process
	}
	t.end = append(t.end, b...)
	t.end = t.end[max(0, len(t.end)-keptStderr):]
	return len(b), nil
}

// String returns the kept text, indented and without control characters.
func (t *tail) String() string {
	t.mu.Lock()
	defer t.mu.Unlock()
	text := strings.Map(func(r rune) rune {
		if r < ' ' && r != '\n' && r != '\t' || r >= 0x7f && r < 0xa0 {
			return -1
		}
		return r
	}, strings.TrimRight(string(t.end), "\r\n"))
	if text == "" {
		return ""
	}
	return "  " + strings.ReplaceAll(text, "\n", "\n  ")
}
