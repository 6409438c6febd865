package node

import (
	"encoding/hex"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// refusalRecord, with the digits of a space, stands on the disk while this host may not compute there: the user's last word was no,
// or damaged records may have held it. The log does not tell that for sure, for what a damaged disk lost comes back from others
// and may count as later than what she said since.
const refusalRecord = "refusal/"

// refusalCommit is the number of commits about such records.
const refusalCommit = uint64('R') << 56

func refusalOf(l *journal.Log) string { return refusalRecord + hex.EncodeToString(l.ID[:]) }

// remember finds at boot, once the journal is read back, where the user's word is no.
func (n *Node) remember(disk []step.Record) {
	n.refusals, n.wordless = nil, false
	for _, l := range n.journal.Logs() {
		key := refusalOf(l)
		known := slices.ContainsFunc(disk, func(r step.Record) bool { return r.Key == key })
		if known {
			n.refusals = append(n.refusals, l)
		}
		if known || n.journal.Damaged() > 0 {
			n.compute.Refuse(l, n.out)
		}
	}
	n.keepWords()
}

// keepWords has the disk know of all spaces whether the user's last word was no.
func (n *Node) keepWords() {
	var refusals []*journal.Log
	var no []step.Record
	var yes []string
	for _, l := range n.journal.Logs() {
		refused, known := n.compute.Refused(l), slices.Contains(n.refusals, l)
		if refused {
			refusals = append(refusals, l)
		}
		switch {
		case refused == known && !n.wordless:
		case refused:
			no = append(no, step.Record{Key: refusalOf(l)})
		default:
			yes = append(yes, refusalOf(l))
		}
	}
	n.refusals, n.wordless = refusals, false
	if len(no)+len(yes) > 0 {
		n.out.Commit(refusalCommit, len(no) > 0, no, yes)
	}
}
