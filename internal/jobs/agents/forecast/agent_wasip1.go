package main

import (
	"errors"

	"github.com/lifegraph-os/lgos-sim/node/agent/guest"
)

//go:wasmexport lgos_agent_1
func run() { guest.Run(postForecast) }

func postForecast(args guest.Map) (any, error) {
	var views [3]guest.Map
	for i, name := range []string{"view_kanban", "view_dependencies", "view_load"} {
		var err error
		if views[i], err = guest.Query(name, guest.Map{"limit": 1000}); err != nil {
			return nil, err
		}
	}
	p := readProject(views[0], views[1], views[2], string(args.Bytes("goal")))
	if len(p.tasks) < p.count {
		return nil, errors.New("the space has more than 1,000 tasks in one column")
	}
	value := p.forecast(args.Int("today"))
	_, err := guest.Propose("post_hint", guest.Map{"about": args.Bytes("goal"), "kind": "forecast", "value": value})
	return value, err
}
