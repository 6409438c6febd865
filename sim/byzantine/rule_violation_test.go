package byzantine

import (
	"strings"
	"testing"
)

func TestRuleBreakerNamesAnApplication(t *testing.T) {
	for _, app := range []string{"", "chat", "links"} {
		if err := (&RuleBreaker{App: app}).Check(); err != nil {
			t.Errorf("app %q: %v", app, err)
		}
	}
	err := (&RuleBreaker{App: "link"}).Check()
	if err == nil || !strings.HasPrefix(err.Error(), `app: there is no application "link"`) || strings.Count(err.Error(), "links") != 1 {
		t.Errorf("got %v, want an error that lists each application once", err)
	}
}
