package tests_test

import (
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// storyCheck runs the story in a file.
type storyCheck func(t *testing.T, file string)

// TestStoryFiles runs the stories in testdata, whose assertions are what users expect. Select some with -run StoryFiles/FOLDER/FILE.
func TestStoryFiles(t *testing.T) {
	for _, stories := range []struct {
		pattern, about string
		check          storyCheck
	}{
		{"clocks/*", "beacons with wrong clocks or slow disks", passes},
		{"coursework/*", "private answers, a teacher who has gone, changing courses and spent days", passesUnderCharters(slow.Cases(t, 2, []string{"", "joined"}))},
		{"defects/invalidated-import", "a user who is removed during an import", passes},
		{"defects/quota-falls-after-a-receipt", "a tab without room for a write's ancestors, after a receipt", passes},
		{"defects/receipt-on-a-half-full-disk", "the same before a receipt", passes},
		{"defects/ring-around-a-stranger", "owners without contacts, whom Byzantine replicas surround", passes},
		{"derived/*", "what agents derive", passesWithAgents},
		{"erasure/*", "a password that is deleted", erasesThePassword},
		{"everyday/*", "searches, reactions and calls", passes},
		{"final/*", "a late removal, fork or quota that would take work that is final", staysOnlyWithCheckpoints},
		{"later-wins/*", "the order of values and messages", passesUnderCharters([]string{"", "shared"})},
		{"membership/*", "linked devices, departures, changes of owners and final invitations", passes},
		{"recovery/*", "forced checkpoints, former owners and lost servers", passes},
		{"replicas/*", "replicas that a node asks first, and that are full or outdated", passes},
		{"rooms/*", "removals, stale tabs, private titles and succession in rooms", passesPlainAndSealed},
		{"sealed-policies/*", "policies under each mode of secrecy", passesUnderCharters(slow.Cases(t, 3, []string{"shared", "joined", ""}))},
		{"slow-links/*", "slow links, dead peers and peers that trickle", passesWithFilesIn(randomFiles(t))},
		{"stories/*", "failures that generated runs have found", passes},
		{"tasks/*", "leases, deadlines and erasures in private tasks", passes},
		{"trash/*", "what was restored in time, which must stay, and what was not, which must go", passes},
	} {
		files, err := filepath.Glob("testdata/" + stories.pattern + ".yaml")
		if err != nil || len(files) == 0 {
			t.Errorf("no stories of %s in testdata/%s: %v", stories.about, stories.pattern, err)
		}
		for _, file := range files {
			t.Run(strings.TrimPrefix(file, "testdata/"), func(t *testing.T) { stories.check(t, file) })
		}
	}
}

func loadStory(t *testing.T, file string) scenarios.Scenario {
	s, err := scenarios.Load(file)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func passes(t *testing.T, file string) {
	s := loadStory(t, file)
	err := scenarios.Check(s, scenarios.Settings{Seed: max(s.Seed, 1)})
	if err != nil {
		t.Error(err)
	}
}

func passesWithAgents(t *testing.T, file string) {
	if filepath.Base(file) != "deleted-text-in-summary.yaml" {
		slow.Skip(t) // each agent takes seconds to compile
	}
	passes(t, file)
}

// passesUnderCharters replaces the story's charter by one for each mode of secrecy.
func passesUnderCharters(modes []string) storyCheck {
	return func(t *testing.T, file string) {
		for _, sealed := range modes {
			err := scenarios.Check(withCharter(t, file, scenarios.Charter{Sealed: sealed}), scenarios.Settings{Seed: 1})
			if err != nil {
				t.Errorf("sealed: %q: %v", sealed, err)
			}
		}
	}
}

// passesPlainAndSealed keeps the rest of the story's charter.
func passesPlainAndSealed(t *testing.T, file string) {
	for _, sealed := range []string{"off", "shared"} {
		err := scenarios.Check(loadStory(t, file), scenarios.Settings{Seed: 1, Set: map[string]string{"sealed": sealed}})
		if err != nil {
			t.Errorf("sealed=%s: %v", sealed, err)
		}
	}
}

// passesWithFilesIn looks for the files that the story's users upload in a folder.
func passesWithFilesIn(folder string) storyCheck {
	return func(t *testing.T, file string) {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		passStory(t, strings.ReplaceAll(string(text), "{path: ", "{path: "+folder+"/"), scenarios.Settings{})
	}
}

// randomFiles returns a folder with files that are too large for the repository.
func randomFiles(t *testing.T) string {
	folder := t.TempDir()
	for name, size := range map[string]int{"10s.bin": 30_000, "400kB.bin": 400_000, "2MB.bin": 2_000_000} {
		data := make([]byte, size)
		rand.NewChaCha8([32]byte{}).Read(data)
		if err := os.WriteFile(filepath.Join(folder, name), data, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return folder
}
