package model

import (
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

func TestOnlyARestartWithoutVotesExcusesABeacon(t *testing.T) {
	votes := []step.Record{{Key: "beacon/votes/" + strings.Repeat("00", len(decode.Key{}))}}
	for _, c := range []struct {
		life uint32
		disk []step.Record
		want bool
	}{{2, nil, true}, {1, nil, false}, {2, votes, false}} {
		if got := restartedWithoutVotes(c.life, c.disk, decode.Key{}); got != c.want {
			t.Errorf("boot %d with %d records: want %t, got %t", c.life, len(c.disk), c.want, got)
		}
	}
}
