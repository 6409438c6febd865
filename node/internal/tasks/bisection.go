package tasks

import "github.com/lifegraph-os/lgos-sim/node/step"

// dispute narrows a disagreement between two workers down to one step. Each has signed the root of a Merkle tree over
// its states, and the requester descends to the first leaf in which the trees differ. The state before that step is
// common to both, so the referee needs to compute only that step, and at least one of them is wrong about it.
type dispute struct {
	sides  [2]side
	node   uint32 // the trees differ in this node, and agree on all leaves before it
	rounds int64

	step   uint32 // the disputed step, once node is a leaf
	before hash   // of the state before it
	state  []byte
	ready  bool // the state has arrived
}

// side is one worker in a dispute.
type side struct {
	*attempt
	nodes  map[uint32]hash // the nodes of its tree that are known
	opened []hash          // its proof of the state before the disputed step
}

func (d *dispute) sideOf(a *attempt) *side {
	for i := range d.sides {
		if d.sides[i].attempt == a {
			return &d.sides[i]
		}
	}
	return nil
}

// advanceBisection accepts two equal results, and starts a dispute over two different ones. Without a referee it can
// only ask more workers.
func (ts *Tasks) advanceBisection(t *task, results []*attempt) {
	switch d := t.dispute; {
	case d != nil:
		ts.request(t, 0, d.ready)
	case len(results) < 2 || len(t.majority(results)) > 1 || !ts.hasReferee(t):
		ts.needAgreement(t, results, 2)
	default:
		t.dispute = &dispute{node: 1}
		for i, a := range results[:2] {
			t.dispute.sides[i] = side{attempt: a, nodes: map[uint32]hash{1: a.claim.Root}}
		}
		ts.request(t, 0, false)
		ts.nextRound(t)
	}
}

// nextRound asks both workers for the halves of the disputed node or, at a leaf, for the state before that step.
func (ts *Tasks) nextRound(t *task) {
	d := t.dispute
	question := message{Type: msgBisect, Node: d.node}
	if first := leafOf(1, t.job.Steps); d.node >= first {
		if d.step = d.node - first + 1; d.step == 1 {
			ts.referStep(t, t.job.Input, t.spec.Input)
			return
		}
		question = message{Type: msgOpen, Step: d.step - 1}
	}
	ts.noteRound(t)
	for _, s := range d.sides {
		ts.ask(s.attempt, question)
	}
}

func (ts *Tasks) noteRound(t *task) {
	t.dispute.rounds++
	ts.note(step.TaskRound, t.id).N = t.dispute.rounds
}

// onHalves takes a worker's two hashes, and descends once both workers have answered.
func (ts *Tasks) onHalves(a *attempt, m *message) {
	d := a.task.dispute
	s, left := d.sideOf(a), 2*d.node
	if len(m.Proof) != 2 || parent(m.Proof[0], m.Proof[1]) != s.nodes[d.node] {
		ts.reject(a)
		return
	}
	s.nodes[left], s.nodes[left+1] = m.Proof[0], m.Proof[1]
	if ts.stopWaiting(a); d.sides[0].question != nil || d.sides[1].question != nil {
		return
	}
	if d.node = left; d.sides[0].nodes[left] == d.sides[1].nodes[left] {
		d.node++
	}
	ts.nextRound(a.task)
}

// onOpened takes a worker's proof of the state before the disputed step, and fetches that state.
func (ts *Tasks) onOpened(a *attempt, m *message) {
	if m.Size > a.job.Size || !a.claim.proves(m.Step, m.Hash, m.Proof) {
		ts.reject(a)
		return
	}
	a.task.dispute.sideOf(a).opened = m.Proof
	ts.startDownload(a, m.Hash, m.Size, m.Data)
}

// onState takes the state before the disputed step from whichever worker is first. Its proof also fills the gaps in
// what is known of the other's tree, since those lie in the part that both have in common.
func (ts *Tasks) onState(a *attempt, state []byte) {
	d, before := a.task.dispute, a.download.hash
	for _, s := range d.sides {
		node := d.node - 1
		for _, sibling := range d.sideOf(a).opened {
			if _, known := s.nodes[node^1]; !known {
				s.nodes[node^1] = sibling
			}
			node /= 2
		}
		ts.stopWaiting(s.attempt)
	}
	ts.referStep(a.task, before, state)
}

func (ts *Tasks) referStep(t *task, before hash, state []byte) {
	d := t.dispute
	d.before, d.state, d.ready = before, state, true
	ts.noteRound(t)
	ts.touch(t)
}

func (s *side) proof(node uint32) (siblings []hash) {
	for ; node > 1; node /= 2 {
		siblings = append(siblings, s.nodes[node^1])
	}
	return siblings
}

// decideDispute convicts each worker that the referee contradicts, and accepts the result of one that remains.
func (ts *Tasks) decideDispute(t *task) {
	d, ruling := t.dispute, t.referee
	ts.dropDispute(t)
	var winner *attempt
	for _, s := range d.sides {
		if s.nodes[d.node] == ruling.claim.Output {
			winner = s.attempt
			continue
		}
		e := evidence{Step: d.step, Before: d.before, After: s.nodes[d.node], AfterProof: s.proof(d.node)}
		if d.step > 1 {
			e.BeforeProof = s.proof(d.node - 1)
		}
		ts.fail(s.attempt, false)
		ts.accuse(s.attempt, ruling, e)
	}
	if winner != nil {
		ts.settle(t, winner.output, byPeers, winner)
	}
}

// dropDispute ends whatever is under way to decide between a task's results.
func (ts *Tasks) dropDispute(t *task) {
	if t.dispute != nil {
		for _, s := range t.dispute.sides {
			ts.stopWaiting(s.attempt)
		}
	}
	if t.referee != nil {
		ts.release(t.referee)
	}
	ts.releaseLate(func(a *attempt) bool { return a.task == t && a.late.wasReferee })
	t.dispute, t.referee, t.wantsReferee = nil, nil, false
}
