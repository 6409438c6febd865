package reconcile

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// States that a progress frame reports.
const (
	pullNeedsCells = 0
	pullHasMore    = 1
	pullDone       = 2
	pullRefused    = 3
)

// supply is what an honest host supplies on a link.
type supply struct {
	*pullTotals
	incomingPull
}

// incomingPull is the peer's last pull on a link.
type incomingPull struct {
	number        uint64
	pullerLife    uint32
	open          bool
	accepted      bool          // the supplier has replied with something other than a refusal
	owed          string        // the event of the frame that the supplier has not answered
	at            time.Duration // of that frame, or of the last operation supplied
	cells, ranges uint64        // that the supplier has requested
	unresumed     int           // its reports that there is more, less the puller's answers

	// The fields below are set only if the puller is honest and the checker knows its operations.
	known       bool
	must, may   container.Bitset // still to be sent; they differ if Byzantine operations make a log position uncertain
	differences int              // an upper bound on the size of the symmetric difference
}

// onPullerFrame records a frame that a supplier receives.
func (r *Checker) onPullerFrame(e *sim.Event, h *hostState, l *link, class byte, f *decode.Frame) {
	if l.supply == nil {
		l.supply = &supply{pullTotals: h.totalsFor(l)}
	}
	if class == pullClass {
		pull, isWellFormed := f.Pull()
		if !isWellFormed {
			return
		}
		r.openPull(e, h, l, pull)
	}
	s, number := l.supply, f.Number(0)
	if class == resumeClass && s.number == number {
		s.unresumed--
	}
	if s.open && s.known && s.number == number && s.unresumed <= 0 { // or the supplier may wait for the other answers
		s.owed, s.at = e.ID(), e.Key.At
	}
}

// openPull records a pull, which replaces the peer's last one on the link.
func (r *Checker) openPull(e *sim.Event, h *hostState, l *link, pull decode.Pull) {
	s := l.supply
	r.checkPullAnswered(e.Host, l, e.Key.At)
	s.pulledAt = append(s.pulledAt, e.Key.At)
	s.incomingPull = incomingPull{number: pull.Number, open: true}
	if !r.History.Truth.Host(l.peer).Honest {
		r.byzantinePulls++
		return
	}
	theirs := r.hosts[l.peer].pulledOn
	i := slices.IndexFunc(theirs, func(o *link) bool {
		return o.peer == e.Host && o.space == l.space && o.pull.number == pull.Number && o.pull.salt == pull.Salt
	})
	if i < 0 {
		r.props.pullsAnswered.Skip("the puller has given up")
		return
	}
	s.pullerLife = r.History.Lives[l.peer]
	r.computeDifference(s, l.space, h.admitted, theirs[i].pull.admitted, pull.UpTo)
}

// computeDifference finds what the puller lacks among the first upTo operations of the supplier's log.
func (r *Checker) computeDifference(s *supply, space decode.Key, supplier, puller []int32, upTo uint64) {
	mayBeInSpace := func(n int32) bool {
		return n < 0 || len(r.History.Spaces) == 1 || decode.ToKey(r.byNumber[n].Header.Space) == space
	}
	var pullerHas container.Bitset
	for _, n := range puller {
		if mayBeInSpace(n) {
			if s.differences++; n >= 0 {
				pullerHas.Add(int(n))
			}
		}
	}
	var minPos, maxPos uint64 // bounds on the operation's position in the space's log
	for _, n := range supplier {
		if !mayBeInSpace(n) {
			continue
		}
		if s.differences++; n >= 0 {
			if pullerHas.Has(int(n)) {
				s.differences -= 2
			} else if minPos < upTo {
				if s.may.Add(int(n)); maxPos < upTo {
					s.must.Add(int(n))
				}
			}
			minPos++
		}
		maxPos++
	}
	s.known = true
}

