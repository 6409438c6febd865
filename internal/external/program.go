package external

import (
	"errors"
	"fmt"
	"io"
	"os"
	"runtime"
	"sync"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/text/shell"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// LogVariable names a file to which every line in both directions, and standard error, are appended.
const LogVariable = "LGOS_EXTERNAL_LOG"

// Program is a command that hosts many nodes in one process. Nothing is started before Start or the first step.
type Program struct {
	Args    []string
	Folder  string                  // the working directory; empty means this process's
	Groups  map[string][]sim.HostID // all hosts of the run, including those of other programs
	Timeout time.Duration           // of one answer; not positive if there is none
	Log     *Log                    // receives standard error; may be nil

	// Stop, if set, is polled while an answer is awaited. Once it returns true, the process is killed.
	Stop func() bool

	mu      sync.Mutex // the parallel engine steps several hosts at once
	child   *child
	codec   codec
	failure error                // once it is set, every step fails with it
	booted  map[sim.HostID]*node // the boot of each host that the process holds
	output  []string             // the standard error of the latest step that had any
	crash   Crash                // set once the process has ended during a step
}

// Start starts the process and agrees on the protocol.
func (p *Program) Start() error {
	p.mu.Lock()
	defer p.mu.Unlock()
	err := p.start()
	if err != nil {
		return fmt.Errorf("%s: %w%s", shell.Join(p.Args), err, quote(p.output))
	}
	return nil
}

func (p *Program) start() error {
	if p.child != nil || p.failure != nil {
		return p.failure
	}
	p.booted = map[sim.HostID]*node{}
	p.child, p.failure = startChild(p.Args, p.Folder, p.Timeout, p.Stop, logFile(os.Getenv(LogVariable)))
	if p.failure != nil {
		return p.failure
	}
	runtime.AddCleanup(p, func(c *child) { go c.stop() }, p.child) // tools that replay single hosts keep no handle to close
	answer, err := p.child.exchange(hello(p.Groups))
	if err == nil {
		err = p.codec.readHello(answer)
	}
	if err != nil {
		p.fail(err)
	}
	p.collect(0, stepOutput{})
	return err
}

// fail stops a process that cannot go on.
func (p *Program) fail(err error) {
	p.failure = err
	if p.child != nil {
		p.child.stop()
	}
}

// collect logs what the process has written to standard error since the last call, as a host's step, and returns that.
func (p *Program) collect(host sim.HostID, out stepOutput) []string {
	if p.child != nil {
		out.lines = p.child.stderr.take()
	}
	if len(out.lines) > 0 {
		p.output = out.lines
	}
	p.Log.add(host, out)
	return out.lines
}

// Crash reports how the process ended, if it did so during a step.
func (p *Program) Crash() (Crash, bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.crash, p.crash != Crash{}
}

// Close ends the process.
func (p *Program) Close() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.child != nil {
		p.child.stop()
		p.collect(0, stepOutput{})
	}
	if p.failure == nil {
		p.failure = errors.New("the run is over")
	}
}

// Node returns one boot of a host, whose neighbours are peers.
func (p *Program) Node(host sim.HostID, peers []sim.HostID) sim.Process {
	return &node{program: p, host: host, peers: peers}
}

// node is one boot of one host of a Program.
type node struct {
	program *Program
	host    sim.HostID
	peers   []sim.HostID
	life    uint32
	steps   uint64 // so far; a count for the whole process would depend on the engine
}

// Step implements sim.Process. If the process breaks the protocol or reports a violation, it panics with a sim.Breach.
func (n *node) Step(now step.Now, in step.Input, out *step.Effects) {
	p := n.program
	p.mu.Lock()
	defer p.mu.Unlock()
	err := p.start()
	if err == nil {
		err = n.step(now, in, out)
	}
	v, reported := errors.AsType[violation](err)
	failsNow := err != nil && !reported && p.failure == nil
	if failsNow {
		p.fail(err)
	}
	output := p.collect(n.host, stepOutput{life: n.life, mono: now.Mono})
	if err == nil {
		return
	}
	out.Reset()
	if reported {
		panic(v.breach()) // the process can still step its other hosts
	}
	if failsNow && errors.Is(err, errEnded) {
		signature, summary := describeCrash(p.child.cmd.ProcessState.String(), output, p.Folder)
		p.crash = Crash{signature, summary + quote(p.output)}
	}
	breach := sim.Breach{Rule: "the command cannot run", Detail: err.Error() + quote(p.output)}
	for _, rule := range []error{errEnded, errSilent, errGarbage, errStopped} {
		if errors.Is(err, rule) {
			breach.Rule = rule.Error()
		}
	}
	panic(breach)
}

func (n *node) step(now step.Now, in step.Input, out *step.Effects) error {
	p := n.program
	if boot, boots := in.(*step.Boot); boots {
		n.life = boot.Life
		p.booted[n.host] = n
	}
	if p.booted[n.host] != n {
		return fmt.Errorf("another boot of host %d has replaced this one", n.host)
	}
	n.steps++
	line, err := p.codec.writeInput(n, now, in, out.NextConn)
	if err != nil {
		return err
	}
	answer, err := p.child.exchange(line)
	if err != nil {
		return err
	}
	return p.codec.readEffects(answer, n.steps, out)
}

// Inspect implements sim.Process. An external node shows its state only to clients.
func (*node) Inspect(string) []byte { return nil }

// appendTo is a file that is open only while it is written, so that many processes can share it.
type appendTo string

func logFile(name string) io.Writer {
	if name == "" {
		return nil
	}
	return appendTo(name)
}

func (name appendTo) Write(b []byte) (int, error) {
	f, err := os.OpenFile(string(name), os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o644)
	if err != nil {
		return 0, err
	}
	defer f.Close()
	return f.Write(b)
}
