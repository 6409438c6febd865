package checkers_test

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers"
)

func TestRequestFieldTypes(t *testing.T) {
	got := map[string]checkers.FieldType{}
	for _, r := range checkers.Requests() {
		for _, f := range r.Fields {
			got[r.Name+"."+f.Name] = f.Type
			if f.Type == checkers.FieldAny && f.Name != "value" && f.Name != "args" { // these take any CBOR value
				t.Errorf("%s.%s has no type", r.Name, f.Name)
			}
		}
	}
	for field, want := range map[string]checkers.FieldType{
		"send_message.text": checkers.FieldText, "query.query": checkers.FieldText, "send_message.channel": checkers.FieldElement,
		"grant.who": checkers.FieldIDs, "grant.role": checkers.FieldInteger, "grant.policy": checkers.FieldList,
		"consent.on": checkers.FieldBoolean, "submit_task.input": checkers.FieldBytes, "sign_in.seed": checkers.FieldBytes,
		"place_space.beacons": checkers.FieldIntegers, "edit_text.patches": checkers.FieldList,
		"view_cursors.cursors": checkers.FieldList, "graph_set.value": checkers.FieldAny,
		"run_task.tolerance": checkers.FieldNumber, "set_terms.hours": checkers.FieldIntegers,
	} {
		if got[field] != want {
			t.Errorf("%s has the type %q, want %q", field, got[field], want)
		}
	}
}
