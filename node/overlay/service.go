package overlay

import (
	"maps"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Service is a signaling service (NET-2), a process of its own; the zero value is ready to boot. It passes session descriptions
// between its clients, and tells them of each other. It has no disk, knows no other service, and forgets a client with its connection.
type Service struct {
	clients map[step.Conn]*client
	peers   map[step.Addr]*client
	holders map[[32]byte][]*client // by space
	random  *rand.Rand
	frame   wire.Holder
}

type client struct {
	conn    step.Conn
	peer    step.Addr
	heard   time.Duration
	waiting int // bytes that have not left for it yet
	spaces  [][32]byte
	place   map[[32]byte]int // among the holders of each
}

const (
	lease      = 90 * time.Second // of a silent client: a hidden tab's timers fire once a minute
	introduced = 8                // holders of a space that a client is told of at a time, at most
)

// Inspect answers nothing: a service has no state worth judging.
func (*Service) Inspect(string) []byte { return nil }

// Step handles one input. A client that sends anything but signaling is shut out.
func (s *Service) Step(now step.Now, in step.Input, out *step.Effects) {
	switch in := in.(type) {
	case *step.Boot:
		s.clients, s.peers, s.holders = map[step.Conn]*client{}, map[step.Addr]*client{}, map[[32]byte][]*client{}
		s.random = rand.New(rand.NewChaCha8(in.Entropy))
		out.SetTimer(0, lease/3)
	case *step.Timer:
		for _, conn := range slices.Sorted(maps.Keys(s.clients)) {
			if c := s.clients[conn]; now.Mono-c.heard > lease {
				s.expel(c, out)
			}
		}
		out.SetTimer(0, lease/3)
	case *step.ConnUp:
		if former := s.peers[in.Peer]; former != nil {
			s.expel(former, out)
		}
		c := &client{conn: in.Conn, peer: in.Peer, heard: now.Mono}
		s.clients[c.conn], s.peers[c.peer] = c, c
	case *step.ConnDown:
		s.forget(s.clients[in.Conn])
	case *step.Drained:
		s.clients[in.Conn].waiting -= step.SendCredit
	case *step.Packet:
		c := s.clients[in.Conn]
		c.heard = now.Mono
		switch f, _ := wire.Decode(wire.V3, in.Bytes, &s.frame); f := f.(type) {
		case *wire.Signal:
			s.pass(c, f, out)
		case *wire.Register:
			s.register(c, f)
			s.introduce(c, out)
		default:
			s.expel(c, out)
		}
	}
}

// pass hands a description to whom it is for, in its sender's name.
func (s *Service) pass(from *client, f *wire.Signal, out *step.Effects) {
	if to := s.peers[f.Peer]; to != nil {
		f.Carried, f.Peer = true, from.peer
		to.send(f, out)
	} else if f.Type == step.Offer {
		from.send(&wire.Signal{Carried: true, Peer: f.Peer, Type: step.Rollback, Session: f.Session}, out)
	}
}

func (s *Service) register(c *client, f *wire.Register) {
	if c.place != nil {
		return
	}
	c.place = map[[32]byte]int{}
	for _, space := range f.Spaces {
		if _, twice := c.place[space]; !twice {
			c.spaces, c.place[space] = append(c.spaces, space), len(s.holders[space])
			s.holders[space] = append(s.holders[space], c)
		}
	}
}

// introduce tells a client of other holders of its spaces: one drawn from each of some equal parts of their list.
func (s *Service) introduce(c *client, out *step.Effects) {
	for _, space := range c.spaces {
		all, f := s.holders[space], wire.Registered{Space: space}
		for parts := min(introduced, len(all)); parts > 0; parts-- {
			n := len(all) / parts
			if other := all[s.random.IntN(n)]; other != c {
				f.Peers = append(f.Peers, other.peer)
			}
			all = all[n:]
		}
		c.send(&f, out)
	}
}

func (s *Service) expel(c *client, out *step.Effects) {
	out.Close(c.conn)
	s.forget(c)
}

func (s *Service) forget(c *client) {
	delete(s.clients, c.conn)
	delete(s.peers, c.peer)
	for _, space := range c.spaces {
		all, at := s.holders[space], c.place[space]
		last := len(all) - 1
		all[last].place[space] = at
		all[at] = all[last]
		if s.holders[space] = all[:last]; last == 0 {
			delete(s.holders, space)
		}
	}
}

// send drops what would fill a client's connection: a flood of offers must not cut it off.
func (c *client) send(f wire.Frame, out *step.Effects) {
	if c.waiting < step.SendLimit/2 {
		b := wire.Append(nil, wire.V3, f)
		c.waiting += len(b)
		out.Send(c.conn, step.Reliable, b)
	}
}
