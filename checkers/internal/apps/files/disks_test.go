package files

import "testing"

func TestNeighboursSuffice(t *testing.T) {
	const slots, receipts = 4, 2
	for _, c := range []struct {
		able, others int
		want         bool
	}{{5, 1, true}, {4, 2, false}, {2, 2, true}, {1, 0, false}} {
		if got := neighboursSuffice(c.able, c.others, slots, receipts); got != c.want {
			t.Errorf("%d able hosts and %d others: want %t, got %t", c.able, c.others, c.want, got)
		}
	}
}
