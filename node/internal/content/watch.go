package content

import (
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// A disk is lost or restored only between two boots, and a boot ends all links. So a node asks the holders that it looks
// after for the id of their boot whenever a link to them opens, and sends nothing while that link lasts. One question
// covers all content that the two share in a space.

// Delays of watches.
const (
	pollInterval = time.Minute      // between questions to a holder without a link; a quarter of its silence, if that is more
	silentAfter  = 10 * time.Second // without an answer, the origin's keepers look after each other
	replaceAfter = 6 * time.Hour    // without an answer, another keeper takes a holder's place
)

// bootID tells a host's boots apart.
type bootID [8]byte

// ward is a peer that holds content of a space.
type ward struct {
	log  *journal.Log
	peer step.Addr
}

// watch follows the boots of a ward.
type watch struct {
	ward
	needed bool // by an item, in this upkeep
	dials  bool // otherwise the peer is only asked over a link that is open
	linked bool // as of this upkeep

	boot       bootID
	old        bool          // its release has no boot ids, so each link counts as a new boot
	answered   bool          // since its last link opened
	askedSince time.Duration // of the first question without an answer; 0 if there is none
	askAt      time.Duration
}

func (w *watch) silentFor(now time.Duration) time.Duration {
	if w.askedSince == 0 {
		return 0
	}
	return now - w.askedSince
}

// answers reports whether the peer's boot is known, and renewals may be sent to it.
func (w *watch) answers() bool { return w.answered && w.askedSince == 0 && (w.dials || w.linked) }

// watches are those of one store.
type watches struct {
	byWard map[ward]*watch
	all    []*watch // the values of byWard, oldest first
	boot   bootID   // of this node; zero until a peer asks
}

// watchOf returns the watch of a peer, which it adds if there is none. A watch lasts until an upkeep has not asked for it.
func (s *Store) watchOf(log *journal.Log, peer step.Addr, dials bool) *watch {
	x, key := &s.watches, ward{log, peer}
	if x.byWard == nil {
		x.byWard = map[ward]*watch{}
	}
	w := x.byWard[key]
	if w == nil {
		w = &watch{ward: key}
		x.byWard[key] = w
		x.all = append(x.all, w)
	}
	if !w.needed {
		w.needed = true
		w.dials = dials
		w.linked = s.Host.LinkVersion(peer, log) != 0
	}
	return w
}

func (s *Store) isSilent(log *journal.Log, peer step.Addr) bool {
	w := s.watches.byWard[ward{log, peer}]
	return w != nil && w.silentFor(s.Host.Now()) >= silentAfter
}

// pollWards ends an upkeep: it asks the questions that are due, and forgets the watches that no item needs.
func (s *Store) pollWards() {
	s.watches.all = slices.DeleteFunc(s.watches.all, func(w *watch) bool {
		if !w.needed {
			delete(s.watches.byWard, w.ward)
		}
		return !w.needed
	})
	for _, w := range s.watches.all {
		w.needed = false
		s.poll(w)
	}
}

func (s *Store) poll(w *watch) {
	now := s.Host.Now()
	if !w.dials && (w.answered || !w.linked) {
		return
	}
	switch {
	case now < w.askAt:
	case w.linked && w.answers():
		w.askAt = now + pollInterval
	default:
		s.ask(w)
	}
	s.wakeIn(w.askAt - now)
}

// ask sends a question, or dials the peer for it.
func (s *Store) ask(w *watch) {
	now := s.Host.Now()
	if w.askedSince == 0 {
		w.askedSince = now
	}
	w.old = w.linked && !feature.FileRepair.InProtocol(s.Host.LinkVersion(w.peer, w.log))
	if w.old {
		s.onAnswer(w, true)
		return
	}
	s.Host.SendDirect(w.peer, w.log, Topic, step.Reliable, frame(whichBoot, op.ID{}))
	silence := w.silentFor(now)
	w.askAt = now + max(timing.Retry, min(silence, pollInterval), silence/4)
}

// askAgain has a peer asked soon, since a new link to it has opened.
func (x *watches) askAgain(peer step.Addr) {
	for _, w := range x.all {
		if w.peer == peer {
			w.answered = false
			w.askAt = 0
		}
	}
}

func (s *Store) onWhichBoot(peer step.Addr, log *journal.Log) {
	if s.watches.boot == (bootID{}) {
		secret := s.Host.BootSecret(fmt.Sprint("content boot ", int64(s.Host.Wall()))) // a repeated entropy must not repeat it
		s.watches.boot = bootID(secret[:])
	}
	s.send(peer, log, frame(thisBoot, op.ID{}, s.watches.boot))
}

func (s *Store) onThisBoot(peer step.Addr, log *journal.Log, boot bootID) {
	w := s.watches.byWard[ward{log, peer}]
	if w != nil && w.askedSince != 0 {
		s.onAnswer(w, boot != w.boot)
		w.boot = boot
	}
}

func (s *Store) onAnswer(w *watch, rebooted bool) {
	w.answered = true
	w.askedSince = 0
	w.askAt = s.Host.Now() + pollInterval
	for _, it := range s.all {
		if rebooted && it.log == w.log {
			it.renewals.forget(w.peer)
		}
	}
	s.Changed()
}
