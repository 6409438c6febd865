package search

import (
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"

	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
)

// inputs identifies what the runs of one scenario depend on, apart from this binary and the sweep's options.
type inputs struct {
	text   BaseText
	data   map[string]string // SHA-256 by name
	builds map[string]string // SHA-256 of compiled nodes, by name
}

// inputsOf returns the inputs of a recipe, or the reason why they cannot be known.
func (w *Swarm) inputsOf(r Recipe) (inputs, error) {
	s, set, _, err := w.make(r)
	switch {
	case err != nil:
		return inputs{}, err
	case scenarios.IsExternal(s): // a hash of the command's files would miss their imports
		return inputs{}, fmt.Errorf("the external nodes of %s may depend on any file", s.Name)
	case !s.Extensions().IsEmpty(): // the hash of the binary misses what their functions capture
		return inputs{}, fmt.Errorf("no hash pins the parameters of the extensions of %s", s.Name)
	case s.Embedding != nil:
		return inputs{}, fmt.Errorf("no hash pins the embedding model of %s", s.Name)
	}
	text, err := TextOf(s)
	if err != nil {
		return inputs{}, err
	}
	plan, err := scenarios.NewPlan(s, set)
	if err != nil {
		return inputs{}, err
	}
	for _, file := range script.Files(s.Steps) {
		if plan.Data[file] == "" {
			return inputs{}, fmt.Errorf("%s reads %s only while it runs", s.Name, file)
		}
	}
	return inputs{text, plan.Data, plan.Scenario.PinnedBuilds()}, nil
}

// readInputs returns the inputs of each base scenario. Generated scenarios read only the files that a setting names, so one
// of them stands for all.
func (w *Swarm) readInputs() (all []inputs, err error) {
	if BuildHash() == unknownBuild {
		return nil, errors.New("this binary cannot be read")
	}
	n := len(w.Bases)
	if n == 0 && (len(w.Set) > 0 || !w.Extensions.IsEmpty()) {
		n = 1
	}
	for i := range n {
		in, err := w.inputsOf(Recipe{i})
		if err != nil {
			return nil, err
		}
		all = append(all, in)
	}
	return all, nil
}

// pinInputs adds the hash of the inputs to the sweep's key. If they cannot be known, it makes the key unique, so that neither
// the history nor a worker pool has results for it.
func (w *sweep) pinInputs() {
	var err error
	w.inputs, err = w.readInputs()
	switch {
	case err != nil:
		w.sum.Unresumable = err.Error()
		w.sum.Key.Inputs = rand.Text()
	case len(w.inputs) > 0:
		sum := sha256.Sum256(fmt.Append(nil, w.inputs)) // maps are printed in the order of their keys
		w.sum.Key.Inputs = fmt.Sprintf("%x", sum)
	}
}

// checkInputs returns an error if a run read other data than the sweep's key stands for.
func (w *sweep) checkInputs(r *SweepRun) error {
	if len(w.inputs) == 0 {
		return nil
	}
	pinned := w.inputs[r.Recipe[0]%len(w.inputs)].data
	for _, file := range r.Data {
		if pinned[file.Name] != file.SHA256 {
			return fmt.Errorf("run %d read a %s that the sweep did not begin with: "+
				"give the sweep and all workers the same files, and repeat the command", r.Number, file.Name)
		}
	}
	return nil
}
