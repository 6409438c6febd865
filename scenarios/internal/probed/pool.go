package probed

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"strings"
	"sync"

	"github.com/lifegraph-os/lgos-sim/results"
)

// Pool runs plans in child processes, and starts one whenever all are busy.
type Pool struct {
	Binary  string
	Command func(binary string) *exec.Cmd // nil starts it with this process's environment

	mu   sync.Mutex
	idle []*child
}

// Crash is the error of a run that ended its process, as a stack overflow or a panic of the simulator does.
type Crash struct{ Output string }

func (c *Crash) Error() string { return "the run crashed its process: " + c.Output }

// ErrNoResult is the error of a run whose process ended otherwise, as at a limit of the operating system.
var ErrNoResult = errors.New("the probed build gave no result")

// goFatalCode is the exit code of Go's runtime after a panic or a fatal error.
const goFatalCode = 2

type child struct {
	cmd     *exec.Cmd
	in      io.Writer
	replies *json.Decoder
	stderr  lastOutput
}

// lastOutput keeps the end of what a process prints.
type lastOutput struct{ text []byte }

func (o *lastOutput) Write(b []byte) (int, error) {
	const limit = 1 << 20
	o.text = append(o.text[max(0, len(o.text)-limit):], b...)
	return len(b), nil
}

// crash returns the beginning of the runtime's report.
func (o *lastOutput) crash() string {
	const limit = 4 << 10
	text := string(o.text)
	text = text[max(0, strings.LastIndex(text, "fatal error: "), strings.LastIndex(text, "panic: ")):]
	return strings.ToValidUTF8(text[:min(len(text), limit)], "")
}

// Run makes one run. Cancelling the context kills its process.
func (p *Pool) Run(ctx context.Context, q Request) (*Result, error) {
	c, err := p.take()
	if err != nil {
		return nil, err
	}
	spare := context.AfterFunc(ctx, func() { _ = c.cmd.Process.Kill() })
	var r reply
	err = json.NewEncoder(c.in).Encode(q)
	if err == nil {
		err = c.replies.Decode(&r)
	}
	if !spare() {
		c.end()
		return nil, ctx.Err()
	}
	if err != nil {
		return nil, c.lost(err)
	}
	if r.Error != "" {
		p.release(c)
		return nil, errors.New(r.Error)
	}
	if r.Passed != nil {
		r.Record = &results.Record{Outcome: results.Pass, Events: r.Passed.Events, Nodes: r.Passed.Nodes}
		p.release(c)
		return &r.Result, nil
	}
	r.Record, err = results.Parse("the record of the probed build", r.RecordText)
	if err != nil || r.Record.Problem.Hung() { // a run that hangs leaves a goroutine spinning
		c.end()
	} else {
		p.release(c)
	}
	return &r.Result, err
}

// take returns an idle child, or a new one.
func (p *Pool) take() (*child, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if last := len(p.idle) - 1; last >= 0 {
		c := p.idle[last]
		p.idle = p.idle[:last]
		return c, nil
	}
	c := &child{cmd: exec.Command(p.Binary)}
	if p.Command != nil {
		c.cmd = p.Command(p.Binary)
	}
	c.cmd.Env = append(c.cmd.Environ(), "GOMAXPROCS=1")
	c.cmd.Stderr = &c.stderr
	in, err := c.cmd.StdinPipe()
	if err != nil {
		return nil, err
	}
	out, err := c.cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	c.in, c.replies = in, json.NewDecoder(out)
	return c, c.cmd.Start()
}

func (p *Pool) release(c *child) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.idle = append(p.idle, c)
}

// Close ends the idle children. The pool can still be used.
func (p *Pool) Close() {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, c := range p.idle {
		c.end()
	}
	p.idle = nil
}

func (c *child) end() {
	_ = c.cmd.Process.Kill() // it may have ended by itself
	_ = c.cmd.Wait()
}

// lost ends a child that gave no reply, and returns why.
func (c *child) lost(cause error) error {
	c.end()
	if c.cmd.ProcessState.ExitCode() == goFatalCode {
		return &Crash{c.stderr.crash()}
	}
	return fmt.Errorf("%w (%v): %w", ErrNoResult, c.cmd.ProcessState, cause)
}
