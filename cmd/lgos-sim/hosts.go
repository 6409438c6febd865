package main

import (
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/lifegraph-os/lgos-sim/internal/input/suggest"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// hostFlag is the value of a flag that takes one host, as a number or as the name of a group.
type hostFlag struct {
	number uint
	group  string // if set, number is 0 until resolve is called
}

func (h *hostFlag) Type() string { return "uint|group" }

func (h *hostFlag) String() string {
	if h.group != "" {
		return h.group
	}
	return strconv.FormatUint(uint64(h.number), 10)
}

func (h *hostFlag) Set(text string) error {
	if isGroupName(text) {
		*h = hostFlag{group: text}
		return nil
	}
	digits, err := canonicalInteger(text)
	if err != nil {
		return err
	}
	n, err := strconv.ParseUint(digits, 10, strconv.IntSize)
	if err != nil {
		return fmt.Errorf("%q is neither a host's number nor a group's name", text)
	}
	*h = hostFlag{number: uint(n)}
	return nil
}

// resolve sets the number to that of the group's first host. It says so if the group has others.
func (h *hostFlag) resolve(notes io.Writer, t *target, set scenarios.Settings) error {
	if h.group == "" {
		return nil
	}
	stage, err := t.stage(set)
	if err != nil {
		return err
	}
	hosts, err := hostsOfGroup(stage, h.group)
	if err != nil {
		return fmt.Errorf("--host %s: %w", h.group, err)
	}
	h.number = uint(hosts[0])
	if len(hosts) > 1 {
		printError(notes, fmt.Sprintf("note: %s has %d hosts; this is its first, host %d", h.group, len(hosts), h.number))
	}
	return nil
}

// isGroupName tells a name from a number or a range of numbers.
func isGroupName(text string) bool {
	return strings.ContainsFunc(text, unicode.IsLetter) && !isNumber(text)
}

func isNumber(text string) bool {
	_, err := canonicalInteger(text)
	return err == nil
}

// hostsOfGroup returns the hosts of a group that take part in the run: at least one, in ascending order.
func hostsOfGroup(stage *scenarios.Stage, group string) (hosts []sim.HostID, _ error) {
	var groups []string
	for i, h := range stage.Hosts {
		if !slices.Contains(groups, h.Group) {
			groups = append(groups, h.Group)
		}
		if h.Group == group && !h.Absent {
			hosts = append(hosts, sim.HostID(i+1))
		}
	}
	switch {
	case len(hosts) > 0:
		return hosts, nil
	case slices.Contains(groups, group):
		return nil, fmt.Errorf("no host of the group %s takes part in this run", group)
	}
	slices.Sort(groups)
	return nil, fmt.Errorf("%s", suggest.Unknown("group", group, groups))
}

// parseHosts is scenarios.ParseHosts for a list that may also name groups, each of which stands for all its hosts.
func (t *target) parseHosts(flag string, items []string, set scenarios.Settings) ([]sim.HostID, error) {
	if !slices.ContainsFunc(items, isGroupName) {
		return scenarios.ParseHosts(flag, items, t.nodes(set))
	}
	stage, err := t.stage(set)
	if err != nil {
		return nil, err
	}
	numbers := slices.DeleteFunc(slices.Clone(items), isGroupName)
	for _, item := range items {
		if !isGroupName(item) {
			continue
		}
		hosts, err := hostsOfGroup(stage, item)
		if err != nil {
			return nil, fmt.Errorf("%s %s: %w", flag, item, err)
		}
		for _, h := range hosts {
			numbers = append(numbers, strconv.Itoa(int(h)))
		}
	}
	return scenarios.ParseHosts(flag, numbers, t.nodes(set))
}

// stage returns the target's hosts and spaces without running it.
func (t *target) stage(set scenarios.Settings) (*scenarios.Stage, error) {
	if t.plan != nil {
		return t.plan.Stage()
	}
	set.Seed = t.seed
	plan, err := scenarios.NewPlan(t.scenario, set)
	if err != nil {
		return nil, err
	}
	return plan.Stage()
}
