// Package tracepeer adds to a line of a trace the host at the other end of its connection, and removes that again. A node
// numbers its connections itself, so the numbers in its events name no host.
package tracepeer

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Kinds are the events from which a Table learns.
const Kinds = sim.OnDial | sim.OnConnUp

// Table knows the peers of a run's connections. The zero value is empty.
type Table struct{ peers map[endpoint]sim.HostID }

type endpoint struct {
	host sim.HostID
	conn step.Conn
}

// Learn notes the peer of a new connection, and ignores other events.
func (t *Table) Learn(e *sim.Event) {
	if t.peers == nil {
		t.peers = map[endpoint]sim.HostID{}
	}
	if dial, ok := e.Effect.(*step.Dial); ok {
		t.peers[endpoint{e.Host, dial.Conn}] = sim.HostOf(dial.Peer)
	}
	if up, ok := e.Input.(*step.ConnUp); ok && e.Effect == nil {
		t.peers[endpoint{e.Host, up.Conn}] = sim.HostOf(up.Peer)
	}
}

// Suffix returns a text such as " (to host 7)" for an event on a connection whose peer is known, and otherwise "".
func (t *Table) Suffix(e *sim.Event) string {
	conn, direction := connectionOf(e)
	peer := t.peers[endpoint{e.Host, conn}]
	if direction == "" || peer == 0 {
		return ""
	}
	return fmt.Sprintf(" (%s host %d)", direction, peer)
}

// connectionOf returns the connection of an event that does not name its peer. The direction is empty for other events.
func connectionOf(e *sim.Event) (conn step.Conn, direction string) {
	var item any = e.Effect
	if e.Effect == nil {
		item = e.Input
	}
	switch x := item.(type) {
	case *step.Send:
		return x.Conn, "to"
	case *step.Close:
		return x.Conn, "to"
	case *step.Drained:
		return x.Conn, "to"
	case *step.Packet:
		return x.Conn, "from"
	case *step.ConnDown:
		return x.Conn, "from"
	}
	return 0, ""
}

var suffix = regexp.MustCompile(`^ \((to|from) host \d+\)$`)

// Strip returns a line without its Suffix, as builds up to v0.5 print it.
func Strip(line string) string {
	i := strings.LastIndex(line, " (")
	if i < 0 || !suffix.MatchString(line[i:]) {
		return line
	}
	return line[:i]
}
