package byzantine

import (
	"crypto/ed25519"
	"encoding/binary"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Actions of a Freeloader.
const (
	jobWithoutRight = "job without the right"
	jobOfAnother    = "job in another user's name"
	jobFlood        = "flood of jobs"
)

const (
	freeloadGap    = 5 * time.Second
	freeloadRounds = 4
	floodJobs      = 80 // for each worker and round: more than a worker queues in all
)

// Freeloader sends private jobs to the workers among its neighbours, in its own name and in the worker's. Give it a role
// that may not submit tasks, such as guest (TASK-2, SEC-1).
type Freeloader struct {
	Flood bool `yaml:"flood,omitempty"` // instead, as a member, send each of them 80 jobs of the highest priority every 5 s, for 20 s
}

func (*Freeloader) Kind() string { return "freeloader" }

func (s *Freeloader) Lies() []string {
	if s.Flood {
		return []string{jobFlood}
	}
	return []string{jobWithoutRight, jobOfAnother}
}

func (s *Freeloader) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return wrapNode(inner, env, func() strategy { return &freeloader{flood: s.Flood} })
}

type freeloader struct {
	honest
	flood   bool
	workers []taskTerms
	sent    uint32
}

func (s *freeloader) after(l *wrapper, in step.Input, out *step.Effects) {
	for _, t := range l.newTerms() {
		s.workers = slices.DeleteFunc(s.workers, func(old taskTerms) bool { return old.Addr == t.Addr && old.op.Space == t.op.Space })
		s.workers = append(s.workers, t)
	}
	if !l.roundDue(in, freeloadGap, freeloadRounds, out) {
		return
	}
	for _, link := range l.node.Insides().Links {
		for _, w := range s.workers {
			if w.Addr == link.Peer && link.Version >= wire.V3 && link.Open(w.op.Space) {
				s.assign(l, link.Conn, w.op, out)
			}
		}
	}
}

// assign sends one round's jobs to the worker that published terms.
func (s *freeloader) assign(l *wrapper, c step.Conn, terms *op.Operation, out *step.Effects) {
	pass := ed25519.Sign(ed25519.NewKeyFromSeed(l.env.Identity[:]), slices.Concat([]byte("lgos-task-pass-1"), terms.Space[:], terms.Device[:]))
	send := func(kind string, user op.Key) {
		s.sent++
		input := binary.LittleEndian.AppendUint32([]byte{1, 0, 0, 0}, s.sent) // the prefix sum of one number
		m := taskMessage{
			space: terms.Space, Type: "assign", ID: uint64(s.sent), To: terms.Device[:], User: user[:], Pass: pass,
			Job: &taskJob{Name: "prefixsum.u32", Input: hashOf(input), Size: uint64(len(input))}, Data: input, Priority: 9, Lease: 10_000,
		}
		m.send(c, kind, out)
	}
	if s.flood {
		for range floodJobs {
			send(jobFlood, l.identity())
		}
		return
	}
	send(jobWithoutRight, l.identity())
	log := l.node.Insides().Journal.Log(terms.Space)
	if e, ok := log.Get(terms.ID); ok {
		send(jobOfAnother, *log.Author(e))
	}
}
