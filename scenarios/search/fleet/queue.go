//go:build !js && !wasip1

package fleet

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// open creates the streams. It purges an earlier session's jobs, which will be resubmitted; that session's results are
// in the history or still in the results stream.
func (f *Fleet) open(ctx context.Context) (waiting int, err error) {
	storage := jetstream.FileStorage
	if f.server != nil {
		storage = jetstream.MemoryStorage // an embedded server does not outlive this process
	}
	stream := func(name, subject string) (s jetstream.Stream, err error) {
		err = f.conn.retry(ctx, func(ctx context.Context) error {
			s, err = f.conn.js.CreateOrUpdateStream(ctx, jetstream.StreamConfig{
				Name: name, Subjects: []string{subject}, Retention: jetstream.WorkQueuePolicy, Storage: storage, Replicas: f.Replicas, Duplicates: time.Hour,
				MaxBytes: f.conn.streamSize(queueBytes, f.Replicas), Discard: jetstream.DiscardNew, // a full queue must refuse, not drop
			})
			return err
		})
		return s, err
	}
	reader := func(s jetstream.Stream, wait time.Duration) (c jetstream.Consumer, err error) {
		err = f.conn.retry(ctx, func(ctx context.Context) error {
			c, err = s.CreateOrUpdateConsumer(ctx, jetstream.ConsumerConfig{Durable: consumer, AckPolicy: jetstream.AckExplicitPolicy, AckWait: wait, MaxDeliver: -1, MaxAckPending: 10_000})
			return err
		})
		return c, err
	}
	if f.jobs, err = stream(jobsStream(f.id), jobSubject(f.id)); err != nil {
		return 0, err
	}
	if err := f.conn.retry(ctx, func(ctx context.Context) error { return f.jobs.Purge(ctx) }); err != nil {
		return 0, err
	}
	if f.results, err = stream(resultsStream(f.id), resultSubject(f.id, "*")); err != nil {
		return 0, err
	}
	err = f.conn.retry(ctx, func(ctx context.Context) error {
		f.finds, err = f.conn.js.CreateOrUpdateObjectStore(ctx, jetstream.ObjectStoreConfig{
			Bucket: findsBucket(f.id), Storage: storage, Replicas: f.Replicas, TTL: findingsTTL,
			MaxBytes: f.conn.streamSize(findingBytes, f.Replicas),
		})
		return err
	})
	if err != nil {
		return 0, err
	}
	// Recreate the consumer, so that results which an earlier session left unacknowledged are redelivered immediately.
	if err := f.results.DeleteConsumer(ctx, consumer); err != nil && !errors.Is(err, jetstream.ErrConsumerNotFound) {
		return 0, err
	}
	in, err := reader(f.results, remoteWait)
	if err != nil {
		return 0, err
	}
	info, err := in.Info(ctx)
	if err != nil {
		return 0, err
	}
	if f.consuming, err = in.Consume(func(m jetstream.Msg) { f.incoming <- m }, jetstream.PullMaxMessages(cap(f.incoming)/2), jetstream.ConsumeErrHandler(f.onConsumeError)); err != nil {
		return 0, err
	}
	_, err = f.conn.nc.Subscribe(takenSubject(f.id), func(m *nats.Msg) {
		f.mu.Lock()
		defer f.mu.Unlock()
		if n, err := strconv.Atoi(string(m.Data)); err == nil && f.pending[n] != nil {
			f.pending[n].taken = true
		}
	})
	if err != nil {
		return 0, err
	}
	f.queue, err = reader(f.jobs, f.AckWait) // last, because it lets workers start
	return int(info.NumPending), err
}

// onConsumeError fails the sweep if its streams are gone. Other errors are transient.
func (f *Fleet) onConsumeError(_ jetstream.ConsumeContext, err error) {
	if errors.Is(err, jetstream.ErrConsumerDeleted) || errors.Is(err, jetstream.ErrConsumerNotFound) || errors.Is(err, nats.ErrConnectionClosed) {
		select {
		case f.fail <- fmt.Errorf("the streams of sweep %s are gone: %w", f.id, err):
		default:
		}
	}
}

// Give enqueues a run. Deduplication is per session, because a new session may have lost the history.
func (f *Fleet) Give(ctx context.Context, n int, r search.Recipe) error {
	f.mu.Lock()
	a := f.pending[n]
	if a == nil {
		a = &pendingRun{recipe: r}
		f.pending[n] = a
	}
	a.taken = false
	f.mu.Unlock()
	msg := &nats.Msg{Subject: jobSubject(f.id), Data: encode(job{Session: f.session, Number: n, Recipe: r.String()})}
	return f.conn.retry(ctx, func(ctx context.Context) error {
		ack, err := f.conn.js.PublishMsg(ctx, msg, jetstream.WithMsgID(fmt.Sprintf("%s/%d/%d", f.session, n, a.tries)))
		if err == nil {
			a.seq = ack.Sequence
		}
		return err
	})
}

