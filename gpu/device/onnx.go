//go:build cgo && !nogpu && (linux || darwin) && (amd64 || arm64)

package device

import (
	"fmt"
	"sync"

	ort "github.com/yalue/onnxruntime_go"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// LoadONNX loads ONNX Runtime into this process, for callers that create their own sessions.
func LoadONNX(opts Options) error {
	path, err := libraryPath(opts)
	if err != nil {
		return err
	}
	if err := loadLibrary(path); err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	return nil
}

// OpenONNX loads ONNX Runtime and the kernels' models, and runs the self-test.
func OpenONNX(opts Options) (Device, error) {
	if err := LoadONNX(opts); err != nil {
		return nil, err
	}
	o := &onnx{version: ort.GetVersion()}
	options, err := ort.NewSessionOptions()
	if err != nil {
		return nil, err
	}
	defer options.Destroy()
	if err := options.SetIntraOpNumThreads(1); err != nil { // the models are too small to benefit from threads
		return nil, err
	}
	o.session, err = ort.NewDynamicAdvancedSessionWithONNXData(gpu.ChatModel(), []string{"counts"}, []string{"scores", "label"}, options)
	if err != nil {
		return nil, fmt.Errorf("the model of %s: %w", gpu.Classify, err)
	}
	return withSelfTest(o)
}

// The library is loaded once per process. It cannot be loaded again or replaced by another.
var (
	libraryLock sync.Mutex
	loadedPath  string
)

func loadLibrary(path string) error {
	libraryLock.Lock()
	defer libraryLock.Unlock()
	if loadedPath == path {
		return nil
	}
	if loadedPath != "" {
		return fmt.Errorf("this process has already loaded %s", loadedPath)
	}
	ort.SetSharedLibraryPath(path)
	if err := ort.InitializeEnvironment(ort.WithLogLevelError()); err != nil {
		return err
	}
	loadedPath = path
	return nil
}

type onnx struct {
	version string
	lock    sync.Mutex
	session *ort.DynamicAdvancedSession
}

func (o *onnx) Info() Info {
	return Info{Kind: ONNX, Adapter: "ONNX Runtime " + o.version, Backend: "CPU"}
}

func (o *onnx) Has(kernel string) bool { return kernel == gpu.Classify }

func (o *onnx) Close() error {
	o.lock.Lock()
	defer o.lock.Unlock()
	if o.session == nil {
		return nil
	}
	s := o.session
	o.session = nil
	return s.Destroy()
}

// Do extracts the features in Go. The model computes the scores and the label.
func (o *onnx) Do(kernel string, input []byte) ([]byte, error) {
	if kernel != gpu.Classify {
		return nil, unknownKernel(kernel)
	}
	messages, err := gpu.DecodeMessages(input)
	if err != nil {
		return nil, err
	}
	n, classes := len(messages), len(gpu.Classes())
	counts := make([]byte, n*gpu.Features)
	for i, m := range messages {
		gpu.Count(counts[i*gpu.Features:][:gpu.Features], m)
	}
	in, err := ort.NewTensor(ort.NewShape(int64(n), gpu.Features), counts)
	if err != nil {
		return nil, err
	}
	defer in.Destroy()
	scores, err := ort.NewEmptyTensor[int32](ort.NewShape(int64(n), int64(classes)))
	if err != nil {
		return nil, err
	}
	defer scores.Destroy()
	labels, err := ort.NewEmptyTensor[int64](ort.NewShape(int64(n)))
	if err != nil {
		return nil, err
	}
	defer labels.Destroy()
	o.lock.Lock()
	defer o.lock.Unlock()
	if o.session == nil {
		return nil, fmt.Errorf("%s is closed", o.Info())
	}
	if err := o.session.Run([]ort.Value{in}, []ort.Value{scores, labels}); err != nil {
		return nil, err
	}
	var out []byte
	for i, label := range labels.GetData() {
		out = gpu.AppendClass(out, uint32(label), scores.GetData()[i*classes:(i+1)*classes])
	}
	return out, nil
}
