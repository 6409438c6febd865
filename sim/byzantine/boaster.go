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

// Boaster attacks reconciliation from both ends (I11, SEC-5). It claims operations that nobody made, which is all that it does to
// kernels before 3. Who pulls them is left waiting, or is asked for cells or ranges without end. And it pulls itself: the whole log
// many times at once, or with a sketch that peels for ever, and then fingerprints that differ however small the range.
type Boaster struct{}

func (*Boaster) Kind() string { return "boaster" }

func (*Boaster) Lies() []string {
	return []string{"boast", "endless cells", "endless ranges", "greedy pull", "forged sketch", "forged fingerprints"}
}

func (*Boaster) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return seat(inner, env, func() strategy { return &boaster{cells: map[step.Conn]int{}, asked: map[step.Conn]uint32{}} })
}

type boaster struct {
	honest
	rounds, victims int
	cells           map[step.Conn]int    // that it has sent of a forged sketch
	asked           map[step.Conn]uint32 // that it has asked a victim for
	holder          wire.Holder
	taken           wire.Frame // in this step
}

const (
	boastEvery  = 2 * time.Second
	boastRounds = 20
	greedyPulls = 40
	ownSession  = math.MaxUint32 // the number of pulls that are not its node's
)

// input keeps the pulls of others from the node, which goes on with its own and so stays up to date.
func (s *boaster) input(_ *liar, in step.Input) step.Input {
	s.taken = nil
	if p, ok := in.(*step.Packet); ok {
		s.taken, _ = wire.Decode(wire.Newest, p.Bytes, &s.holder) // what is no frame is for the node to drop
		if _, pull := s.taken.(*wire.Pull); pull {
			return nil
		}
	}
	return in
}

func (s *boaster) after(l *liar, in step.Input, out *step.Effects) {
	switch in := in.(type) {
	case *step.Boot:
		out.SetTimer(timerBand, boastEvery)
	case *step.Packet:
		s.answer(l.node.Insides().Journal, in.Conn, out)
	case *step.Timer:
		if in.ID != timerBand || s.rounds == boastRounds {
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
					lie(out, "boast", out.Send(link.Conn, step.Reliable, wire.Append(nil, link.Version, boast)))
				}
			}
		}
		out.SetTimer(timerBand, boastEvery)
	}
}

func (s *boaster) attack(log *journal.Log, c step.Conn, out *step.Effects) {
	say(c, "boast", &wire.Frontier{Space: log.ID, Count: 1 << 30, Settled: true, Heads: make(wire.IDs, 32)}, out)
	pull := wire.Pull{Session: wire.Session{Space: log.ID, Number: ownSession}, Upto: math.MaxUint32, Count: uint32(log.Count())}
	switch s.cells[c] = 0; s.rounds % 4 {
	case 0:
		pull.Count, pull.Heads = 1, wire.IDsOf(log.Genesis)
		for range greedyPulls {
			say(c, "greedy pull", &pull, out)
		}
	case 1:
		pull.Count = 1 << 30
		fallthrough
	default:
		say(c, "forged sketch", &pull, out)
	}
}

func (s *boaster) answer(j *journal.Journal, c step.Conn, out *step.Effects) {
	switch f := s.taken.(type) {
	case *wire.Pull:
		if f.Number == ownSession {
			return // two boasters would go on for ever
		}
		switch s.victims++; s.victims % 3 { // every third is left waiting
		case 1:
			s.asked[c] = 0
			s.oneMoreCell(c, f.Session, out)
		case 2:
			s.allAgain(c, f.Session, out)
		}
	case *wire.Cells:
		s.oneMoreCell(c, f.Session, out)
	case *wire.Fingerprints:
		s.allAgain(c, f.Session, out)
	case *wire.Progress:
		if log := j.Log(f.Space); log != nil && f.Number == ownSession && f.State == wire.NeedCells && int(f.Cells) > s.cells[c] && f.Cells <= wire.MaxCells {
			say(c, "forged sketch", &wire.Cells{Session: f.Session, Cells: looping(log, int(f.Cells))[s.cells[c]:]}, out)
			s.cells[c] = int(f.Cells)
		}
	case *wire.Ranges:
		if f.Number == ownSession {
			prints := slices.Repeat([]wire.Fingerprint{{Count: 1 << 20, Shorts: []uint64{0}}}, len(f.Ranges))
			say(c, "forged fingerprints", &wire.Fingerprints{Session: f.Session, Prints: prints}, out)
		}
	}
}

func (s *boaster) oneMoreCell(c step.Conn, session wire.Session, out *step.Effects) {
	s.asked[c]++
	say(c, "endless cells", &wire.Progress{Session: session, State: wire.NeedCells, Cells: s.asked[c]}, out)
}

func (s *boaster) allAgain(c step.Conn, session wire.Session, out *step.Effects) {
	ranges := slices.Repeat([]wire.Range{{Last: wire.Key{Clock: math.MaxUint64}}}, 64)
	say(c, "endless ranges", &wire.Ranges{Session: session, Ranges: ranges}, out)
}

// looping is a log's sketch with the last operation left out of the first cell alone: peeled from there it shows in its other
// cells, and peeled from those, in the first again.
func looping(log *journal.Log, n int) []wire.Cell {
	var s setdiff.Sketch
	first, _ := s.Cells(log, uint32(log.Count()-1), 0, 1)
	rest, _ := s.Cells(log, uint32(log.Count()), 1, n)
	return append(first, rest...)
}
