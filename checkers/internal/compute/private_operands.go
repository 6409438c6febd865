package compute

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// This file checks that a worker fetches an operand once, and keeps no more than its user allows. It follows the chunks on the links
// and on the disks, and does not model which operand a full worker drops. private_operands_use.go checks what is done with one.

// operandSaved is how soon after its arrival a chunk is committed.
const operandSaved = 2 * time.Second

// operandProperties are what the compute checker verifies of kept operands.
type operandProperties struct {
	fetchedOnce, withinLimit, checked, signed, sealed *report.Property
}

func declareOperandProperties(t *report.Table, x excuses) operandProperties {
	return operandProperties{
		fetchedOnce: t.Safety("operand-fetched-once",
			"A worker asks for no chunk of an operand that it has received, also after a restart, except for the last seconds before a crash.",
			x.atLimit, x.diskFault, x.oldRelease),
		withinLimit: t.Safety("operand-within-limit",
			"The operands on a worker's disk take no more bytes than its user's terms allow.", x.diskFault),
		checked: t.Safety("operand-checked",
			"A job runs with exactly the operand whose hash it names."),
		signed: t.Safety("operand-signed",
			"A worker's signature of a result covers the hash of its job's operand."),
		sealed: t.Safety("operand-sealed",
			"In a sealed space, no frame carries a chunk of an operand in plaintext, and no disk gets such a chunk or the key."),
	}
}

// operandID identifies an operand of which a worker needs one copy. In a sealed space each user's are apart.
type operandID struct{ space, hash, user decode.Key }

// piece is an operand as it travels.
type piece struct {
	operandID
	size     int
	key      []byte
	isSealed bool
	isHonest bool // an honest requester has named it
}

// operandCopy is what an honest worker has received of an operand, in all of its boots.
type operandCopy struct {
	chunks  []receivedChunk
	missing int    // the chunks that have not arrived in this boot
	usedIn  uint32 // the last boot in which a job has run with it
}

type receivedChunk struct {
	at   time.Duration
	life uint32 // 0 if it has not arrived, or may have been lost
}

// operandHost is an honest host as a keeper of operands.
type operandHost struct {
	copies      map[operandID]*operandCopy
	copyOrder   []*operandCopy
	named       map[decode.Key]bool // the pieces of the jobs that it has been given, by any requester
	namedBytes  map[decode.Key]int  // by space: what those count against its limit
	ranOldBuild bool                // since its first copy
}

// operandState is the part of privateTasks that follows operands.
type operandState struct {
	pieces       map[decode.Key]*piece
	sealedPieces []*piece

	operandBytes, repeatedBytes int // that honest workers have received; of those, not for the first time
	operandCopies               int // that have become complete
	everReceived                map[hostChunk]bool
	receivedCount               map[hostOperand]int
}

type hostOperand struct {
	host sim.HostID
	operandID
}

type hostChunk struct {
	hostOperand
	index int
}

// notePiece records the operand of an assignment that an honest host sends or receives.
func (v *privateTasks) notePiece(e *sim.Event, h *taskHost, s *model.Space, m *decode.TaskMessage) {
	if m.Type != "assign" || m.Operand == nil || m.Operand.Size < 1 || m.Operand.Size > model.MaxOperand {
		return
	}
	id := m.Operand.ID(s.ID)
	p := v.pieces[id]
	if p == nil || !p.isHonest && e.Kind == sim.OnSend {
		p = &piece{size: m.Operand.Size, key: m.Operand.Key, isSealed: s.Sealed(), isHonest: e.Kind == sim.OnSend}
		p.operandID = operandID{space: s.ID, hash: decode.ToKey(m.Job.Operand)}
		if p.isSealed {
			p.user = decode.ToKey(m.User)
		}
		put(&v.pieces, id, p)
		if p.isSealed && p.isHonest {
			v.sealedPieces = append(v.sealedPieces, p)
		}
	}
	if e.Kind != sim.OnSend && !h.named[id] {
		put(&h.named, id, true)
		put(&h.namedBytes, s.ID, min(h.namedBytes[s.ID]+max(p.size, model.MinOperandWeight), model.MaxOperandBytes+1))
	}
}

