//go:build !wasm

package live

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/live/native"
	"github.com/lifegraph-os/lgos-sim/internal/live/recording"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// serveArgument makes the test binary a server, which runs until its standard input ends. It is followed by the data folder, the
// address, and the URLs of any further servers.
const serveArgument = "serve"

func TestMain(m *testing.M) {
	if len(os.Args) == 6 && os.Args[1] == crashArgument {
		runUntilCrash(os.Args[2], os.Args[3], os.Args[4], os.Args[5])
	}
	if len(os.Args) < 4 || os.Args[1] != serveArgument {
		os.Exit(m.Run())
	}
	node := NodeOptions{Data: os.Args[2], Record: os.Args[2]}
	s, err := Start(Options{Listen: os.Args[3], BeaconURLs: os.Args[4:], Spaces: DefaultSpaceLimits(), NodeOptions: node})
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	fmt.Println(s.URL, s.MemberToken)
	io.Copy(io.Discard, os.Stdin)
}

// serverProcess is a server that can be killed.
type serverProcess struct {
	cmd        *exec.Cmd
	url, token string
}

func startProcess(t *testing.T, data, listen string, beaconURLs ...string) *serverProcess {
	t.Helper()
	p := &serverProcess{cmd: exec.Command(os.Args[0], append([]string{serveArgument, data, listen}, beaconURLs...)...)}
	p.cmd.Stderr = os.Stderr
	_, err := p.cmd.StdinPipe()
	check(t, err)
	stdout, err := p.cmd.StdoutPipe()
	check(t, err)
	check(t, p.cmd.Start())
	t.Cleanup(p.kill)
	_, err = fmt.Fscanln(bufio.NewReader(stdout), &p.url, &p.token)
	check(t, err)
	return p
}

func (p *serverProcess) kill() {
	p.cmd.Process.Kill()
	p.cmd.Wait()
}

func holds(n *native.Node, id op.ID) bool {
	return bytes.Contains(n.InspectSpace(step.InspectOps), id[:])
}

// TestKilledBeaconKeepsDurableWrites kills the server in the middle of writes, again and again. Each writer leaves before
// the next start, so the next one can get the operations only from the beacon's file.
func TestKilledBeaconKeepsDurableWrites(t *testing.T) {
	t.Parallel()
	data := t.TempDir()
	var durable []op.ID
	var token string
	kills := []int{1, 25, 60} // after so many durable writes
	for i := 0; i <= len(kills); i++ {
		p := startProcess(t, data, "127.0.0.1:0")
		if token = cmp.Or(token, p.token); p.token != token {
			t.Fatal("the invitation has changed")
		}
		n := user(fmt.Sprint("writer", i)).join(t, p.url, token) // its grant follows all that the beacon has
		for _, id := range durable {
			if !holds(n, id) {
				t.Fatalf("after %d kills the durable operation %v is lost", i, id)
			}
		}
		if i < len(kills) {
			durable = append(durable, writeUntilKilled(t, n, kills[i], p)...)
		}
		check(t, n.Close())
		p.kill()
	}
	recordings, _ := filepath.Glob(filepath.Join(data, "*"+recording.Extension))
	for _, path := range recordings {
		if replay(t, path).End == recording.Closed {
			t.Errorf("%s has an orderly end", path)
		}
	}
	if len(recordings) != len(kills)+1 {
		t.Errorf("%d recordings, want %d", len(recordings), len(kills)+1)
	}
}

// writeUntilKilled keeps several writes under way, kills the server at once when enough are durable, and returns those.
func writeUntilKilled(t *testing.T, n *native.Node, enough int, p *serverProcess) (durable []op.ID) {
	ctx, stop := context.WithCancel(contextOf(t))
	defer stop()
	var mu sync.Mutex
	var writers sync.WaitGroup
	for range 4 {
		writers.Go(func() {
			for ctx.Err() == nil {
				w, err := n.Write(ctx, "graph_create", native.Fields{"type": "note"})
				if err != nil || w.Durable(ctx) != nil {
					return
				}
				mu.Lock()
				if durable = append(durable, w.Op); len(durable) == enough {
					p.kill()
					stop()
				}
				mu.Unlock()
			}
		})
	}
	if writers.Wait(); len(durable) < enough {
		t.Fatalf("%d writes became durable, want %d", len(durable), enough)
	}
	return durable
}

// TestNodeOutlivesKilledBeacon waits for the node to give up its connection to the dead process.
func TestNodeOutlivesKilledBeacon(t *testing.T) {
	slow.Skip(t)
	t.Parallel()
	data := t.TempDir()
	p := startProcess(t, data, "127.0.0.1:0")
	n := user("ann").join(t, p.url, p.token)
	p.kill()
	w, err := n.Write(contextOf(t), "graph_create", native.Fields{"type": "note"})
	check(t, err)
	startProcess(t, data, strings.TrimPrefix(p.url, "http://"))
	check(t, w.Durable(contextOf(t)))
}