// rateWindows returns the number of catch-up timeouts over which a peer's pulls are spread, by a clock that may be fast
// by a tenth.
func (r *Checker) rateWindows(s *supply, now time.Duration) int {
	return 1 + int((now-s.pulledAt[0])/(r.History.Truth.Node.CatchUp*9/10))
}

// checkSuppliedOps checks the operations that answer a pull: an honest puller lacks each of them, and no puller draws
// more than one copy of the log in a rate window.
func (r *Checker) checkSuppliedOps(e *sim.Event, h *hostState, l *link, f *decode.Frame) {
	s := l.supply
	wantsReceipt, ops := f.Push()
	pulled := s != nil && s.open && h.syncStep != e.Key
	if wantsReceipt || !pulled && l.wanted.Count()+l.secondCopies.Count()+l.wantedOthers == 0 {
		return
	}
	for raw := range r.History.PushedOps(ops) {
		o := r.bySuffix[suffix(raw)]
		if o != nil && l.answersWant(o.Number, pulled && s.may.Has(o.Number)) {
			continue
		}
		mayBeWanted := o == nil && l.wantedOthers > 0
		if mayBeWanted {
			l.wantedOthers--
		}
		if !pulled {
			continue
		}
		r.checkReplyInTime(e, l)
		s.at = e.Key.At
		if !mayBeWanted {
			s.ops++
		}
		if o == nil {
			continue
		}
		if !s.known {
			r.skipUnknown(r.props.minimalSupply, l)
			continue
		}
		r.supplied++
		r.props.minimalSupply.Check()
		if !s.may.Has(o.Number) {
			r.props.minimalSupply.Fail(report.On(e, e.Host, l.peer).Ops(o.ID),
				"host %d supplied host %d with operation %s (%s), which that host had or did not request",
				e.Host, l.peer, o, o.Kind)
		}
		s.may.Remove(o.Number)
		s.must.Remove(o.Number)
	}
	if !pulled {
		return
	}
	r.postponeOtherPulls(e, l)
	r.props.supplyRate.Check()
	logLength := 1 + len(h.admitted)           // the genesis is in the log, but was never admitted
	supplied := s.ops - l.secondCopies.Count() // the only copy of each of those may have answered a want
	if limit := logLength * r.rateWindows(s, e.Key.At); supplied > limit {
		r.props.supplyRate.Fail(report.On(e, e.Host, l.peer).Want("at most %d", limit).Got("%d", supplied),
			"host %d, which has %d operations, supplied host %d with too many within %v",
			e.Host, len(h.admitted), l.peer, e.Key.At-s.pulledAt[0])
	}
}

// answersWant reports whether an operation that is sent on the link counts as the answer to a want, which may have waited for credit.
// If a pull needs it too, the first copy counts for the pull, and one more may follow, whatever is wanted in between.
func (l *link) answersWant(number int, isPulled bool) bool {
	isWanted := l.wanted.Has(number)
	if isWanted {
		l.wanted.Remove(number)
	}
	switch {
	case isPulled && isWanted:
		l.secondCopies.Add(number)
		return false
	case isPulled:
		return false
	case !isWanted && l.secondCopies.Has(number):
		l.secondCopies.Remove(number)
		return true
	}
	return isWanted
}

// postponeOtherPulls follows a frame of operations for a pull. The pulls of other spaces on its connection share the send
// credit with it, so the supplier's time for them starts again, unless it has run out.
func (r *Checker) postponeOtherPulls(e *sim.Event, served *link) {
	for _, l := range model.StateOf[connLinks](r.History.Conns.Open(e.Host, e.Effect.(*step.Send).Conn)).all {
		waits := l != served && l.supply != nil && l.supply.owed != ""
		if waits && e.Key.At <= r.replyDeadline(e.Host, l, e.Key.At) {
			l.supply.at = e.Key.At
		}
	}
}

