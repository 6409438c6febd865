package sumbasic

import (
	"slices"
	"strings"
	"testing"
)

func TestSummarize(t *testing.T) {
	for _, c := range []struct {
		name   string
		texts  []string
		picked []int
		topics []string
	}{
		{
			"the second pick changes the subject",
			[]string{"the server is down", "Server down again", "server logs, please", "budget approved", "what is the budget for lunch?", "hi"},
			[]int{0, 4}, []string{"server", "budget", "down"},
		},
		{"a repetition is picked once", []string{"build broken", "Build broken!", "broken build"}, []int{2}, []string{"broken", "build"}},
		{"no word carries meaning", []string{"", "ok", "how are you?", strings.Repeat("a", maxWord)}, nil, nil},
	} {
		if picked, topics := Summarize(c.texts, 2, 3); !slices.Equal(picked, c.picked) || !slices.Equal(topics, c.topics) {
			t.Errorf("%s: got %v and %q, want %v and %q", c.name, picked, topics, c.picked, c.topics)
		}
	}
}
