package submission

import (
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// maxTries is the number of attempts at a job by itself. It is limited because the job may be what crashes the device.
const maxTries = 3

// Limits of a submission that jobs share. Sharing saves a fixed cost, which no longer matters beyond them.
const (
	maxSharedJobs  = 64
	maxSharedBytes = 32 << 20
)

// Job is a program to run.
type Job struct {
	Program *gpu.Program
	Operand OperandID // if it is not 0, the device keeps the buffers that have a Layout
	Work    uint64    // an executor allows a large job more time
	Timed   bool      // measure the phases; the job then has a submission to itself
	// Scrub clears even the buffers that the program overwrites. A buffer often still holds the right result, from the same input
	// in another variant, and a shader that skips an element would then pass its test.
	Scrub bool
}

// Queue runs jobs on an executor. It is safe for concurrent use. Jobs that arrive while the executor is busy share the next
// submission, so none ever waits for company.
type Queue struct {
	executor Executor
	turn     chan struct{} // full while a caller uses the executor and the planner
	planner  planner

	lock    sync.Mutex
	waiting []*pending
}

// pending is a job and, once done is closed, its outcome.
type pending struct {
	Job
	done   chan struct{}
	output []byte
	phases Phases
	err    error
}

// NewQueue returns a queue that is the only user of an executor.
func NewQueue(e Executor) *Queue { return &Queue{executor: e, turn: make(chan struct{}, 1)} }

// Run returns a job's output. If the device is lost, it repeats the job, and uploads a kept operand again.
func (q *Queue) Run(job Job) ([]byte, Phases, error) {
	p := &pending{Job: job, done: make(chan struct{})}
	q.lock.Lock()
	q.waiting = append(q.waiting, p)
	q.lock.Unlock()
	for !p.isDone() {
		select {
		case <-p.done:
		case q.turn <- struct{}{}:
			q.runBatch(q.takeBatch())
			<-q.turn
		}
	}
	return p.output, p.phases, p.err
}

func (p *pending) isDone() bool {
	select {
	case <-p.done:
		return true
	default:
		return false
	}
}

// takeBatch removes the jobs of the next submission from the queue. There may be none.
func (q *Queue) takeBatch() []*pending {
	q.lock.Lock()
	defer q.lock.Unlock()
	count, size := 0, 0
	for _, p := range q.waiting {
		for _, b := range p.Program.Buffers {
			size += b.Size
		}
		isFull := count == maxSharedJobs || size > maxSharedBytes
		if count > 0 && (isFull || p.Timed || q.waiting[0].Timed) {
			break
		}
		count++
	}
	batch := slices.Clone(q.waiting[:count])
	q.waiting = slices.Delete(q.waiting, 0, count)
	return batch
}

// runBatch gives each job its outcome. If a shared submission fails, each job is tried alone, so that only the culprit fails.
func (q *Queue) runBatch(batch []*pending) {
	succeeded := len(batch) > 1 && q.submit(batch) == nil
	for _, p := range batch {
		if !succeeded {
			p.err = q.submitAlone(p)
		}
		close(p.done)
	}
}

func (q *Queue) submitAlone(p *pending) (err error) {
	for range maxTries {
		if err = q.submit([]*pending{p}); !errors.Is(err, ErrLost) {
			return err
		}
	}
	return fmt.Errorf("failed after %d attempts: %w", maxTries, err)
}

func (q *Queue) submit(batch []*pending) error {
	began := time.Now()
	jobs := make([]Job, len(batch))
	for i, p := range batch {
		jobs[i] = p.Job
	}
	s := q.planner.plan(jobs)
	planning := time.Since(began)
	phases, err := q.executor.Execute(s)
	if err != nil {
		q.planner = planner{}
		return err
	}
	phases.Host += planning + s.copying
	for i, p := range batch {
		p.output, p.phases = s.outputs[i], phases
	}
	return nil
}
