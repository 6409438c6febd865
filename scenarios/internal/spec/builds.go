package spec

import "strconv"

// Builds returns the names of the node builds that a group's hosts run, by boot. The last one stays.
func Builds(s *Scenario, g Group) []string {
	first := g.Build
	if first == "" {
		first = strconv.Itoa(int(Release(s, g)))
	}
	if g.Then != 0 {
		return []string{first, strconv.Itoa(int(g.Then))}
	}
	return append([]string{first}, g.Later...)
}
