package scenarios_test

import (
	"path/filepath"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/slow"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// TestCoursework runs the stories about private answers, a teacher who has gone, changing courses and spent days.
func TestCoursework(t *testing.T) {
	runStoriesSealed(t, "testdata/coursework", slow.Cases(t, 2, []string{"", "joined"}))
}

// TestSealedPolicies runs the same stories about policies under each mode of secrecy.
func TestSealedPolicies(t *testing.T) {
	runStoriesSealed(t, "testdata/sealed-policies", slow.Cases(t, 3, []string{"shared", "joined", ""}))
}

// TestDerived runs the stories about what agents derive, each under its own charter.
func TestDerived(t *testing.T) {
	for _, file := range storiesIn(t, "testdata/derived") {
		t.Run(filepath.Base(file), func(t *testing.T) {
			if filepath.Base(file) != "deleted-text-in-summary.yaml" {
				slow.Skip(t) // each agent takes seconds to compile
			}
			s, err := scenarios.Load(file)
			if err != nil {
				t.Fatal(err)
			}
			err = scenarios.Check(s, scenarios.Settings{Seed: 1})
			if err != nil {
				t.Error(err)
			}
		})
	}
}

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

func storiesIn(t *testing.T, folder string) []string {
	files, err := filepath.Glob(folder + "/*.yaml")
	if err != nil || len(files) == 0 {
		t.Fatalf("no stories in %s: %v", folder, err)
	}
	return files
}

func runStoriesSealed(t *testing.T, folder string, modes []string) {
	for _, file := range storiesIn(t, folder) {
		for _, sealed := range modes {
			t.Run(filepath.Base(file)+" "+sealed, func(t *testing.T) {
				err := scenarios.Check(withCharter(t, file, scenarios.Charter{Sealed: sealed}), scenarios.Settings{Seed: 1})
				if err != nil {
					t.Error(err)
				}
			})
		}
	}
}
