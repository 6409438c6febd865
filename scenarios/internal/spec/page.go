package spec

import (
	"cmp"
	"fmt"

	"github.com/lifegraph-os/lgos-sim/internal/input/quantity"
)

// Limits of Node.Page. With smaller pages, a boot would spend far longer waiting for reads than verifying, and the
// checkers' deadlines do not allow for that.
const (
	minPage = 16
	maxPage = 1 << 16
)

// Page returns the number of records in a page of the disk at boot.
func Page(n Node) int { return cmp.Or(n.Page, DeclaredLimits()["boot.page"]) }

func setPage(s *Scenario, v string) error {
	n, err := quantity.Int(v)
	if err != nil || n < minPage || n > maxPage {
		return fmt.Errorf("%q is not a count in %d..%d", v, minPage, maxPage)
	}
	s.Node.Page = n
	return nil
}
