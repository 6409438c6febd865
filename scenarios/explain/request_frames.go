package explain

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// This file finds the frames with which a host works on a client's request, and its peers' answers, in the protocols that have
// questions and answers: quorums, pages of a remote space, content, and private tasks. A frame counts as unanswered only if its
// protocol requires an answer, so a search that is flooded to all neighbours is no question.

// frameRole is what a frame does in an exchange.
type frameRole uint8

const (
	roleNone     frameRole = iota
	roleQuestion           // from the request's host
	roleCancel             // that host withdraws its question
	roleAnswer             // from the peer
	roleLacking            // the peer lacks the content. It answers a ping if one is open, and otherwise every question
)

// requestFrame is a frame between a request's host and a peer.
type requestFrame struct {
	*exchangedPacket
	meaning
}

// meaning is what a frame says about a request.
type meaning struct {
	role   frameRole
	number uint64 // an answer has that of its question: a block, or an attempt at a task. It is 0 where any answer will do
	name   string // of a question, in a sentence
	isTask bool
	about  op.ID // the operation that names the content
}

// keepForRequest records a send that belongs to the unserved request. It returns nil for any other.
func (t *trace) keepForRequest(p exchangedPacket, b []byte) *exchangedPacket {
	u := t.subject.unserved
	if u == nil || p.from != u.host && p.to != u.host || p.sentIn < u.step || p.sent > u.end+maxStepTime {
		return nil
	}
	m := t.meaningOf(b, &p)
	isFromHost := m.role == roleQuestion || m.role == roleCancel
	if m.role == roleNone || isFromHost != (p.from == u.host) {
		return nil
	}
	t.requestFrames = append(t.requestFrames, requestFrame{&p, m})
	return &p
}

// askedNumber identifies an ask or a fetch frame by its receiver and its number.
type askedNumber struct {
	peer   sim.HostID
	number uint64
}

func (t *trace) meaningOf(b []byte, p *exchangedPacket) meaning {
	u := t.subject.unserved
	question := func(name string, number uint64) meaning {
		t.askedNumbers[askedNumber{p.to, number}] = true
		return meaning{role: roleQuestion, name: name}
	}
	answer := func(number uint64) meaning {
		if t.askedNumbers[askedNumber{p.from, number}] {
			return meaning{role: roleAnswer}
		}
		return meaning{}
	}
	frame, _ := wire.Decode(wire.V4, b, new(wire.Holder)) // what is no frame means nothing
	switch f := frame.(type) {
	case *wire.Ask:
		if name := t.subject.nameAsk(f); name != "" {
			return question(name, f.Number)
		}
	case *wire.Fetch:
		if requestName(u.body) == "view_across" {
			return question("the request for a page of the space", f.Number)
		}
	case *wire.Answer:
		return answer(f.Number)
	case *wire.Supply:
		return answer(f.Number)
	case *wire.Direct:
		if string(f.Topic) == "content" {
			return t.subject.meaningOfContent(f.Body)
		}
	case *wire.Task:
		if t.subject.privateTask {
			return meaningOfTask(f.Body)
		}
	}
	return meaning{}
}

// nameAsk names an ask frame that serves the unserved request, and returns "" for any other.
func (s *subject) nameAsk(f *wire.Ask) string {
	u := s.unserved
	isRead := requestName(u.body) == "view_quorum"
	switch {
	case isRead && f.Topic == wire.TopicHeads, isRead && f.Topic == wire.TopicElement && bytes.Contains(u.body, f.Element[:]):
		return "the quorum read"
	case u.accepted > 0 && s.index(u.op) >= 0 && slices.ContainsFunc(f.Ops, s.ops[s.index(u.op)].containedIn):
		return "the quorum write"
	}
	return ""
}

// A frame of the topic content has a kind, the id of an operation and, for a block, its number.
const (
	contentWant    = 1
	contentBlock   = 2
	contentLacking = 3

	contentHeader = 1 + len(op.ID{})
	contentPing   = 1 << 15 // a block that no content has
)