// skipUnknown counts a case that needs the set difference of a pull for which it is unknown. Pulls by Byzantine peers
// are outside such properties.
func (r *Checker) skipUnknown(p *report.Property, l *link) {
	if r.History.Truth.Host(l.peer).Honest {
		p.Skip(skipUnknownDiff)
	}
}

// checkSupplierFrame checks a frame of ranges or of progress that a supplier sends.
func (r *Checker) checkSupplierFrame(e *sim.Event, h *hostState, l *link, class byte, f *decode.Frame) {
	s, limits := l.supply, &r.History.Truth.Node.Pulls
	r.props.solicitedReplies.Check()
	if s == nil || !s.open || s.number != f.Number(0) {
		r.props.solicitedReplies.Fail(report.On(e, e.Host, l.peer),
			"host %d replied to a pull that host %d did not have open", e.Host, l.peer)
		return
	}
	if s.owed != "" {
		r.props.pullsAnswered.Check()
		r.checkReplyInTime(e, l)
		s.owed = ""
	}
	switch n := f.Number(0); {
	case class == rangesClass:
		s.ranges += n
		r.props.rangeQueries.Check()
		if limit := 2 * uint64(len(h.admitted)); s.ranges > limit {
			r.props.rangeQueries.Fail(report.On(e, e.Host, l.peer).Want("at most %d", limit).Got("%d", s.ranges),
				"host %d, which has %d operations, asked host %d about too many ranges in one pull",
				e.Host, len(h.admitted), l.peer)
		}
	case n == pullNeedsCells:
		s.cells = f.Number(0)
		limit := uint64(limits.Cells)
		if s.known { // a difference needs fewer than two cells; the rest allows for a bad estimate of their number
			limit = min(limit, uint64(8*s.differences+512))
		}
		r.props.cellRequests.Check()
		if s.cells > limit {
			r.props.cellRequests.Fail(report.On(e, e.Host, l.peer).Want("at most %d", limit).Got("%d", s.cells),
				"host %d asked host %d for too many sketch cells", e.Host, l.peer)
		}
	case n == pullHasMore:
		s.unresumed++
	case n == pullDone:
		r.checkDone(e, l)
	case n == pullRefused:
		r.checkRefusal(e, l)
		return
	}
	if s.accepted {
		return
	}
	s.accepted, s.served = true, s.served+1
	if s.known {
		r.props.servesHonestPulls.Check()
	}
	r.props.pullRate.Check()
	limit := r.History.Truth.Limit(e.Host, e.Life, truth.PullsServed) * r.rateWindows(s, e.Key.At)
	if s.served > limit {
		r.props.pullRate.Fail(report.On(e, e.Host, l.peer).Want("at most %d", limit).Got("%d", s.served),
			"host %d served too many pulls by host %d within %v", e.Host, l.peer, e.Key.At-s.pulledAt[0])
	}
}

// checkRefusal checks that a supplier refuses an honest peer only above the rate limit.
func (r *Checker) checkRefusal(e *sim.Event, l *link) {
	s, p := l.supply, r.props.servesHonestPulls
	s.open = false
	if !s.known {
		r.skipUnknown(p, l)
		return
	}
	p.Check()
	limit := r.History.Truth.Limit(e.Host, e.Life, truth.PullsServed)
	if recent := r.pullsInWindow(e, s); recent <= limit {
		p.Fail(report.On(e, e.Host, l.peer),
			"host %d refused a pull by host %d, which is honest and had started %d of the %d allowed in one catch-up timeout",
			e.Host, l.peer, recent, limit)
	}
}

// pullsInWindow returns how many of a peer's pulls can fall into the same catch-up timeout as its last one. The supplier's clock
// may be slow by a tenth, and stands still while it sleeps.
func (r *Checker) pullsInWindow(e *sim.Event, s *supply) (count int) {
	clock := r.History.Truth.Clock(e.Host, truth.MonotonicClock)
	window := r.History.Truth.Node.CatchUp * 10 / 9
	last := s.pulledAt[len(s.pulledAt)-1]
	for _, at := range slices.Backward(s.pulledAt) {
		if clock.Elapsed(at, last) > window {
			break
		}
		count++
	}
	return count
}

