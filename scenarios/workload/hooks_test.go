package workload

import (
	"reflect"
	"slices"
	"testing"
	"time"
)

func TestScale(t *testing.T) {
	for _, c := range []struct{ spec, want Spec }{
		{&Chat{Authors: 3, Operations: 5}, &Chat{Authors: 3, Operations: 10}},
		{&Graph{Operations: 5}, &Graph{Operations: 10}},
		{&Typing{Edits: 5}, &Typing{Edits: 10}},
		{&Clumsy{Operations: 5}, &Clumsy{Operations: 10}},
		{&Visits{Operations: 5}, &Visits{Operations: 10}},
		{&Compute{Tasks: 5, Size: 3}, &Compute{Tasks: 10, Size: 3}},
		{&Roles{Changes: 5}, &Roles{Changes: 10}},
		{&Broadcasts{Operations: 5}, &Broadcasts{Operations: 5}},
	} {
		Scale(c.spec, func(n int) int { return 2 * n })
		if !reflect.DeepEqual(c.spec, c.want) {
			t.Errorf("got %+v, want %+v", c.spec, c.want)
		}
	}
}

func TestNeedsPlaintext(t *testing.T) {
	for kind, want := range map[string]bool{"compute": false, "quorum": true, "across": true, "queries": false, "chat": false} {
		if got := NeedsPlaintext(NewSpec(kind)); got != want {
			t.Errorf("%s: got %t, want %t", kind, got, want)
		}
	}
}

func TestOptionsOffered(t *testing.T) {
	for _, c := range []struct {
		specs []Spec
		want  []string
	}{
		{[]Spec{&Graph{}}, nil},
		{[]Spec{&Broadcasts{}}, []string{"senders", "broadcasts", "bytes", "every"}},
		{[]Spec{&Broadcasts{}, &Chat{Operations: 1}, &Chat{Operations: 1}}, []string{"operations"}},
		{[]Spec{&Chat{Operations: 1}, &Trace{}}, []string{"trace", "limit", "near", "far", "operations"}},
	} {
		var got []string
		for _, o := range Options(c.specs) {
			got = append(got, o.Name)
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}

// TestOptionsSetCopies checks that setting an option leaves the original specs, which other runs may share, unchanged.
func TestOptionsSetCopies(t *testing.T) {
	fresh := func() []Spec { return []Spec{&Chat{Operations: 10}, &Trace{Far: time.Second}, &Chat{Operations: 30}} }
	original := fresh()
	specs := slices.Clone(original)
	values := map[string]string{"trace": "a.json", "limit": "7", "near": "5ms", "far": "0s", "operations": "80"}
	for _, o := range Options(specs) {
		if err := o.Set(specs, values[o.Name]); err != nil {
			t.Fatal(err)
		}
		if o.Name != "trace" && o.Set(specs, "-1") == nil {
			t.Errorf("%s accepts -1", o.Name)
		}
	}
	want := []Spec{&Chat{Operations: 20}, &Trace{File: "a.json", Limit: 7, Near: 5 * time.Millisecond}, &Chat{Operations: 60}}
	if !reflect.DeepEqual(specs, want) {
		t.Errorf("got %+v, %+v and %+v", specs[0], specs[1], specs[2])
	}
	if !reflect.DeepEqual(original, fresh()) {
		t.Error("the original specs were modified")
	}
}
