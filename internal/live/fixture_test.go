//go:build !wasm

package live

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"path/filepath"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/live/native"
	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

const patience = 2 * time.Minute

func contextOf(t testing.TB) context.Context {
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	t.Cleanup(cancel)
	return ctx
}

func check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func eventually(t testing.TB, what string, holds func() bool) {
	t.Helper()
	for deadline := time.Now().Add(patience); !holds(); time.Sleep(20 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatalf("timed out waiting until %s", what)
		}
	}
}

func optionsIn(data string) Options {
	return Options{Listen: "127.0.0.1:0", NodeOptions: NodeOptions{Data: data}}
}

func start(t testing.TB, o Options) *Server {
	t.Helper()
	s, err := Start(o)
	check(t, err)
	t.Cleanup(func() { s.Close() })
	return s
}

// user is a name from which the keys of a user and of its node derive.
type user string

func (u user) seed(purpose string) []byte {
	seed := sha256.Sum256([]byte(string(u) + purpose))
	return seed[:]
}

func (u user) identity() op.Key { return op.KeyOf(ed25519.NewKeyFromSeed(u.seed("identity"))) }

func (u user) who() [][]byte { return [][]byte{new(u.identity())[:]} }

// present presents a token, and starts no node.
func (u user) present(t testing.TB, server, token string) error {
	_, err := native.Join(contextOf(t), server, token, u.identity(), u.seed("address"))
	return err
}

// join returns the user's node with an empty store, once it knows its role.
func (u user) join(t testing.TB, server, token string) *native.Node {
	t.Helper()
	s, err := native.Join(contextOf(t), server, token, u.identity(), u.seed("address"))
	check(t, err)
	return u.open(t, s, server)
}

// open is like join for a user who has a setup.
func (u user) open(t testing.TB, s *setup.Setup, server string) *native.Node {
	t.Helper()
	ctx := contextOf(t)
	n, err := native.Open(native.Options{Setup: s, Store: filepath.Join(t.TempDir(), "node.db"), Server: server, Loopback: true})
	check(t, err)
	t.Cleanup(func() { check(t, n.Close()) })
	check(t, n.SignIn(ctx, u.seed("identity")))
	check(t, n.AwaitRole(ctx, u.identity()))
	return n
}

// write makes a request and waits until it is durable.
func write(t testing.TB, n *native.Node, name string, fields native.Fields) op.ID {
	t.Helper()
	ctx := contextOf(t)
	w, err := n.Write(ctx, name, fields)
	check(t, err)
	check(t, w.Durable(ctx))
	return w.Op
}

func createChannel(t testing.TB, n *native.Node) []byte {
	t.Helper()
	return new(op.ElementOf(write(t, n, "create_channel", native.Fields{"name": "general"}), 0))[:]
}

func awaitSameState(t testing.TB, nodes ...*native.Node) {
	t.Helper()
	eventually(t, "the nodes have the same operations and state", func() bool {
		for _, query := range []string{step.InspectOps, step.InspectState} {
			want := nodes[0].InspectSpace(query)
			for _, n := range nodes[1:] {
				if len(want) == 0 || !bytes.Equal(n.InspectSpace(query), want) {
					return false
				}
			}
		}
		return true
	})
}
