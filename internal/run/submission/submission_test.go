package submission

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"sync"
	"testing"
	"testing/synctest"

	"pgregory.net/rapid"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// model is an executor that refuses what WebGPU would. Its only shader adds binding 1 to binding 2, byte by byte.
type model struct {
	buffers  map[ID][]byte
	groups   map[ID]Group
	sizeOnly bool // buffers have no contents, so that they can be large
	sizes    map[ID]int

	before      func(*Submission) error
	submissions []Commands
}

func (m *model) Execute(s *Submission) (Phases, error) {
	m.submissions = append(m.submissions, s.Commands)
	if m.before != nil {
		if err := m.before(s); err != nil {
			m.buffers = nil
			return Phases{}, err
		}
	}
	if s.Reset {
		m.buffers, m.groups, m.sizes = map[ID][]byte{}, map[ID]Group{}, map[ID]int{}
	}
	for _, id := range s.Drop {
		delete(m.buffers, id)
		delete(m.sizes, id)
		delete(m.groups, id)
	}
	for _, b := range s.Buffers {
		m.sizes[b.ID] = b.Size
		if !m.sizeOnly {
			m.buffers[b.ID] = bytes.Repeat([]byte{0xee}, b.Size)
		}
	}
	for _, g := range s.Groups {
		m.groups[g.ID] = g
	}
	for _, g := range m.groups {
		if slices.ContainsFunc(g.Entries, func(e Entry) bool { return e.Offset+e.Size > m.sizes[e.Buffer] }) {
			return Phases{}, fmt.Errorf("the bind group %v outlives a buffer, or exceeds it", g)
		}
	}
	read := make([]byte, s.ReadSize)
	if !m.sizeOnly {
		m.compute(s, read)
	}
	s.Deliver(read)
	return Phases{}, nil
}

func (m *model) compute(s *Submission, read []byte) {
	data := make([]byte, s.UploadSize)
	s.Fill(data)
	for _, w := range s.Writes {
		copy(m.buffers[w.Buffer][:w.Size], data[w.At:])
	}
	for _, r := range s.Clears {
		clear(m.buffers[r.Buffer][r.Offset:][:r.Size])
	}
	for _, d := range s.Dispatches {
		entries := m.groups[ID(d[0])].Entries
		count := m.buffers[entries[0].Buffer][entries[0].Offset]
		for i := range count {
			m.buffers[entries[2].Buffer][i] += m.buffers[entries[1].Buffer][i]
		}
	}
	for _, r := range s.Reads {
		copy(read[r.At:][:r.Size], m.buffers[r.Buffer])
	}
}

// copyJob returns a job whose output is its operand, which has the given size and is full of the given byte.
func copyJob(id OperandID, fill byte, size int) (Job, []byte) {
	want := bytes.Repeat([]byte{fill}, min(size, 128))
	return Job{Operand: id, Program: &gpu.Program{
		Buffers: []gpu.Buffer{{Size: size, Data: want, Layout: gpu.Layout{Form: "plain"}}, {Size: size}},
		Passes:  []gpu.Pass{{Params: []uint32{uint32(len(want))}, Bind: gpu.Whole(0, 1)}},
		Output:  1, Size: len(want),
	}}, want
}

func mustRun(t *testing.T, q *Queue, id OperandID, fill byte, size int) {
	t.Helper()
	job, want := copyJob(id, fill, size)
	if got, _, err := q.Run(job); err != nil || !bytes.Equal(got, want) {
		t.Errorf("want %x, got %x (error: %v)", want, got, err)
	}
}

func TestASecondJobCreatesNothingAndFindsItsOperand(t *testing.T) {
	m := &model{}
	q := NewQueue(m)
	mustRun(t, q, 0, 1, 100)
	mustRun(t, q, 0, 2, 120)
	mustRun(t, q, 7, 3, 100)
	mustRun(t, q, 7, 3, 100)
	for _, i := range []int{1, 3} {
		if s := m.submissions[i]; len(s.Buffers)+len(s.Pipelines)+len(s.Groups) > 0 || s.Reset {
			t.Errorf("submission %d: %+v", i, s)
		}
	}
	if writes := m.submissions[3].Writes; len(writes) != 1 {
		t.Errorf("want only the parameters, got the writes %v", writes)
	}
}

