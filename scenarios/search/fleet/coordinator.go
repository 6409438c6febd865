//go:build !js && !wasip1

package fleet

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// Fleet is the coordinator's worker pool for one sweep.
type Fleet struct {
	Options
	id, session string
	draws       search.Swarm
	server      *embedded // nil with an external server
	conn        *connection
	kv          jetstream.KeyValue
	jobs        jetstream.Stream
	queue       jetstream.Consumer // the job consumer, shared by all workers
	results     jetstream.Stream
	finds       jetstream.ObjectStore
	consuming   jetstream.ConsumeContext
	incoming    chan jetstream.Msg
	fail        chan error
	workers     *workerProcesses
	watch       *time.Ticker
	noWorkers   bool // the "no worker" warning was printed

	mu      sync.Mutex
	pending map[int]*pendingRun
}

// pendingRun is a submitted run that has no result yet.
type pendingRun struct {
	recipe search.Recipe
	seq    uint64 // sequence number of its job message
	tries  int    // unreadable results so far
	taken  bool
}

// findingsTTL is how long a cluster keeps the plans and records of findings.
const findingsTTL = 30 * 24 * time.Hour

// New returns a worker pool. It does not connect until Begin.
func New(o Options) (search.Crew, error) {
	if o.Link.URL == "" && o.Jobs == 0 || o.Jobs > 0 && o.Spawn == nil {
		return nil, errors.New("a fleet without a server needs worker processes of its own")
	}
	if o.Replicas < 0 || o.Replicas > 5 {
		return nil, fmt.Errorf("--replicas %d: 1 to 5", o.Replicas)
	}
	if o.Link.URL != "" {
		if _, err := o.Link.addresses(); err != nil {
			return nil, err
		}
		if _, err := o.Link.options(); err != nil {
			return nil, err
		}
	}
	o.Replicas = cmp.Or(o.Replicas, 1)
	o.Tries = cmp.Or(o.Tries, defaultTries)
	if o.Build == nil {
		o.Build = ThisBuild
	}
	return &Fleet{Options: o, session: strings.ToLower(rand.Text()), incoming: make(chan jetstream.Msg, 256), fail: make(chan error, 1), pending: map[int]*pendingRun{}}, nil
}

// Begin connects, becomes the sweep's coordinator, and starts the local workers.
func (f *Fleet) Begin(ctx context.Context, k search.SweepKey, o *search.SweepOptions) (waiting int, err error) {
	if o.Seat != nil {
		return 0, errors.New("a custom Seat function cannot run in another process: use Extensions.Processes")
	}
	f.id, f.draws = sweepID(k), o.Swarm
	to := f.Link
	f.AckWait = cmp.Or(f.AckWait, remoteWait)
	var more []nats.Option
	if to.URL == "" {
		if f.server, err = startEmbedded(); err != nil {
			return 0, err
		}
		f.AckWait = min(f.AckWait, localWait)
		to = f.server.link
		more = append(more, nats.InProcessServer(f.server))
	}
	if f.conn, err = dial(ctx, to, f.Say, more...); err != nil {
		return 0, err
	}
	if f.kv, err = f.conn.sweeps(ctx, f.Replicas); err != nil {
		return 0, explainReplicas(fmt.Errorf("bucket %s: %w", sweepsBucket, err), f.Replicas)
	}
	if err := f.claimLeadership(ctx, o); err != nil {
		return 0, err
	}
	if waiting, err = f.open(ctx); err != nil {
		return 0, explainReplicas(fmt.Errorf("streams of sweep %s: %w", f.id, err), f.Replicas)
	}
	if f.Jobs > 0 {
		f.workers = startWorkerProcesses(f.Jobs, f.Tries, to.env(), f.Spawn, f.Say)
	}
	f.watch = time.NewTicker(10 * time.Second)
	return waiting, nil
}

