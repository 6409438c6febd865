package resources

import (
	"strings"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// pushReceipts counts the receipts that a host gave in the step in which it received a push.
type pushReceipts struct {
	step      sim.Key
	requested int // operations for which the push asks for a receipt
	count     int
}

func newPushReceipts(e *sim.Event, frame []byte) pushReceipts {
	p := pushReceipts{step: e.Key}
	if decode.RequestsReceipts(frame) {
		for range decode.OpsIn(frame) {
			p.requested++
		}
	}
	return p
}

// checkReceipts checks that one push cannot make a host send any number of receipts at once. The push may also bring an
// ancestor for which earlier requests have waited. Those, like the ones that wait for the disk, are limited by their queues.
func (b *Bounds) checkReceipts(e *sim.Event, p *pushReceipts, n *step.Note) {
	if n.Kind != step.NoteReceipt || p.step != e.Key || sim.HostOf(n.Peer) != e.Key.Src || p.count == p.requested {
		return
	}
	b.props.receiptsPerPush.Check()
	maxReceiptsPerPush := b.limit(e, truth.ReceiptsPerPush)
	p.count++
	if p.count == maxReceiptsPerPush+1 {
		b.props.receiptsPerPush.Fail(report.On(e, e.Host, e.Key.Src),
			"host %d answered one push of host %d with more than %d receipts", e.Host, e.Key.Src, maxReceiptsPerPush)
	}
}

// checkDamagedRecords counts the quarantined records that a host finds on its disk when it boots.
func (b *Bounds) checkDamagedRecords(e *sim.Event) {
	boot, ok := e.Input.(*step.Boot)
	if !ok || len(boot.Disk) == 0 {
		return
	}
	kept := 0
	for i := range boot.Disk {
		if strings.HasPrefix(boot.Disk[i].Key, "bad/") {
			kept++
		}
	}
	b.props.damagedRecords.Check()
	maxDamagedRecords := b.limit(e, truth.DamagedRecords)
	if kept > maxDamagedRecords {
		b.props.damagedRecords.Fail(report.On(e, e.Host).Want("at most %d", maxDamagedRecords).Got("%d", kept),
			"host %d kept too many damaged records on its disk", e.Host)
	}
}
