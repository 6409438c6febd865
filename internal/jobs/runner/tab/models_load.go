//go:build tab

package main

import (
	"fmt"

	"github.com/lifegraph-os/lgos-sim/gpu/device"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/worker"
	"github.com/lifegraph-os/lgos-sim/internal/models"
	"github.com/lifegraph-os/lgos-sim/internal/models/modelstore"
)

// loadedModel is a model on one of the execution providers of ONNX Runtime Web.
type loadedModel struct {
	run    func(input []byte) ([]byte, error)
	device string // device.WebGPU or device.CPU
}

// loaded has the models of this worker, by job.
var loaded = map[string]*loadedModel{}

// infer runs a model's job whose input is valid. If WebGPU fails, the CPU computes this job and the model's later ones.
func infer(job string, input []byte) ([]byte, error) {
	source, _ := modelstore.ForJob(job)
	m := loadModel(source)
	out, err := m.run(input)
	if err != nil && m.device == device.WebGPU {
		out, err = loadOnCPU(source, downloadFiles(source), err).run(input)
	}
	if err != nil {
		worker.Abandon(fmt.Errorf("ONNX Runtime: %w", err))
	}
	return out, nil
}

// loadModel prefers WebGPU, if the model passes its self-test there.
func loadModel(source modelstore.Model) *loadedModel {
	if loaded[source.Job] != nil {
		return loaded[source.Job]
	}
	files := downloadFiles(source)
	_, err := worker.Await("checkModelGPU")
	if err != nil {
		return loadOnCPU(source, files, err)
	}
	run, err := models.Open(source.Job, files, runtimeOn(device.WebGPU))
	if err == nil {
		err = models.SelfTest(source.Job, run)
	}
	if err != nil {
		return loadOnCPU(source, files, err)
	}
	loaded[source.Job] = &loadedModel{run, device.WebGPU}
	return loaded[source.Job]
}

func loadOnCPU(source modelstore.Model, files map[string][]byte, why error) *loadedModel {
	worker.Call("inform", fmt.Sprintf("%s does not run on WebGPU: %v; the CPU computes instead", source.Name, why))
	run, err := models.Open(source.Job, files, runtimeOn(device.CPU))
	if err != nil {
		worker.Abandon(fmt.Errorf("%s: %w", source.Name, err))
	}
	loaded[source.Job] = &loadedModel{run, device.CPU}
	return loaded[source.Job]
}

func downloadFiles(m modelstore.Model) map[string][]byte {
	files := map[string][]byte{}
	for _, f := range m.Files {
		files[f.Path] = worker.Bytes(worker.MustAwait("modelFile", map[string]any{
			"name": m.Name + "/" + f.Path, "size": f.Size, "sha256": f.SHA256,
		}))
	}
	return files
}
