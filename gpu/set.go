package gpu

import (
	"fmt"
	"path"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
)

// Set is the kernels of one run or benchmark: the built-in ones, and a program's Custom ones. A nil Set has only the former.
// It is safe for concurrent use.
//
// A fault in a Custom kernel can show anywhere: in a client that generates an input, a host's job, a checker or a self-test.
// Most of those cannot return an error, or would mistake it for an invalid input. So the Set keeps the first fault, and its owner
// must discard the results if Err returns one.
type Set struct {
	custom []Kernel
	fault  atomic.Pointer[error]
}

// NewSet checks the fields of some Custom kernels, and calls none of their functions. An error starts with the index in brackets.
func NewSet(custom ...Custom) (*Set, error) {
	s := &Set{}
	for i, c := range custom {
		if err := c.validate(); err != nil {
			return nil, fmt.Errorf("[%d]: %w", i, err)
		}
		if _, isTaken := s.Find(c.Name); isTaken || slices.Contains(ModelJobs(), c.Name) {
			return nil, fmt.Errorf("[%d]: the name %q is taken; choose another", i, c.Name)
		}
		s.custom = append(s.custom, customKernel{c, s}.kernel())
	}
	return s, nil
}

// Custom returns the Custom kernels.
func (s *Set) Custom() []Kernel {
	if s == nil {
		return nil
	}
	return s.custom
}

// All returns the built-in kernels with the limits of a task, and then the Custom ones.
func (s *Set) All() []Kernel { return slices.Concat(taskKernels(), s.Custom()) }

// Names returns the names of All.
func (s *Set) Names() (names []string) {
	for _, k := range s.All() {
		names = append(names, k.Name)
	}
	return names
}

// FindCustom returns the Custom kernel with the given name.
func (s *Set) FindCustom(name string) (Kernel, bool) { return find(s.Custom(), name) }

// Find is like the function of that name, but also finds Custom kernels.
func (s *Set) Find(name string) (Kernel, bool) {
	if k, ok := s.FindCustom(name); ok {
		return k, true
	}
	return Find(name)
}

// FindLarge is like the function of that name, but also finds Custom kernels.
func (s *Set) FindLarge(name string) (Kernel, bool) {
	if k, ok := s.FindCustom(name); ok {
		return k, true
	}
	return FindLarge(name)
}

// Fail records a fault in a Custom kernel, and returns it with the kernel's name.
func (s *Set) Fail(kernel string, fault error) error {
	err := fmt.Errorf("compute kernel %s: %w", kernel, fault)
	s.fault.CompareAndSwap(nil, &err)
	return err
}

// Err returns the first fault in a Custom kernel, or nil.
func (s *Set) Err() error {
	if s == nil || s.fault.Load() == nil {
		return nil
	}
	return *s.fault.Load()
}

// panicSite says where the present panic began, as in " at softmax.go:31". A deferred function must call it.
func panicSite() string {
	var stack [32]uintptr
	const ownFrames = 3 // runtime.Callers, this function, and the deferred one
	frames := runtime.CallersFrames(stack[:runtime.Callers(ownFrames, stack[:])])
	for {
		frame, more := frames.Next()
		if !strings.HasPrefix(frame.Function, "runtime.") && !strings.HasPrefix(frame.Function, "internal/") {
			return fmt.Sprintf(" at %s:%d", path.Base(frame.File), frame.Line)
		}
		if !more {
			return ""
		}
	}
}
