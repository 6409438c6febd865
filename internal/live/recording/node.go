package recording

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"runtime"
	"runtime/debug"

	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Node is one boot of a real node. It is not safe for concurrent use.
type Node struct {
	process *guarded
	player  *sim.Player
	next    step.Conn
	last    sim.Key // of the latest input
	failed  *Panic

	w              io.Writer // nil unless the node is being recorded
	written        int
	stopped        error
	content, frame []byte
}

var errBootOrder = errors.New("the first input, and no other, must be a boot")

// Panic is the error of a step that panicked. The node takes no further input.
type Panic struct{ Message, Stack string }

func (p *Panic) Error() string { return "the node panicked: " + p.Message }

// New returns a node that awaits its Boot. If w is not nil, the node is recorded: w gets the header now, with the
// build's commit, and one Write before and one after each step. A later Write that fails stops the recording, but not the
// node; see Err.
func New(s *setup.Setup, commit string, w io.Writer) (*Node, error) {
	return NewVerifying(s, commit, w, nil)
}

// NewVerifying is like New for a node that has the signatures of operations verified by v, unless that is nil. A replay
// does without v, since its verdicts are those of crypto/ed25519.
func NewVerifying(s *setup.Setup, commit string, w io.Writer, v op.Verifier) (*Node, error) {
	p, err := newProcess(s, v)
	if err != nil {
		return nil, err
	}
	n := Wrap(p)
	if w != nil {
		err = n.record(Header{Commit: commit, Target: runtime.GOOS + "/" + runtime.GOARCH, Setup: *s}, w)
	}
	return n, err
}

// newProcess returns the node that a setup configures, within its launcher if it has one.
func newProcess(s *setup.Setup, v op.Verifier) (sim.Process, error) {
	cfg, err := s.Config()
	if err != nil {
		return nil, err
	}
	cfg.Store.VerifyWith(v)
	if s.Update != nil {
		return s.Update.Launch(cfg)
	}
	return node.New(cfg), nil
}

// Launcher returns the node's launcher, or nil if it has none.
func (n *Node) Launcher() *setup.Launcher {
	l, _ := n.process.Process.(*setup.Launcher)
	return l
}

// Wrap returns any process as a Node that is not recorded.
func Wrap(p sim.Process) *Node {
	n := &Node{process: &guarded{Process: p}, next: 1}
	n.player = sim.NewPlayer(func(uint32) sim.Process { return n.process })
	return n
}

func (n *Node) record(h Header, w io.Writer) error {
	header, err := json.Marshal(h)
	if err != nil {
		return err
	}
	if len(header) > MaxHeader {
		return fmt.Errorf("the setup has %d bytes, and a recording holds at most %d", len(header), MaxHeader)
	}
	n.w = w
	n.write(appendFrame([]byte(magic), header))
	return n.stopped
}

// FirstPage returns how much of the disk the Boot may carry. The zero value means all of it.
func (n *Node) FirstPage() step.Page {
	if p, ok := n.process.Process.(sim.Pager); ok {
		return p.FirstPage()
	}
	return step.Page{}
}

// Accept returns the number for an accepted connection, from the counter that also numbers the node's dials.
func (n *Node) Accept() step.Conn {
	n.next++
	return n.next - 1
}

// NextConn returns the number that the next connection gets, whether it is accepted or dialed.
func (n *Node) NextConn() step.Conn { return n.next }

// Step gives the node an input, and returns effects that are valid until the next call. The first input, and no other,
// must be a Boot. The node keeps the input's byte slices. The error is a *Panic unless that order was broken.
func (n *Node) Step(now step.Now, in step.Input) ([]step.Effect, error) {
	if n.failed != nil {
		return nil, n.failed
	}
	if _, boots := in.(*step.Boot); boots != (n.last.N == 0) {
		return nil, errBootOrder
	}
	n.last = nextKey(n.last, now)
	t := sim.Taken{Key: n.last, Now: now, Next: n.next, In: in}
	if n.w != nil {
		if n.content = appendInput(n.content[:0], &t); len(n.content) > MaxInput {
			n.stop(fmt.Errorf("an input has %d bytes, and the limit is %d", len(n.content), MaxInput))
		} else {
			n.frame = appendFrame(n.frame[:0], n.content)
			n.write(n.frame)
		}
	}
	effects, message, err := n.player.Take(&t, -1)
	if err != nil {
		return nil, err
	}
	panicked := n.process.stack != nil
	if n.w != nil {
		n.write(appendResult(n.frame[:0], n.Digest(), panicked))
	}
	if panicked {
		n.failed = &Panic{message, string(n.process.stack)}
		return nil, n.failed
	}
	n.next = n.process.next
	return effects, nil
}

// Opening reports whether the node is still reading its disk, and may get no input but Loaded.
func (n *Node) Opening() bool { return n.player.Opening() }

// Inspect answers a query of node/step. It returns nil before the disk is read and after a panic.
func (n *Node) Inspect(query string) []byte { return n.player.Inspect(query) }

// Digest returns the hash of all inputs and effects so far.
func (n *Node) Digest() sim.HostDigest { return n.player.Digest() }

// Err returns why the recording stopped early, or nil. What was written until then still replays.
func (n *Node) Err() error { return n.stopped }

// Close marks the orderly end of the recording, and returns Err. It does not close the writer.
func (n *Node) Close() error {
	if n.w != nil {
		n.write(EndMark())
		n.w = nil
	}
	return n.stopped
}

func (n *Node) write(b []byte) {
	if len(b) > MaxFile-n.written {
		n.stop(fmt.Errorf("the file has reached its limit of %d bytes", MaxFile))
	} else if _, err := n.w.Write(b); err != nil {
		n.stop(err)
	} else {
		n.written += len(b)
	}
}

func (n *Node) stop(why error) {
	n.w, n.content, n.frame = nil, nil, nil
	n.stopped = fmt.Errorf("the recording stopped at input %d: %w", n.last.N, why)
}

// guarded keeps what sim.Player does not return: the connection counter, and the stack of a panic.
type guarded struct {
	sim.Process
	next  step.Conn
	stack []byte
}

func (g *guarded) Step(now step.Now, in step.Input, out *step.Effects) {
	returned := false
	defer func() {
		if !returned {
			g.stack = debug.Stack()
		}
	}()
	g.Process.Step(now, in, out)
	g.next, returned = out.NextConn, true
}
