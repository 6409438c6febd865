package voting

import (
	"cmp"
	"crypto/ed25519"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/finality"
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/replica"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Timing of the votes.
const (
	maxRepeat    = 8 * timing.VoteRepeat
	wantsLasts   = 2 * maxRepeat           // for how long a peer's wish for a checkpoint keeps this voter going
	standInDelay = 1500 * time.Millisecond // before a voter other than the proposer signs a certificate
)

// CommitTag marks the ids of the commits of votes.
const CommitTag = uint64('Q') << 56

// Config is what a Voter needs from its beacon.
type Config struct {
	Store    *op.Store
	Log      *journal.Log
	Index    *finality.Index
	Key      ed25519.PrivateKey
	Self     step.Addr
	Nonce    [16]byte // new at each boot
	CommitID uint64

	Placement func() replica.Placement // the newest
	Stored    func() int               // how many entries of the log are strictly on disk
	Erasure   func() int64             // the time from which a checkpoint erases payloads, or 0; may be nil
	Send      func(peer step.Addr, body []byte)
	Compare   func(peer step.Addr) // starts reconciliation
	Sign      func(op.Draft)       // authors an operation, unless that is impossible now
}

// Voter is a beacon's part in the checkpoints of one space. While it is not among the voters, it only introduces itself
// to them if an owner has placed the space on it.
//
// A beacon whose record is missing may have voted at any height up to the one under way. It abstains until a checkpoint has
// its nonce: that was decided after the loss, so the beacon cannot have voted above it.
type Voter struct {
	cfg Config
	now step.Now
	out *step.Effects

	steady        steadyClock
	hasVotedAlone bool // it has been the sole voter at some time since its boot
	disk          diskTimer

	forgotten bool
	stored    record  // what the disk has; or empty votes for a later checkpoint, which need not be stored
	storing   *record // in a commit
	mustStore bool    // the disk lacks a record
	hasRecord bool    // the disk has one, if only with a nonce
	retryAt   time.Duration
	terms     terms

	heard   map[step.Addr]*heard // of the voters and the beacons of the newest placement
	urgent  []urgentEntry        // entries that should be certified at once
	seen    progress             // at the last Advance
	dirty   bool
	wakeAt  time.Duration
	beganAt time.Duration // the voting at the last height in which it took part
	height
}

// heard is a peer's last status.
type heard struct {
	Status
	at time.Duration
}

// progress is how far a log has been admitted and stored.
type progress struct{ admitted, stored int }

// height is the state of the agreement on the successor of one checkpoint.
type height struct {
	known      *finality.Known
	tip        *finality.Point
	ballot     *ballot // nil if this beacon has no vote
	enteredAt  time.Duration
	earliestAt time.Duration // for an urgent checkpoint
	began      bool
	dueAt      time.Duration // when the work that it has seen needs a checkpoint; 0 while there is none

	timedRound uint64
	timeoutAt  time.Duration // of that round; 0 until a quorum has reached it
	late       lateRounds
	decided    *op.Certified
	signAt     time.Duration

	sent     Status // the last, without its clock
	repeatAt time.Duration
	repeat   time.Duration
}

// New returns a beacon's Voter. first is the operator's statement that the beacon has never served.
func New(cfg Config, first bool, disk []step.Record) *Voter {
	v := &Voter{cfg: cfg, heard: map[step.Addr]*heard{}, dirty: true}
	stored, found := findRecord(disk, cfg.Log.ID)
	v.hasRecord = found
	v.terms.left = map[op.CheckpointID]record{}
	if stored.Nonce != nil {
		v.cfg.Nonce = *stored.Nonce
		stored, found = record{}, false
	}
	v.stored = stored
	v.mustStore = first && !found
	v.forgotten = !first && !found
	v.seen.admitted = cfg.Log.Count()
	return v
}

// Receive handles a peer's message. Call Advance afterwards.
func (v *Voter) Receive(peer step.Addr, m Message, now step.Now) {
	v.now = now
	switch {
	case m.Inquiry:
		status := v.Status(now)
		v.cfg.Send(peer, Message{Status: &status}.Encode())
	case m.Hurry != nil:
		entry, held := v.cfg.Log.Number(*m.Hurry)
		if held {
			v.hurry(entry, peer)
		}
	case m.Status != nil && v.listensTo(peer):
		v.heard[peer] = &heard{*m.Status, now.Mono}
		v.count(peer)
		v.dirty = true
	}
}

func (v *Voter) listensTo(peer step.Addr) bool {
	return indexOf(v.cfg.Index.Now().Latest.Voters, peer) >= 0 || slices.Contains(v.cfg.Placement().Beacons, peer)
}

// indexOf returns the position of an address among some voters, or -1.
func indexOf(voters op.Voters, peer step.Addr) int {
	return slices.IndexFunc(voters.Members, func(m op.Voter) bool { return m.Addr == peer })
}

// current returns a peer's status if it is about this height, or else nil.
func (v *Voter) current(peer step.Addr) *heard {
	h := v.heard[peer]
	if h == nil || h.Votes.Previous != v.tip.Election() {
		return nil
	}
	return h
}

// count passes a peer's votes to the ballot.
func (v *Voter) count(peer step.Addr) {
	if v.ballot == nil {
		return
	}
	h, voter := v.current(peer), indexOf(v.tip.Voters, peer)
	if h != nil && h.Voting && voter >= 0 {
		v.late.note(&h.Votes, v.ballot.own.Round)
		v.ballot.receive(voter, h.Votes)
	}
}

// Committed handles the result of any commit.
func (v *Voter) Committed(in *step.Committed, now step.Now) {
	if in.ID != v.cfg.CommitID || v.storing == nil {
		return
	}
	written := *v.storing
	v.storing = nil
	v.disk.end(now.Mono)
	v.dirty = true
	if in.Err != 0 {
		v.retryAt = now.Mono + timing.Retry
		return
	}
	v.hasRecord = true
	if written.Nonce != nil || written.Forced != v.stored.Forced {
		return
	}
	v.mustStore = false
	if written.compare(v.stored) >= 0 {
		v.stored = written
	}
}

// Advance does any work that has become possible; call it after every input. It returns the monotonic time at which it
// must be called again, or 0.
func (v *Voter) Advance(now step.Now, out *step.Effects) (wakeAt time.Duration) {
	v.steady.observe(now)
	seen := progress{v.cfg.Log.Count(), v.cfg.Stored()}
	isDue := v.wakeAt != 0 && now.Mono >= v.wakeAt
	if !v.dirty && !isDue && seen == v.seen {
		return v.wakeAt
	}
	v.now, v.out = now, out
	v.dirty = false
	v.wakeAt = 0
	for _, e := range v.cfg.Log.Entries[v.seen.admitted:] {
		if e.Op.IsRights() || e.Op.Certified != nil {
			v.hurry(e.Index, 0)
		}
		if v.steady.hasJumped && isWitness(v.cfg.Log, e, v.tip.Voters) {
			v.steady.confirm(now, e.Op.WallMS)
		}
	}
	v.seen = seen
	known := v.cfg.Index.Now()
	if known != v.known {
		v.enter(known)
	}
	if !v.hasVotedAlone && v.ballot != nil && len(v.tip.Voters.Members) == 1 {
		v.hasVotedAlone = true
		v.steady.resume(now, v.tip.TimeMS)
	}
	wants := v.ballot != nil && v.wantsCheckpoint()
	running := wants || v.ballot != nil && v.peerWantsCheckpoint()
	if running {
		v.run()
	}
	v.store()
	if running || v.mustIntroduce() && !v.storesNonce() {
		v.tell(wants)
	}
	return v.wakeAt
}

// reached reports whether a time has come. If not, it has Advance called then.
func (v *Voter) reached(t time.Duration) bool {
	if v.now.Mono >= t {
		return true
	}
	v.wakeAt = min(cmp.Or(v.wakeAt, t), t)
	return false
}

// enter begins the agreement on the successor of the latest checkpoint.
func (v *Voter) enter(known *finality.Known) {
	tip := known.Latest
	if tip == v.tip && !known.Conflict && !v.known.Conflict {
		v.known = known // it has learned of a branch that does not count
		return
	}
	if v.ballot != nil && tip.Election() == v.tip.Election() && !known.Conflict {
		v.known, v.tip = known, tip // a concurrent upgrade counts now, and the votes go on
		return
	}
	if v.isBoundToForce(known) {
		v.known = known
		return
	}
	v.changeTerm(tip)
	hasNonce := func(p *finality.Point) bool { return slices.Contains(p.Nonces, v.cfg.Nonce) }
	if v.forgotten && slices.ContainsFunc(tip.Since(v.tip), hasNonce) {
		v.forgotten = false
		v.mustStore = true
	}
	v.height = height{known: known, tip: tip, enteredAt: v.now.Mono, earliestAt: v.beganAt + timing.CheckpointGap}
	v.finishUrgent()
	next := recordAbove(tip)
	if next.compare(v.stored) > 0 {
		v.stored = next
	}
	hasLeftIt := v.stored.Votes.Previous != tip.Election()
	if v.forgotten || known.Conflict || hasLeftIt {
		return
	}
	v.ballot = newBallot(v.cfg.Store, v.cfg.Log.ID, tip.Voters, v.cfg.Key, v.stored.Votes)
	if v.ballot != nil {
		v.ballot.afterUpgrade = tip.Upgrade
	}
	for _, m := range tip.Voters.Members {
		v.count(m.Addr)
	}
}

// run takes the voter through the rounds, and signs the certificate.
func (v *Voter) run() {
	b := v.ballot
	if !v.began {
		v.began = true
		v.beganAt = v.now.Mono
	}
	if v.decided == nil {
		v.timeRound()
		b.vote(v)
		v.decide()
	}
	v.out.Cost += b.cost
	b.cost = 0
	if v.decided != nil && v.stores(&v.decided.Checkpoint) && v.reached(v.signAt) {
		v.cfg.Sign(draftOf(v.decided))
		v.signAt = v.now.Mono + timing.Retry
		v.reached(v.signAt)
	}
}

// timeRound starts the timeout of a round that a quorum has reached, and moves on when it is over.
func (v *Voter) timeRound() {
	b := v.ballot
	if v.timeoutAt != 0 && v.timedRound == b.own.Round && v.reached(v.timeoutAt) {
		b.enter(b.own.Round + 1)
	}
	if v.timedRound != b.own.Round {
		v.timedRound = b.own.Round
		v.timeoutAt = 0
	}
	if v.timeoutAt == 0 && b.hasQuorum() {
		v.timeoutAt = v.now.Mono + v.late.stretch(roundTimeout(b.own.Round, v.disk.latency()))
		v.reached(v.timeoutAt)
	}
}

// decide looks for a quorum of precommits. One certificate is enough, so the others leave it to the proposer at first.
func (v *Voter) decide() {
	b := v.ballot
	v.decided = b.certificate(&v.stored.Votes)
	if v.decided != nil {
		n := len(b.peers)
		turn := (b.self - b.proposer(v.decided.Round) + n) % n
		v.signAt = v.now.Mono + time.Duration(turn)*standInDelay
	}
}

// store commits the votes that the disk lacks.
func (v *Voter) store() {
	if v.seen.stored < v.terms.returnedAt {
		return
	}
	next := v.stored
	if v.ballot != nil {
		next.Votes = v.ballot.own
	}
	if v.storing != nil || next == v.stored && !v.mustStore || !v.reached(v.retryAt) {
		return
	}
	v.storing = &next
	v.disk.begin(v.now.Mono)
	v.out.Commit(v.cfg.CommitID, true, []step.Record{next.onDisk(v.cfg.Log.ID)}, nil)
}

// Status returns what the beacon tells others.
func (v *Voter) Status(now step.Now) Status {
	s := Status{Key: op.KeyOf(v.cfg.Key), ClockMS: now.Wall.Milliseconds(), Votes: recordAbove(v.cfg.Index.Now().Latest).Votes}
	if v.forgotten {
		s.Nonce = &v.cfg.Nonce
	}
	if v.ballot != nil {
		s.Voting = true
		s.Votes = v.stored.Votes
	}
	return s
}

// mustIntroduce reports whether the beacon should vote, but needs a checkpoint with its key or its nonce first.
func (v *Voter) mustIntroduce() bool {
	isVoter := v.tip.Voters.Has(op.KeyOf(v.cfg.Key))
	if isVoter {
		return v.forgotten && !v.known.Conflict
	}
	return slices.Contains(v.cfg.Placement().Beacons, v.cfg.Self) && !v.known.Conflict
}

// tell sends the status to the voters if it has changed, and otherwise repeats it at growing intervals.
func (v *Voter) tell(wants bool) {
	status := v.Status(v.now)
	status.Wants = wants
	timeless := status
	timeless.ClockMS = 0
	switch {
	case timeless != v.sent:
		v.sent = timeless
		v.repeat = timing.VoteRepeat
	case v.reached(v.repeatAt):
		v.repeat = min(2*v.repeat, maxRepeat)
		v.catchUp()
	default:
		return
	}
	body := Message{Status: &status}.Encode()
	for _, m := range v.tip.Voters.Members {
		if m.Addr != v.cfg.Self {
			v.cfg.Send(m.Addr, body)
		}
	}
	v.repeatAt = v.now.Mono + v.repeat
	v.reached(v.repeatAt)
}

// catchUp reconciles with the voters that have a later checkpoint, or name operations that this beacon lacks.
func (v *Voter) catchUp() {
	lacks := func(p Proposal) bool {
		c, ok := op.CheckpointOf(p)
		return ok && (!v.cfg.Log.Holds(c.Heads) || v.cfg.Index.Point(c.Previous) == nil)
	}
	for _, m := range v.tip.Voters.Members {
		h := v.heard[m.Addr]
		switch {
		case h == nil || h.Votes.Height <= v.tip.Height:
		case h.Votes.Previous != v.tip.Election(),
			h.Votes.Proposal != nil && lacks(*h.Votes.Proposal),
			h.Votes.Lock != nil && lacks(h.Votes.Lock.Proposal):
			v.cfg.Compare(m.Addr)
		}
	}
}
