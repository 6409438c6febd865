//go:build !js && !wasip1

package fleet

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/nats-io/nats-server/v2/server"

	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// TestAccounts uses a shared server, of whose accounts one lacks JetStream and one requires a size for each stream.
func TestAccounts(t *testing.T) {
	config := filepath.Join(t.TempDir(), "nats.conf")
	err := os.WriteFile(config, fmt.Appendf(nil, `listen: "127.0.0.1:-1", jetstream { store_dir: %q }
accounts {
  plain { users: [{user: plain, password: x}] }
  sized { users: [{user: sized, password: x}], jetstream { max_file: 64MB, max_mem: 0, max_bytes_required: true } }
}`, t.TempDir()), 0o600)
	if err != nil {
		t.Fatal(err)
	}
	o, err := server.ProcessConfigFile(config)
	if err != nil {
		t.Fatal(err)
	}
	o.NoLog, o.NoSigs = true, true
	s, err := server.NewServer(o)
	if err != nil {
		t.Fatal(err)
	}
	s.Start()
	defer s.WaitForShutdown()
	defer s.Shutdown()
	if !s.ReadyForConnections(20 * time.Second) {
		t.Fatal("the server does not start")
	}
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	_, err = dial(ctx, Link{URL: s.ClientURL(), User: "plain", Password: "x"}, nil)
	if err == nil || ctx.Err() != nil || !strings.Contains(err.Error(), "account has no JetStream") {
		t.Errorf("without JetStream: %v", err)
	}
	link, sweep := Link{URL: s.ClientURL(), User: "sized", Password: "x"}, options(t, 1)
	sweep.Crew = crew(t, Options{Link: link})
	working := make(chan error, 1)
	go func() { working <- (&Worker{Link: link}).Run(ctx) }()
	summary, err := search.Sweep(ctx, sweep)
	if err != nil || summary.Runs != 1 {
		t.Errorf("with required sizes: %d runs, %v", summary.Runs, err)
	}
	cancel()
	<-working
}