func TestMemoryStaysWithinItsLimits(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		m := &model{sizeOnly: true}
		q := NewQueue(m)
		for range 30 {
			size := 4*rapid.IntRange(1, gpu.MaxBuffer/4).Draw(t, "size") | rapid.SampledFrom([]int{0, 64 << 20}).Draw(t, "large")
			job, _ := copyJob(OperandID(rapid.IntRange(0, 9).Draw(t, "operand")), 1, min(size, gpu.MaxBuffer))
			if _, _, err := q.Run(job); err != nil {
				t.Fatal(err)
			}
			var kept, all int64
			for _, b := range q.planner.buffers.kept {
				kept += int64(b.Size)
			}
			for _, size := range m.sizes {
				all += int64(size)
			}
			if kept > MaxKept || all-kept > MaxPooled {
				t.Fatalf("%d bytes on the device, of which %d are kept", all, kept)
			}
		}
	})
}

func TestTheOperandUnusedForLongestGoesFirst(t *testing.T) {
	m := &model{sizeOnly: true}
	q := NewQueue(m)
	var uploaded []OperandID
	for _, id := range []OperandID{1, 2, 3, 4, 1, 5, 1, 3, 2} { // four fit
		job, _ := copyJob(id, 1, gpu.MaxBuffer)
		if _, _, err := q.Run(job); err != nil {
			t.Fatal(err)
		}
		if len(m.submissions[len(m.submissions)-1].Writes) > 1 {
			uploaded = append(uploaded, id)
		}
	}
	if want := []OperandID{1, 2, 3, 4, 5, 2}; !slices.Equal(uploaded, want) {
		t.Errorf("want uploads of %v, got %v", want, uploaded)
	}
}

// whileBusy runs some callers while the executor holds a first job, and returns the number of jobs in each later submission.
func whileBusy(t *testing.T, fault func(*Submission) error, callers int, call func(q *Queue, i int)) (jobs []int) {
	release := make(chan struct{})
	m := &model{before: func(s *Submission) error { <-release; return fault(s) }}
	q := NewQueue(m)
	var wait sync.WaitGroup
	wait.Go(func() { mustRun(t, q, 0, 1, 4) })
	for i := range callers {
		synctest.Wait()
		wait.Go(func() { call(q, i) })
	}
	synctest.Wait()
	close(release)
	wait.Wait()
	for _, s := range m.submissions[1:] {
		jobs = append(jobs, len(s.Reads))
	}
	return jobs
}

func TestJobsThatArriveTogetherShareASubmission(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		jobs := whileBusy(t, func(*Submission) error { return nil }, maxSharedJobs+6, func(q *Queue, i int) {
			if i == maxSharedJobs+2 {
				job, _ := copyJob(0, 1, 4)
				job.Timed = true
				q.Run(job)
				return
			}
			mustRun(t, q, OperandID(i%2), byte(i*(1-i%2)), 64) // every other job has the same kept operand
		})
		if want := []int{maxSharedJobs, 2, 1, 3}; !slices.Equal(jobs, want) {
			t.Errorf("want submissions of %v jobs, got %v", want, jobs)
		}
	})
}

func TestAJobThatCrashesTheDeviceCostsTheOthersOnlyARetry(t *testing.T) {
	const poisonous = 44
	crash := func(s *Submission) error {
		if slices.ContainsFunc(s.Reads, func(r Copy) bool { return r.Size == poisonous }) {
			return ErrLost
		}
		return nil
	}
	synctest.Test(t, func(t *testing.T) {
		jobs := whileBusy(t, crash, 3, func(q *Queue, i int) {
			if i != 1 {
				mustRun(t, q, 7, 9, 64)
				return
			}
			job, _ := copyJob(0, 1, poisonous)
			if _, _, err := q.Run(job); !errors.Is(err, ErrLost) {
				t.Errorf("the poisonous job: %v", err)
			}
		})
		if want := append([]int{3}, slices.Repeat([]int{1}, 2+maxTries)...); !slices.Equal(jobs, want) {
			t.Errorf("want submissions of %v jobs, got %v", want, jobs)
		}
	})
}

func TestMoveAllCopiesEveryByte(t *testing.T) {
	from := make([]byte, 5*moveGrain+77)
	for i := range from {
		from[i] = byte(i % 251)
	}
	to := make([]byte, len(from))
	MoveAll([]Move{{to, from[:3]}, {to[3:], nil}, {to[3:], from[3:]}})
	if !bytes.Equal(to, from) || !bytes.Equal(clone(from), from) {
		t.Error("the copy differs")
	}
}
