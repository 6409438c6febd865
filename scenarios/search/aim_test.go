package search

import "testing"

func TestSweepAimsAtAnUnreachedGoal(t *testing.T) {
	goal := faultGoal("nat-rebinding")
	w := &sweep{SweepOptions: SweepOptions{Swarm: Swarm{Seed: 1, Generator: 3}}, corpus: newCorpus()}
	for _, m := range w.goals() {
		if m.name != goal.name {
			w.corpus.known[sign(momentPrefix+m.name)] = 1
		}
	}
	aimed := 0
	for n := range 500 {
		r := w.aim(n)
		if r[0] == n {
			continue
		}
		aimed++
		s, _, _, err := w.Make(r)
		if err != nil || !goal.possible(&s) || !r.BelongsTo(n) || r.BelongsTo(n+1) {
			t.Errorf("run %d has the recipe %v (%v), which is not its own or cannot reach the goal", n, r, err)
		}
	}
	if aimed < 3 || aimed > 5 {
		t.Errorf("%d of 500 runs were aimed, want about one in 100", aimed)
	}
	w.corpus.known[sign(momentPrefix+goal.name)] = 1
	if open := w.openGoals(1000); len(open) > 0 {
		t.Errorf("%s is still open", open[0].name)
	}
}
