package generate

import (
	"fmt"
	"reflect"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

const maxFocusedHosts = 6

// fitHosts cuts the groups of a focused run to what its kinds need at least, and reports whether that is few enough. It then adds
// further people, each in a group of its own, so that a pattern can name any of them.
func (x *focusedDraft) fitHosts(s *spec.Scenario) bool {
	groupNamed(s, needs.People).Count = 1
	x.trimHonestGroups(s)
	excess := func() int { return hostsOf(s) + x.People - 1 - maxFocusedHosts }
	if x.Attackers != nil && x.Attackers.Count > 2 { // two are enough to collude
		liars := groupNamed(s, x.Attackers.Name)
		liars.Count = max(2, liars.Count-max(0, excess()))
	}
	if excess() > 0 {
		x.recastPeople(s)
	}
	if excess() > 0 {
		return false
	}
	hosts := needs.Pick(x, "hosts", x.hostCounts...)
	if slices.ContainsFunc(s.Faults, needsBridge) {
		hosts = max(hosts, 3)
	}
	x.addPeople(s, max(x.People-1, hosts-hostsOf(s)))
	s.Nodes = hostsOf(s)
	x.sometimesLinkDevice(s)
	if x.honestReplicas(s) < 3 { // a write could never get two receipts
		s.Node.Receipts = 1
	}
	return true
}

// needsBridge reports whether a fault chooses two groups of hosts, and a third host that reaches both.
func needsBridge(f spec.Fault) bool {
	partial, ok := f.Spec.(*fault.PartialSpec)
	return ok && len(partial.To) == 0
}

func hostsOf(s *spec.Scenario) (hosts int) {
	for _, g := range s.Groups {
		hosts += g.Count
	}
	return hosts
}

func (x *focusedDraft) honestReplicas(s *spec.Scenario) (hosts int) {
	for _, g := range s.Groups {
		hasMainSpace := len(g.Spaces) == 0 || slices.Contains(g.Spaces, mainSpace)
		if g.Liar == nil && !spec.Nodeless(&g) && hasMainSpace && g.Role != "" {
			hosts += g.Count
		}
	}
	return hosts
}

// trimHonestGroups leaves one host in each group of honest peers, except where users duel or swap their devices.
func (x *focusedDraft) trimHonestGroups(s *spec.Scenario) {
	for i := range s.Groups {
		g := &s.Groups[i]
		switch {
		case g.Name == needs.BeaconGroup && slices.Contains(x.beaconGroups(), failingBeacon): // three, with the one that fails
			g.Count = 2
			s.Placements[0].Beacons = 3
		case g.Name == "admins" || g.Name == "shared":
			g.Count = 2
		case g.Liar == nil && !g.Beacon:
			g.Count = 1
		}
	}
}

// recastPeople saves a host: the people take the place of the holders of grants, if the run has those.
func (x *focusedDraft) recastPeople(s *spec.Scenario) {
	i := slices.IndexFunc(x.Groups, func(g needs.Group) bool {
		return slices.Contains(g.Parts, needs.Holders) && groupNamed(s, g.Name).Liar == nil
	})
	if i < 0 || x.People > 1 {
		return
	}
	holders := x.Groups[i]
	groupNamed(s, needs.People).Role = holders.Role
	x.Groups = slices.Delete(x.Groups, i, i+1)
	s.Groups = slices.DeleteFunc(s.Groups, func(g spec.Group) bool { return g.Name == holders.Name })
	for _, w := range s.Work {
		replaceGroup(reflect.ValueOf(w.Spec).Elem(), holders.Name, needs.People)
	}
	for _, f := range s.Faults {
		replaceGroup(reflect.ValueOf(f.Spec).Elem(), holders.Name, needs.People)
	}
}

// addPeople adds hosts that do what the people do. Some are admins, who may also change what others have created.
func (x *focusedDraft) addPeople(s *spec.Scenario, n int) {
	names := []string{needs.People}
	for i := range n {
		g := *groupNamed(s, needs.People)
		g.Name = fmt.Sprint(needs.People, "-", i+2)
		if x.OneIn("admin", x.adminOneIn) {
			g.Role = "admin"
		}
		s.Groups = append(s.Groups, g)
		x.Groups = append(x.Groups, needs.Group{Name: g.Name, Role: g.Role, Count: 1, Parts: x.Groups[1].Parts})
		names = append(names, g.Name)
	}
	for _, w := range s.Work {
		replaceGroup(reflect.ValueOf(w.Spec).Elem(), needs.People, names...)
	}
}

// sometimesLinkDevice makes one of the people a further device of another, since every application must treat the two as one user.
// The other workloads give work only to hosts with a role.
func (x *focusedDraft) sometimesLinkDevice(s *spec.Scenario) {
	const device = needs.People + "-2"
	hasDevice := slices.ContainsFunc(s.Groups, func(g spec.Group) bool { return g.Name == device })
	canLink := hasDevice && len(x.work) == 0 && !x.hasOldCharter() && groupNamed(s, needs.People).Role == "member"
	if !canLink || !x.OneIn("linked device", 4) {
		return
	}
	groupNamed(s, device).Role = ""
	anyReply := []string{"any"}
	s.Steps = append(s.Steps,
		script.Step{At: time.Second, By: needs.People, Do: "delegate", With: map[string]any{"who": device, "role": "member", "device": true}, Reply: anyReply},
		script.Step{At: 2 * time.Second, By: device, Do: "accept_link", With: map[string]any{"user": needs.People}, Reply: anyReply})
}

// replaceGroup replaces a group by others in each list of a spec that has it.
func replaceGroup(spec reflect.Value, group string, others ...string) {
	for i := range spec.NumField() {
		field := spec.Field(i)
		if !field.CanSet() {
			continue
		}
		if field.Kind() == reflect.Struct {
			replaceGroup(field, group, others...)
		}
		names, _ := field.Interface().([]string)
		if slices.Contains(names, group) {
			rest := without(names, append([]string{group}, others...)...)
			field.Set(reflect.ValueOf(append(rest, others...)))
		}
	}
}

func without(names []string, omitted ...string) []string {
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool { return slices.Contains(omitted, name) })
}