// claimLeadership makes this process the only coordinator; two would each miss the results that the other consumed. A
// live coordinator answers liveness requests, and the entry that names it is replaced by compare-and-swap.
func (f *Fleet) claimLeadership(ctx context.Context, o *search.SweepOptions) error {
	if _, err := f.conn.nc.Subscribe(aliveSubject(f.id, f.session), func(m *nats.Msg) { _ = m.Respond([]byte(processName())) }); err != nil {
		return err
	}
	if err := f.conn.flush(ctx); err != nil {
		return err
	}
	s := spec{Build: f.Build(), Session: f.session, Lead: processName(), Draws: Draws{Seed: o.Seed, Nodes: o.Nodes, Set: o.Set, Against: o.Against, Generator: o.Generator}, Limits: o.Limits, Repeat: o.Repeat, AckWait: f.AckWait, Tries: f.Tries}
	s.Draws.MaxNodes, s.Strict = o.MaxNodes, o.Strict
	s.Draws.Extensions = o.Extensions.Names()
	for _, base := range o.Bases {
		b, err := base()
		if err != nil {
			return err
		}
		text, err := search.TextOf(b)
		if err != nil {
			return err
		}
		s.Draws.Scenarios = append(s.Draws.Scenarios, text.YAML)
		s.Draws.Lines = append(s.Draws.Lines, text.Lines)
		s.Draws.BaseExtensions = append(s.Draws.BaseExtensions, text.Extensions.Names())
	}
	old, err := f.kv.Get(ctx, f.id)
	var revision uint64
	switch {
	case errors.Is(err, jetstream.ErrKeyNotFound):
	case err != nil:
		return err
	default:
		revision = old.Revision()
		if was, _, err := decodeSpec(old.Value(), s.Build); err == nil {
			if who, is, err := f.conn.alive(ctx, f.id, was.Session); err != nil || is {
				return cmp.Or(err, fmt.Errorf("sweep %s is already coordinated by %s (%s): wait for it, or use another --seed", f.id, was.Lead, who))
			}
		}
	}
	if revision == 0 {
		_, err = f.kv.Create(ctx, f.id, encode(s))
	} else {
		_, err = f.kv.Update(ctx, f.id, encode(s), revision)
	}
	if err != nil {
		return fmt.Errorf("sweep %s: another process became the coordinator: %w", f.id, err)
	}
	return nil
}

// checkWorkers reports when no worker is active, and when one is active again.
func (f *Fleet) checkWorkers(ctx context.Context) {
	if f.workers != nil {
		return
	}
	info, err := f.queue.Info(ctx)
	if err != nil {
		return // the connection reports its own errors
	}
	noWorkers := info.NumWaiting == 0 && info.NumAckPending == 0
	if noWorkers != f.noWorkers {
		f.noWorkers = noWorkers
		if noWorkers {
			say(f.Say, "no worker is active: start lgos-sim worker --nats URL, built from %s", f.Build())
		} else {
			say(f.Say, "workers are active")
		}
	}
}

// End stops the local workers and disconnects. A finished sweep leaves only its findings on a cluster.
func (f *Fleet) End(over bool) (err error) {
	if f.workers != nil {
		f.workers.kill()
	}
	if f.ended != nil && f.queue != nil {
		f.ended()
	}
	if f.consuming != nil {
		f.consuming.Stop()
	}
	if f.watch != nil {
		f.watch.Stop()
	}
	if over && f.server == nil {
		err = f.clear()
	}
	if f.conn != nil {
		f.conn.nc.Close()
	}
	if f.server != nil {
		err = errors.Join(err, f.server.close())
	}
	return err
}

// clear deletes the sweep from the server. The entry goes first, so that workers take the loss of the streams to mean
// that the sweep is over.
func (f *Fleet) clear() error {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	remove := func(del func(context.Context, string) error, name string) error {
		err := f.conn.retry(ctx, func(ctx context.Context) error { return del(ctx, name) })
		if errors.Is(err, jetstream.ErrStreamNotFound) || errors.Is(err, jetstream.ErrBucketNotFound) {
			return nil // deleted by an attempt whose reply was lost
		}
		return err
	}
	err := f.conn.retry(ctx, func(ctx context.Context) error { return f.kv.Purge(ctx, f.id) })
	for _, s := range []string{jobsStream(f.id), resultsStream(f.id)} {
		err = errors.Join(err, remove(f.conn.js.DeleteStream, s))
	}
	if left, list := f.finds.List(ctx); errors.Is(list, jetstream.ErrNoObjectsFound) || list == nil && len(left) == 0 {
		err = errors.Join(err, remove(f.conn.js.DeleteObjectStore, findsBucket(f.id)))
	}
	return err
}
