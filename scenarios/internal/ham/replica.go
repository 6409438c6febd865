package ham

import (
	"bytes"
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// The soul and key of a trial's only register.
const soul, key = "note", "text"

// redialDelay is the wait before reconnecting to a peer.
const redialDelay = 250 * time.Millisecond

// replica is a host that keeps one register as GUN does. Its storage is stronger than GUN's: every write is strictly
// committed before the client gets a reply.
type replica struct {
	name     string             // the certificate holder that it writes as
	expiries map[string]float64 // when each certificate expires
	peers    []step.Addr        // addresses to dial

	register Register
	known    []byte // the message that carried the register's current write
	clock    Clock
	links    []step.Conn
	seen     map[string]bool // each message is applied and forwarded once
	dialed   map[step.Conn]step.Addr
	parked   [][]byte // writes from the future, indexed by timer; lost on restart
}

// firstParkedTimer is the timer id of the first parked write. Lower ids redial a peer.
const firstParkedTimer = step.TimerID(1) << 32

func (r *replica) Step(now step.Now, in step.Input, out *step.Effects) {
	switch in := in.(type) {
	case *step.Boot:
		r.dialed, r.seen = map[step.Conn]step.Addr{}, map[string]bool{}
		for _, d := range in.Disk { // like GUN, treat stored data as a message from a peer
			r.apply(now, d.Value, 0, out)
		}
		for _, p := range r.peers {
			r.dialed[out.Dial(p)] = p
		}
	case *step.ConnUp:
		r.links = append(r.links, in.Conn)
		if r.known != nil {
			out.Send(in.Conn, step.Reliable, r.known)
		}
	case *step.ConnDown:
		r.links = slices.DeleteFunc(r.links, func(c step.Conn) bool { return c == in.Conn })
		if p, ok := r.dialed[in.Conn]; ok {
			delete(r.dialed, in.Conn)
			out.SetTimer(step.TimerID(p), redialDelay)
		}
	case *step.Packet:
		r.receive(now, in.Bytes, 0, in.Conn, out)
	case *step.Timer:
		if in.ID >= firstParkedTimer {
			r.apply(now, r.parked[in.ID-firstParkedTimer], 0, out)
			return
		}
		p := step.Addr(in.ID)
		r.dialed[out.Dial(p)] = p
	case *step.Request:
		if bytes.HasPrefix(in.Body, []byte(revoke)) { // the certificates already have their expiry times
			out.Reply(in.ID, step.Accepted, nil)
			return
		}
		r.write(now, in, out)
	case *step.Committed:
		if in.ID != 0 && in.Err == 0 {
			out.Reply(in.ID, step.Accepted, nil)
		}
	}
}

// write applies a client's write. Like GUN, it does not reply if the rule drops the write.
func (r *replica) write(now step.Now, in *step.Request, out *step.Effects) {
	text := []byte(strconv.Quote(string(in.Body))) // trial values are plain letters, which Go and JSON quote alike
	m := Message{soul, key, Write{text, r.clock.State(now.Wall)}, r.name}
	r.receive(now, m.Bytes(), in.ID, 0, out)
}

// receive applies a new message and, whatever the outcome, forwards it to every peer but the sender.
func (r *replica) receive(now step.Now, b []byte, request uint64, from step.Conn, out *step.Effects) {
	if r.seen[string(b)] {
		return
	}
	r.seen[string(b)] = true
	r.apply(now, b, request, out)
	for _, c := range r.links {
		if c != from {
			out.Send(c, step.Reliable, b)
		}
	}
}

// apply puts a message's write to the register.
func (r *replica) apply(now step.Now, b []byte, request uint64, out *step.Effects) {
	m, err := Parse(b)
	if err != nil {
		return
	}
	state := r.clock.State(now.Wall)
	if end, ok := r.expiries[m.By]; ok && max(m.State, state) > end { // like sea/index.js, by the write's state and this host's
		return
	}
	kept, wait := r.register.Put(m.Write, state)
	if wait > 0 {
		out.SetTimer(firstParkedTimer+step.TimerID(len(r.parked)), time.Duration(wait*float64(time.Millisecond))+1)
		r.parked = append(r.parked, b)
	}
	if kept {
		r.known = b
		out.Commit(request, true, []step.Record{{Key: soul + "/" + key, Value: b}}, nil)
	}
}

// Inspect returns the value for any query.
func (r *replica) Inspect(string) []byte { return r.register.Known.Value }

func nameOf(h sim.HostID) string { return fmt.Sprint("person ", h) }