// onChunkFrame handles a frame that an honest host sends or receives, if it is about a chunk of an honest requester's operand.
func (v *privateTasks) onChunkFrame(e *sim.Event, conn step.Conn, frame []byte) {
	f, ok := decode.OpenChunkFrame(frame)
	h, p := &v.hosts[e.Host], v.pieces[f.ID]
	isOfHonestOperand := ok && p != nil && p.isHonest && f.Index*chunkBytes < p.size
	if !h.up || !isOfHonestOperand {
		return
	}
	if out, isSent := e.Effect.(*step.Send); isSent {
		v.timing.privateBytes += v.History.Conns.Frames.WireBytes(out)
	}
	peer := v.History.Conns.Peer(e.Host, conn)
	switch isSent, isRequest := e.Kind == sim.OnSend, f.Chunk == nil; {
	case isSent && isRequest:
		v.checkNotFetchedAgain(e, h, p, f.Index)
	case isSent:
		v.checkChunkSent(e, peer, p, f)
	case isRequest:
		h.noteOperandWanted(peer, p, e.Key.At)
	case peer != 0 && v.History.Truth.Host(peer).Honest:
		v.onOperandChunk(e, h, p, f)
	}
}

// noteOperandWanted takes a worker's request for a chunk as progress of the attempts that wait for it.
func (h *taskHost) noteOperandWanted(worker sim.HostID, p *piece, now time.Duration) {
	for _, a := range h.operandAttempts[worker] {
		if a.job.operand == p.hash && a.traffic.heardAt != 0 && len(a.results) == 0 {
			a.traffic.heardAt, a.task.activeAt = now, now
		}
	}
}

// noteOperandAttempt records an attempt with an operand that a requester has sent, and forgets those that are over.
func (h *taskHost) noteOperandAttempt(a *attempt) {
	isOver := func(a *attempt) bool { return a.cancelled || a.declined != "" || len(a.results) > 0 }
	put(&h.operandAttempts, a.peer, append(slices.DeleteFunc(h.operandAttempts[a.peer], isOver), a))
}

func (h *taskHost) copyOf(id operandID, size int) *operandCopy {
	if h.copies[id] == nil {
		chunks := (size + chunkBytes - 1) / chunkBytes
		put(&h.copies, id, &operandCopy{chunks: make([]receivedChunk, chunks), missing: chunks})
		h.copyOrder = append(h.copyOrder, h.copies[id])
	}
	return h.copies[id]
}

func (v *privateTasks) onOperandChunk(e *sim.Event, h *taskHost, p *piece, f decode.ChunkFrame) {
	c, now := h.copyOf(p.operandID, p.size), e.Key.At
	v.countOperandChunk(hostChunk{hostOperand{e.Host, p.operandID}, f.Index}, len(f.Chunk), len(c.chunks))
	if c.chunks[f.Index].life == e.Life {
		return
	}
	c.chunks[f.Index] = receivedChunk{now, e.Life}
	c.missing--
	for _, s := range h.serving {
		if s.operand() == p.operandID && now < s.expires && s.started == 0 {
			s.expires = max(s.expires, now+s.lease)
			s.execution.ready = 0
			v.noteReady(e.Host, s, now)
		}
	}
}

func (v *privateTasks) countOperandChunk(c hostChunk, size, chunks int) {
	v.operandBytes += size
	if v.everReceived[c] {
		v.repeatedBytes += size
		return
	}
	put(&v.everReceived, c, true)
	put(&v.receivedCount, c.hostOperand, v.receivedCount[c.hostOperand]+1)
	if v.receivedCount[c.hostOperand] == chunks {
		v.operandCopies++
	}
}

// operand returns the operand of an attempt's job, whose hash is zero if there is none.
func (a *attempt) operand() operandID {
	id := operandID{space: a.task.space.ID, hash: a.job.operand}
	if a.task.space.Sealed() {
		id.user = a.task.user
	}
	return id
}

// hasOperand reports whether a worker certainly has the operand of a job, or needs none.
func (v *privateTasks) hasOperand(host sim.HostID, a *attempt) bool {
	if !a.job.hasOperand() {
		return true
	}
	h := &v.hosts[host]
	c := h.copies[a.operand()]
	return c != nil && (c.missing == 0 || c.usedIn == h.life) && !v.mayDropOperands(host, a.task.space.ID)
}

// mayDropOperands reports whether a worker may ever have had to drop an operand of a space: for lack of room under any of its user's
// terms, because a crash may have taken those, or because it was also its own and was removed.
func (v *privateTasks) mayDropOperands(host sim.HostID, space decode.Key) bool {
	h := &v.hosts[host]
	isStored := false
	for _, r := range h.terms[space] {
		isStored = isStored || r.FirstStatus == step.Accepted && !v.History.MayHaveLostDisk(host, r.At)
		lacksRoom := r.heeded() && r.terms.OperandLimit() < h.namedBytes[space]
		mayBeLost := !isStored && r.Life < h.life
		if lacksRoom || mayBeLost {
			return true
		}
	}
	return v.History.MayHaveRemovedOperands(host, 0, truth.Forever)
}

