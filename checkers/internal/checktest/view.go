package checktest

import (
	"bytes"
	"encoding/hex"
	"strings"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/views"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Hosts implements sim.View.
func (s *Fixture) Hosts() int { return len(s.Peers) }

// Up implements sim.View.
func (s *Fixture) Up(h sim.HostID) bool { return !s.Peers[h-1].Down }

// Life implements sim.View.
func (s *Fixture) Life(sim.HostID) uint32 { return 1 }

// Liar implements sim.View.
func (s *Fixture) Liar(h sim.HostID) bool { return s.Peers[h-1].byzantine }

// Disk implements sim.View.
func (s *Fixture) Disk(h sim.HostID) []step.Record { return s.Peers[h-1].disk }

// Inspect implements sim.View. It returns the correct answer, as changed by the peer's Twist.
func (s *Fixture) Inspect(h sim.HostID, q string) []byte {
	name, arg, _ := strings.Cut(q, " ")
	p := s.Peers[h-1]
	if p.Down {
		return nil
	}
	a := s.Honest(h, name, arg)
	if f := p.Twist[name]; f != nil && a != nil {
		a = f(bytes.Clone(a))
	}
	if a == nil {
		return nil
	}
	return append([]byte{1}, a...)
}

// Honest returns a correct host's answer to a query.
func (s *Fixture) Honest(h sim.HostID, name, arg string) []byte {
	raw, _ := hex.DecodeString(arg)
	p := s.Peers[h-1]
	switch name {
	case step.InspectOp:
		return s.bytes[decode.ToKey(raw)]
	case step.InspectBlamed:
		blamed := map[decode.Key]bool{}
		for i := 0; i+32 <= len(p.Blamed); i += 32 {
			blamed[decode.Key(p.Blamed[i:])] = true
		}
		for _, f := range s.Oracle.Spaces[0].Forks(s.set(h).Members) {
			blamed[f.Chain.Device] = true
		}
		b := []byte{}
		for _, d := range decode.SortedKeys(blamed) {
			b = append(b, d[:]...)
		}
		return b
	}
	if decode.ToKey(raw) != s.Space {
		return nil
	}
	k := s.set(h)
	switch name {
	case step.InspectOps:
		return k.IDs
	case step.InspectHeads:
		return k.Frontier()
	case step.InspectVoid:
		return k.VoidIDs()
	case step.InspectRights:
		return k.Authz.EncodeRoles()
	case step.InspectState, step.InspectIndex:
		st := k.StateOf(s.Oracle.Truth.Host(h).Schema, k.VoidIDs())
		if err := k.Fold(st); err != nil {
			s.T.Fatal(err)
		}
		if name == step.InspectIndex {
			graph, _ := views.GraphOf(s.Oracle, k, st) // it has been folded
			return graph.Index()
		}
		return st.Want
	}
	return nil
}

// set returns a host's operations, evaluated by the oracle.
func (s *Fixture) set(h sim.HostID) *model.OpSet {
	ids := []byte{}
	for _, id := range decode.SortedKeys(s.Peers[h-1].IDs) {
		if s.Oracle.Ops[id] == nil {
			s.Oracle.Learn(s.bytes[id])
		}
		ids = append(ids, id[:]...)
	}
	k := &model.OpSet{Space: s.Oracle.Spaces[0], IDs: ids}
	s.Oracle.FillSet(s, h, k)
	return k
}
