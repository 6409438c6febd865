package spec

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/input/yamlfile"
	"github.com/lifegraph-os/lgos-sim/internal/run/clientlog"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
)

// External reports whether a scenario's hosts run commands instead of LGOS nodes.
func External(s *Scenario) bool {
	return slices.ContainsFunc(s.Groups, func(g Group) bool { return len(g.Command) > 0 })
}

// PromisesOf returns Scenario.Promises or its default.
func PromisesOf(s *Scenario) []string {
	if len(s.Promises) == 0 {
		return clientlog.DefaultPromises()
	}
	return s.Promises
}

func (s *Scenario) checkPromises() error {
	for i, name := range s.Promises {
		if !slices.Contains(clientlog.Promises(), name) {
			return NotOneOf(itemPath("promises", i), name, clientlog.Promises())
		}
	}
	return nil
}

// checkExternal rejects, in a scenario with external nodes, what only LGOS nodes understand, and the reverse.
func (s *Scenario) checkExternal() error {
	errs := []error{s.checkNodeRange(), s.checkLaterCommands()}
	if !External(s) {
		return errors.Join(errs...)
	}
	errs = append(errs, s.checkStepKeys())
	only := func(path string, value any, keys ...string) {
		for _, f := range yamlfile.Fields(reflect.ValueOf(value).Elem()) {
			isEmpty := f.Value.IsZero() || f.Value.Kind() == reflect.Slice && f.Value.Len() == 0
			if !isEmpty && !slices.Contains(keys, f.Key) {
				errs = append(errs, fmt.Errorf("%s%s: it applies only to LGOS nodes, and this scenario's nodes are commands", path, f.Key))
			}
		}
	}
	only("", s, "name", "about", "nodes", "duration", "sample", "network", "spaces", "groups", "work", "faults", "node", "disk",
		"durable", "durable_why", "waive", "expect", "promises", "published", "topology", "edges", "rates", "data_folder",
		"steps", "assert", "node_range", "seed")
	only("node.", &s.Node, "fanout", "kernel") // every plan states a kernel
	if len(s.Spaces) > 1 {
		errs = append(errs, errors.New("spaces: external nodes form one network; remove the key"))
	}
	for i := range s.Groups {
		g, at := &s.Groups[i], itemPath("groups", i)
		only(at+".", g, "name", "count", "share", "site", "up", "down", "command", "later_commands")
		switch {
		case len(g.Command) == 0:
			errs = append(errs, fmt.Errorf("%s: it needs a command too: external nodes and LGOS nodes cannot share a run", at))
		case !isCommand(g.Command):
			errs = append(errs, fmt.Errorf("%s.command: give a program and its arguments, as in [python3, node.py]", at))
		}
	}
	for i, w := range s.Work {
		if w.Spec != nil && w.Kind() != "history" && workload.NewSpec(w.Kind()) != nil {
			errs = append(errs, fmt.Errorf("work[%d]: %s makes LGOS's requests; external nodes take the workload history", i, w.Kind()))
		}
	}
	return errors.Join(errs...)
}

func isCommand(args []string) bool {
	return len(args) > 0 && args[0] != "" && !strings.Contains(strings.Join(args, ""), "\x00")
}

func (s *Scenario) checkLaterCommands() error {
	var errs []error
	for i, g := range s.Groups {
		at := itemPath("groups", i) + ".later_commands"
		malformed := func(args []string) bool {
			// A list of words decodes as commands of one word each, of which the first is then a bare interpreter.
			bare := len(g.Command) > 1 && len(g.LaterCommands) > 1 && slices.Equal(args, g.Command[:1])
			flat := !slices.ContainsFunc(g.LaterCommands, func(c []string) bool { return len(c) > 1 })
			return !isCommand(args) || bare && flat
		}
		switch {
		case len(g.LaterCommands) > 0 && len(g.Command) == 0:
			errs = append(errs, fmt.Errorf("%s: it needs command, for the first boot; LGOS nodes take later", at))
		case slices.ContainsFunc(g.LaterCommands, malformed):
			errs = append(errs, fmt.Errorf("%s: give a list for each command, as in [[python3, new.py]]", at))
		}
		errs = append(errs, InRange(at, len(g.LaterCommands), 0, maxLater))
	}
	return errors.Join(errs...)
}

// checkStepKeys rejects a step that writes to an object of the workload history. The checker history reads only the
// workload's requests, so it would take the value for an invented one.
func (s *Scenario) checkStepKeys() error {
	writes := []clientlog.Action{clientlog.Write, clientlog.Add, clientlog.Remove, clientlog.Increment, clientlog.Insert}
	var errs []error
	for i, step := range s.Steps {
		key, _ := step.With["key"].(string)
		usesKey := func(w Work) bool {
			h, isHistory := w.Spec.(*workload.History)
			dataType, number, _ := strings.Cut(key, "-")
			n, _ := strconv.Atoi(number)
			return isHistory && h.Type == dataType && n >= 1 && n <= max(h.Keys, 1)
		}
		if slices.Contains(writes, clientlog.Action(step.Do)) && slices.ContainsFunc(s.Work, usesKey) {
			errs = append(errs, fmt.Errorf("steps[%d].with.key: only the workload history may write to %s; choose another key", i, key))
		}
	}
	return errors.Join(errs...)
}
