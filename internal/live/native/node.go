//go:build !wasm

// Package native runs a node outside the simulator: over WebRTC (pion), with its disk in a bbolt file, and with real
// timers. It is the driver of a beacon, and of any Go program that joins a space as a tab would.
//
// One goroutine, the loop, owns the process and all of the driver's state. Other goroutines post functions to it.
package native

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"net/netip"
	"os"
	"sync"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/live/recording"
	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Options says what to run, and where.
type Options struct {
	Setup   *setup.Setup
	Store   string       // the bbolt file, which is created if it is missing
	Process sim.Process  // nil means the node that Setup configures
	Log     func(string) // gets what an operator should know; may be nil
	Backups bool         // let Snapshot copy the store while the node runs

	MaxStore int64 // if not zero, the size beyond which Store does not grow; the node then has a full disk

	Server  string         // the URL of the server with the first signaling service, unless it is that in Setup
	Servers []setup.Server // likewise, of any service

	UDP      netip.AddrPort  // without an address, all interfaces; without a port, one for each connection
	Port     *Port           // the port in UDP, if the caller has opened it
	Loopback bool            // without an address in UDP, offer peers only 127.0.0.1
	PublicIP netip.Addr      // is offered too, for a host behind a NAT that keeps ports
	Relay    func() []string // returns further ICE servers for a connection; may be nil

	Record string // if set, the folder that gets a recording of this boot; it does not apply to a Process
	Commit string // of this build, for the recording
}

// ErrClosed is the error of a node that Close has stopped.
var ErrClosed = errors.New("the node is closed")

// eventBacklog is how many events may wait for the loop. Beyond it, the network's readers wait.
const eventBacklog = 256

// Node is a running node. Its methods may be called from any goroutine.
type Node struct {
	options Options
	events  chan func()
	ctx     context.Context // ends when the node stops, with the reason as its cause
	stop    context.CancelCauseFunc
	workers sync.WaitGroup // the goroutines that must end before the store is closed
	done    chan struct{}
	err     error // valid once done is closed

	// Owned by the loop.
	process *recording.Node
	tape    *os.File // of the recording, while it is written
	booted  time.Time
	inputs  []step.Input // caused by the current event, in order
	timers  map[step.TimerID]*time.Timer
	disk
	network
	requests
}

// Open boots a node, and returns once it has read its store.
func Open(o Options) (*Node, error) {
	n := &Node{
		options: o, events: make(chan func(), eventBacklog), done: make(chan struct{}),
		timers: map[step.TimerID]*time.Timer{},
	}
	n.awaited = map[uint64]*Replies{}
	if err := n.network.init(&o); err != nil {
		return nil, err
	}
	demands := storeOptions{maxBytes: o.MaxStore}
	if o.Setup != nil && o.Process == nil {
		demands.space = hex.EncodeToString(o.Setup.Space)
	}
	var err error
	if n.store, err = openStore(o.Store, demands); err != nil {
		n.transport.close()
		return nil, err
	}
	n.ctx, n.stop = context.WithCancelCause(context.Background())
	if err := n.createProcess(); err != nil {
		n.stop(err)
	} else {
		n.boot()
	}
	if n.ctx.Err() != nil {
		n.shutDown()
		return nil, n.err
	}
	if o.Backups {
		err = n.serveSnapshots()
	}
	if err != nil {
		n.logf("%s can be backed up only while its node is stopped: %v", o.Store, err)
	}
	go n.loop()
	if o.Setup != nil && o.Setup.FirstStart {
		n.awaitCommits() // or a beacon that is stopped at once would start again as one that has lost its disk
	}
	return n, nil
}

// Close stops the node, closes its connections and releases its store. It returns an error if the node had failed.
func (n *Node) Close() error {
	n.stop(ErrClosed)
	if err := n.Err(); !errors.Is(err, ErrClosed) {
		return err
	}
	return nil
}

// Done is closed when the node has stopped.
func (n *Node) Done() <-chan struct{} { return n.done }

// Err waits until the node has stopped, and returns the reason.
func (n *Node) Err() error {
	<-n.done
	return n.err
}

// Inspect passes a query to the process between two steps. It returns nil if the node has stopped.
func (n *Node) Inspect(query string) (result []byte) {
	n.call(func() { result = append(result, n.process.Inspect(query)...) })
	return result
}

