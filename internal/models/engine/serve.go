package engine

import (
	"context"
	"encoding/binary"
	"encoding/gob"
	"errors"
	"fmt"
	"io"
	"os"
	"runtime"
	"runtime/debug"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/models"
)

// action is what a request asks for. A worker opens one model or one product, in its first request.
type action int

const (
	openModel action = iota
	runModel
	openProduct
	runProduct
	readProduct
)

type request struct {
	Action      action
	Folder, Job string // of openModel
	Input       []byte // of runModel and openProduct
}

type reply struct {
	Output []byte
	Took   time.Duration
	Error  string
}

// Serve is the main function of a worker process. It returns when its parent closes stdin.
func Serve() error { return serve(&models.Provider{WebGPU: true}, nil) }

// serve runs on a provider. Tests may change its sessions with wrap.
func serve(provider *models.Provider, wrap func(models.Runtime) models.Runtime) error {
	if os.Getenv(workerVariable) == "" {
		return errors.New("only lgos-sim itself starts this command")
	}
	runtime.LockOSThread() // one thread owns the GPU's device
	s := server{provider: provider, runtime: provider.Open}
	if wrap != nil {
		s.runtime = wrap(s.runtime)
	}
	requests, replies := gob.NewDecoder(os.Stdin), gob.NewEncoder(os.NewFile(replyFile, "replies"))
	for {
		var q request
		err := requests.Decode(&q)
		if err == io.EOF {
			return nil
		}
		if err != nil {
			return err
		}
		began := time.Now()
		output, err := s.answer(q)
		r := reply{Output: output, Took: time.Since(began)}
		if err != nil {
			r.Error = oneLine(err)
		}
		if err := replies.Encode(r); err != nil {
			return err
		}
	}
}

// oneLine returns an error's text without the place in ONNX Runtime's source that precedes a failed condition.
func oneLine(err error) string {
	text := err.Error()
	if _, reason, found := strings.Cut(text, " was false. "); found && strings.TrimSpace(reason) != "" {
		text = "ONNX Runtime: " + reason
	}
	return strings.Join(strings.Fields(text), " ")
}

type server struct {
	provider *models.Provider
	runtime  models.Runtime

	run      func(input []byte) ([]byte, error) // the model
	multiply func() error
	product  []float32
}

func (s *server) answer(q request) ([]byte, error) {
	switch q.Action {
	case openModel:
		return nil, s.openModel(q.Folder, q.Job)
	case runModel:
		return s.run(q.Input)
	case openProduct:
		return nil, s.openProduct(q.Input)
	case runProduct:
		return nil, s.multiply()
	case readProduct:
		return binary.Append(nil, binary.LittleEndian, s.product)
	}
	return nil, fmt.Errorf("unknown action %d", q.Action)
}

func (s *server) openModel(folder, job string) error {
	files, err := Options{Folder: folder}.files(context.Background(), job)
	if err != nil {
		return err
	}
	s.run, err = openChecked(job, files, s.runtime)
	debug.FreeOSMemory() // the copies of the weights
	return err
}

func (s *server) openProduct(input []byte) error {
	in, err := gpu.DeviceLimits.DecodeMatMul(input)
	if err != nil {
		return err
	}
	if err := models.LoadLibrary(); err != nil {
		return err
	}
	matrix := func(rows, columns int, values []float32) models.Tensor {
		return models.Tensor{Shape: []int64{int64(rows), int64(columns)}, Floats: values}
	}
	s.product = make([]float32, in.M*in.N)
	s.multiply, err = s.provider.Product(matrix(in.M, in.K, in.A), matrix(in.K, in.N, in.B), matrix(in.M, in.N, s.product))
	if err != nil {
		return err
	}
	return s.multiply()
}
