//go:build !wasm

package gun_test

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"encoding/json"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/live"
	"github.com/lifegraph-os/lgos-sim/internal/live/native"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

const patience = 2 * time.Minute

type object = map[string]any

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func contextOf(t *testing.T) context.Context {
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	t.Cleanup(cancel)
	return ctx
}

func within(holds func() bool) bool {
	for deadline := time.Now().Add(patience); !holds(); time.Sleep(10 * time.Millisecond) {
		if time.Now().After(deadline) {
			return false
		}
	}
	return true
}

func options(data string) live.Options {
	return live.Options{Listen: "127.0.0.1:0", Gun: true, NodeOptions: live.NodeOptions{Data: data}}
}

func start(t *testing.T, o live.Options) *live.Server {
	t.Helper()
	s, err := live.Start(o)
	check(t, err)
	t.Cleanup(func() { s.Close() })
	return s
}

// admin is a user with a node of its own, as a tab has.
type admin struct {
	*native.Node
	t        *testing.T
	identity op.Key
}

func join(t *testing.T, s *live.Server) *admin {
	t.Helper()
	ctx, seed := contextOf(t), bytes.Repeat([]byte{1}, 32)
	a := &admin{t: t, identity: op.KeyOf(ed25519.NewKeyFromSeed(seed))}
	setup, err := native.Join(ctx, s.LocalURL, s.AdminToken, a.identity, bytes.Repeat([]byte{2}, 32))
	check(t, err)
	a.Node, err = native.Open(native.Options{Setup: setup, Store: filepath.Join(t.TempDir(), "node.db"), Server: s.LocalURL, Loopback: true})
	check(t, err)
	t.Cleanup(func() { a.Close() })
	check(t, a.SignIn(ctx, seed))
	check(t, a.AwaitRole(ctx, a.identity))
	return a
}

// write returns the first element of a durable operation.
func (a *admin) write(name string, fields object) []byte {
	a.t.Helper()
	w, err := a.Write(contextOf(a.t), name, fields)
	check(a.t, err)
	check(a.t, w.Durable(contextOf(a.t)))
	return new(op.ElementOf(w.Op, 0))[:]
}

// find waits until a query finds exactly one element.
func (a *admin) find(query string) []byte {
	a.t.Helper()
	var found struct{ Elements [][]byte }
	if !within(func() bool {
		check(a.t, a.Read(contextOf(a.t), "query", object{"query": query}, &found))
		return len(found.Elements) == 1
	}) {
		a.t.Fatalf("%s finds %d elements, want 1", query, len(found.Elements))
	}
	return found.Elements[0]
}

type message struct {
	Author []byte
	Text   string
}

// awaitChat waits until a channel has these texts.
func (a *admin) awaitChat(channel []byte, texts ...string) []message {
	a.t.Helper()
	var view struct{ Messages []message }
	if !within(func() bool {
		check(a.t, a.Read(contextOf(a.t), "view_chat", object{"channel": channel}, &view))
		return slices.EqualFunc(view.Messages, texts, func(m message, text string) bool { return m.Text == text })
	}) {
		a.t.Fatalf("the channel has %q, want %q", view.Messages, texts)
	}
	return view.Messages
}

// callback is one call of a function that a client passed to the package.
type callback struct {
	ID        int
	Key       string
	Value     any
	Missing   bool
	OK        bool
	Durable   bool
	Err, Code string
}

// realClient is testdata/client.cjs.
type realClient struct {
	t     *testing.T
	in    io.Writer
	calls int

	mu        sync.Mutex
	callbacks map[int][]callback
}

// launch runs a script of testdata with the real package until the test ends.
func launch(t *testing.T, name string, args ...string) (io.Writer, io.ReadCloser) {
	t.Helper()
	library, err := filepath.Abs("../../../third_party/gun")
	check(t, err)
	script := filepath.Join("testdata", name)
	for _, file := range []string{filepath.Join(library, "gun.js"), script} { // so that go test's cache notices changes to them
		if _, err := os.Stat(file); err != nil {
			t.Fatalf("run scripts/gun.sh, which fetches the package: %v", err)
		}
	}
	cmd := exec.CommandContext(t.Context(), "node", append([]string{"--no-warnings", script, library}, args...)...)
	cmd.Stderr = os.Stderr
	in, err := cmd.StdinPipe()
	check(t, err)
	out, err := cmd.StdoutPipe()
	check(t, err)
	check(t, cmd.Start())
	t.Cleanup(func() { cmd.Wait() })
	return in, out
}

func connect(t *testing.T, args ...string) *realClient {
	t.Helper()
	in, out := launch(t, "client.cjs", args...)
	c := &realClient{t: t, in: in, callbacks: map[int][]callback{}}
	go func() {
		for d := json.NewDecoder(out); ; {
			var b callback
			if d.Decode(&b) != nil {
				return
			}
			c.mu.Lock()
			c.callbacks[b.ID] = append(c.callbacks[b.ID], b)
			c.mu.Unlock()
		}
	}()
	return c
}

// stream is the callbacks of one call.
type stream struct {
	*realClient
	id int
}

// call calls a method on the chain gun.get(path[0]).get(path[1]) and so on.
func (c *realClient) call(method string, value any, path ...string) stream {
	c.calls++
	check(c.t, json.NewEncoder(c.in).Encode(object{"id": c.calls, "call": method, "path": path, "value": value}))
	return stream{c, c.calls}
}

func (s stream) all() []callback {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.callbacks[s.id]
}

func (s stream) await(what string, matches func(callback) bool) callback {
	s.t.Helper()
	if !within(func() bool { return slices.ContainsFunc(s.all(), matches) }) {
		s.t.Fatalf("no callback with %s among %+v", what, s.all())
	}
	return s.all()[slices.IndexFunc(s.all(), matches)]
}

func (s stream) first() callback {
	s.t.Helper()
	return s.await("anything", func(callback) bool { return true })
}

func (s stream) acknowledged() {
	s.t.Helper()
	if b := s.first(); !b.Durable {
		s.t.Fatalf("the write was refused: %s", b.Err)
	}
}

// awaitField waits for a node with a value at a key.
func (s stream) awaitField(key string, value any) callback {
	s.t.Helper()
	return s.await(key, func(b callback) bool {
		node, _ := b.Value.(object)
		got, has := node[key]
		return has && got == value
	})
}
