package sim

import (
	"testing"
	"time"

	"pgregory.net/rapid"
)

// linkCounter counts what a LinkObserver is told.
type linkCounter struct {
	lost        int64
	unexplained []ConnEnd
}

func (*linkCounter) Start(*Config)            {}
func (*linkCounter) FaultActed(time.Duration) {}
func (*linkCounter) Sent(LinkMessage)         {}
func (*linkCounter) Passed(LinkPassage)       {}

func (c *linkCounter) Lost(l PacketLoss) {
	if l.Cause <= LostConnClosed || l.Cause == LostInFullDownlink { // the others never became packets
		c.lost++
	}
}

func (c *linkCounter) Ended(e ConnEnd) {
	if e.Cause == 0 || e.Origin == 0 {
		c.unexplained = append(c.unexplained, e)
	}
}

// An observer of links changes nothing. It learns of each loss in the ledger, and a cause for each connection that ends.
func TestLinkObserverOnlyObserves(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := drawShape(t)
		s.end = 4 * time.Second
		if rapid.Bool().Draw(t, "plain") { // only then does an unobserved run take the fast path
			s.net.Dup, s.net.Corrupt, s.net.Reorder = 0, 0, 0
		}
		counter := &linkCounter{}
		c := restlessConfig(t, s)
		c.Links = counter
		w, err := New(c)
		if err != nil {
			t.Fatal(err)
		}
		observed, plain := w.Run(), runRestless(t, s)
		if observed.Digest != plain.Digest || observed.Ledger.String() != plain.Ledger.String() {
			t.Fatalf("the observer changed the run:\n%s\n%s", observed.Ledger, plain.Ledger)
		}
		var lost int64
		for _, l := range plain.Ledger.Total().Lost {
			lost += l.Packets
		}
		if counter.lost != lost || len(counter.unexplained) > 0 {
			t.Fatalf("it saw %d of %d losses, and no cause for %+v", counter.lost, lost, counter.unexplained)
		}
	})
}
