package external

import (
	"errors"
	"fmt"
	"io"
	"os"
	"runtime"
	"sync"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/shell"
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

	mu      sync.Mutex // the parallel engine steps several hosts at once
	child   *child
	codec   codec
	failure error                // once it is set, every step fails with it
	booted  map[sim.HostID]*node // the boot of each host that the process holds
}

// Start starts the process and agrees on the protocol.
func (p *Program) Start() error {
	p.mu.Lock()
	defer p.mu.Unlock()
	err := p.start()
	if err != nil {
		return errors.Join(fmt.Errorf("%s: %w", shell.Join(p.Args), err), p.lastWords())
	}
	return nil
}

func (p *Program) start() error {
	if p.child != nil || p.failure != nil {
		return p.failure
	}
	p.booted = map[sim.HostID]*node{}
	p.child, p.failure = startChild(p.Args, p.Folder, p.Timeout, logFile(os.Getenv(LogVariable)))
	if p.failure != nil {
		return p.failure
	}
	runtime.AddCleanup(p, func(c *child) { go c.stop() }, p.child) // tools that replay single hosts keep no handle to close
	answer, err := p.child.exchange(hello(p.Groups))
	if err == nil {
		err = p.codec.readHello(answer)
	}
	p.failure = err
	return err
}

// lastWords stops a process that has failed, and returns the end of its standard error, or nil if it wrote none.
func (p *Program) lastWords() error {
	if p.child == nil {
		return nil
	}
	p.child.stop()
	text := p.child.stderr.String()
	if text == "" {
		return nil
	}
	return errors.New("its standard error ends with:\n" + text)
}

// Close ends the process.
func (p *Program) Close() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.child != nil {
		p.child.stop()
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
	if err == nil {
		return
	}
	out.Reset()
	if v, reported := errors.AsType[violation](err); reported {
		panic(v.breach()) // the process can still step its other hosts
	}
	p.failure = err
	breach := sim.Breach{Rule: "the command cannot run", Detail: errors.Join(err, p.lastWords()).Error()}
	for _, rule := range []error{errEnded, errSilent, errGarbage} {
		if errors.Is(err, rule) {
			breach.Rule = rule.Error()
		}
	}
	panic(breach)
}

func (n *node) step(now step.Now, in step.Input, out *step.Effects) error {
	p := n.program
	if _, boots := in.(*step.Boot); boots {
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
