package scenarios

import (
	"encoding/hex"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/testdata/checkertest"
	polltable "github.com/lifegraph-os/lgos-sim/checkers/testdata/poll"
	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/testdata/nodetest"
	"github.com/lifegraph-os/lgos-sim/node/testdata/poll"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// The example application end to end: its workload and its scenario. A real application has a line in each list instead
// of what runPoll installs.

const pollScenario = `
name: poll
nodes: 6
duration: 8s
sample: 2s
network: {kind: fixed, latency: 40ms}
spaces: [club]
groups:
  - {name: owners, count: 1, role: owner}
  - {name: members, role: member}
work:
  - {kind: chat, groups: [owners, members], operations: 6}
`

const votesPerClient = 4

// pollWorkload has every member subscribe to the poll and vote once a second.
type pollWorkload struct{}

func (pollWorkload) Kind() string        { return "poll" }
func (pollWorkload) Deeds() (int, error) { return votesPerClient, nil }

func (pollWorkload) Scripts(env *workload.Env, _ *rand.Rand) (scripts []sim.Script, _ error) {
	for _, s := range env.Groups["members"] {
		scripts = append(scripts, sim.Script{Host: s.Host, Kind: "poll", Args: []sim.Arg{
			{Name: "identity", Value: hex.EncodeToString(s.Seed[:])},
			{Name: "space", Value: hex.EncodeToString(s.Spaces[0][:])},
		}})
	}
	return scripts, nil
}

type pollClient struct {
	identity, space []byte
	turn            int
}

func newPollClient(s sim.Script) (_ sim.Person, err error) {
	c := &pollClient{}
	if c.identity, err = hex.DecodeString(s.Args[0].Value); err == nil {
		c.space, err = hex.DecodeString(s.Args[1].Value)
	}
	return c, err
}

func (c *pollClient) Wake(_ step.Now, h *sim.Hands) {
	request := map[string]any{"space": c.space}
	switch c.turn++; c.turn {
	case 1:
		request["do"], request["seed"] = "sign_in", c.identity
	case 2:
		request["do"], request["subscribe"] = "view_poll", true
	default:
		request["do"], request["option"] = "cast_vote", []string{"tea", "coffee"}[h.Rand().IntN(2)]
	}
	enc, err := cbor.CoreDetEncOptions().EncMode()
	if err != nil {
		panic(err)
	}
	body, err := enc.Marshal(request)
	if err != nil {
		panic(err)
	}
	if h.Ask(body); c.turn < 2+votesPerClient {
		h.Wake(time.Second)
	}
}

func (*pollClient) See(step.Now, *step.Reply, *sim.Hands) {}

// runPoll runs the scenario on nodes that have a module installed, and returns the verdicts by checker.
func runPoll(t *testing.T, install func(*node.Node) error, described bool) map[string]sim.Verdict {
	t.Helper()
	s, err := Parse("poll.yaml", []byte(pollScenario))
	if err != nil {
		t.Fatal(err)
	}
	s.Work = append(s.Work, Work{Spec: pollWorkload{}})
	b, err := prepare(s, Settings{Seed: 1, Seat: func(_ sim.HostID, seat sim.Seat) sim.Seat {
		return sim.Seat{New: func(life uint32) sim.Process {
			n := seat.New(life).(*node.Node)
			if err := install(n); err != nil {
				t.Error(err)
			}
			return n
		}}
	}}, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	if described {
		b.config.Checkers = checkertest.All(b.truth, polltable.App())
	}
	b.config.Catalog.Person = func(s sim.Script) (sim.Person, error) {
		if s.Kind == "poll" {
			return newPollClient(s)
		}
		return b.newClient(s)
	}
	w, err := sim.New(b.config)
	if err != nil {
		t.Fatal(err)
	}
	verdicts := map[string]sim.Verdict{}
	for _, v := range w.Run().Verdicts {
		verdicts[v.Checker] = v
	}
	return verdicts
}

func TestExampleApp(t *testing.T) {
	correct := func(n *node.Node) error { return nodetest.Install(n, poll.Module()) }
	faulty := func(n *node.Node) error { return nodetest.Install(n, poll.FaultyModule()) }
	failsFirst := func(t *testing.T, v sim.Verdict, property string) {
		t.Helper()
		if len(v.Violations) == 0 || v.Violations[0].Property != property {
			t.Errorf("%v: %s\nwant a violation of %s", v.Outcome, v.Why, property)
		}
	}
	t.Run("passes", func(t *testing.T) {
		verdicts := runPoll(t, correct, true)
		for name, v := range verdicts {
			if v.Outcome == sim.Fail || name == "convergence" && v.Outcome != sim.Pass {
				t.Errorf("%s: %v: %s", name, v.Outcome, v.Why)
			}
		}
		if !slices.ContainsFunc(verdicts["convergence"].Properties, func(p sim.PropertyResult) bool {
			return p.ID == "convergence/poll-views" && p.Checked >= 5
		}) {
			t.Error("the oracle did not check the view of every member")
		}
	})
	t.Run("the oracle catches a wrong tally", func(t *testing.T) {
		failsFirst(t, runPoll(t, faulty, true)["convergence"], "convergence/poll-views")
	})
	t.Run("the checkers reject an application without a table", func(t *testing.T) {
		failsFirst(t, runPoll(t, correct, false)["convergence"], "convergence/known-requests")
	})
}
