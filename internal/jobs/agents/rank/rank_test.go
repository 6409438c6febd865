package rank

import (
	"slices"
	"testing"
)

func TestRareWordsAndShortTextsRankFirst(t *testing.T) {
	texts := []string{"the plan", "The BUDGET!", "lunch", "the budget of a long and expensive trip", "", "the end"}
	if got := Best(BM25("the budget", texts), 10); !slices.Equal(got, []int{1, 3, 5, 0}) {
		t.Errorf("order %v", got)
	}
	if got := Best(BM25("?", texts), 10); got != nil {
		t.Errorf("a phrase without words has the hits %v", got)
	}
}
