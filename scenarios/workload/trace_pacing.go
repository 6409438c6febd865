package workload

import "time"

// The timing that pace assumes. Only the order of events within a round trip depends on it: a writer counts time from what
// it has seen, so a faster or slower network just scales the whole replay.
const (
	paceLatency = 180 * time.Millisecond // one way, until the other writer sees the edit
	paceEdit    = 3 * time.Millisecond   // from a transaction to the author's next
	paceSlack   = 25 * time.Millisecond  // margin by which each side of a merge must arrive too late for the other's author: a screen frame, plus jitter
	paceRounds  = 15
	pacePause   = 250 * time.Millisecond // the longest pause
)

// pace returns for each transaction how long its author pauses once it could make it. The recording says what was
// concurrent, but not when. Without pauses, the writer with fewer transactions finishes first, and the other sees them too
// early.
//
// The pauses are found by relaxation, as for difference constraints (Cormen et al. §22.4). At first everything happens as
// early as possible. Then, round by round, a transaction that would be too early for a merge to be truly concurrent is
// delayed. Where two merges conflict, the limit on pauses ends the contest.
func (rec *Recording) pace() []time.Duration {
	pause := make([]time.Duration, len(rec.Txns))
	made := make([]time.Duration, len(rec.Txns))
	for range paceRounds {
		rec.schedule(pause, made)
		need := map[int]time.Duration{}
		for i := range rec.Txns {
			for _, p := range rec.pairs(i) {
				for _, x := range [][2]int{p, {p[1], p[0]}} {
					if late := made[x[0]] + paceSlack - made[x[1]] - paceEdit - paceLatency; late > need[x[1]] {
						need[x[1]] = late
					}
				}
			}
		}
		moved := false
		for i, d := range need { // the entries are independent, so map order does not matter
			if pause[i]+d <= pacePause {
				pause[i] += d
				moved = true
			}
		}
		if !moved {
			break
		}
	}
	return pause
}

// schedule computes when each transaction is made: after its author's previous one, its parents, and its pause.
func (rec *Recording) schedule(pause, made []time.Duration) {
	last := make([]time.Duration, rec.Agents)
	for i, t := range rec.Txns {
		at := last[t.Agent]
		for _, p := range t.Parents {
			if rec.Txns[p].Agent != t.Agent {
				at = max(at, made[p]+paceEdit+paceLatency)
			}
		}
		made[i] = at + pause[i]
		last[t.Agent] = made[i] + paceEdit
	}
}