// Take waits for a result. It returns a nil run for one that cannot be read.
func (f *Fleet) Take(ctx context.Context) (*search.SweepRun, func() error, error) {
	var broken <-chan error
	if f.workers != nil {
		broken = f.workers.fail
	}
	for {
		select {
		case <-ctx.Done():
			return nil, nil, ctx.Err()
		case err := <-f.fail:
			return nil, nil, err
		case err := <-broken:
			return nil, nil, err
		case <-f.watch.C:
			f.checkWorkers(ctx)
		case m := <-f.incoming:
			if f.workers != nil {
				f.workers.deaths.Store(0)
			}
			r, err := f.read(ctx, m)
			switch {
			case ctx.Err() != nil:
				return nil, nil, ctx.Err()
			case err != nil:
				return nil, nil, f.discardResult(ctx, m, err)
			case r.Error != "":
				return nil, nil, fmt.Errorf("run %s at %s: %s", r.Recipe, r.Worker, r.Error)
			}
			run := r.run()
			if r.Find != "" {
				run.Record, run.Plan, run.Log = r.record, r.plan, r.Log
			}
			f.mu.Lock()
			delete(f.pending, r.Number)
			f.mu.Unlock()
			return run, func() error { return f.acknowledge(m, run, r.Find) }, nil
		}
	}
}

// read decodes a result and, for a finding, fetches its plan and record.
func (f *Fleet) read(ctx context.Context, m jetstream.Msg) (*result, error) {
	r, err := decodeResult(m.Data())
	if err != nil {
		return nil, err
	}
	if strconv.Itoa(r.Number) != subjectNumber(m.Subject()) {
		return nil, fmt.Errorf("number: %d came as %s", r.Number, m.Subject())
	}
	if r.Find == "" {
		return &r, nil
	}
	get := func(file string) (b []byte, err error) {
		err = f.conn.retry(ctx, func(ctx context.Context) error {
			b, err = f.finds.GetBytes(ctx, r.Find+"/"+file)
			return err
		})
		if err != nil {
			err = fmt.Errorf("find: %s/%s: %w", r.Find, file, err)
		}
		return b, err
	}
	if r.plan, err = get(results.PlanName); err != nil {
		return nil, err
	}
	b, err := get(results.FileName)
	if err != nil {
		return nil, err
	}
	if r.record, err = results.Parse(r.Find+"/"+results.FileName, b); err != nil {
		return nil, err
	}
	if r.record.Digest != r.Digest && r.Checker != "determinism" {
		return nil, fmt.Errorf("find: its record has digest %.12s, the result %.12s", r.record.Digest, r.Digest)
	}
	return &r, nil
}

func subjectNumber(subject string) string { return subject[strings.LastIndexByte(subject, '.')+1:] }

// discardResult drops an unreadable result and resubmits its run if that is pending.
func (f *Fleet) discardResult(ctx context.Context, m jetstream.Msg, why error) error {
	say(f.Say, "received an unreadable result: %s: %v", m.Subject(), why)
	if err := m.TermWithReason("it cannot be read"); err != nil {
		return err
	}
	n, err := strconv.Atoi(subjectNumber(m.Subject()))
	if err != nil {
		return nil
	}
	f.mu.Lock()
	a := f.pending[n]
	f.mu.Unlock()
	if a == nil {
		return nil
	}
	if a.tries++; a.tries >= f.Tries {
		return fmt.Errorf("run %d: %d results were unreadable, the last because of %w", n, a.tries, why)
	}
	return f.Give(ctx, n, a.recipe)
}

// acknowledge releases a result once the history has stored it.
func (f *Fleet) acknowledge(m jetstream.Msg, run *search.SweepRun, find string) error {
	if err := m.Ack(); err != nil && !errors.Is(err, jetstream.ErrMsgAlreadyAckd) {
		return err
	}
	if find == "" || f.server == nil && run.Dir != "" {
		return nil
	}
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute) // even if the sweep has been interrupted
	defer cancel()
	for _, file := range []string{results.PlanName, results.FileName} {
		if err := f.finds.Delete(ctx, find+"/"+file); err != nil && !errors.Is(err, jetstream.ErrObjectNotFound) {
			say(f.Say, "%s/%s stays in the object store: %v", find, file, err)
		}
	}
	return nil
}

// Recall withdraws the jobs that no worker has taken.
func (f *Fleet) Recall(ctx context.Context) (numbers []int, err error) {
	if err := f.conn.flush(ctx); err != nil { // receive the "taken" messages in flight
		return nil, err
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	for n, a := range f.pending {
		if a.taken {
			continue
		}
		withdrawn, err := f.withdraw(ctx, n, a.seq)
		if err != nil {
			return nil, err
		}
		if withdrawn {
			numbers = append(numbers, n)
			delete(f.pending, n)
		}
	}
	slices.Sort(numbers)
	return numbers, nil
}

// withdraw deletes the job of run n. It reports false if the run is already done, so that its result will arrive.
func (f *Fleet) withdraw(ctx context.Context, n int, seq uint64) (bool, error) {
	err := f.conn.retry(ctx, func(ctx context.Context) error { return f.jobs.DeleteMsg(ctx, seq) })
	if !errors.Is(err, jetstream.ErrMsgNotFound) && !errors.Is(err, jetstream.ErrMsgDeleteUnsuccessful) {
		return err == nil, err
	}
	// Either a worker has stored a result and acknowledged the job, or an attempt whose reply was lost deleted it.
	err = f.conn.retry(ctx, func(ctx context.Context) error {
		_, err := f.results.GetLastMsgForSubject(ctx, resultSubject(f.id, strconv.Itoa(n)))
		return err
	})
	if errors.Is(err, jetstream.ErrMsgNotFound) {
		return true, nil
	}
	return false, err
}
