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

// Witnesses returns, for each assertion about a view, one host of each group that it names, or one of all its hosts. If
// those can be read, no assertion is left unchecked.
func Witnesses(env *Env, assertions []Assertion) (witnesses []sim.HostID) {
	r := &Run{env: env}
	need := func(hosts []*Host, n int) {
		for _, h := range hosts {
			if slices.Contains(witnesses, h.ID) {
				n--
			}
		}
		for _, h := range slices.Backward(hosts) {
			if n > 0 && !slices.Contains(witnesses, h.ID) {
				witnesses = append(witnesses, h.ID)
				n--
			}
		}
	}
	for _, x := range assertions {
		if x.View == "" {
			continue
		}
		a := &assertion{Assertion: x}
		r.selectHosts(a)
		for _, name := range x.Groups {
			hosts, _ := env.hosts(name)
			need(slices.DeleteFunc(hosts, func(h *Host) bool { return !slices.Contains(a.hosts, h) }), 1)
		}
		need(a.hosts, 1)
		if x.Agree != nil {
			need(a.hosts, 2)
		}
	}
	return witnesses
}
