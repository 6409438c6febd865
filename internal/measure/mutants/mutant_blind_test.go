package mutants

import (
	"strings"
	"testing"
)

// TestBlindMutants checks that the bugs which measure the search still apply, and that only generated runs take them.
func TestBlindMutants(t *testing.T) {
	const dir = "../../../checkers/testdata/blind"
	list, err := Folder(dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range list {
		if _, why := m.apply("../../.."); why != "" {
			t.Errorf("%s: %s", m.Name, why)
		}
	}
	_, err = Mutants(dir, Options{})
	if err == nil || !strings.Contains(err.Error(), "give --generated") {
		t.Errorf("want advice to give --generated, got %v", err)
	}
}
