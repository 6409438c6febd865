// Package taskapi serves the requests of private tasks: a worker's terms, and running, watching and cancelling a task.
package taskapi

import (
	"errors"

	"github.com/lifegraph-os/lgos-sim/node/internal/analysis"
	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/internal/tasks"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Host is what the module needs from the node.
type Host interface {
	module.Replier
	Tasks() *tasks.Tasks
	Effects() *step.Effects
}

// Module returns the module for the requests that name a space.
func Module() module.Module {
	m := module.Stateless("tasks", module.Handlers[Host]{
		"set_terms": setTerms, "run_task": runTask, "task_status": taskStatus, "cancel_task": cancelTask,
	})
	m.MinProtocol = wire.V3
	m.Mode = codec.AnyCase
	return m
}

// PowerModule returns the module through which the page reports the state of the battery.
func PowerModule() module.Module {
	m := module.Stateless("power", module.Handlers[Host]{"power_status": powerStatus})
	m.MinProtocol, m.Spaceless = wire.V3, true
	m.Mode = codec.AnyCase
	return m
}

func setTerms(h Host, r module.Request) error {
	var f struct {
		codec.Header
		Share     *uint32  `cbor:"share"`
		Hours     []uint32 `cbor:"hours"`
		Battery   uint32   `cbor:"battery"`
		Kinds     []string `cbor:"kinds"`
		Validator bool     `cbor:"validator"`

		OperandBytes *uint32 `cbor:"operand_bytes"`
	}
	if err := r.Decode(&f); err != nil {
		return err
	}
	terms := tasks.Terms{Hours: f.Hours, Battery: f.Battery, Kinds: f.Kinds, Validator: f.Validator, OperandBytes: f.OperandBytes}
	if f.Share != nil {
		if terms.Share = *f.Share; terms.Share == 0 {
			return r.Wrap(errors.New("share: must be 1 to 100; to allow nothing, withdraw consent"))
		}
	}
	return r.Wrap(h.Tasks().SetTerms(r.Log, terms, r.ID))
}

func powerStatus(h Host, r module.Request) error {
	var f struct {
		codec.Header
		Battery  *uint32 `cbor:"battery"`
		Charging *bool   `cbor:"charging"`
	}
	if err := r.Decode(&f); err != nil {
		return err
	}
	if f.Battery == nil || *f.Battery > 100 || f.Charging == nil {
		return r.Wrap(errors.New("needs battery, from 0 to 100, and charging, true or false"))
	}
	h.Tasks().SetPower(*f.Battery, *f.Charging)
	h.Show(r.ID, map[string]any{})
	return nil
}

func runTask(h Host, r module.Request) error {
	var f struct {
		codec.Header
		tasks.Spec
	}
	if err := r.Decode(&f); err != nil {
		return err
	}
	_, err := h.Tasks().SubmitFor(r.ID, r.Log, f.Spec, watcher(h, r.ID))
	return r.Wrap(err)
}

// watcher passes a task's updates to a client.
func watcher(h Host, request uint64) func(tasks.Update) {
	return func(u tasks.Update) {
		view := map[string]any{"task": u.Task[:], "state": u.State}
		switch u.State {
		case tasks.Failed:
			h.Deny(request, u.Err)
			return
		case tasks.Done:
			view["output"], view["workers"] = append([]byte{}, u.Output...), append([]op.Key{}, u.Workers...)
			view["checked"], view["revised"] = u.Checked, u.Revised
			if u.Legend != nil {
				delete(view, "output")
				view["result"] = analysis.Read(u.Legend, u.Output)
			}
		}
		h.Show(request, view)
	}
}

func taskID(r module.Request) (tasks.ID, error) {
	var f struct {
		codec.Header
		Task []byte `cbor:"task"`
	}
	if err := r.Decode(&f); err != nil {
		return tasks.ID{}, err
	}
	if len(f.Task) != len(tasks.ID{}) {
		return tasks.ID{}, r.Wrap(errors.New("task must be an id of 32 bytes"))
	}
	return tasks.ID(f.Task), nil
}

func taskStatus(h Host, r module.Request) error {
	id, err := taskID(r)
	if err != nil {
		return err
	}
	return r.Wrap(h.Tasks().Watch(r.Log, id, watcher(h, r.ID)))
}

func cancelTask(h Host, r module.Request) error {
	id, err := taskID(r)
	if err != nil {
		return err
	}
	return r.Wrap(h.Tasks().Cancel(r.Log, id, func(err error) {
		if err != nil {
			h.Deny(r.ID, err)
			return
		}
		h.Show(r.ID, map[string]any{"task": id[:], "state": "cancelled"})
	}))
}
