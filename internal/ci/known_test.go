package ci

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

const knownText = `# a comment
- scenario: canary
  seeds: 1..50
  checker: compute
  reason: >
    the quorum
    colludes
  expiry: 2026-03-31
- {scenario: drawn, seeds: all, checker: panic, reason: "it is known: so", expiry: 2026-04-01}
`

var knownNames = []string{"canary", "drawn", "a-plan"}

func readKnown(t *testing.T, text string) ([]Known, error) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "known.yaml")
	if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	list, err := ReadKnown(file, knownNames, Judges())
	if err != nil && !strings.HasPrefix(err.Error(), file) {
		t.Errorf("the error does not begin with the file: %v", err)
	}
	return list, err
}

// TestKnown checks that an entry is parsed as written, covers its seeds, and applies through its last day.
func TestKnown(t *testing.T) {
	list, err := readKnown(t, knownText)
	if err != nil || len(list) != 2 {
		t.Fatalf("%+v, %v", list, err)
	}
	k := list[0]
	if k.Reason != "the quorum colludes" || k.Line != 2 || list[1].Line != 9 || k.Seeds.String() != "1..50" || list[1].Seeds.String() != "all" {
		t.Errorf("%+v", list)
	}
	for seed, want := range map[uint64]bool{0: false, 1: true, 50: true, 51: false} {
		if k.covers("canary", seed) != want || k.covers("drawn", seed) {
			t.Errorf("seed %d: %v", seed, !want)
		}
	}
	for day, want := range map[string]bool{"2026-03-30T12:00:00Z": false, "2026-03-31T23:59:59Z": false, "2026-04-01T00:00:00Z": true, "2026-03-31T23:00:00-05:00": true} {
		today, err := time.Parse(time.RFC3339, day)
		if err != nil {
			t.Fatal(err)
		}
		if k.Expired(today) != want {
			t.Errorf("at %s it is expired: %v", day, !want)
		}
	}
	if list, err := readKnown(t, "[]\n"); err != nil || len(list) != 0 {
		t.Errorf("nothing known: %v, %v", list, err)
	}
}

func TestKnownAsPeopleSaveIt(t *testing.T) {
	list, err := readKnown(t, "\ufeff- Scenario: CANARY\r\n  Seeds: 1-3, 010\r\n  Checker: Compute\r\n  Reason: x\r\n  Expiry: 31.3.2026\r\n")
	if err != nil || len(list) != 2 || list[0].Seeds != (Seeds{1, 3}) || list[1].Seeds != (Seeds{10, 10}) || list[1].String() != "compute of canary, seeds 10, until 2026-03-31: x" {
		t.Errorf("%+v, %v", list, err)
	}
}

// TestKnownMistakes checks that each error names the file, the line, the field and the fix.
func TestKnownMistakes(t *testing.T) {
	for _, c := range []struct{ old, new, want string }{
		{"seeds: 1..50", "seeds: 50..1", `:3: seeds: "50..1" is not a range of seeds: write 7, 1..50, 1,2,3 or all`},
		{"scenario: canary", "scenario: canaries", `:2: scenario: there is no scenario or regression plan "canaries" (did you mean canary?)`},
		{"checker: compute", "checker: computer", `:4: checker: unknown checker "computer" (did you mean compute?)`},
		{"checker: compute", "checker: bounds\n  property: bounds/none", `:5: property: unknown property "bounds/none"; the choices are bounds/`},
		{"expiry: 2026-03-31", "expiry: next year", `:8: expiry: "next year" is not a date: write it as 2026-12-31`},
		{"  expiry: 2026-03-31\n", "", `:2: expiry: missing`},
		{"checker: compute", "judge: compute", `:4: unknown field "judge"; the choices are scenario, seeds, checker, reason, expiry`},
		{"checker: compute", "checker: [compute]", ":4: checker: expected a single value"},
		{"reason: >\n    the quorum\n    colludes", `reason: " "`, ":5: reason: missing"},
		{"- {scenario: drawn", "- a\n- {scenario: drawn", ":9: expected a mapping"},
		{"# a comment\n", "a: b\n---\n", ""},
		{knownText, "a: b\n", `:1: unknown field "a"`},
		{knownText, "", "write a list"},
		{"seeds: 1..50", "seeds: *a", "anchor"},
		{"checker: compute", "checker: compute\n  checker: policy", "checker"},
	} {
		if _, err := readKnown(t, strings.Replace(knownText, c.old, c.new, 1)); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%q: %v; want %q", c.new, err, c.want)
		}
	}
}

// TestKnownProperty checks that an entry with a property excuses that property and no other of its checker.
func TestKnownProperty(t *testing.T) {
	ids := search.PropertiesOf("signaling")
	known, other := ids[0], ids[1]
	list, err := readKnown(t, "- {scenario: canary, seeds: all, checker: signaling, property: "+known+", reason: x, expiry: 2026-04-01}")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		violated []string
		want     string // the failure that counts
		failed   int
	}{{[]string{known}, "", 1}, {[]string{other}, other, 0}, {[]string{known, other}, other, 1}, {[]string{other, known}, other, 1}} {
		v := results.Verdict{Checker: "signaling", Outcome: results.Fail}
		for _, id := range c.violated {
			v.Violations = append(v.Violations, results.Violation{Property: id})
		}
		r := &runner{known: []Fate{{Known: &list[0]}}}
		kinds, excused := r.splitKnown(&results.Record{Outcome: results.Fail, Verdicts: []results.Verdict{v}}, "canary", 1)
		got := ""
		for _, k := range kinds {
			got += k.Reason
		}
		if got != c.want || (len(excused) == 1) != (c.want == "") || r.known[0].Failed != c.failed {
			t.Errorf("%v: %q counts, want %q; excused %v; %+v", c.violated, got, c.want, excused, r.known[0])
		}
	}
}

// FuzzKnown checks that the reader never panics, and accepts only complete entries.
func FuzzKnown(f *testing.F) {
	f.Add([]byte(knownText))
	f.Add([]byte("[]"))
	f.Add([]byte("- scenario: canary\n  seeds: 7\n"))
	f.Add([]byte("- {? [[{: &x *x\n"))
	f.Fuzz(func(t *testing.T, b []byte) {
		list, err := parseKnown("known.yaml", b, knownScope{names: knownNames, checkers: Judges()})
		for _, k := range list {
			if err == nil && (k.Scenario == "" || k.Checker == "" || k.Reason == "" || k.Expiry.IsZero() || k.Seeds.First > k.Seeds.Last || k.Line < 1) {
				t.Fatalf("%+v", k)
			}
		}
	})
}

func TestCrashMatchesItsNameOfV04(t *testing.T) {
	older, newer := Known{Checker: search.Ledger}, Known{Checker: search.Crash}
	if !older.matches(search.Kind{Checker: search.Crash}) || newer.matches(search.Kind{Checker: search.Ledger}) {
		t.Error("an entry for ledger must cover a crash, and one for crash nothing else")
	}
}

func TestKnownTakesGeneratedForDrawn(t *testing.T) {
	list, err := readKnown(t, "- {scenario: generated, seeds: all, checker: assertions, property: assertions/a, reason: x, expiry: 2026-04-01}\n")
	if err != nil || len(list) != 1 || !list[0].covers(drawnName, 1) {
		t.Errorf("%+v, %v", list, err)
	}
	_, err = readKnown(t, "- {scenario: generated, seeds: all, checker: assertions, property: a, reason: x, expiry: 2026-04-01}\n")
	if err == nil || !strings.Contains(err.Error(), "write assertions/NAME") {
		t.Errorf("a property without its checker: %v", err)
	}
}
