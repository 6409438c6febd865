package catalog

import (
	"io/fs"
	"os"
	"path"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
)

var files = os.DirFS("../../builtin")

// TestReleasedOrder checks that the released scenarios keep their positions in All, and whether they are portable.
func TestReleasedOrder(t *testing.T) {
	golden, err := os.ReadFile("testdata/order.txt")
	if err != nil {
		t.Fatal(err)
	}
	c := Open(files)
	all, lines := c.Names(), strings.Split(strings.TrimSpace(string(golden)), "\n")
	if len(all) < len(lines) {
		t.Fatalf("got %d scenarios, want at least %d", len(all), len(lines))
	}
	for i, want := range lines {
		got := all[i]
		if e, _ := c.Find(got); e.Portable {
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
	for _, topic := range Open(files).Topics {
		for _, name := range topic.Scenarios {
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

// TestFilesRunAsCopies checks that each file is listed, and that a user who copies it gets the built-in scenario without a warning.
func TestFilesRunAsCopies(t *testing.T) {
	c := Open(files)
	all, _ := fs.Glob(files, "*/*")
	if want := len(c.Names()) - len(generated()); len(all) != want {
		t.Errorf("got %d files, want %d", len(all), want)
	}
	for _, file := range all {
		name := strings.TrimSuffix(path.Base(file), ".yaml")
		e, _ := c.Find(name)
		if e.File != file {
			t.Errorf("%s: list it in %s, under the topic of its folder", file, indexFile)
			continue
		}
		copied, err := spec.Read(file, must(fs.ReadFile(files, file)), spec.Extensions{}, func(Scenario) error { return nil })
		if err != nil {
			t.Error(err)
			continue
		}
		if about := e.About(); about != copied.About || about == "" {
			t.Errorf("%s: it is listed as %q, want %q", file, about, copied.About)
		}
		if warnings := spec.Source(&copied).Warnings; len(warnings) > 0 {
			t.Errorf("%v", warnings)
		}
		if got, want := string(must(copied.YAML())), string(must(e.Read().YAML())); got != want || copied.Name != name {
			t.Errorf("%s: its copy is\n%swant\n%s", file, got, want)
		}
	}
}

func TestMarksNameScenariosOfTheirTopic(t *testing.T) {
	for _, topic := range Open(files).Topics {
		for _, name := range slices.Concat(topic.Portable, topic.Model) {
			if !slices.Contains(topic.Scenarios, name) {
				t.Errorf("%s is marked under %q, but not listed there", name, topic.Title)
			}
		}
	}
}

func TestCallersMayModifyAScenario(t *testing.T) {
	e, _ := Open(files).Find("all-at-once")
	first, changed := e.Read(), e.Read()
	changed.Groups[0].Count++
	changed.Rollout.Groups[0] = "other"
	if !reflect.DeepEqual(first, e.Read()) || reflect.DeepEqual(first, changed) {
		t.Error("a change of one copy shows in another")
	}
}
