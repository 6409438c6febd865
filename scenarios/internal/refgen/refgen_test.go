package refgen

import (
	"bytes"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/input/latencyfile"
	"github.com/lifegraph-os/lgos-sim/internal/input/reference"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const root = "../../.."

var update = flag.Bool("update", false, "rewrite the generated files")

func extract(t *testing.T) reference.Entries {
	t.Helper()
	all, err := Extract(root)
	if err != nil {
		t.Fatal(err)
	}
	return all
}

func TestGeneratedFilesAreCurrent(t *testing.T) {
	all := extract(t)
	var lines [][]byte
	for _, e := range all {
		line, err := json.Marshal(e)
		if err != nil {
			t.Fatal(err)
		}
		lines = append(lines, line)
	}
	files := map[string][]byte{
		"internal/input/reference/entries.json": slices.Concat([]byte("[\n"), bytes.Join(lines, []byte(",\n")), []byte("\n]\n")),
		"scenarios/scenario.schema.json":        all.Schema(),
	}
	for name, text := range all.Pages() {
		files["docs/reference/"+name] = text
	}
	for file, want := range files {
		path := filepath.Join(root, file)
		switch got, _ := os.ReadFile(path); { // a missing file is out of date
		case bytes.Equal(got, want):
		case !*update:
			t.Errorf("%s is out of date: run go generate ./scenarios", file)
		default:
			if err := os.WriteFile(path, want, 0o644); err != nil {
				t.Fatal(err)
			}
		}
	}
}

func TestMissingCommentIsAnError(t *testing.T) {
	dir := t.TempDir()
	pkg := filepath.Join(dir, "scenarios", "internal", "spec")
	if err := errors.Join(os.MkdirAll(pkg, 0o755), os.WriteFile(filepath.Join(pkg, "disk.go"),
		[]byte("package spec\n\n// Disk is a disk.\ntype Disk struct{ Strict int }\n"), 0o644)); err != nil {
		t.Fatal(err)
	}
	x := extractor{source: source{root: dir}}
	x.entry(reflect.TypeFor[spec.Disk](), reference.Key, "disk", "")
	if err := errors.Join(x.errs...); err == nil || !strings.Contains(err.Error(), "spec.Disk.Strict needs a comment") {
		t.Errorf("got %v", err)
	}
}

func TestDescribeField(t *testing.T) {
	keys := map[string]string{"AtOnce": "at_once", "Each": "each"}
	for comment, want := range map[string]reference.Field{
		"hosts (SEC-1; I19), at most AtOnce; 0 means AtOnce + 1": {About: "Hosts, at most `at_once`", Default: "`at_once` + 1"},
		"damage: torn, lost or bit-flip; empty means torn":       {About: "Damage: torn, lost or bit-flip", Choices: "torn lost bit-flip", Default: "torn"},
		"the group; required":                               {About: "The group", Required: true},
		"Name is a bound. Each host has one. 0 means none.": {About: "A bound. Each host has one", Default: "none"},
	} {
		got := reference.Field{Type: reference.Text}
		want.Type = reference.Text
		if describeField(&got, "Name", comment, keys); got != want {
			t.Errorf("%q: got %+v, want %+v", comment, got, want)
		}
	}
}

// TestCommentsAgreeWithTheCode checks the choices and the defaults that comments repeat.
func TestCommentsAgreeWithTheCode(t *testing.T) {
	fields := map[string]reference.Field{}
	for _, e := range extract(t).Of(reference.Key) {
		for _, f := range e.Fields {
			fields[e.Name+"."+f.Key] = f
		}
	}
	for key, want := range map[string][]string{
		"groups.role": spec.Roles(), "network.kind": spec.NetworkKinds(),
		"network.unit": latencyfile.Units(), "network.times": spec.LatencyTimes(),
		"charters.resolver": spec.Resolvers(), "charters.sealed": spec.Secrecies()[1:],
	} {
		if got := strings.Fields(fields[key].Choices); !slices.Equal(got, want) {
			t.Errorf("%s: the comment lists %v, the code %v", key, got, want)
		}
	}
	for _, device := range spec.Devices() {
		if !strings.Contains(fields["groups.device"].About, device) {
			t.Errorf("groups.device: the comment lacks %s", device)
		}
	}
	broadcast, views := spec.BroadcastFigures(spec.Node{}), spec.MembershipOf(spec.Node{})
	for key, want := range map[string]any{
		"node.fanout": spec.Fanout(spec.Node{}), "node.gossip": spec.GossipPeriod(spec.Node{}), "node.receipts": spec.Node{}.Quorum(),
		"node.strategy": broadcast.Strategy, "node.broadcast.timeout": broadcast.Timeout, "node.broadcast.batch": broadcast.Batch,
		"node.membership.passive": views.Passive, "node.membership.cycle": views.Cycle, "disk.strict": sim.DefaultDisk().Strict,
	} {
		if got := fields[key].Default; got != fmt.Sprint(want) {
			t.Errorf("%s: the comment gives the default %q, the code %v", key, got, want)
		}
	}
}

func TestNoGoNamesOrRequirementIDs(t *testing.T) {
	internal := regexp.MustCompile(`\b((VM|NODE|NET|REP|TASK|VER|SEC|SIM)-\d|APP-[A-Z]|I\d+\b|RESEARCH|[A-Z][a-z]+\.[A-Z]\w+|\w+Spec\b|nil\b)`)
	for name, text := range extract(t).Pages() {
		for line := range strings.Lines(string(text)) {
			if found := internal.FindString(line); found != "" {
				t.Errorf("%s: users would read %q in: %s", name, found, line)
			}
		}
	}
}

// TestEntriesAreUnique finds a name that is described twice. A report would show only the first description.
func TestEntriesAreUnique(t *testing.T) {
	seen := map[string]bool{}
	for _, e := range extract(t) {
		id := fmt.Sprintf("%s %s/%s", e.Topic, e.Group, e.Name)
		if seen[id] {
			t.Errorf("the %s is described twice", id)
		}
		seen[id] = true
	}
}