// boot gives the process its disk. Until the process has opened it, nothing else happens.
func (n *Node) boot() {
	first, err := n.store.read(&step.Read{Limit: n.process.FirstPage()})
	if err != nil {
		n.stop(err)
		return
	}
	votes, err := n.store.read(&step.Read{Prefix: votesPrefix})
	if err != nil {
		n.stop(err)
		return
	}
	n.hasVotes = len(votes.Records) > 0
	boot := &step.Boot{Life: n.store.life, Disk: first.Records, More: first.More}
	rand.Read(boot.Entropy[:])
	n.booted, n.opening = time.Now(), boot.More
	for n.step(boot); len(n.openingReads) > 0 && n.ctx.Err() == nil; {
		page, err := n.store.read(&n.openingReads[0])
		if err != nil {
			n.stop(err)
			return
		}
		n.openingReads = n.openingReads[1:]
		n.step(page)
	}
	n.opening = false
	n.startDiskWork()
	n.deliver()
}

func (n *Node) loop() {
	for n.ctx.Err() == nil {
		select {
		case event := <-n.events:
			event()
			n.deliver()
		case <-n.ctx.Done():
		}
	}
	n.shutDown()
}

func (n *Node) shutDown() {
	for _, t := range n.timers {
		t.Stop()
	}
	n.endRecording()
	n.workers.Wait()
	n.transport.close()
	n.err = context.Cause(n.ctx)
	if err := n.store.close(); err != nil && errors.Is(n.err, ErrClosed) {
		n.err = err
	}
	close(n.done)
}

// post has the loop run a function, unless the node stops first. The loop itself must not call it.
func (n *Node) post(event func()) {
	select {
	case n.events <- event:
	case <-n.ctx.Done():
	}
}

// call is post, and waits until the function has run or the node has stopped.
func (n *Node) call(event func()) {
	ran := make(chan struct{})
	n.post(func() {
		event()
		close(ran)
	})
	select {
	case <-ran:
	case <-n.done:
	}
}

// emit queues an input, which the process gets before the next event.
func (n *Node) emit(in step.Input) { n.inputs = append(n.inputs, in) }

func (n *Node) deliver() {
	for i := 0; i < len(n.inputs) && n.ctx.Err() == nil; i++ {
		if n.stillDue(n.inputs[i]) {
			n.step(n.inputs[i])
		}
	}
	clear(n.inputs)
	n.inputs = n.inputs[:0]
}

// step passes one input to the process and carries out its effects.
func (n *Node) step(in step.Input) {
	now := time.Now()
	effects, err := n.process.Step(step.Now{Mono: now.Sub(n.booted), Wall: time.Duration(now.UnixNano())}, in)
	if p, ok := errors.AsType[*recording.Panic](err); ok {
		err = fmt.Errorf("%w\n%s", p, p.Stack)
	}
	if err != nil {
		n.stop(err)
		return
	}
	if n.process.Err() != nil {
		n.endRecording()
	}
	for _, effect := range effects {
		switch e := effect.(type) {
		case *step.Dial:
			n.dial(e)
		case *step.Describe:
			n.describe(e)
		case *step.Send:
			n.send(e)
		case *step.Close:
			n.closeConn(e.Conn)
		case *step.SetTimer:
			n.setTimer(e.ID, e.After)
		case *step.Commit:
			n.commit(e)
		case *step.Read:
			n.read(e)
		case *step.Run:
			n.emit(&step.JobDone{ID: e.ID, Err: fmt.Sprintf("a native node has no compute device to run %q", e.Kernel)})
		case *step.Reply:
			n.reply(e)
		case *step.Note:
			n.note(e)
		}
	}
	n.followScrub()
}

func (n *Node) setTimer(id step.TimerID, after time.Duration) {
	if pending := n.timers[id]; pending != nil {
		pending.Stop()
		delete(n.timers, id)
	}
	if after < 0 {
		return
	}
	var t *time.Timer
	t = time.AfterFunc(after, func() {
		n.post(func() {
			if n.timers[id] == t { // else it was set again after it had fired
				delete(n.timers, id)
				n.emit(&step.Timer{ID: id})
			}
		})
	})
	n.timers[id] = t
}

// note acts on the notes that concern the store.
func (n *Node) note(e *step.Note) {
	switch {
	case e.Kind == step.NoteDisk && e.Text == step.DiskUnreadable:
		n.stop(fmt.Errorf("%s: %s", n.options.Store, e.Data))
	case e.Kind == step.NoteRecovered && e.Text != "":
		n.logf("%s is damaged (%s); the node fetches what is missing from its peers", n.options.Store, e.Text)
	}
}

func (n *Node) logf(format string, args ...any) {
	if n.options.Log != nil {
		n.options.Log(fmt.Sprintf(format, args...))
	}
}
