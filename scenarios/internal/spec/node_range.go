package spec

import (
	"errors"
	"fmt"
)

// KeepsSize reports whether ci and sweep must not choose another number of nodes. An external program may be meant for one
// size only, as a group of voters is, so it is resized only within a range that the scenario gives.
func KeepsSize(s *Scenario) bool { return HasFixedSize(s) || External(s) && len(s.NodeRange) == 0 }

// NodeRange returns the bounds of Scenario.NodeRange, if the scenario has one.
func NodeRange(s *Scenario) (least, most int, ok bool) {
	if len(s.NodeRange) != 2 {
		return 0, 0, false
	}
	return s.NodeRange[0], s.NodeRange[1], true
}

func (s *Scenario) checkNodeRange() error {
	least, most, ok := NodeRange(s)
	switch {
	case len(s.NodeRange) == 0:
		return nil
	case !External(s):
		return errors.New("node_range: it applies only to external nodes; remove the key")
	case !ok || least < 2 || least > most || most > MaxNodes:
		return fmt.Errorf("node_range: %v is not a range within 2..%d; give the least and the most nodes, as in [3, 7]", s.NodeRange, MaxNodes)
	case HasFixedSize(s):
		return errors.New("node_range: every group has a count; remove the count of the group whose size may vary")
	}
	return nil
}
