// Package submission turns the programs of compute kernels into commands for a WebGPU device. It decides which buffers,
// pipelines and bind groups the device keeps between jobs, so an Executor, native or in a browser, only does as it is told.
package submission

import (
	"errors"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// Executor is a WebGPU device. It gets one submission at a time.
type Executor interface {
	// Execute carries out the commands. It calls Fill for the data to upload, and Deliver with the data that it has read.
	// The phases may be zero unless the submission is timed. After an error, the next submission has Reset.
	Execute(*Submission) (Phases, error)
}

// ErrLost is wrapped by the error of an executor whose device has crashed. Another attempt may succeed.
var ErrLost = errors.New("the GPU worker died")

// Phases says where the time of a job goes. Each part is measured by itself. What none covers is the time in which a
// process or the device wakes up.
type Phases struct {
	Host     time.Duration `json:"host"`     // validating, lowering, copying in the host's memory, and encoding commands
	Upload   time.Duration `json:"upload"`   // copying to the device's buffers, and clearing the others
	Compute  time.Duration `json:"compute"`  // the compute pass
	Readback time.Duration `json:"readback"` // copying the result to the host

	// Timestamps is set if Compute is from the device's timestamps, as are Upload and Readback outside a browser. Other
	// phases are submitted alone and waited for, so they include the latency of a submission.
	Timestamps bool `json:"timestamps"`
}

// Commands is what an executor does, in the order of the fields. node/browser/jobs/webgpu.ts has the same types.
type Commands struct {
	Reset      bool       `json:"reset,omitempty"` // destroy all objects
	Drop       []ID       `json:"drop,omitempty"`  // destroy these buffers and bind groups
	Buffers    []Buffer   `json:"buffers,omitempty"`
	Pipelines  []Pipeline `json:"pipelines,omitempty"`
	Groups     []Group    `json:"groups,omitempty"`
	Writes     []Copy     `json:"writes,omitempty"`
	Clears     []Range    `json:"clears,omitempty"`
	Dispatches []Dispatch `json:"dispatches,omitempty"` // in one compute pass
	Reads      []Copy     `json:"reads,omitempty"`

	UploadSize int  `json:"uploadSize"` // of the data that Writes copy from
	ReadSize   int  `json:"readSize"`   // of the data that Reads copy to
	Timed      bool `json:"timed,omitempty"`
}

// ID names a buffer, a pipeline or a bind group.
type ID uint32

// Buffer creates a buffer for storage, uniforms and copies.
type Buffer struct {
	ID   ID  `json:"id"`
	Size int `json:"size"`
}

// Pipeline compiles an entry point, with an automatic layout.
type Pipeline struct {
	ID     ID     `json:"id"`
	Source string `json:"source"`
	Entry  string `json:"entry"`
}

// Group creates bind group 0 of a pipeline.
type Group struct {
	ID       ID      `json:"id"`
	Pipeline ID      `json:"pipeline"`
	Entries  []Entry `json:"entries"`
}

// Entry is one binding of a group.
type Entry struct {
	Binding int `json:"binding"`
	Range
}

// Range is a part of a buffer, in bytes.
type Range struct {
	Buffer ID  `json:"buffer"`
	Offset int `json:"offset"`
	Size   int `json:"size"`
}

// Copy moves bytes between the start of a buffer and the data that is uploaded or read.
type Copy struct {
	Buffer ID  `json:"buffer"`
	At     int `json:"at"` // in the data
	Size   int `json:"size"`
}

// Dispatch is a bind group, which implies its pipeline, and the workgroups in three dimensions. A job may have a thousand.
type Dispatch [4]uint32

// Submission is the commands for some jobs, with their data.
type Submission struct {
	Commands
	Work uint64 // of all jobs, in their units

	sources  []gpu.Buffer   // one for each of Writes
	programs []*gpu.Program // one for each of Reads
	outputs  [][]byte
	copying  time.Duration // in Fill and Deliver
}

// Fill writes the data to upload, which has UploadSize bytes. It leaves the gaps between the writes as they are.
func (s *Submission) Fill(data []byte) {
	began := time.Now()
	var moves []Move
	for i, w := range s.Writes {
		to := data[w.At:][:w.Size]
		if source := s.sources[i]; source.Pack != nil {
			source.Pack(to)
		} else {
			moves = append(moves, Move{to, source.Data})
		}
	}
	MoveAll(moves)
	s.copying += time.Since(began)
}

// Deliver takes the jobs' outputs from the data that was read, which has ReadSize bytes. It keeps none of that memory.
func (s *Submission) Deliver(data []byte) {
	began := time.Now()
	for i, r := range s.Reads {
		finish := s.programs[i].Finish
		if finish == nil {
			finish = clone
		}
		s.outputs = append(s.outputs, finish(data[r.At:][:r.Size]))
	}
	s.copying += time.Since(began)
}
