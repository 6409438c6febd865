package view

import (
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/diskimage"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// hostReplay is one host replayed alone up to one of its inputs. It only moves forward; an earlier input needs a new
// replay from the boot before it.
type hostReplay struct {
	host   sim.HostID
	player *sim.Player
	n      uint32 // number of the last input that it handled
	frame  frame  // that input
	views  []shownView
	disk   diskimage.Image
	index  *index

	effects  []step.Effect // of the last step
	panicked string
}

// shownView is the latest reply to a view request.
type shownView struct {
	request uint64
	at      time.Duration
	body    []byte
	times   int
}

// advance replays the inputs up to the n-th.
func (s *hostReplay) advance(n uint32) error {
	k := &s.index.tape.tracks[s.host]
	for i := k.blockOf(s.n + 1); s.n < n; i++ {
		frames, err := s.index.tape.block(s.host, i)
		if err != nil {
			return err
		}
		for j := range frames {
			if f := &frames[j]; f.n > s.n && f.n <= n {
				if err := s.replayInput(f); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

func (s *hostReplay) replayInput(f *frame) error {
	if c := s.frame.crashed; c != nil {
		s.player.Crash(c.key, c.mode)
	}
	if err := s.index.tape.load(f); err != nil {
		return err
	}
	if _, boots := f.In.(*step.Boot); boots {
		s.views = nil // clients request their views again after a restart
	} else if uint32(s.player.Running()[0]) != uint32(f.Before[0]) {
		return fmt.Errorf("replaying host %d alone diverged from the run before its input at %s: the node is not deterministic, or this is a different build", s.host, f.Key)
	}
	var err error
	if s.effects, s.panicked, err = s.player.Take(&f.Taken, f.cut); err != nil {
		return err
	}
	s.n, s.frame = f.n, *f
	s.disk.Step(f.In, s.effects)
	for _, e := range s.effects {
		if r, ok := e.(*step.Reply); ok && r.Status == step.Shown {
			s.show(r, f.Key.At)
		}
	}
	return nil
}

func (s *hostReplay) show(r *step.Reply, at time.Duration) {
	i := slices.IndexFunc(s.views, func(v shownView) bool { return v.request == r.Request })
	if i < 0 {
		s.views = append(s.views, shownView{request: r.Request})
		i = len(s.views) - 1
	}
	v := &s.views[i]
	v.at, v.body, v.times = at, r.Body, v.times+1
}

// replayCache holds replayed hosts, most recently used first.
type replayCache struct {
	list       []*hostReplay
	replayed   uint64 // total number of inputs replayed
	onePerHost bool   // a new replay of a host ends the others
}

// maxReplays limits the cache, because each entry is a whole node.
const maxReplays = 32

// get returns a host right after its n-th input. It continues a cached replay that is not past that input, or starts a
// new one.
func (c *replayCache) get(x *index, h sim.HostID, n uint32, newProcess func(life uint32) sim.Process) (*hostReplay, error) {
	boot := x.tape.tracks[h].bootOf(n)
	best := -1
	for i, s := range c.list {
		if s.host == h && s.n >= boot && s.n <= n && (best < 0 || s.n > c.list[best].n) {
			best = i
		}
	}
	var s *hostReplay
	if best >= 0 {
		s = c.list[best]
		c.list = slices.Delete(c.list, best, best+1)
	} else {
		c.list = slices.DeleteFunc(c.list, func(s *hostReplay) bool { return c.onePerHost && s.host == h })
		s = &hostReplay{host: h, player: sim.NewPlayer(newProcess), n: boot - 1, index: x}
	}
	c.replayed += uint64(n - s.n)
	if err := s.advance(n); err != nil {
		return nil, err
	}
	c.list = slices.Insert(c.list, 0, s)
	if len(c.list) > maxReplays {
		c.list = c.list[:maxReplays]
	}
	return s, nil
}
