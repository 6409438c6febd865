package agents

import (
	"fmt"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/agent"
)

// nextStep has the agent's next step computed.
func (r *run) nextStep() {
	r.compute(agent.StepJob, r.step.Encode(), r.Verify != "" && r.Offload != "inference", r.onStep)
}

// onStep carries out what the agent does next.
func (r *run) onStep(output []byte, err error) {
	var o *agent.Outcome
	if err == nil {
		o, err = agent.DecodeOutcome(output)
	}
	if r.endIfSignedOut() {
		return
	}
	if err == nil {
		r.outcome = *o
	}
	switch late := r.host.Now() >= r.deadline; {
	case err == nil && o.Action == agent.Finish:
		r.end(map[string]any{"state": "done", "output": append([]byte{}, o.Data...)})
	case err == nil && o.Action == agent.Fail:
		r.fail(o.Failure, "%s", o.Data)
	case late:
		r.fail(agent.TimedOut, "it did not finish by its deadline")
	case err != nil:
		r.fail(agent.NotComputed, "a step was not computed: %v", err)
	case r.calls >= agent.MaxCalls:
		r.fail(agent.TooManyCalls, "it made over %d host calls", agent.MaxCalls)
	case o.Action == agent.Propose && r.proposals >= agent.MaxProposals:
		r.fail(agent.TooManyProposals, "it made over %d proposals", agent.MaxProposals)
	default:
		r.call(o)
	}
}

// answer gives the agent the answer to its host call.
func (r *run) answer(status byte, body []byte) {
	if r.endIfSignedOut() {
		return
	}
	if r.answered += 1 + len(body); r.answered > agent.MaxAnswers {
		r.fail(agent.TooLarge, "the answers to its calls have over %d bytes", agent.MaxAnswers)
		return
	}
	r.step.Answers = append(r.step.Answers, append([]byte{status}, body...))
	r.nextStep()
}

// endIfSignedOut ends the run if another user has signed in, who must neither act for it nor learn what it has seen.
func (r *run) endIfSignedOut() bool {
	if r.host.Identity() == r.user {
		return false
	}
	r.outcome.Log = nil
	r.fail(agent.SignedOut, "another user has signed in")
	return true
}

func (r *run) fail(f agent.Failure, format string, args ...any) {
	r.end(map[string]any{"state": "failed", "failure": validText(string(f)), "why": validText(fmt.Sprintf(format, args...))})
}

// end sends the last reply. Operations that were signed stay, even if the run failed, so every reply lists them.
func (r *run) end(reply map[string]any) {
	r.runs = slices.DeleteFunc(r.runs, func(x *run) bool { return x == r })
	reply["fuel"], reply["log"] = r.outcome.Fuel, validText(string(r.outcome.Log))
	reply["ops"] = append([][]byte{}, r.signed...)
	r.host.Show(r.request, reply)
}

// validText makes an agent's bytes fit for a CBOR text.
func validText(s string) string { return strings.ToValidUTF8(s, "\uFFFD") }
