package spec

import (
	"errors"
	"fmt"
	"iter"
	"reflect"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/input/suggest"
	"github.com/lifegraph-os/lgos-sim/internal/input/yamlfile"
	"github.com/lifegraph-os/lgos-sim/internal/text/logtext"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// builtinSpecs yields the specs of the list "work" or "faults" with their paths. It leaves out kinds that users added,
// whose keys need not mean what ours do.
func (s *Scenario) builtinSpecs(list string) iter.Seq2[string, any] {
	return func(yield func(string, any) bool) {
		for i, w := range s.Work {
			if list == "work" && w.Spec != nil && workload.NewSpec(w.Kind()) != nil && !yield(itemPath(list, i), w.Spec) {
				return
			}
		}
		for i, f := range s.Faults {
			if list == "faults" && f.Spec != nil && fault.NewSpec(f.Kind()) != nil && !yield(itemPath(list, i), f.Spec) {
				return
			}
		}
	}
}

// GroupNames returns the names of a scenario's groups.
func GroupNames(s *Scenario) (names []string) {
	for _, g := range s.Groups {
		names = append(names, g.Name)
	}
	return names
}

// checkNamesAreOneLine refuses names that would break the lines of an output. Validate does not, since stored plans may have them.
func checkNamesAreOneLine(s *Scenario) error {
	var errs []error
	check := func(key, name string) {
		if strings.ContainsFunc(name, logtext.IsControl) {
			errs = append(errs, fmt.Errorf("%s: %q has a line break or another control character; remove it", key, name))
		}
	}
	check("name", s.Name)
	for i, name := range s.Spaces {
		check(itemPath("spaces", i), name)
	}
	for i, g := range s.Groups {
		check(itemPath("groups", i)+".name", g.Name)
	}
	return errors.Join(errs...)
}

// checkGroupNames finds all unknown groups that workloads and faults name. Generating the plan would stop at the first
// of each.
func checkGroupNames(s *Scenario) error {
	keys := []string{"groups", "by", "of", "to", "among", "deputies", "heirs", "lenders", "givers", "writers"}
	known := GroupNames(s)
	var errs []error
	for _, list := range []string{"work", "faults"} {
		for path, item := range s.builtinSpecs(list) {
			for _, f := range yamlfile.Fields(reflect.ValueOf(item).Elem()) {
				names, _ := f.Value.Interface().([]string)
				for i, name := range names {
					if slices.Contains(keys, f.Key) && !slices.Contains(known, name) {
						errs = append(errs, fmt.Errorf("%s.%s[%d]: %s", path, f.Key, i, suggest.Unknown("group", name, known)))
					}
				}
			}
		}
	}
	return errors.Join(errs...)
}

// warnOfIgnored warns of fields that have no effect. They are no errors, because files that have them have always run.
func warnOfIgnored(s *Scenario, doc *yamlfile.Document) {
	ignored := func(path string, used bool, why string) {
		if doc.Has(path) && !used {
			doc.Warn(path, "ignored: %s", why)
		}
	}
	keepsHistory := slices.ContainsFunc(s.Work, func(w Work) bool { return w.Spec != nil && w.Kind() == "history" })
	ignored("promises", keepsHistory, "it applies only to the workload history")
	ignored("node.kernel", !External(s), "it applies only to LGOS nodes")
	kind := s.Network.Kind
	ignored("network.latency", kind == "fixed", "it applies only to kind: fixed, and this network is "+kind)
	for _, key := range []string{"file", "unit", "times", "file_rates"} {
		ignored("network."+key, kind == "matrix", "it applies only to kind: matrix, and this network is "+kind)
	}
	ignored("network.keep_window", s.Network.Congestion, "it applies only with congestion: true")
	ignored("network.keep_window", s.Network.Transport != WebRTC, "with transport: webrtc, every idle connection keeps its window")
	ignored("network.file_rates", s.Network.FileRates || !s.Network.Bandwidth, "bandwidth: true implies it")
	ignored("network.tab_timeout", followsBrowsers(&s.Network), "it applies only with congestion: true and transport: webrtc")
	ignored("network.downlinks", s.Network.Congestion, "it applies only with congestion: true")
	ignored("network.downlinks", !CarriesPackets(&s.Network) || s.Network.Downlinks != BurstyDownlinks, "with granularity: packets, downlinks are strict")
	ignored("network.granularity", followsBrowsers(&s.Network), "it applies only with congestion: true and transport: webrtc")
	ignored("network.unreliable", s.Network.Congestion, "it applies only with congestion: true")
	ignored("network.transport", s.Network.Congestion, "it applies only with congestion: true")
	for i, g := range s.Groups {
		at := itemPath("groups", i)
		ignored(at+".later", len(g.Later) == 0 || HasFaults(s), "it applies after a restart, and the scenario has no fault that causes one")
		ignored(at+".later_commands", len(g.LaterCommands) == 0 || HasFaults(s), "it applies after a restart, and the scenario has no fault that causes one")
		ignored(at+".then", g.Then == 0 || HasFaults(s), "it applies after a restart, and the scenario has no fault that causes one")
		if slices.ContainsFunc(s.Groups[:i], func(o Group) bool { return o.Name == g.Name }) {
			doc.Warn(at+".name", "an earlier group is also named %q, so that name stands for the hosts of both", g.Name)
		}
	}
	names := CheckerNames(s)
	for i, w := range s.Waive {
		ignored(itemPath("waive", i)+".checker", slices.Contains(names, w.Checker), suggest.Unknown("checker", w.Checker, names))
	}
	for i, e := range s.Expect {
		if name, ok := strings.CutPrefix(e, "fail "); ok && !slices.Contains(names, name) {
			doc.Warn(itemPath("expect", i), "it can never be met: %s", suggest.Unknown("checker", name, names))
		}
	}
}

// warnOfDeadNetwork warns of a network that can deliver nothing, for which the checkers would blame the nodes.
func warnOfDeadNetwork(s *Scenario, doc *yamlfile.Document) {
	const dead = "the network can deliver nothing: "
	n := &s.Network
	if n.Loss == 1 {
		doc.Warn("network.loss", dead+"every packet is lost; for one in a hundred, write 1%%")
	}
	if n.Kind == "fixed" && 2*n.Latency >= DialTimeout {
		doc.Warn("network.latency", dead+"a round trip takes %v, and a dial fails after %v", 2*n.Latency, DialTimeout)
	}
	forwards := func(g Group) bool { return (g.Relay != nil || g.Beacon) && !IsEmpty(g) }
	if n.NAT.Symmetric+n.NAT.UDPBlocked >= 1 && !slices.ContainsFunc(s.Groups, forwards) {
		doc.Warn("network.nat", dead+"no two hosts have a direct path; add a group with relay")
	}
}
