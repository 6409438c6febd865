package scenarios_test

import (
	"encoding/hex"
	"fmt"
	"log"
	"math/rand/v2"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// createSpec is the entry in a scenario. It generates the script that the plan stores, which is all that its client gets.
type createSpec struct {
	Type string `yaml:"type"`
}

func (*createSpec) Kind() string        { return "create" }
func (*createSpec) Deeds() (int, error) { return 1, nil }

func (s *createSpec) Scripts(env *workload.Env, _ *rand.Rand) ([]sim.Script, error) {
	type request struct {
		Do    string `cbor:"do"`
		Seed  []byte `cbor:"seed,omitempty"`
		Type  string `cbor:"type,omitempty"`
		Space []byte `cbor:"space,omitempty"`
	}
	owner := env.Groups["owners"][0]
	script := sim.Script{Host: owner.Host, Kind: s.Kind()}
	for _, r := range []request{{Do: "sign_in", Seed: owner.Seed[:]}, {Do: "graph_create", Type: s.Type, Space: owner.Spaces[0][:]}} {
		body, err := cbor.Marshal(r)
		if err != nil {
			return nil, err
		}
		script.Args = append(script.Args, sim.Arg{Name: r.Do, Value: hex.EncodeToString(body)})
	}
	return []sim.Script{script}, nil
}

// creator makes the requests of a script, one a second.
type creator struct{ requests [][]byte }

func newCreator(script sim.Script) (sim.Person, error) {
	c := &creator{}
	for _, arg := range script.Args {
		body, err := hex.DecodeString(arg.Value)
		if err != nil {
			return nil, err
		}
		c.requests = append(c.requests, body)
	}
	return c, nil
}

func (c *creator) Wake(_ step.Now, h *sim.Hands) {
	if len(c.requests) > 0 {
		h.Ask(c.requests[0])
		c.requests = c.requests[1:]
		h.Wake(time.Second)
	}
}

func (*creator) See(_ step.Now, r *step.Reply, _ *sim.Hands) {
	if r.Status == step.Durable {
		fmt.Println("the write is durable")
	}
}

// A workload gives hosts clients, which make requests and see the replies.
func ExampleWorkloadKind() {
	x := scenarios.Extensions{Workloads: []scenarios.WorkloadKind{{
		NewSpec:   func() workload.Spec { return &createSpec{} },
		NewClient: newCreator,
	}}}
	s, err := scenarios.ParseWith("example.yaml", []byte(`
nodes: 5
duration: 8s
work: [{kind: create, type: note}]
`), x)
	if err != nil {
		log.Fatal(err)
	}
	o, err := scenarios.Run(s, scenarios.Settings{Seed: 1})
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(o.Record.Outcome)
	// Output:
	// the write is durable
	// pass
}
