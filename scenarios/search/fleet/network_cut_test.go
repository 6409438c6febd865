//go:build !js && !wasip1

package fleet

import (
	"bytes"
	"context"
	"net"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// cuttingProxy forwards TCP connections to a test's server. The first time that the server sends the given text, the
// proxy drops it and closes the connection: the request has had its effect, but the client does not learn that.
func cuttingProxy(t *testing.T, e *embedded, reply string) (link Link, cut *atomic.Bool) {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	cut = new(atomic.Bool)
	forward := func(from, to net.Conn, cutAt string) {
		defer from.Close()
		defer to.Close()
		var seen []byte // includes the end of the previous read, since the text may span two
		for buf := make([]byte, 64<<10); ; {
			n, err := from.Read(buf)
			seen = append(seen[max(0, len(seen)-len(cutAt)):], buf[:n]...)
			if err != nil || cutAt != "" && bytes.Contains(seen, []byte(cutAt)) && cut.CompareAndSwap(false, true) {
				return
			}
			if _, err := to.Write(buf[:n]); err != nil {
				return
			}
		}
	}
	go func() {
		for {
			client, err := l.Accept()
			if err != nil {
				return
			}
			server, err := net.Dial("tcp", e.Addr().String())
			if err != nil {
				client.Close()
				continue
			}
			go forward(client, server, "")
			go forward(server, client, reply)
		}
	}()
	link = e.link
	link.URL = "nats://" + l.Addr().String()
	return link, cut
}

// failingOptions returns a sweep of one run, which fails.
func failingOptions(t *testing.T) search.SweepOptions {
	o := options(t, 1)
	o.Nodes, o.Set = 12, map[string]string{"duration": "8s"}
	o.Bases = append(o.Bases, func() (scenarios.Scenario, error) {
		s, _ := scenarios.Find("canary")
		s.Name, s.Expect = "broken", nil
		return s, nil
	})
	return o
}

// sweepFindsOne runs the sweep with one worker, and checks that it ends and saves the plan of its failure.
func sweepFindsOne(t *testing.T, o search.SweepOptions, w *Worker) {
	t.Helper()
	ctx, stop := context.WithTimeout(t.Context(), 90*time.Second)
	var worker sync.WaitGroup
	defer worker.Wait()
	defer stop()
	worker.Go(func() {
		if err := w.Run(ctx); err != nil {
			t.Error(err)
		}
	})
	var dir string
	o.Found = func(r search.SweepRun) { dir = r.Dir }
	s, err := search.Sweep(ctx, o)
	if err != nil || s.Interrupted || s.Runs != 1 || s.Outcome() != results.Fail {
		t.Fatalf("want one failed run, got %d runs, outcome %s, hung %v, error %v", s.Runs, s.Outcome(), s.Interrupted, err)
	}
	if _, err := os.Stat(filepath.Join(dir, results.PlanName)); err != nil {
		t.Errorf("the finding has no plan: %v", err)
	}
}

// TestLostResultAck drops the server's acknowledgement of a failing run's result, so that the worker's retry is answered
// as a duplicate. The coordinator reads the result only after that, and must still get the plan.
func TestLostResultAck(t *testing.T) {
	slow.Skip(t)
	t.Parallel()
	e, o := cluster(t), failingOptions(t)
	link, cut := cuttingProxy(t, e, `-results","seq":1`)
	stored, runs := make(chan struct{}, 8), atomic.Int32{}
	w := &Worker{Link: link, event: func(stage string, _ int) {
		if stage == "stored" {
			runs.Add(1)
			stored <- struct{}{}
		}
	}}
	o.Crew = &slowReader{Fleet: crew(t, Options{Link: e.link}), before: func(ctx context.Context) {
		select {
		case <-stored:
		case <-ctx.Done():
		}
	}}
	sweepFindsOne(t, o, w)
	if !cut.Load() || runs.Load() != 1 {
		t.Errorf("want a cut and one execution, got cut %v and %d executions", cut.Load(), runs.Load())
	}
}

// slowReader calls a function before it reads its first result.
type slowReader struct {
	*Fleet
	once   sync.Once
	before func(context.Context)
}

func (s *slowReader) Take(ctx context.Context) (*search.SweepRun, func() error, error) {
	s.once.Do(func() { s.before(ctx) })
	return s.Fleet.Take(ctx)
}

// TestReissuedRun makes the first result of a run unreadable. The server must not drop the result of the reissued run as
// a duplicate of it.
func TestReissuedRun(t *testing.T) {
	t.Parallel()
	e, o := cluster(t), failingOptions(t)
	f, stored := crew(t, Options{Link: e.link}), make(chan struct{}, 8)
	w := &Worker{Link: e.link, event: func(stage string, _ int) {
		if stage == "stored" {
			stored <- struct{}{}
		}
	}}
	o.Crew = &slowReader{Fleet: f, before: func(ctx context.Context) {
		select {
		case <-stored:
		case <-ctx.Done():
		}
		files, err := f.finds.List(ctx)
		if err == nil {
			err = f.finds.Delete(ctx, files[0].Name)
		}
		if err != nil {
			t.Error(err)
		}
	}}
	sweepFindsOne(t, o, w)
}

// TestLostCoordinatorAck drops the server's reply when a sweep that is out of time withdraws its job, and when it deletes
// its streams. The retry finds nothing to delete, and the sweep must end normally.
func TestLostCoordinatorAck(t *testing.T) {
	t.Parallel()
	for _, reply := range []string{"stream_msg_delete_response", "stream_delete_response"} {
		t.Run(reply, func(t *testing.T) {
			t.Parallel()
			link, cut := cuttingProxy(t, cluster(t), reply)
			f := crew(t, Options{Link: link})
			ctx, stop := context.WithTimeout(t.Context(), 90*time.Second)
			defer stop()
			o := options(t, 1)
			if _, err := f.Begin(ctx, search.SweepKey{Seed: 1}, &o); err != nil {
				t.Fatal(err)
			}
			if err := f.Give(ctx, 0, search.Recipe{0}); err != nil {
				t.Error(err)
			}
			if back, err := f.Recall(ctx); err != nil || len(back) != 1 {
				t.Errorf("want run 0 withdrawn, got %v, %v: the sweep would wait for it forever", back, err)
			}
			if err := f.End(true); err != nil || !cut.Load() {
				t.Errorf("want a cut and no error, got cut %v, %v", cut.Load(), err)
			}
		})
	}
}
