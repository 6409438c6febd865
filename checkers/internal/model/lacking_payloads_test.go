package model

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

func TestLacksExceedOnlyByUnerasedPayloadsOfTheSet(t *testing.T) {
	inside, outside := decode.Key{1}, decode.Key{2}
	erased := map[PayloadID]*Checkpoint{{1}: {}} // the first payload of inside
	for _, c := range []struct {
		lacks Lacks
		want  bool
	}{
		{nil, false},
		{Lacks{{inside, "\x00"}}, false},
		{Lacks{{outside, "\x01"}}, false},
		{Lacks{{inside, "\x01"}, {inside, ""}}, false},
		{Lacks{{inside, "\x00\x01"}}, true},
	} {
		if got := c.lacks.Exceed(erased, func(id decode.Key) bool { return id == inside }); got != c.want {
			t.Errorf("%v: got %v, want %v", c.lacks, got, c.want)
		}
	}
}
