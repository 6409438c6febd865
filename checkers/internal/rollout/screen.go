package rollout

import (
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Screen returns a checker that shows c the hosts as their nodes experience them. It hides the launchers' records, commits,
// timers, jobs, frames and notes, and the requests that they deny. A host appears to be down if its launcher has
// started nothing. The rollout checker, which checks all of that, is returned as it is. Screen also tells the ground truth
// which hosts are retired, and applies model.BetweenSteps.
func Screen(c sim.Checker, t *truth.Truth) sim.Checker {
	if _, own := c.(*Checker); own {
		return c
	}
	hasLauncher := func(h truth.Host) bool { return h.Launched != nil }
	if t.Rollout.UpgradesCharters || t.Rollout.Minimum != 0 || slices.ContainsFunc(t.Hosts, hasLauncher) {
		meter, _ := c.(launcherMeter)
		c = &screen{Checker: c, meter: meter, wants: c.Wants(), truth: truth.Index{Truth: t}, hosts: make([]screened, len(t.Hosts)+1)}
	}
	return model.BetweenSteps(c)
}

// launcherMeter is a checker that needs the space that launchers take. MeterLauncher gets the boots and commits of their hosts, unchanged.
type launcherMeter interface{ MeterLauncher(e *sim.Event) }

type screen struct {
	sim.Checker
	meter launcherMeter // nil if the checker is none
	wants sim.Kinds
	truth truth.Index
	hosts []screened // by host
}

// screened is the state of a host since its last boot.
type screened struct {
	blocked, outdated bool
	frameStep         sim.Key           // the last step that received a launcher's frame
	denied            uint64            // the last request that was hidden
	uncredited        map[step.Conn]int // bytes that the node has sent, less its Drained inputs; nil without a launcher
}

func (s *screen) Wants() sim.Kinds {
	return s.wants | sim.OnBoot | sim.OnNote | sim.OnRequest | sim.OnPacket | sim.OnSend | sim.OnDrained | sim.OnClose | sim.OnConnDown
}

func (s *screen) Observe(e *sim.Event) {
	model.FollowRetirements(s.truth, e)
	h := &s.hosts[e.Host]
	if e.Kind == sim.OnBoot {
		*h = screened{}
		if launched := s.truth.Host(e.Host).Launched; launched != nil {
			h.blocked, h.uncredited = launched(e.Life).File == nil, map[step.Conn]int{}
		}
	}
	if s.meter != nil && h.uncredited != nil && e.Kind&(sim.OnBoot|sim.OnCommit) != 0 {
		s.meter.MeterLauncher(e)
	}
	if !h.hides(e) && !h.blocked && s.wants&e.Kind != 0 {
		s.Checker.Observe(withNodeRecords(e))
	}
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
func (h *screened) hides(e *sim.Event) bool {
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

func (s *screen) Sample(at time.Duration, v sim.View) {
	s.Checker.Sample(at, nodeView{v, s})
}

func (s *screen) Verdict(end sim.End) sim.Verdict {
	end.View = nodeView{end.View, s}
	return s.Checker.Verdict(end)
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
