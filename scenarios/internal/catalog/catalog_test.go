package catalog

import (
	"os"
	"strings"
	"testing"
)

// TestReleasedOrder checks that the released scenarios keep their positions in All, and whether they are portable.
func TestReleasedOrder(t *testing.T) {
	golden, err := os.ReadFile("testdata/order.txt")
	if err != nil {
		t.Fatal(err)
	}
	all, lines := All(), strings.Split(strings.TrimSpace(string(golden)), "\n")
	if len(all) < len(lines) {
		t.Fatalf("got %d scenarios, want at least %d", len(all), len(lines))
	}
	for i, want := range lines {
		got := all[i].Scenario.Name
		if all[i].Portable {
			got += " portable"
		}
		if got != want {
			t.Fatalf("scenario %d: got %q, want %q", i, got, want)
		}
	}
}

// TestEveryScenarioHasOneTopic also catches two scenarios with the same name.
func TestEveryScenarioHasOneTopic(t *testing.T) {
	topicOf := map[string]string{}
	for _, topic := range Topics() {
		for _, e := range topic.Entries {
			name := e.Scenario.Name
			if other, listed := topicOf[name]; listed {
				t.Errorf("%s is listed under %q and under %q", name, other, topic.Title)
			}
			topicOf[name] = topic.Title
		}
	}
	for _, name := range fixedOrder() {
		if topicOf[name] == "" {
			t.Errorf("fixedOrder names %s, which is in no topic", name)
		}
	}
}