func (s *subject) meaningOfContent(body []byte) meaning {
	if len(body) < contentHeader || s.unserved.accepted > 0 {
		return meaning{}
	}
	m := meaning{about: op.ID(body[1:])}
	if !s.isNamedByRequest(m.about) {
		return meaning{}
	}
	if len(body) >= contentHeader+2 {
		m.number = uint64(binary.BigEndian.Uint16(body[contentHeader:]))
	}
	switch body[0] {
	case contentWant:
		m.role, m.name = roleQuestion, fmt.Sprintf("the request for chunk %d", m.number)
		if m.number == 0 || m.number >= contentPing {
			m.name = "the request for the list of chunks"
		}
	case contentBlock:
		m.role = roleAnswer
	case contentLacking:
		m.role = roleLacking
	}
	return m
}

func (m meaning) isPing() bool { return !m.isTask && m.number == contentPing }

func meaningOfTask(body []byte) meaning {
	var message struct {
		Type    string `cbor:"type"`
		Attempt uint64 `cbor:"id"`
	}
	_ = cbor.Unmarshal(body, &message) // a malformed one has no type
	m := meaning{number: message.Attempt, isTask: true}
	switch message.Type {
	case "assign":
		m.role, m.name = roleQuestion, "the assignment of the task"
	case "want-output", "bisect", "open":
		m.role, m.name = roleQuestion, "the task's message "+message.Type
	case "cancel":
		m.role = roleCancel
	case "result", "decline", "output", "halves", "opened":
		m.role = roleAnswer
	}
	return m
}

// framesOfRequest returns the recorded frames without those of other tasks, whose attempts only the host's notes tell apart.
func (t *trace) framesOfRequest() []requestFrame {
	attempts := map[uint64]bool{}
	for _, m := range t.marks {
		if m.op == 0 && m.what == step.NoteTask.String() && (m.text == step.TaskAssigned || m.text == step.TaskReferred) {
			attempts[uint64(m.n)] = true
		}
	}
	return slices.DeleteFunc(slices.Clone(t.requestFrames), func(f requestFrame) bool { return f.isTask && !attempts[f.number] })
}

// exchange is a question to one peer, with its repetitions, up to the first answer that arrives.
type exchange struct {
	questions []requestFrame
	answers   []requestFrame // that the peer sent
	cancel    *requestFrame  // may be nil
}

func (e *exchange) first() *requestFrame { return &e.questions[0] }

// received returns the question that reached the peer first, or nil.
func (e *exchange) received() (first *requestFrame) {
	for i := range e.questions {
		if q := &e.questions[i]; q.arrivedIn >= 0 && (first == nil || q.arrivedIn < first.arrivedIn) {
			first = q
		}
	}
	return first
}

// answerBefore returns an answer that reached the host before a step, or nil.
func (e *exchange) answerBefore(i int32) *requestFrame {
	for k := range e.answers {
		if a := &e.answers[k]; a.arrivedIn >= 0 && a.arrivedIn <= i {
			return a
		}
	}
	return nil
}

// exchangesOf groups frames, which are in the order of their sending. Pings are left out of the result.
func exchangesOf(frames []requestFrame) (all []*exchange) {
	for _, f := range frames {
		open := slices.DeleteFunc(slices.Clone(all), func(e *exchange) bool {
			q := e.first()
			isSameMatter := (q.to == f.to || q.to == f.from) && q.about == f.about && (q.number == f.number || f.role == roleLacking)
			return !isSameMatter || e.cancel != nil || e.answerBefore(f.sentIn) != nil
		})
		switch {
		case f.role == roleQuestion && (len(open) == 0 || f.isPing()):
			all = append(all, &exchange{questions: []requestFrame{f}})
		case f.role == roleQuestion:
			open[0].questions = append(open[0].questions, f)
		case f.role == roleCancel && len(open) > 0:
			open[0].cancel = &f
		case f.role != roleCancel:
			addAnswer(open, f)
		}
	}
	return slices.DeleteFunc(all, func(e *exchange) bool { return e.first().isPing() })
}

// addAnswer adds an answer to those of some open exchanges whose question the peer had received.
func addAnswer(open []*exchange, f requestFrame) {
	open = slices.DeleteFunc(open, func(e *exchange) bool { return e.received() == nil || e.received().arrivedIn > f.sentIn })
	if ping := slices.IndexFunc(open, func(e *exchange) bool { return e.first().isPing() && len(e.answers) == 0 }); ping >= 0 {
		open = open[ping : ping+1]
	}
	for _, e := range open {
		e.answers = append(e.answers, f)
	}
}
