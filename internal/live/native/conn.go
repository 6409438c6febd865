//go:build !wasm

package native

import (
	"context"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/internal/live/signaling"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

const (
	maxConns       = 512              // open and opening; each takes a UDP port
	maxMessage     = 256 << 10        // Chromium's limit
	serviceSilence = 45 * time.Second // the service answers each registration, which a node renews every 10 s
)

// network holds the connections, to peers and to the signaling services.
type network struct {
	transport

	live      map[*conn]bool      // all that have not ended
	conns     map[step.Conn]*conn // those that the process knows, until it has closed them or got their ConnDown
	answering map[offer]*conn

	serviceDown map[step.Addr]bool // the last dial of the service failed
}

// conn is one end of a connection.
type conn struct {
	id     step.Conn // an accepted connection gets it when it opens
	peer   step.Addr
	dialed bool
	ctx    context.Context // ends with the connection
	cancel context.CancelFunc

	link    link     // nil until it is open
	early   [][]byte // reliable messages that were sent before that
	pending int      // bytes sent that no Drained has covered

	negotiation
}

// link is an open transport. It calls Node.drained, Node.receive and Node.fail through the loop, and closes itself when
// its conn's context ends.
type link interface {
	send(step.Channel, []byte) error
}

func (w *network) init(o *Options) error {
	w.live, w.conns, w.answering = map[*conn]bool{}, map[step.Conn]*conn{}, map[offer]*conn{}
	w.serviceDown = map[step.Addr]bool{}
	return w.transport.open(o)
}

// serviceURL returns the URL of the server whose signaling service has an address, or "" if the address is no service's.
func (o *Options) serviceURL(a step.Addr) string {
	if a == setup.Service && o.Server != "" {
		return o.Server
	}
	servers := o.Servers
	if o.Setup != nil {
		servers = slices.Concat(servers, o.Setup.Servers)
	}
	for _, s := range servers {
		if s.Service == a {
			return s.URL
		}
	}
	return ""
}

func (n *Node) newConn(peer step.Addr) *conn {
	c := &conn{peer: peer}
	c.ctx, c.cancel = context.WithCancel(n.ctx)
	n.live[c] = true
	return c
}

func (n *Node) dial(d *step.Dial) {
	c := n.newConn(d.Peer)
	c.id, c.dialed, n.conns[d.Conn] = d.Conn, true, c
	switch {
	case n.options.serviceURL(d.Peer) != "":
		n.workers.Go(func() { n.runService(c) })
	case !d.Negotiate: // no peer has a public address
		n.fail(c, step.Refused)
	case len(n.live) > maxConns:
		n.fail(c, step.AtLimit)
	default:
		n.negotiate(c, "")
	}
}

// postFor posts an event that is dropped if the connection has ended by then.
func (n *Node) postFor(c *conn, event func()) {
	n.post(func() {
		if n.live[c] {
			event()
		}
	})
}

// opened reports a connection to the process.
func (n *Node) opened(c *conn, l link) {
	if c.link = l; !c.dialed {
		c.id = n.process.Accept()
		n.conns[c.id] = c
	}
	n.emit(&step.ConnUp{Conn: c.id, Peer: c.peer, Dialed: c.dialed})
	for _, b := range c.early {
		n.transmit(c, step.Reliable, b)
	}
	c.early = nil
}

func (n *Node) send(s *step.Send) {
	c := n.conns[s.Conn]
	if !n.live[c] || c.link == nil && s.Channel == step.Unreliable {
		return
	}
	switch c.pending += len(s.Bytes); {
	case c.pending > step.SendLimit || len(s.Bytes) > maxMessage:
		n.fail(c, step.Overflow)
	case c.link == nil:
		c.early = append(c.early, s.Bytes)
	default:
		n.transmit(c, s.Channel, s.Bytes)
	}
}

func (n *Node) transmit(c *conn, ch step.Channel, b []byte) {
	if n.live[c] && c.link.send(ch, b) != nil {
		n.fail(c, step.Overflow)
	}
}

func (n *Node) drained(c *conn) { n.emit(&step.Drained{Conn: c.id}) }

func (n *Node) receive(c *conn, ch step.Channel, b []byte) {
	n.emit(&step.Packet{Conn: c.id, Channel: ch, Bytes: b})
}

// fail ends a connection, and reports that to the process if it knows the connection.
func (n *Node) fail(c *conn, reason step.DownReason) {
	if n.end(c); c.id != 0 {
		n.emit(&step.ConnDown{Conn: c.id, Reason: reason})
	}
}

func (n *Node) closeConn(id step.Conn) {
	if c := n.conns[id]; c != nil {
		delete(n.conns, id)
		n.end(c)
	}
}

func (n *Node) end(c *conn) {
	c.cancel()
	delete(n.live, c)
	if n.answering[c.offer] == c {
		delete(n.answering, c.offer)
	}
}

// stillDue reports whether a queued input may reach the process, which may have closed its connection meanwhile.
func (n *Node) stillDue(in step.Input) bool {
	switch in := in.(type) {
	case *step.ConnDown:
		known := n.conns[in.Conn] != nil
		delete(n.conns, in.Conn)
		return known
	case *step.Drained:
		c := n.conns[in.Conn]
		if c != nil {
			c.pending -= step.SendCredit
		}
		return c != nil
	}
	return true // the other inputs about a connection are the first of their event
}

// serviceLink is the link to the signaling service.
type serviceLink struct{ *signaling.Conn }

func (l serviceLink) send(_ step.Channel, b []byte) error {
	l.Send(b)
	return nil
}

// runService dials the signaling service, and reads from it until the connection ends.
func (n *Node) runService(c *conn) {
	socket, err := signaling.Dial(c.ctx, n.options.serviceURL(c.peer), n.options.Setup)
	if err != nil {
		n.postFor(c, func() {
			n.reportService(c.peer, err)
			n.fail(c, step.Refused)
		})
		return
	}
	context.AfterFunc(c.ctx, socket.Close)
	go socket.Flush(func() { n.postFor(c, func() { n.drained(c) }) })
	n.postFor(c, func() {
		n.reportService(c.peer, nil)
		n.opened(c, serviceLink{socket})
	})
	for {
		ctx, cancel := context.WithTimeout(n.ctx, serviceSilence)
		b, err := socket.Read(ctx)
		reason := step.Closed
		if ctx.Err() != nil {
			reason = step.TimedOut
		}
		if cancel(); err != nil {
			n.postFor(c, func() { n.fail(c, reason) })
			return
		}
		n.postFor(c, func() { n.receive(c, step.Reliable, b) })
	}
}

// reportService logs the outcome of dialing a service whenever it changes.
func (n *Node) reportService(service step.Addr, err error) {
	switch {
	case err == nil && n.serviceDown[service]:
		n.logf("connected to the signaling service at %s", n.options.serviceURL(service))
	case err != nil && !n.serviceDown[service]:
		n.logf("no signaling service at %s, trying again: %v", n.options.serviceURL(service), err)
	}
	n.serviceDown[service] = err != nil
}

// Status is what an operator watches.
type Status struct {
	Connected []step.Addr // the other ends of the open connections, services included
	DiskFull  bool
}

// Status returns the node's status. It fails if the node has stopped, or is too busy to answer before ctx ends.
func (n *Node) Status(ctx context.Context) (Status, error) {
	answer := make(chan Status, 1)
	go n.post(func() {
		s := Status{DiskFull: n.isFull()}
		for c := range n.live {
			if c.link != nil {
				s.Connected = append(s.Connected, c.peer)
			}
		}
		slices.Sort(s.Connected)
		s.Connected = slices.Compact(s.Connected)
		answer <- s
	})
	select {
	case s := <-answer:
		return s, nil
	case <-n.done:
		return Status{}, n.err
	case <-ctx.Done():
		return Status{}, ctx.Err()
	}
}
