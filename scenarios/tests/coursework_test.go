package tests_test

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// TestCharter2KeepsItsCourses checks that stored spaces show what they always have: the stories' assertions fail there, and
// nothing else does.
func TestCharter2KeepsItsCourses(t *testing.T) {
	for _, name := range []string{"exam-answers", "nearly-done-is-late", "pass-mark-raised"} {
		s := withCharter(t, "testdata/coursework/"+name+".yaml", scenarios.Charter{Version: 2})
		if scenarios.Check(s, scenarios.Settings{Seed: 1}) == nil {
			t.Errorf("%s passes under charter version 2", name)
		}
		s.Assert = nil
		err := scenarios.Check(s, scenarios.Settings{Seed: 1})
		if err != nil {
			t.Errorf("%s without its assertions: %v", name, err)
		}
	}
}
