package results

import (
	"strings"
	"testing"
)

func TestReportGroupsPropertiesByTopic(t *testing.T) {
	r := withProperties()
	v := &r.Verdicts[3]
	v.Properties[0].Topic = "deadlines"
	v.Properties[1] = Property{ID: "delivery/round-robin", Class: Conformance, Topic: "catch-up", Checked: 9}
	v.Properties = append(v.Properties, Property{ID: "delivery/local-reply", Class: Liveness, Topic: "deadlines"})
	v.Excused = nil
	rest := report(t, r)
	for _, want := range []string{
		`topic" open><summary><b>deadlines</b> <span>1,200 checked, 1 violated, in 1 of 2 properties</span>`,
		"delivery/in-time", "delivery/local-reply",
		`topic"><summary><b>catch-up</b> <span>9 checked, in 1 of 1 properties</span>`,
		"delivery/round-robin",
	} {
		_, after, found := strings.Cut(rest, want)
		if !found {
			t.Fatalf("the report lacks %q, or has it too early", want)
		}
		rest = after
	}
	if strings.Contains(report(t, withProperties()), "fold topic") {
		t.Error("a checker without topics has a group")
	}
}
