package proptest

import (
	"testing"

	"pgregory.net/rapid"
)

func TestNumberOfCases(t *testing.T) {
	count := func(check func(*testing.T, int, func(*rapid.T)), cases int) (n int) {
		check(t, cases, func(*rapid.T) { n++ })
		return n
	}
	always, some := count(CheckAlways, 700), count(Check, 900)
	wantAlways, wantSome := 700, 900
	switch {
	case chosenByUser():
		wantAlways, wantSome = some, always
	case testing.Short():
		wantSome = 45
	}
	if always != wantAlways || some != wantSome {
		t.Errorf("want %d and %d cases, got %d and %d", wantAlways, wantSome, always, some)
	}
}
