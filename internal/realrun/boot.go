package realrun

import (
	"cmp"
	"crypto/ed25519"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/live/recording"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// ErrDiffers matches the error of a recording whose digests this build does not reproduce.
var ErrDiffers = errors.New("this build's node does not do what was recorded")

type opID = [32]byte

// Boot is one recording: one boot of one node.
type Boot struct {
	File   string
	Header recording.Header
	Host   sim.HostID
	Life   uint32 // as the driver counted it
	Panic  string // the message of a panic in its last step

	index      int    // among its host's boots
	mergedLife uint32 // counted over the recorded boots, and at least the driver's count
	steps      []*moment

	// What a replay of it alone has shown.
	disk     []step.Record // as the node read it while it opened
	opened   map[opID]bool // the operations that it had by then; nil if it never got so far
	user     []byte        // the seed of the first identity that signed in
	links    []*link
	authored map[opID]*moment
	applied  []noted
	saved    []noted
	foreign  []operation // the operations that it had in the end, and had not written
	breaches []breach    // of the driver's contract
	counts   struct{ commits, timers int }

	blocked    bool // its launcher has started no node
	pageFields bool // a request has one of the editor's fields for interactive clients
}

// moment is one step of a Boot.
type moment struct {
	recording.Entry
	boot  *Boot
	after []*moment // the steps of other nodes that caused it
	at    sim.Key   // in the merged run; zero until it has a place there
}

type operation struct {
	id    opID
	bytes []byte
}

// noted is a step's note about an operation.
type noted struct {
	op opID
	in *moment
}

// link is one end of a connection.
type link struct {
	peer           step.Addr
	dialed         bool
	offers         []string // the dialer's session description; at the other end, each one that it may have been
	sent, received []message
	ended          bool // within the recording
}

// message is a packet.
type message struct {
	hash     [sha256.Size]byte
	reliable bool
	in       *moment
}

// readBoot reads a recording, and replays it alone.
func readBoot(file string, in io.Reader) (*Boot, error) {
	b := &Boot{File: file, authored: map[opID]*moment{}}
	var err error
	b.Header, err = recording.Scan(in, func(e *recording.Entry) {
		if !e.Unfinished {
			b.steps = append(b.steps, &moment{Entry: *e, boot: b})
		}
	})
	if err != nil || len(b.steps) == 0 {
		return b, err
	}
	b.user = b.Header.Setup.Identity
	b.Life = b.steps[0].In.(*step.Boot).Life
	player, err := b.newPlayer()
	if err != nil {
		return nil, err
	}
	s := &survey{Boot: b, conns: map[step.Conn]*link{}, offers: map[step.Addr][]string{}, timers: map[step.TimerID]bool{}}
	for _, m := range b.steps {
		var effects []step.Effect
		effects, b.Panic, err = player.Take(&m.Taken, -1)
		if err != nil {
			return nil, err
		}
		if player.Digest() != m.Digest {
			return nil, fmt.Errorf("input %d: %w; lgos-sim replay says more", m.Key.N, ErrDiffers)
		}
		s.input(m)
		for _, f := range effects {
			s.effect(m, f)
		}
		if b.opened == nil && player.Up() {
			b.opened = map[opID]bool{}
			for _, id := range b.opsOf(player) {
				b.opened[id] = true
			}
		}
	}
	for _, id := range b.opsOf(player) {
		if b.authored[id] == nil {
			b.foreign = append(b.foreign, operation{id, answer(player, step.InspectOp, id[:])})
		}
	}
	slices.SortStableFunc(b.disk, func(x, y step.Record) int { return cmp.Compare(x.Key, y.Key) })
	b.disk = slices.CompactFunc(b.disk, func(x, y step.Record) bool { return x.Key == y.Key })
	return b, nil
}

func (b *Boot) newPlayer() (*sim.Player, error) {
	process, err := b.Header.NewProcess()
	if err != nil {
		return nil, fmt.Errorf("header: setup: %w", err)
	}
	return sim.NewPlayer(func(uint32) sim.Process { return process }), nil
}

// answer inspects a node, and drops the layout's version.
func answer(p *sim.Player, query string, argument []byte) []byte {
	b := p.Inspect(fmt.Sprintf("%s %x", query, argument))
	return b[min(1, len(b)):]
}

func (b *Boot) opsOf(p *sim.Player) (ids []opID) {
	for id := range slices.Chunk(answer(p, step.InspectOps, b.Header.Setup.Space), len(opID{})) {
		ids = append(ids, opID(id))
	}
	return ids
}

// survey follows the steps of a Boot, and fills in what they show.
type survey struct {
	*Boot
	conns   map[step.Conn]*link
	offers  map[step.Addr][]string // that the node has passed to its driver, by their dialer
	commits []uint64               // that have no result yet
	timers  map[step.TimerID]bool  // that are pending
}

func (s *survey) open(c step.Conn, l *link) {
	s.conns[c] = l
	s.links = append(s.links, l)
}

// conn returns the link of a connection, or one that leads nowhere if the node never had it.
func (s *survey) conn(c step.Conn) *link { return cmp.Or(s.conns[c], &link{}) }

func (s *survey) input(m *moment) {
	switch in := m.In.(type) {
	case *step.Boot:
		s.disk = slices.Clone(in.Disk)
	case *step.Loaded:
		if s.opened == nil {
			s.disk = append(s.disk, in.Records...)
		}
	case *step.Request:
		s.request(in.Body)
	case *step.Described:
		if in.Type == step.Offer {
			s.conn(in.Session).offers = []string{in.SDP}
		}
	case *step.ConnUp:
		if !in.Dialed {
			s.open(in.Conn, &link{peer: in.Peer, offers: slices.Clip(s.offers[in.Peer])})
		}
	case *step.ConnDown:
		s.conn(in.Conn).ended = true
	case *step.Packet:
		l := s.conn(in.Conn)
		l.received = append(l.received, message{sha256.Sum256(in.Bytes), in.Channel == step.Reliable, m})
	case *step.Committed:
		s.checkCommitted(m, in)
	case *step.Timer:
		s.checkTimer(m, in)
	}
}

func (s *survey) request(body []byte) {
	var request struct {
		Do         string          `cbor:"do"`
		Seed       []byte          `cbor:"seed"`
		Characters cbor.RawMessage `cbor:"characters"`
		Expect     cbor.RawMessage `cbor:"expect"`
	}
	if cbor.Unmarshal(body, &request) != nil {
		return
	}
	if s.user == nil && request.Do == "sign_in" && len(request.Seed) == ed25519.SeedSize {
		s.user = request.Seed
	}
	s.pageFields = s.pageFields || request.Characters != nil || request.Expect != nil
}

func (s *survey) effect(m *moment, f step.Effect) {
	switch f := f.(type) {
	case *step.Dial:
		s.open(f.Conn, &link{peer: f.Peer, dialed: true})
	case *step.Describe:
		if f.Type == step.Offer {
			s.offers[f.Peer] = append(s.offers[f.Peer], f.SDP)
		}
	case *step.Close:
		s.conn(f.Conn).ended = true
	case *step.Send:
		l := s.conn(f.Conn)
		l.sent = append(l.sent, message{sha256.Sum256(f.Bytes), f.Channel == step.Reliable, m})
	case *step.Commit:
		s.commits = append(s.commits, f.ID)
	case *step.SetTimer:
		s.timers[f.ID] = f.After >= 0
	case *step.Note:
		switch f.Kind {
		case step.NoteAuthored:
			s.authored[f.Op] = m
		case step.NoteUpdate:
			s.blocked = s.blocked || f.Text == step.UpdateBlocked
		case step.NoteApplied:
			s.applied = append(s.applied, noted{f.Op, m})
		case step.NoteSaved:
			s.saved = append(s.saved, noted{f.Op, m})
		}
	}
}
