package models

import (
	"context"
	"fmt"
	"os"
	"sync"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/gpu/device"
	"github.com/lifegraph-os/lgos-sim/internal/models/modelstore"
)

// Options says where models come from. The zero value follows the environment.
type Options struct {
	Folder    string              // replaces $LGOS_MODELS and the cache folder
	Observer  modelstore.Observer // of downloads
	Embedding *Embedding          // replaces the model of text.embed
}

// Store returns the folder of models that the options name.
func (o Options) Store() (*modelstore.Store, error) {
	store, err := modelstore.FromEnvironment(o.Folder)
	if err != nil {
		return nil, err
	}
	store.Observer = o.Observer
	return store, nil
}

// LoadLibrary loads ONNX Runtime into the process, unless it has it. The error has the remedy.
func LoadLibrary() error {
	if err := device.LoadONNX(device.Options{}); err != nil {
		return fmt.Errorf("no ONNX Runtime: %w; lgos-sim devices shows how to install it", err)
	}
	return nil
}

// Do runs one of the gpu.ModelJobs as a simulation does: on one thread of the CPU. Package engine has the faster ways.
// It loads the job's model if this process has not done so. A *gpu.InputError is the same on every machine.
// Any other error means that this machine cannot run the model, and says how to change that. ctx ends a download.
func Do(ctx context.Context, opts Options, job string, input []byte) ([]byte, error) {
	if _, err := gpu.TextWork(job, input); err != nil {
		return nil, err
	}
	m, err := load(ctx, opts, job)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", job, err)
	}
	out, err := m.do(input)
	if err != nil {
		return nil, fmt.Errorf("%s: ONNX Runtime: %w", job, err)
	}
	return out, nil
}

// RuledOut returns why commands that run every scenario leave out those that need a model, or "" if they do not. A missing
// file or library is no such reason: it is an error.
func RuledOut() string {
	switch {
	case !built:
		return "this build has no ONNX Runtime"
	case os.Getenv("GPU") == "off":
		return "GPU=off is set"
	}
	return ""
}

// Missing returns why this machine cannot run a text job without a download, with the remedy, or "" if it can.
func Missing(job string) string {
	why := RuledOut()
	if why != "" {
		return why
	}
	if device.LoadONNX(device.Options{}) != nil {
		return "there is no ONNX Runtime; lgos-sim devices shows how to install it"
	}
	store, err := modelstore.FromEnvironment("")
	if err != nil {
		return err.Error()
	}
	source, _ := modelstore.ForJob(job)
	if store.Check(source) != nil {
		return fmt.Sprintf("%s is missing or damaged; lgos-sim models fetch %s downloads it", source.Name, job)
	}
	return ""
}

// model is a loaded model. It is safe for concurrent use.
type model interface {
	do(input []byte) ([]byte, error)
}

// loaded holds the models until the process ends. It remembers no failure, so a later run tries again.
var loaded struct {
	sync.Mutex
	models map[[2]string]model // by folder and job
}

func load(ctx context.Context, opts Options, job string) (model, error) {
	store, err := opts.Store()
	if err != nil {
		return nil, err
	}
	named := job == gpu.TextEmbed && opts.Embedding != nil
	key := [2]string{store.Folder, job}
	if named {
		key[1] = fmt.Sprint(*opts.Embedding)
	}
	loaded.Lock()
	defer loaded.Unlock()
	if m := loaded.models[key]; m != nil {
		return m, nil
	}
	if err := LoadLibrary(); err != nil { // before a download that would be in vain
		return nil, err
	}
	var m model
	if named {
		m, err = opts.Embedding.load(ctx, store)
	} else {
		m, err = loadPinned(ctx, store, job)
	}
	if err != nil {
		return nil, err
	}
	if loaded.models == nil {
		loaded.models = map[[2]string]model{}
	}
	loaded.models[key] = m
	return m, nil
}

func loadPinned(ctx context.Context, store *modelstore.Store, job string) (model, error) {
	source, _ := modelstore.ForJob(job)
	files, err := store.Load(ctx, source)
	if err != nil {
		return nil, err
	}
	m, err := newModel(job, files, newSession)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", source.Name, err)
	}
	return m, nil
}

func newModel(job string, files map[string][]byte, runtime Runtime) (model, error) {
	switch job {
	case gpu.TextEmbed:
		return newEmbedder(files, runtime)
	case gpu.TextEmbedMultilingual:
		return newMultilingualEmbedder(files, runtime)
	case gpu.TextGenerate:
		return newGenerator(files, runtime)
	case gpu.TextInstruct:
		return newAssistant(files, runtime)
	case modelstore.Voice().Job:
		return newVoice(files, runtime)
	}
	return newTranslator(files, runtime)
}

// Open returns the function that runs a text job on another build of ONNX Runtime. files has the verified contents of the
// job's modelstore.Model, by path.
func Open(job string, files map[string][]byte, runtime Runtime) (func(input []byte) ([]byte, error), error) {
	m, err := newModel(job, files, runtime)
	if err != nil {
		return nil, err
	}
	return m.do, nil
}

// OpenParallel is like Open, but embeds a job's texts on up to that many goroutines. The output has the same bits.
func OpenParallel(job string, files map[string][]byte, runtime Runtime, goroutines int) (func(input []byte) ([]byte, error), error) {
	m, err := newModel(job, files, runtime)
	if err != nil {
		return nil, err
	}
	if e, embeds := m.(*embedder); embeds {
		e.goroutines = goroutines
	}
	return m.do, nil
}

// Tensor is an input or output of a session. It holds Ints unless that is nil.
type Tensor struct {
	Shape  []int64
	Ints   []int64
	Floats []float32
}

// Session runs an ONNX graph whose outputs are all f32. Those of the native runtime are safe for concurrent use.
type Session func(inputs ...Tensor) ([]Tensor, error)

// Runtime loads an ONNX file.
type Runtime func(file []byte, inputNames, outputNames []string) (Session, error)
