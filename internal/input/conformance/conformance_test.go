package conformance

import (
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/results"
)

func TestWaiversFileIsValid(t *testing.T) {
	if _, err := Waivers(); err != nil {
		t.Error(err)
	}
}

func TestRulesThatProtectUsersAreAlwaysEnforced(t *testing.T) {
	for _, rule := range protective {
		if err := checkRule(rule); err != nil {
			t.Error(err)
		}
		if !IsEnforced([]string{None}, rule) || !IsEnforced([]string{"delivery/redial"}, rule) {
			t.Errorf("%s only warns", rule)
		}
	}
}

func TestParseWaivers(t *testing.T) {
	got, err := ParseWaivers("# why\r\n\r\n delivery/redial : see: #12\r\nsignaling/client-lease: leases are gone")
	want := []results.WaivedRule{{Rule: "delivery/redial", Why: "see: #12"}, {Rule: "signaling/client-lease", Why: "leases are gone"}}
	if err != nil || !slices.Equal(got, want) {
		t.Errorf("want %v, got %v (%v)", want, got, err)
	}
	for line, want := range map[string]string{
		"delivery/no-echo":              "gives no reason; write delivery/no-echo: REASON",
		"delivery/no-echo:  ":           "gives no reason",
		"delivery/no-echo it is slow":   "is not a waiver; write CHECKER/RULE: REASON",
		"delivery/redial: again":        "waived twice",
		"delivery/eventual-delivery: x": "is a liveness property, a promise to users",
		"durability/no-loss: x":         "is a safety property",
		"delivery/no-ecko: x":           "did you mean delivery/no-echo?",
		"heads-round-robin: x":          "delivery/heads-round-robin or reconciliation/heads-round-robin",
		": x":                           `unknown conformance rule ""`,
	} {
		list, err := ParseWaivers("delivery/redial: x\n\n" + line + "\n")
		if err == nil || list != nil || !strings.HasPrefix(err.Error(), WaiversFile+":3: ") || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: want an error in line 3 with %q, got %v", line, want, err)
		}
	}
}

func TestParseList(t *testing.T) {
	for value, valid := range map[string]bool{
		"all": true, "none": true, "delivery/redial, delivery/no-echo": true,
		"": false, "delivery/redial,none": false, "all,delivery/redial": false, "delivery": false, "durability/no-loss": false,
	} {
		if _, err := ParseList(value); valid != (err == nil) {
			t.Errorf("%q: got the error %v", value, err)
		}
	}
}

func TestEnforcingReplacesOnlyTheFlag(t *testing.T) {
	for command, want := range map[string]string{
		"":                               "",
		"replay a.yaml --enforce none":   "replay a.yaml --enforce x/y",
		"replay 'a.yaml --enforce none'": "replay 'a.yaml --enforce none' --enforce x/y",
	} {
		if got := Enforcing(command, "x/y"); got != want {
			t.Errorf("want %q, got %q", want, got)
		}
	}
}
