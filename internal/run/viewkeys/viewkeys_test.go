package viewkeys

import (
	"strings"
	"testing"
)

func TestProblems(t *testing.T) {
	var l Log
	if got := l.Problems(); len(got) != 1 {
		t.Errorf("an empty log has the problems %q, want one", got)
	}
	for _, found := range []bool{false, true, false} {
		l.Read("optional", found)
		l.Read("titel", false)
	}
	if got := l.Problems(); len(got) != 1 || !strings.Contains(got[0], `"titel"`) {
		t.Errorf("want one problem that names titel, got %q", got)
	}
}
