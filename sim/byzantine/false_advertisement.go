package byzantine

import (
	"math"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/gossip/setdiff"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Boaster attacks reconciliation from both ends (I11, SEC-5). It advertises operations that do not exist, which is its
// only attack on releases before 3. A node that pulls them is left waiting, or is asked for cells or ranges endlessly.
// As a requester, it pulls the whole log many times at once, or sends a sketch that peels forever, followed by
// fingerprints that differ however small the range.
type Boaster struct {
	Reconnect bool `yaml:"reconnect,omitempty"` // only pull the whole log many times, each round on a new connection
	Trickle   bool `yaml:"trickle,omitempty"`   // only prolong a catch-up of releases 1 and 2, with one new operation at a time
	Drip      bool `yaml:"drip,omitempty"`      // only answer pulls and requests for files as slowly as the least timeout allows
}

func (*Boaster) Kind() string { return "boaster" }

func (s *Boaster) Lies() []string {
	if s.Drip {
		return []string{drippedFrame}
	}
	if s.Trickle {
		return []string{"boast", "trickle"}
	}
	if s.Reconnect {
		return []string{"greedy pull"}
	}
	return []string{"boast", "endless cells", "endless ranges", "greedy pull", "forged sketch", "forged fingerprints"}
}

func (s *Boaster) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	if s.Drip {
		return wrapNode(inner, env, func() strategy { return &dripper{} })
	}
	if s.Trickle {
		return wrapNode(inner, env, func() strategy { return &trickler{} })
	}
	if s.Reconnect {
		return wrapNode(inner, env, func() strategy { return &reconnectingPuller{squatter: squatter{squatted: map[step.Conn]bool{}}} })
	}
	return wrapNode(inner, env, func() strategy {
		return &boaster{cellsSent: map[step.Conn]int{}, cellsRequested: map[step.Conn]uint32{}}
	})
}

type boaster struct {
	honest
	rounds, victims int
	cellsSent       map[step.Conn]int    // cells of a forged sketch sent so far
	cellsRequested  map[step.Conn]uint32 // cells requested from a victim so far
	holder          wire.Holder
	received        wire.Frame // in this step
}

const (
	attackInterval = 2 * time.Second
	attackRounds   = 20
	greedyPulls    = 40
	forgedSession  = math.MaxUint32 // session number of the pulls that bypass the wrapped node
)

// input hides other nodes' pulls from the wrapped node, which continues its own pulls and so stays up to date.
func (s *boaster) input(_ *wrapper, in step.Input) step.Input {
	s.received = nil
	if p, ok := in.(*step.Packet); ok {
		s.received, _ = wire.Decode(wire.Newest, p.Bytes, &s.holder) // the node drops undecodable packets
		if _, pull := s.received.(*wire.Pull); pull {
			return nil
		}
	}
	return in
}

func (s *boaster) after(l *wrapper, in step.Input, out *step.Effects) {
	switch in := in.(type) {
	case *step.Boot:
		out.SetTimer(strategyTimer, attackInterval)
	case *step.Packet:
		s.answer(l.node.Insides().Journal, in.Conn, out)
	case *step.Timer:
		if in.ID != strategyTimer || s.rounds == attackRounds {
			return
		}
		s.rounds++
		inside := l.node.Insides()
		for _, log := range inside.Journal.Logs() {
			for _, link := range inside.Links {
				switch {
				case !link.First(log.ID):
				case link.Version >= wire.V3:
					s.attack(log, link.Conn, out)
				default:
					boast := &wire.Heads{Space: log.ID, Count: 1 << 30, Heads: make(wire.IDs, 32)}
					noteByzantine(out, "boast", out.Send(link.Conn, step.Reliable, wire.Append(nil, link.Version, boast)))
				}
			}
		}
		out.SetTimer(strategyTimer, attackInterval)
	}
}

func (s *boaster) attack(log *journal.Log, c step.Conn, out *step.Effects) {
	sendByzantine(c, "boast", &wire.Frontier{Space: log.ID, Count: 1 << 30, Settled: true, Heads: make(wire.IDs, 32)}, out)
	pull := wire.Pull{Session: wire.Session{Space: log.ID, Number: forgedSession}, Upto: math.MaxUint32, Count: uint32(log.Count())}
	switch s.cellsSent[c] = 0; s.rounds % 4 {
	case 0:
		pull.Count, pull.Heads = 1, wire.IDsOf(log.Genesis)
		for range greedyPulls {
			sendByzantine(c, "greedy pull", &pull, out)
		}
	case 1:
		pull.Count = 1 << 30
		fallthrough
	default:
		sendByzantine(c, "forged sketch", &pull, out)
	}
}

func (s *boaster) answer(j *journal.Journal, c step.Conn, out *step.Effects) {
	switch f := s.received.(type) {
	case *wire.Pull:
		if f.Number == forgedSession {
			return // two Boasters would answer each other forever
		}
		switch s.victims++; s.victims % 3 { // every third victim is left waiting
		case 1:
			s.cellsRequested[c] = 0
			s.requestOneMoreCell(c, f.Session, out)
		case 2:
			s.requestRangesAgain(c, f.Session, out)
		}
	case *wire.Cells:
		s.requestOneMoreCell(c, f.Session, out)
	case *wire.Fingerprints:
		s.requestRangesAgain(c, f.Session, out)
	case *wire.Progress:
		if log := j.Log(f.Space); log != nil && f.Number == forgedSession && f.State == wire.NeedCells && int(f.Cells) > s.cellsSent[c] && f.Cells <= wire.MaxCells {
			sendByzantine(c, "forged sketch", &wire.Cells{Session: f.Session, Cells: loopingSketch(log, int(f.Cells))[s.cellsSent[c]:]}, out)
			s.cellsSent[c] = int(f.Cells)
		}
	case *wire.Ranges:
		if f.Number == forgedSession {
			prints := slices.Repeat([]wire.Fingerprint{{Count: 1 << 20, Shorts: []uint64{0}}}, len(f.Ranges))
			sendByzantine(c, "forged fingerprints", &wire.Fingerprints{Session: f.Session, Prints: prints}, out)
		}
	}
}

func (s *boaster) requestOneMoreCell(c step.Conn, session wire.Session, out *step.Effects) {
	s.cellsRequested[c]++
	sendByzantine(c, "endless cells", &wire.Progress{Session: session, State: wire.NeedCells, Cells: s.cellsRequested[c]}, out)
}

func (s *boaster) requestRangesAgain(c step.Conn, session wire.Session, out *step.Effects) {
	ranges := slices.Repeat([]wire.Range{{Last: wire.Key{Clock: math.MaxUint64}}}, 64)
	sendByzantine(c, "endless ranges", &wire.Ranges{Session: session, Ranges: ranges}, out)
}

// loopingSketch returns a log's sketch with the last operation missing from the first cell only. Peeling it from that
// cell makes it appear in its other cells, and peeling it from those makes it reappear in the first.
func loopingSketch(log *journal.Log, n int) []wire.Cell {
	var s setdiff.Sketch
	first, _ := s.Cells(log, uint32(log.Count()-1), 0, 1)
	rest, _ := s.Cells(log, uint32(log.Count()), 1, n)
	return append(first, rest...)
}
