package spec

import (
	"fmt"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/input/deviceprofile"
	"github.com/lifegraph-os/lgos-sim/internal/input/suggest"
	"github.com/lifegraph-os/lgos-sim/internal/input/yamlfile"
	"github.com/lifegraph-os/lgos-sim/internal/wasmnode"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
)

// This file warns of the settings that need a node release or a device which no host of the scenario has.

// releaseKey is a key of node that earlier releases ignore.
type releaseKey struct {
	path  string
	since uint8
	clear func(*Node)
}

// keysOfLaterReleases returns the keys of node that no host of a scenario knows.
func keysOfLaterReleases(s *Scenario) []releaseKey {
	var newest uint8
	for _, g := range s.Groups {
		if !Nodeless(&g) {
			newest = max(newest, latestReleaseOf(s, g))
		}
	}
	var none Node
	return slices.DeleteFunc([]releaseKey{
		{"node.strategy", wire.V3, func(n *Node) { n.Strategy = none.Strategy }},
		{"node.broadcast", wire.V3, func(n *Node) { n.Broadcast = none.Broadcast }},
		{"node.membership", wire.V3, func(n *Node) { n.Membership = none.Membership }},
		{"node.page", wire.V4, func(n *Node) { n.Page = none.Page }},
		{"node.rollback_window", wire.V4, func(n *Node) { n.RollbackWindow = none.RollbackWindow }},
	}, func(key releaseKey) bool { return key.since <= newest })
}

// warnOfOldReleases warns of keys that the hosts' node releases do not know.
func warnOfOldReleases(s *Scenario, doc *yamlfile.Document) {
	for i, g := range s.Groups {
		if why := WhyNeverLeaf(s, g); g.Leaf && why != "" {
			doc.Warn(itemPath("groups", i)+".leaf", "ignored: %s", why)
		}
	}
	for _, key := range keysOfLaterReleases(s) {
		if doc.Has(key.path) {
			doc.Warn(key.path, "ignored: it applies from node release %d on, which no host runs", key.since)
		}
	}
}

// DropKeysOfLaterReleases removes the keys of node that no host knows, for which a file would get a warning.
func DropKeysOfLaterReleases(s *Scenario) {
	for _, key := range keysOfLaterReleases(s) {
		key.clear(&s.Node)
	}
}

// latestReleaseOf returns the newest node release that a group's hosts may come to run. A rollout may bring any.
func latestReleaseOf(s *Scenario, g Group) uint8 {
	if HasLauncher(s, g) || slices.ContainsFunc(Builds(s, g), isUnreleasedRevision) {
		return wire.Newest
	}
	return slices.Max(releasesOf(s, g))
}

// isUnreleasedRevision reports whether a build is a commit, of which nothing is known until it is compiled.
func isUnreleasedRevision(build string) bool {
	_, isNumber := ReleaseNumber(build)
	return !isNumber && wasmnode.Released(build) == nil
}

// WhyNeverLeaf returns why leaf: true has no effect on a group, or "" if it may have one.
func WhyNeverLeaf(s *Scenario, g Group) string {
	knowsLeaves := func(build string) bool {
		if released := wasmnode.Released(build); released != nil {
			return released.Has("Leaf")
		}
		return leastRelease(build) >= wire.V3
	}
	switch {
	case Nodeless(&g) || len(g.Command) > 0:
		return "it applies only to LGOS nodes"
	case HasLauncher(s, g) || slices.ContainsFunc(Builds(s, g), knowsLeaves):
		return ""
	case g.Build != "":
		return "the build " + g.Build + " has no leaves"
	}
	return fmt.Sprintf("it applies from node release 3 on, and this group runs release %d", Release(s, g))
}

// warnOfUnknownDevices warns of tasks that are limited to a device profile which does not exist, or to those that no group has.
// A step may mean the latter, to see its task fail.
func warnOfUnknownDevices(s *Scenario, doc *yamlfile.Document) {
	var present []string
	for _, g := range s.Groups {
		if name := deviceprofile.Name(g.Device); g.Device != "" && !slices.Contains(present, name) {
			present = append(present, name)
		}
	}
	known := slices.Concat(present, slices.DeleteFunc(Devices(), func(name string) bool { return slices.Contains(present, name) }))
	checkNames := func(path string, names []string) (ok bool) {
		unknown := slices.DeleteFunc(slices.Clone(names), func(name string) bool { return slices.Contains(known, name) })
		for _, name := range unknown {
			doc.Warn(path, "%s", suggest.Unknown("device", name, known))
		}
		return len(unknown) == 0
	}
	for i, w := range s.Work {
		tasks, isTasks := w.Spec.(*workload.Tasks)
		if !isTasks || len(tasks.Devices) == 0 {
			continue
		}
		path := itemPath("work", i) + ".devices"
		isPresent := func(name string) bool { return slices.Contains(present, name) }
		if checkNames(path, tasks.Devices) && !slices.ContainsFunc(tasks.Devices, isPresent) {
			doc.Warn(path, "no group has the device %s, so no task can run; give the workers that device, or remove the key", strings.Join(tasks.Devices, " or "))
		}
	}
	for i, step := range s.Steps {
		checkNames(itemPath("steps", i)+".with.devices", script.DevicesOf(step))
	}
}
