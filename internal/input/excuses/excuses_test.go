package excuses

import (
	"slices"
	"strings"
	"testing"
)

func TestAMisspeltExcuseListsTheNearOnes(t *testing.T) {
	for value, want := range map[string]string{
		"gone/no-qorum":   "(did you mean gone/no-quorum?)",
		"gone/not-stored": "gone/saved-version, ",
		"no-quorum":       "availability/no-quorum or finality/no-quorum or gone/no-quorum",
		"gome/swept":      "(did you mean gone/swept?)",
		"gone/swept,":     "describe checker NAME lists those of convergence, ",
	} {
		_, err := Add(nil, value)
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", value, err, want)
		}
	}
}

func TestAddKeepsEachOnce(t *testing.T) {
	got, err := Add([]string{"kept/disks-lost"}, "kept/disks-lost, gone/swept")
	if want := []string{"gone/swept", "kept/disks-lost"}; err != nil || !slices.Equal(got, want) {
		t.Errorf("got %v (%v), want %v", got, err, want)
	}
}
