package spec

import (
	"reflect"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/input/yamlfile"
)

func TestEveryLimitKeyCanBeSet(t *testing.T) {
	var s Scenario
	for _, f := range yamlfile.Fields(reflect.ValueOf(&s.Node.Limits).Elem()) {
		err := setLimits(&s, f.Key+":1")
		if err != nil || f.Value.Int() != 1 {
			t.Errorf("%s is %v (%v), want 1", f.Key, f.Value, err)
		}
	}
}

func TestSetLimits(t *testing.T) {
	for _, c := range []struct{ value, want, wantErr string }{
		{value: "replica_debts:2,quorum_writes:1", want: "replica_debts:2,quorum_writes:1,tasks_kept:3"},
		{value: "tasks_kept:0", want: "usual"},
		{value: "usual", want: "usual"},
		{value: "quorum_writes", wantErr: "as in quorum_writes:1"},
		{value: "quorum_write:1", wantErr: "is not one of"},
		{value: "quorum_writes:-1", wantErr: "quorum_writes: -1 is not in 1.."},
		{value: "quorum_writes:9999", wantErr: "quorum_writes: 9999 is not in 1.."},
	} {
		s, err := Apply(Scenario{Node: Node{Limits: NodeLimits{TasksKept: 3}}}, map[string]string{"limits": c.value})
		got := limitsSetting(s.Node.Limits)
		switch {
		case c.wantErr == "" && (err != nil || got != c.want):
			t.Errorf("%s: got %s (%v), want %s", c.value, got, err, c.want)
		case c.wantErr != "" && (err == nil || !strings.Contains(err.Error(), c.wantErr)):
			t.Errorf("%s: the error is %v, want %q", c.value, err, c.wantErr)
		}
	}
}
