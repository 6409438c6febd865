package explain

import (
	"encoding/hex"
	"slices"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// maxQuestions limits the questions of one sample. Among hosts that all lack an operation, each answer leads to several more.
const maxQuestions = 200

// question asks a host what holds back some work.
type question struct {
	host sim.HostID
	step.WaitQuery
}

// statement is a wait as a host has stated it, with Since in virtual time.
type statement struct {
	host sim.HostID
	step.Wait
}

func (s statement) peer() sim.HostID { return sim.HostOf(s.Peer) }

// next returns the question that a wait leads to. Its Work is empty if there is none.
func (s statement) next() question {
	if s.Awaits == step.AwaitsWork {
		return question{s.host, s.Next}
	}
	q := question{s.peer(), s.Next}
	q.For = sim.AddrOf(s.host)
	return q
}

// waitSample is what the hosts have answered at one time.
type waitSample struct {
	at      time.Duration
	answers map[question][]statement // nil for a host that cannot state its waits
	down    map[sim.HostID]bool
}

// toAuthor returns the question about the delivery of an operation for the host that has signed it.
func (t *trace) toAuthor(q question) question {
	q.host, q.For = t.authored[q.ID].host, sim.AddrOf(q.host)
	return q
}

// sampleWaits asks the delay's host, and then whomever the answers name.
func (t *trace) sampleWaits(at time.Duration, v sim.View) {
	d := t.subject.delay
	if d == nil || !slices.Contains(d.sampleTimes(), at) {
		return
	}
	s := waitSample{at, map[question][]statement{}, map[sim.HostID]bool{}}
	for h := range sim.HostID(v.Hosts()) {
		s.down[h+1] = !v.Up(h + 1)
	}
	todo := []question{d.question}
	if d.Work == step.WorkDelivery {
		todo = append(todo, t.toAuthor(d.question))
	}
	for ; len(todo) > 0 && len(s.answers) < maxQuestions; todo = todo[1:] {
		q := todo[0]
		_, isAsked := s.answers[q]
		isDown, exists := s.down[q.host]
		canAnswer := exists && !isDown && !v.Liar(q.host)
		if isAsked || q.Work == "" || !canAnswer {
			continue
		}
		s.answers[q] = t.ask(v, q)
		for _, x := range s.answers[q] {
			todo = append(todo, x.next())
		}
	}
	t.waits = append(t.waits, s)
}

// ask returns the waits that a host states, or nil if its release cannot.
func (t *trace) ask(v sim.View, q question) []statement {
	query, _ := cbor.Marshal(q.WaitQuery) // its fields are plain values
	var waits []step.Wait
	if cbor.Unmarshal(inspectHost(v, q.host, step.InspectWaits+" "+hex.EncodeToString(query)), &waits) != nil {
		return nil
	}
	stated := []statement{}
	for _, x := range waits {
		if x.Since > 0 {
			x.Since += t.hosts[q.host].monoOrigin
		}
		stated = append(stated, statement{q.host, x})
	}
	return stated
}
