package spec

import (
	"errors"
	"fmt"
	"slices"
	"strconv"

	"github.com/lifegraph-os/lgos-sim/internal/input/suggest"
)

// Topologies returns the values of Scenario.Topology.
func Topologies() []string { return []string{"line", "ring", "star", "grid", "full", "edges"} }

// TopologyOf returns the scenario's fixed topology, or "" if nodes find their own peers.
func TopologyOf(s *Scenario) string {
	if s.Topology == "" && len(s.Edges) > 0 {
		return "edges"
	}
	return s.Topology
}

// checkTopology checks what can be known of a topology before hosts are assigned to groups.
func (s *Scenario) checkTopology() error {
	kind := TopologyOf(s)
	switch {
	case kind == "":
		return nil
	case !slices.Contains(Topologies(), kind):
		return NotOneOf("topology", kind, Topologies())
	case kind == "edges" && len(s.Edges) == 0:
		return errors.New("topology: list the links, as in edges: [[alice, bob], [bob, carol]]")
	case kind != "edges" && len(s.Edges) > 0:
		return fmt.Errorf("edges: the topology %s has its own links; remove topology or edges", kind)
	}
	var errs []error
	for i, edge := range s.Edges {
		if len(edge) != 2 {
			errs = append(errs, fmt.Errorf("edges[%d]: an edge is a pair of groups or host numbers, as in edges: [[alice, bob], [bob, 3]]", i))
			continue
		}
		for k, end := range edge {
			if _, err := strconv.Atoi(end); err != nil && !slices.Contains(GroupNames(s), end) {
				errs = append(errs, fmt.Errorf("edges[%d][%d]: %s", i, k, suggest.Unknown("group", end, GroupNames(s))))
			}
		}
	}
	conflict := func(key string, set bool) {
		if set {
			errs = append(errs, fmt.Errorf("%s: it makes nodes dial peers outside the fixed topology; remove one of the two", key))
		}
	}
	conflict("placements", len(s.Placements) > 0)
	conflict("node.shelf", s.Node.Shelf > 0)
	conflict("node.contacts", s.Node.Contacts != "")
	conflict("node.strangers", s.Node.Strangers)
	conflict("node.unvetted", s.Node.Unvetted)
	conflict("node.gone", s.Node.Gone > 0)
	conflict("node.left", s.Node.Left > 0)
	return errors.Join(errs...)
}
