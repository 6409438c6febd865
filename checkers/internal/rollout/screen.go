package rollout

import (
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Screen returns a checker that shows c the hosts as their nodes experience them. It hides the launchers' records, commits,
// timers, jobs, frames and notes, and the requests that they deny. A host appears to be down if its launcher has
// started nothing, or if it is still below the minimum version in the quiescent period: its peers refuse it, and rightly so.
// A host also appears to be down while it runs a release that does not know the charter to which one of its spaces was upgraded.
// The rollout checker, which checks all of that, and the checker upgrade are returned as they are.
func Screen(c sim.Checker, t *truth.Truth) sim.Checker {
	_, own := c.(*Checker)
	if _, seesAll := c.(interface{ SeesRetiredHosts() }); own || seesAll {
		return c
	}
	observer, _ := c.(retiredObserver)
	meter, _ := c.(launcherMeter)
	return &screen{
		Checker: c, observer: observer, meter: meter,
		wants: c.Wants(), truth: truth.Index{Truth: t}, hosts: make([]screened, len(t.Hosts)+1),
	}
}

// launcherMeter is a checker that needs the space that launchers take. MeterLauncher gets the boots and commits of their hosts, unchanged.
type launcherMeter interface{ MeterLauncher(e *sim.Event) }

// retiredObserver is a checker that follows what a retired host leaves behind: on its disk, which a later boot finds, or with
// its peers. ObserveRetired gets the events of the host's node that Observe does not get.
type retiredObserver interface{ ObserveRetired(e *sim.Event) }

type screen struct {
	sim.Checker
	observer retiredObserver // nil if the checker is none
	meter    launcherMeter   // likewise
	wants    sim.Kinds
	truth    truth.Index
	hosts    []screened // by host

	retired bool // the hosts below the minimum have been taken down

	upgraded []decode.Key // the spaces of which an upgrade has been signed
}

// screened is the state of a host since its last boot.
type screened struct {
	life              uint32 // 0 while it is down
	blocked, outdated bool
	frameStep         sim.Key           // the last step that received a launcher's frame
	denied            uint64            // the last request that was hidden
	uncredited        map[step.Conn]int // bytes that the node has sent, less its Drained inputs; nil without a launcher

	withheld map[uint64][]byte // the requests since its retirement that were not shown, by id; nil unless it is retired
}

func (s *screen) Wants() sim.Kinds {
	return s.wants | sim.OnBoot | sim.OnCrash | sim.OnNote | sim.OnRequest | sim.OnPacket | sim.OnSend | sim.OnDrained | sim.OnClose | sim.OnConnDown
}

func (s *screen) Observe(e *sim.Event) {
	s.retire(e.Key.At)
	s.followUpgrades(e)
	h := &s.hosts[e.Host]
	switch e.Kind {
	case sim.OnBoot:
		*h = screened{life: e.Life}
		if launched := s.truth.Host(e.Host).Launched; launched != nil {
			h.blocked, h.uncredited = launched(e.Life).File == nil, map[step.Conn]int{}
		}
		if !h.blocked && (s.retired && s.belowMinimum(e.Host) || s.leftBehind(e.Host)) {
			s.showRetirement(e.Host, e.Key)
		}
	case sim.OnCrash:
		h.life = 0
	}
	if s.meter != nil && h.uncredited != nil && e.Kind&(sim.OnBoot|sim.OnCommit) != 0 {
		s.meter.MeterLauncher(e)
	}
	if h.withheld != nil {
		s.followRetired(h, e)
	}
	switch {
	case h.hides(e) || s.wants&e.Kind == 0:
	case !h.blocked || signs(e):
		s.Checker.Observe(withNodeRecords(e))
	case h.withheld != nil && s.observer != nil:
		s.observer.ObserveRetired(withNodeRecords(e))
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

func (s *screen) belowMinimum(id sim.HostID) bool {
	t := s.truth.Host(id)
	return t.Honest && !truth.Speaks(t, s.truth.Rollout.Minimum, s.hosts[id].life)
}

// retire shows a crash of each host below the minimum version, once the time for that has passed.
func (s *screen) retire(now time.Duration) {
	at := s.truth.Rollout.RetiredAt
	if s.retired || s.truth.Rollout.Minimum == 0 || now <= at {
		return
	}
	s.retired = true
	for i := range s.hosts {
		if h, id := &s.hosts[i], sim.HostID(i); h.life > 0 && !h.blocked && s.belowMinimum(id) {
			s.showRetirement(id, sim.Key{At: at})
		}
	}
}

// leftBehind reports whether a host's release does not know the charter of one of its spaces.
func (s *screen) leftBehind(id sim.HostID) bool {
	t := s.truth.Host(id)
	isUpgraded := func(space [32]byte) bool { return slices.Contains(s.upgraded, space) }
	return t.Honest && slices.ContainsFunc(t.Spaces, isUpgraded) && !truth.Speaks(t, feature.Upgrades.Release(), s.hosts[id].life)
}

// followUpgrades shows a crash of each host that an upgrade leaves behind, when that is signed.
func (s *screen) followUpgrades(e *sim.Event) {
	if !s.truth.Rollout.UpgradesCharters || !signs(e) {
		return
	}
	space, isUpgrade := model.IsUpgradeBytes(e.Effect.(*step.Note).Data)
	if !isUpgrade {
		return
	}
	s.upgraded = append(s.upgraded, space)
	for i := range s.hosts {
		if h, id := &s.hosts[i], sim.HostID(i); h.life > 0 && !h.blocked && s.leftBehind(id) {
			s.showRetirement(id, sim.Key{At: e.Key.At})
		}
	}
}

func (s *screen) showRetirement(id sim.HostID, key sim.Key) {
	h := &s.hosts[id]
	h.blocked = true
	if h.withheld == nil {
		h.withheld = map[uint64][]byte{}
	}
	if s.wants&sim.OnCrash != 0 {
		s.Checker.Observe(&sim.Event{Key: key, Index: -1, Kind: sim.OnCrash, Host: id, Life: h.life, What: truth.Retirement})
	}
}

// followRetired shows a request to a retired host once the host signs an operation for it, since that may still reach others.
// The host then appears to go down again, so it owes no reply.
func (s *screen) followRetired(h *screened, e *sim.Event) {
	request := model.AgentRequest(e)
	if e.Kind == sim.OnRequest {
		request = e.Input.(*step.Request)
	}
	if request != nil {
		h.withheld[request.ID] = slices.Clone(request.Body)
	}
	if !signs(e) {
		return
	}
	id := uint64(e.Effect.(*step.Note).N)
	body, withheld := h.withheld[id]
	if !withheld || s.wants&sim.OnRequest == 0 {
		return
	}
	delete(h.withheld, id)
	request = &step.Request{ID: id, Body: body}
	s.Checker.Observe(&sim.Event{Key: e.Key, Index: -1, Kind: sim.OnRequest, Host: e.Host, Life: e.Life, Now: e.Now, Input: request})
	s.showRetirement(e.Host, e.Key)
}

// signs reports whether a node signs an operation. That of a retired host may still reach others, and is not invented.
func signs(e *sim.Event) bool {
	n, ok := e.Effect.(*step.Note)
	return ok && n.Kind == step.NoteAuthored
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
	s.retire(at)
	s.Checker.Sample(at, nodeView{v, s})
}

func (s *screen) Verdict(end sim.End) sim.Verdict {
	s.retire(end.At)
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
