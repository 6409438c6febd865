package main

import (
	"encoding/json"
	"io"
	"os"
	"strings"

	"github.com/lifegraph-os/lgos-sim/gpu/device"
	"github.com/lifegraph-os/lgos-sim/internal/run/submission"
)

// standInEnvVar replaces the command's GPU worker by serveStandIn. Its value says what the card does.
const standInEnvVar = "LGOS_TEST_CARD"

const (
	alwaysRounds         = "always rounds differently"
	roundsUnlessGuarded  = "rounds differently without guards"
	failsAfterSelfTest   = "fails after the self-test"
	isWrongAfterSelfTest = "is wrong after the self-test"
)

// serveStandIn is the real worker, behind a filter that changes its requests.
func serveStandIn(card string) {
	changed, pipe := io.Pipe()
	go func() {
		defer pipe.Close()
		in, out := json.NewDecoder(os.Stdin), json.NewEncoder(pipe)
		var hello json.RawMessage
		if in.Decode(&hello) != nil || out.Encode(hello) != nil {
			return
		}
		s := standIn{card: card, ofProduct: map[submission.ID]bool{}}
		for {
			var request struct {
				submission.Commands
				Memory int `json:"memory"`
			}
			if in.Decode(&request) != nil {
				return
			}
			s.change(&request.Commands)
			out.Encode(request)
		}
	}()
	device.ServeWorker(changed, os.Stdout)
}

type standIn struct {
	card      string
	tested    bool                   // the self-test is past matmul.f32, which it begins with
	ofProduct map[submission.ID]bool // the pipelines and bind groups of that kernel
}

func (s *standIn) change(c *submission.Commands) {
	for i := range c.Pipelines {
		p := &c.Pipelines[i]
		s.tested = s.tested || strings.Contains(p.Source, "PageRank")
		s.ofProduct[p.ID] = strings.HasPrefix(p.Source, "// C = A·B,")
		if s.card == alwaysRounds || s.card == roundsUnlessGuarded && !strings.Contains(p.Source, "^ params.zero") {
			p.Source = strings.NewReplacer("(x * y)", "(x * y * 1.0000001)", "fma(x, y,", "fma(x * 1.0000001, y,").Replace(p.Source)
		}
	}
	for _, g := range c.Groups {
		s.ofProduct[g.ID] = s.ofProduct[g.Pipeline]
	}
	if !s.tested || len(c.Dispatches) == 0 || !s.ofProduct[submission.ID(c.Dispatches[0][0])] {
		return
	}
	switch s.card {
	case failsAfterSelfTest:
		c.Dispatches[0][1] = 1 << 20 // more workgroups than WebGPU allows
	case isWrongAfterSelfTest:
		c.Dispatches = c.Dispatches[1:]
	}
}
