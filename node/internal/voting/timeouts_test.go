package voting

import (
	"testing"
	"time"
)

func TestOnlyLateVotesStretchARound(t *testing.T) {
	const usual = 2 * time.Second
	var late lateRounds
	for round := range uint64(10) {
		late.note(&Votes{Round: round}, round+1)
		late.note(&Votes{Round: round, Prevote: &Prevote{}}, round)
	}
	for round := range uint64(10) { // a peer catches up after a pause
		late.note(&Votes{Round: round, Prevote: &Prevote{}}, 10)
	}
	if got := late.stretch(usual); got != usual {
		t.Errorf("a round takes %v after refusals, timely votes and one pause", got)
	}
	late.note(&Votes{Round: 10, Prevote: &Prevote{}}, 11)
	if got := late.stretch(usual); got != 2*usual {
		t.Errorf("a round takes %v after a second late vote", got)
	}
	for round := uint64(11); round < 100; round++ {
		late.note(&Votes{Round: round, Prevote: &Prevote{}}, round+1)
	}
	if got := late.stretch(usual); got > time.Minute {
		t.Errorf("a peer has stretched a round to %v", got)
	}
}
