package spec

import "fmt"

// GroupSizes returns the number of hosts in each group.
func GroupSizes(s *Scenario, nodes int) ([]int, error) {
	sizes := make([]int, len(s.Groups))
	left, rest := nodes, -1
	for i, g := range s.Groups {
		switch {
		case g.Count > 0 || IsEmpty(g):
			sizes[i] = g.Count
		case g.Share > 0:
			sizes[i] = max(1, int(float64(g.Share*float64(nodes))+0.5))
		default:
			rest = i
			continue
		}
		left -= sizes[i]
	}
	if left < 0 || left > 0 && rest < 0 {
		return nil, fmt.Errorf("scenario %s: its groups add up to %d hosts but the run has %d nodes; change --nodes or the groups", s.Name, nodes-left, nodes)
	}
	if rest >= 0 {
		sizes[rest] = left
	}
	return sizes, nil
}
