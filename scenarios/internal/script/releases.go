package script

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/yamlfile"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// MinSchema returns the schema from which nodes serve a request.
func MinSchema(request string) uint8 { return requestNamed(request).MinSchema }

// ExpectsCode reports whether a step names the code of a denial among its replies.
func ExpectsCode(s Step) bool {
	return slices.ContainsFunc(s.Reply, func(reply string) bool {
		return slices.Contains(denialCodes(), yamlfile.Match(reply, Replies()))
	})
}

// Witnesses returns, for each assertion about a view, one of the hosts on which it must hold. If those can be read, no
// assertion is left without a host.
func Witnesses(env *Env, assertions []Assertion) (hosts []sim.HostID) {
	r := &Run{env: env}
	for _, x := range assertions {
		a := &assertion{Assertion: x}
		r.selectHosts(a)
		if x.View != "" && len(a.hosts) > 0 && !slices.ContainsFunc(a.hosts, func(h *Host) bool { return slices.Contains(hosts, h.ID) }) {
			hosts = append(hosts, a.hosts[len(a.hosts)-1].ID)
		}
	}
	return hosts
}
