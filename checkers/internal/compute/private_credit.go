package compute

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// sendCredit is the flow control of one end of a connection. Chunks and large results wait while it has no credit.
type sendCredit struct {
	model.ConnState
	spent      int           // bytes sent, less the credit that Drained returned
	regainedAt time.Duration // the last event before which it had no credit
}

// spendCredit uses up send credit, or returns it if bytes is negative.
func (v *privateTasks) spendCredit(e *sim.Event, conn step.Conn, bytes int) {
	c := model.StateOf[sendCredit](v.History.Conns.Open(e.Host, conn))
	if c == nil {
		return
	}
	if c.spent >= step.SendCredit {
		c.regainedAt = e.Key.At
	}
	c.spent += bytes
}

// hasCreditSince returns since when a host could send on a connection, or truth.Forever if it cannot now.
func (v *privateTasks) hasCreditSince(host sim.HostID, conn step.Conn) time.Duration {
	c := model.StateOf[sendCredit](v.History.Conns.Open(host, conn))
	if c == nil || c.spent >= step.SendCredit {
		return truth.Forever
	}
	return c.regainedAt
}