// noteCarried records the operations in a reliable frame of any layer.
func (r *Checker) noteCarried(e *sim.Event, out *step.Send) {
	if out.Channel != step.Reliable {
		return
	}
	for raw := range r.History.PushedOps(decode.OpsIn(out.Bytes)) {
		if o := r.bySuffix[suffix(raw)]; o != nil {
			r.link(e.Host, out.Conn, decode.ToKey(o.Header.Space)).carried.Add(o.Number)
		}
	}
}

// checkDone checks that nothing is left to send when a supplier reports a pull as done. An earlier copy on the connection arrives
// before that report, so it counts. It counts for one pull only: a peer that asks again has dropped it.
func (r *Checker) checkDone(e *sim.Event, l *link) {
	s, p := l.supply, r.props.completeSupply
	if s.open = false; !s.known {
		r.skipUnknown(p, l)
		return
	}
	for _, n := range s.must.Members() {
		if l.carried.Has(n) || r.History.MayRefuse(l.peer, s.pullerLife, r.byNumber[n]) {
			s.must.Remove(n)
		}
		l.carried.Remove(n)
	}
	p.Check()
	switch {
	case s.must.Count() > 0:
		o := r.byNumber[s.must.Members()[0]]
		p.Fail(report.On(e, e.Host, l.peer).Ops(o.ID),
			"host %d told host %d that its pull was done, but omitted %d operations, the first being %s (%s)",
			e.Host, l.peer, s.must.Count(), o, o.Kind)
	case s.ranges > 0:
		r.pullsByRanges++
	case s.cells > 0:
		r.pullsBySketch++
		r.cells, r.differences = r.cells+int(s.cells), r.differences+s.differences
	default:
		r.pullsByHeads++
	}
}

// replyDeadline returns the time by which a supplier must reply to a puller's last frame, or supply more operations.
func (r *Checker) replyDeadline(h sim.HostID, l *link, now time.Duration) time.Duration {
	return r.History.Truth.UndisturbedSince(h, l.peer, l.supply.at, now) + r.History.Truth.Spread()
}

// checkReplyInTime checks that a reply or an operation that a supplier owes is not sent after its deadline.
func (r *Checker) checkReplyInTime(e *sim.Event, l *link) {
	s, now := l.supply, e.Key.At
	if s.owed == "" || now == s.at {
		return
	}
	if due := r.replyDeadline(e.Host, l, now); now > due {
		r.props.pullsAnswered.Fail(report.On(e, e.Host, l.peer).Want("a reply by %v", due).Got("one at %v", now),
			"host %d answered a pull by host %d too late, after a silence from %v on", e.Host, l.peer, s.at)
	}
}

// checkPullAnswered checks, when the peer starts another pull or the run ends, that the supplier has not left the last
// pull unanswered while no fault disturbed the link.
func (r *Checker) checkPullAnswered(h sim.HostID, l *link, now time.Duration) {
	s, p := l.supply, r.props.pullsAnswered
	if s == nil || s.owed == "" {
		return
	}
	due := r.replyDeadline(h, l, now)
	if now <= due {
		p.Skip(skipNotDue)
		return
	}
	p.Check()
	p.Fail(report.At(now, h, l.peer).Event(s.owed).Want("a reply by %v", due).Got("none"),
		"host %d left a pull by host %d unanswered from %v on", h, l.peer, s.at)
}

// excusePulls counts the unanswered pulls on links that the checker stops following.
func (r *Checker) excusePulls(links []*link, reason string) {
	for _, l := range links {
		if l.supply != nil && l.supply.owed != "" {
			r.props.pullsAnswered.Skip(reason)
		}
	}
}
