package meter

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

// TestLinesBackOff checks that progress lines leave room for the summary, and never pause long enough for CI to time out.
func TestLinesBackOff(t *testing.T) {
	lines, gap := 0, FirstLine
	for at := gap; at < 10*time.Minute; at += gap {
		lines, gap = lines+1, nextGap(gap)
	}
	if lines > 3 || nextGap(gap) > 5*time.Minute {
		t.Errorf("%d progress lines in ten minutes, then one every %v", lines, nextGap(gap))
	}
}

func TestTransferInALog(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var log strings.Builder
		update, done := Transfers(New(&log, FirstLine))("weights", 90e6)
		for second := range int64(30) {
			update(second * 1e6)
			time.Sleep(time.Second)
		}
		done()
		if log.String() != "  weights: 21.0 of 90.0 MB\n" {
			t.Errorf("the log has %q", &log)
		}
	})
}
