package rollout

import (
	"math/bits"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Screen returns, for each of a run's checkers, one that shows it the hosts as their nodes experience them. It hides the
// launchers' records, commits, timers, jobs, frames and notes, and the requests that they deny. A host appears to be down if its
// launcher has started nothing. The rollout checker, which checks all of that, sees everything. Screen also tells the ground
// truth which hosts are retired, and applies model.BetweenSteps.
//
// An event is screened once: the first of the returned checkers takes the events of all, and passes them on in the list's order.
func Screen(list []sim.Checker, t *truth.Truth) (screened []sim.Checker) {
	s := newScreen(t)
	for i, c := range list {
		s.add(c)
		if _, own := c.(*Checker); !own {
			c = model.BetweenSteps(s.withNodeView(c))
		}
		if i == 0 {
			screened = append(screened, leader{c, s})
		} else {
			screened = append(screened, follower{c})
		}
	}
	return screened
}

// leader is the checker through which a screen gets its events.
type leader struct {
	sim.Checker
	screen *screen
}

func (l leader) Wants() sim.Kinds     { return l.screen.wants }
func (l leader) Observe(e *sim.Event) { l.screen.observe(e) }

// follower is a checker that gets its events from a screen.
type follower struct{ sim.Checker }

func (follower) Wants() sim.Kinds   { return 0 }
func (follower) Observe(*sim.Event) {}

// launcherMeter is a checker that needs the space that launchers take. MeterLauncher gets the boots and commits of their hosts, unchanged.
type launcherMeter interface{ MeterLauncher(e *sim.Event) }

type screen struct {
	truth     truth.Index
	hosts     []screenedHost // by host; nil if the run has nothing to hide, and retires no host
	wants     sim.Kinds
	observers [64][]observer // by the position of a kind's bit
	meters    []launcherMeter
}

// observer is a checker behind a screen.
type observer struct {
	checker sim.Checker
	seesAll bool
}

func newScreen(t *truth.Truth) *screen {
	s := &screen{truth: truth.Index{Truth: t}}
	hasLauncher := func(h truth.Host) bool { return h.Launched != nil }
	if t.Rollout.UpgradesCharters || t.Rollout.Minimum != 0 || slices.ContainsFunc(t.Hosts, hasLauncher) {
		s.hosts = make([]screenedHost, len(t.Hosts)+1)
		s.wants = sim.OnBoot | sim.OnNote | sim.OnRequest | sim.OnPacket | sim.OnSend | sim.OnDrained | sim.OnClose | sim.OnConnDown
	}
	return s
}

func (s *screen) add(c sim.Checker) {
	_, seesAll := c.(*Checker)
	wants := c.Wants()
	s.wants |= wants
	for bit := range s.observers {
		if wants&(1<<bit) != 0 {
			s.observers[bit] = append(s.observers[bit], observer{c, seesAll})
		}
	}
	if meter, isMeter := c.(launcherMeter); isMeter {
		s.meters = append(s.meters, meter)
	}
}

// screenedHost is the state of a host since its last boot.
type screenedHost struct {
	blocked, outdated bool
	frameStep         sim.Key           // the last step that received a launcher's frame
	denied            uint64            // the last request that was hidden
	uncredited        map[step.Conn]int // bytes that the node has sent, less its Drained inputs; nil without a launcher
}

func (s *screen) observe(e *sim.Event) {
	shown := e
	if s.hosts != nil {
		shown = s.filter(e)
	}
	for _, o := range s.observers[bits.TrailingZeros64(uint64(e.Kind))] {
		switch {
		case o.seesAll:
			o.checker.Observe(e)
		case shown != nil:
			o.checker.Observe(shown)
		}
	}
}

// filter follows the state of an event's host, and returns the event as its node experiences it, or nil.
func (s *screen) filter(e *sim.Event) *sim.Event {
	model.FollowRetirements(s.truth, e)
	h := &s.hosts[e.Host]
	if e.Kind == sim.OnBoot {
		*h = screenedHost{}
		if host := s.truth.Host(e.Host); host.Launched != nil {
			h.blocked, h.uncredited = truth.IsBlockedIn(host, e.Life), map[step.Conn]int{}
		}
	}
	if h.uncredited != nil && e.Kind&(sim.OnBoot|sim.OnCommit) != 0 {
		for _, meter := range s.meters {
			meter.MeterLauncher(e)
		}
	}
	if h.hides(e) || h.blocked {
		return nil
	}
	return withNodeRecords(e)
}

// withNodeRecords returns an event without the launcher's records.
func withNodeRecords(e *sim.Event) *sim.Event {
	switch in := e.Input.(type) {
	case *step.Boot:
		boot, shown := *in, *e
		boot.Disk, shown.Input = nodeRecords(in.Disk), &boot
		shown.Withheld = len(nodeRecords(in.Disk[len(in.Disk)-e.Withheld:]))
		e = &shown
	case *step.Loaded:
		loaded, shown := *in, *e
		loaded.Records, shown.Input = nodeRecords(in.Records), &loaded
		e = &shown
	}
	return e
}

// hides reports whether an event is the launcher's.
func (h *screenedHost) hides(e *sim.Event) bool {
	switch e.Kind {
	case sim.OnPacket:
		if step.IsUpdateFrame(e.Input.(*step.Packet).Bytes) {
			h.frameStep = e.Key
			return true
		}
	case sim.OnSend:
		out := e.Effect.(*step.Send)
		if step.IsUpdateFrame(out.Bytes) {
			return true
		}
		if h.uncredited != nil {
			h.uncredited[out.Conn] += len(out.Bytes)
		}
	case sim.OnDrained: // the node is owed each one that comes while it has sent more than it was credited for
		if conn := e.Input.(*step.Drained).Conn; h.uncredited != nil {
			if h.uncredited[conn] <= 0 {
				return true
			}
			h.uncredited[conn] -= step.SendCredit
		}
	case sim.OnClose, sim.OnConnDown:
		delete(h.uncredited, decode.EndedConn(e))
	case sim.OnNote:
		n := e.Effect.(*step.Note)
		if n.Kind == step.NoteUpdate && (n.Text == step.UpdateOutdated || n.Text == step.UpdateSupported) {
			h.outdated = n.Text == step.UpdateOutdated
		}
		return n.Kind == step.NoteUpdate || n.Kind == step.NoteDropped && e.Key == h.frameStep // a node without a launcher drops the frame
	case sim.OnRequest:
		if r := e.Input.(*step.Request); h.outdated && !reachesData(r.Body) {
			h.denied = r.ID
			return true
		}
	case sim.OnReply:
		return h.denied != 0 && e.Effect.(*step.Reply).Request == h.denied
	}
	return h.uncredited != nil && step.IsUpdateID(idOf(e))
}

// idOf returns the id of the timer, commit, read or job of an event, or 0.
func idOf(e *sim.Event) uint64 {
	switch e.Kind {
	case sim.OnSetTimer:
		return uint64(e.Effect.(*step.SetTimer).ID)
	case sim.OnTimer:
		return uint64(e.Input.(*step.Timer).ID)
	case sim.OnCommit:
		return e.Effect.(*step.Commit).ID
	case sim.OnCommitted:
		return e.Input.(*step.Committed).ID
	case sim.OnRead:
		return e.Effect.(*step.Read).ID
	case sim.OnLoaded:
		return e.Input.(*step.Loaded).ID
	case sim.OnRun:
		return e.Effect.(*step.Run).ID
	case sim.OnJobDone:
		return e.Input.(*step.JobDone).ID
	}
	return 0
}

func nodeRecords(all []step.Record) []step.Record {
	own := func(r step.Record) bool { return strings.HasPrefix(r.Key, step.UpdatePrefix) }
	if !slices.ContainsFunc(all, own) {
		return all
	}
	return slices.DeleteFunc(slices.Clone(all), own)
}

// withNodeView returns a checker whose samples and verdict see the hosts without their launchers.
func (s *screen) withNodeView(c sim.Checker) sim.Checker {
	if s.hosts == nil {
		return c
	}
	return nodeViewer{c, s}
}

type nodeViewer struct {
	sim.Checker
	screen *screen
}

func (c nodeViewer) Sample(at time.Duration, v sim.View) {
	c.Checker.Sample(at, nodeView{v, c.screen})
}

func (c nodeViewer) Verdict(end sim.End) sim.Verdict {
	end.View = nodeView{end.View, c.screen}
	return c.Checker.Verdict(end)
}

// nodeView is the state of the hosts without their launchers.
type nodeView struct {
	sim.View
	screen *screen
}

func (v nodeView) Up(h sim.HostID) bool            { return v.View.Up(h) && !v.screen.hosts[h].blocked }
func (v nodeView) Disk(h sim.HostID) []step.Record { return nodeRecords(v.View.Disk(h)) }

func (v nodeView) Inspect(h sim.HostID, query string) []byte {
	if v.screen.hosts[h].blocked {
		return nil
	}
	return v.View.Inspect(h, query)
}
