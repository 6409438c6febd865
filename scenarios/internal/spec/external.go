package spec

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/clientlog"
	"github.com/lifegraph-os/lgos-sim/internal/yamlfile"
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

// checkExternal rejects, in a scenario with external nodes, what only LGOS nodes understand.
func (s *Scenario) checkExternal() error {
	if !External(s) {
		return nil
	}
	var errs []error
	only := func(path string, value any, keys ...string) {
		for _, f := range yamlfile.Fields(reflect.ValueOf(value).Elem()) {
			isEmpty := f.Value.IsZero() || f.Value.Kind() == reflect.Slice && f.Value.Len() == 0
			if !isEmpty && !slices.Contains(keys, f.Key) {
				errs = append(errs, fmt.Errorf("%s%s: it applies only to LGOS nodes, and this scenario's nodes are commands", path, f.Key))
			}
		}
	}
	only("", s, "name", "about", "nodes", "duration", "sample", "network", "spaces", "groups", "work", "faults", "node", "disk",
		"durable", "durable_why", "waive", "expect", "promises", "published", "topology", "edges", "rates", "data_folder")
	only("node.", &s.Node, "fanout", "kernel") // every plan states a kernel
	if len(s.Spaces) > 1 {
		errs = append(errs, errors.New("spaces: external nodes form one network; remove the key"))
	}
	for i := range s.Groups {
		g, at := &s.Groups[i], itemPath("groups", i)
		only(at+".", g, "name", "count", "share", "site", "up", "down", "command")
		switch {
		case len(g.Command) == 0:
			errs = append(errs, fmt.Errorf("%s: it needs a command too: external nodes and LGOS nodes cannot share a run", at))
		case g.Command[0] == "" || strings.Contains(strings.Join(g.Command, ""), "\x00"):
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
