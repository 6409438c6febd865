package node

import (
	"strings"
	"testing"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/agent"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// agentStage is one node whose jobs the test answers.
type agentStage struct {
	*peer
	job   step.Run       // the latest
	shown map[string]any // the latest reply to the client
}

var someAgent = strings.Repeat("ab", 32)

func newAgentStage(t *testing.T) *agentStage {
	g := newStage(t, "ann:owner")
	s := &agentStage{peer: g.add("ann", 3)}
	s.cfg.Kernels = map[string]step.KernelInfo{"echo": {Kind: step.KindInference}}
	s.boot()
	s.signIn("ann")
	g.settle()
	g.intercept = func(_ *peer, e step.Effect) bool {
		if job, ok := e.(*step.Run); ok {
			s.job = *job
		} else if r, ok := e.(*step.Reply); ok && r.Request == 99 {
			s.shown = nil
			if err := cbor.Unmarshal(r.Body, &s.shown); err != nil {
				t.Fatal(err)
			}
		}
		return false
	}
	return s
}

func (s *agentStage) finishJob(out []byte) { s.step(&step.JobDone{ID: s.job.ID, Out: out}) }

func (s *agentStage) call(action agent.Action, fields map[string]any) {
	data, _ := cbor.Marshal(fields)
	s.finishJob((&agent.Outcome{Action: action, Data: data}).Encode())
}

func TestAgentRunsAreLimited(t *testing.T) {
	s := newAgentStage(t)
	for range 16 {
		answered(t, s.peer, step.Shown, "run_agent", map[string]any{"agent": someAgent})
	}
	if got := answered(t, s.peer, step.Denied, "run_agent", map[string]any{"agent": someAgent}); got["code"] != string(step.DenyLimit) {
		t.Errorf("the 17th run: %v", got)
	}
	s.call(agent.Finish, nil)
	answered(t, s.peer, step.Shown, "run_agent", map[string]any{"agent": someAgent})
}

func TestInvalidAgentRequests(t *testing.T) {
	s := newAgentStage(t)
	for field, value := range map[string]any{
		"agent": "sumary", "fuel": uint64(agent.MaxFuel) + 1, "verify": "bisection", "offload": "all",
		"args": make([]byte, agent.MaxArgs), "deadline": uint64(1) << 60, "unknown field": true,
	} {
		fields := map[string]any{"agent": someAgent}
		fields[field] = value
		got := answered(t, s.peer, step.Denied, "run_agent", fields)
		if got["code"] != string(step.DenyInvalid) || !strings.Contains(got["why"].(string), field) {
			t.Errorf("%s: %v", field, got)
		}
	}
}

// TestAgentOutcomesAreNotTrusted gives the node what no sandbox would, as colluding workers can.
func TestAgentOutcomesAreNotTrusted(t *testing.T) {
	for name, c := range map[string]struct {
		do   func(*agentStage)
		want agent.Failure
	}{
		"not CBOR":       {func(s *agentStage) { s.finishJob([]byte{0xff}) }, agent.NotComputed},
		"unknown action": {func(s *agentStage) { s.call("sign", nil) }, agent.NotComputed},
		"huge output": {func(s *agentStage) {
			s.finishJob((&agent.Outcome{Action: agent.Finish, Data: make([]byte, agent.MaxOutput+1)}).Encode())
		}, agent.NotComputed},
		"invalid UTF-8": {func(s *agentStage) {
			s.finishJob((&agent.Outcome{Action: agent.Fail, Failure: agent.GaveUp, Data: []byte{0xff}, Log: []byte{0xc3}}).Encode())
		}, agent.GaveUp},
		"no device": {func(s *agentStage) { s.step(&step.JobDone{ID: s.job.ID, Err: "no runner"}) }, agent.NotComputed},
		"late": {func(s *agentStage) {
			s.now.Mono += 2 * time.Minute
			s.call(agent.Query, map[string]any{"do": "list_channels"})
		}, agent.TimedOut},
		"huge answers": {func(s *agentStage) {
			s.call(agent.Infer, map[string]any{"model": "echo"})
			s.finishJob(make([]byte, agent.MaxAnswers))
		}, agent.TooLarge},
		"another user during an inference": {func(s *agentStage) {
			s.call(agent.Infer, map[string]any{"model": "echo"})
			s.signIn("bob")
			s.finishJob(nil)
		}, agent.SignedOut},
	} {
		s := newAgentStage(t)
		answered(t, s.peer, step.Shown, "run_agent", map[string]any{"agent": someAgent})
		if c.do(s); s.shown["state"] != "failed" || s.shown["failure"] != string(c.want) {
			t.Errorf("%s: got %v, want the failure %s", name, s.shown, c.want)
		}
	}
}
