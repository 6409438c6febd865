// Package wait has the reasons for which a node holds work back, after PostgreSQL's wait events. Each layer states its own in a file
// waits.go, and `lgos-sim explain` only reads them.
//
// A layer derives its waits from its state when it is asked, so a node that nobody asks pays nothing. It must change nothing
// meanwhile: no dial, no draw of a random number, and no limits.Lowered.Allows, which counts a limit as reached. Otherwise the
// run that is explained would no longer be the one that failed.
package wait

import (
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Wait is one thing that holds back some work. The zero value stands for none.
type Wait struct {
	Reason Reason
	Peer   step.Addr      // 0 unless the reason names one
	Since  time.Duration  // 0 if the layer does not keep that time
	Detail string         // for a reason whose text has detailMark
	Next   step.WaitQuery // see step.Wait
}

// Stated returns the wait as the node states it.
func (w Wait) Stated() step.Wait {
	e := table()[w.Reason]
	return step.Wait{
		Reason: e.name, File: "node/" + e.file, Text: strings.ReplaceAll(e.text, detailMark, w.Detail),
		Awaits: e.awaits, Peer: w.Peer, Since: w.Since, Next: w.Next,
	}
}

// List returns a list of the wait, which is empty if there is none.
func (w Wait) List() []Wait {
	if w.Reason == None {
		return nil
	}
	return []Wait{w}
}
