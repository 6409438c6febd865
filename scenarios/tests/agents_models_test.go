package tests_test

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/models"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// TestAgentsUseModels runs the built-in agents with the real models, and checks the hints that every user is shown.
func TestAgentsUseModels(t *testing.T) {
	slow.Skip(t)
	if models.RuledOut() != "" {
		t.Skip(models.RuledOut())
	}
	s, err := scenarios.Load("testdata/agents-with-models.yaml")
	if err == nil {
		err = scenarios.Check(s, scenarios.Settings{Seed: 1})
	}
	if err != nil {
		t.Error(err)
	}
}