func (v *privateTasks) checkNotFetchedAgain(e *sim.Event, h *taskHost, p *piece, index int) {
	c := h.copyOf(p.operandID, p.size)
	got := c.chunks[index]
	if got.life == 0 {
		v.p.operands.fetchedOnce.Check()
		return
	}
	hasRestarted := got.life != e.Life
	hadDiskFault := v.History.MayHaveLostDisk(e.Host, got.at) || !v.History.Truth.Works(e.Host, truth.WritableDisk|truth.KnownFormat, 0, e.Key.At)
	excuse := cmp.Or(
		v.excuse.diskFault.If(hasRestarted && hadDiskFault),
		v.excuse.oldRelease.If(hasRestarted && h.ranOldBuild),
		v.excuse.atLimit.If(v.mayDropOperands(e.Host, p.space)),
	)
	v.p.operands.fetchedOnce.FailUnless(excuse, report.On(e, e.Host).Space(p.space),
		"host %d asked again for chunk %d of operand %s, which it had received at %v", e.Host, index, decode.ShortID(p.hash), got.at)
	c.chunks[index] = receivedChunk{}
	if !hasRestarted {
		c.missing++
	}
}

// onOperandsRestart forgets the chunks that a crash may have kept from a worker's disk.
func (v *privateTasks) onOperandsRestart(e *sim.Event, h *taskHost) {
	if len(h.copyOrder) == 0 {
		return
	}
	if e.Kind == sim.OnBoot {
		h.ranOldBuild = h.ranOldBuild || !v.History.RunsLargeTasks(e.Host, e.Life)
		return
	}
	now, unsaved := e.Key.At, operandSaved
	if !v.History.Truth.Works(e.Host, truth.Power, now, now) {
		unsaved += v.History.Truth.Node.DiskFlush
	}
	clock := v.History.Truth.Clock(e.Host, truth.Commits&^truth.Up)
	for _, c := range h.copyOrder {
		c.missing = len(c.chunks)
		for i, got := range c.chunks {
			if got.life == h.life && now <= clock.Deadline(got.at, unsaved) {
				c.chunks[i] = receivedChunk{}
			}
		}
	}
}

// checkOperandLimits compares the copies on the workers' disks with their terms.
func (v *privateTasks) checkOperandLimits(at time.Duration, view sim.View) {
	for i := 0; i < len(v.hosts) && len(v.pieces) > 0; i++ {
		host, h := sim.HostID(i), &v.hosts[i]
		if len(h.named) == 0 || !h.up || !view.Up(host) || !v.History.RunsLargeTasks(host, h.life) {
			continue
		}
		kept := map[decode.Key]int{}
		for _, r := range view.Disk(host) {
			if id, ok := decode.CopiedChunk(r.Key); ok && v.pieces[id] != nil {
				kept[v.pieces[id].space] += len(r.Value)
			}
		}
		for _, s := range v.History.Spaces {
			if h.namedBytes[s.ID] > 0 {
				v.checkOperandLimit(at, host, s.ID, kept[s.ID])
			}
		}
	}
}

func (v *privateTasks) checkOperandLimit(at time.Duration, host sim.HostID, space decode.Key, kept int) {
	p, requests, list := v.p.operands.withinLimit, v.hosts[host].terms[space], v.termsInForce(host, space)
	if list == nil {
		p.Skip("terms in force unknown")
		return
	}
	changedAt := max(requests[len(requests)-1].At, v.bootedAt[host])
	if at < v.History.Truth.Clock(host, truth.Commits).Deadline(changedAt, slack) {
		p.Skip("not due: the deletions may be under way")
		return
	}
	limit := 0
	for _, terms := range list {
		limit = max(limit, terms.OperandLimit())
	}
	if kept <= limit {
		p.Check()
		return
	}
	hadDiskFault := !v.History.Truth.Works(host, truth.WritableDisk, v.bootedAt[host], at) || v.History.Truth.DiskDamaged(host, 0, at)
	p.FailUnless(v.excuse.diskFault.If(hadDiskFault), report.At(at, host).Space(space).Want("at most %d", limit).Got("%d", kept),
		"host %d kept more bytes of operands than its user's terms allow", host)
}

// addOperandMetrics adds the metrics of a run whose tasks have operands.
func (v *privateTasks) addOperandMetrics() {
	if len(v.pieces) > 0 {
		v.Metric("operand copies", float64(v.operandCopies), "")
		v.Metric("operand bytes fetched", float64(v.operandBytes), "B")
		v.Metric("operand bytes fetched again", float64(v.repeatedBytes), "B")
	}
}
