//go:build !wasm

package live

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/live/native"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

func operations(n *native.Node) int { return len(n.InspectSpace(step.InspectOps)) / len(op.ID{}) }

// grants counts a node's grants. Its other operations include checkpoints, which come at any time.
func grants(t *testing.T, n *native.Node) (count int) {
	store := op.NewStore(1 << 20)
	for id := range slices.Chunk(n.InspectSpace(step.InspectOps), len(op.ID{})) {
		o, err := store.Open(n.Inspect(fmt.Sprintf("%s %x", step.InspectOp, id))[1:])
		check(t, err)
		if o.Kind == op.RightsGrant {
			count++
		}
	}
	return count
}

func expectError(t testing.TB, err error, text string) {
	t.Helper()
	if err == nil || !strings.Contains(err.Error(), text) {
		t.Errorf("got the error %v, want one with %q", err, text)
	}
}

func TestJoinIsIdempotent(t *testing.T) {
	t.Parallel()
	s, ann := start(t, optionsIn(t.TempDir())), user("ann")
	var joins sync.WaitGroup
	for range 4 {
		joins.Go(func() {
			if err := ann.present(t, s.URL, s.MemberToken); err != nil {
				t.Error(err)
			}
		})
	}
	joins.Wait()
	if n := operations(s.node); n != 2 {
		t.Errorf("four joins left %d operations, want the genesis and one grant", n)
	}
	first, err := native.Join(contextOf(t), s.URL, s.AdminToken, ann.identity(), ann.seed("address"))
	check(t, err)
	second, err := native.Join(contextOf(t), s.URL, s.MemberToken, ann.identity(), ann.seed("address"))
	check(t, err)
	if role := s.node.Role(ann.identity()); role != op.Admin || !reflect.DeepEqual(first, second) {
		t.Errorf("the admin link and then the member link gave the role %v and the setups\n%+v\n%+v", role, first, second)
	}
	expectError(t, user("bob").present(t, s.URL, s.MemberToken[1:]), "not valid here")
	if n := operations(s.node); n != 3 {
		t.Errorf("the space has %d operations, want 3", n)
	}
}

func TestJoinDoesNotUndoRevocation(t *testing.T) {
	t.Parallel()
	o := optionsIn(t.TempDir())
	s, bob, cy := start(t, o), user("bob"), user("cy")
	admin, removed := user("ann").join(t, s.URL, s.AdminToken), bob.join(t, s.URL, s.MemberToken)
	check(t, cy.present(t, s.URL, s.AdminToken))
	check(t, admin.AwaitRole(contextOf(t), cy.identity()))
	write(t, admin, "revoke", native.Fields{"who": append(bob.who(), cy.who()...)})
	write(t, admin, "grant", native.Fields{"who": cy.who(), "role": op.Guest})
	eventually(t, "the removed node knows", func() bool { return removed.Role(bob.identity()) == op.None })
	_, err := removed.Write(contextOf(t), "create_channel", native.Fields{"name": "mine"})
	if denial, ok := errors.AsType[*step.Denial](err); !ok || denial.Code != step.DenyRights {
		t.Errorf("a removed user's write ended with %v", err)
	}
	for range 2 {
		before := grants(t, s.node)
		expectError(t, bob.present(t, s.URL, s.MemberToken), "you were removed")
		expectError(t, bob.present(t, s.URL, s.AdminToken), "you were removed")
		check(t, cy.present(t, s.URL, s.AdminToken))
		if b, c := s.node.Role(bob.identity()), s.node.Role(cy.identity()); b != op.None || c != op.Guest || grants(t, s.node) != before {
			t.Errorf("after joining again the roles are %v and %v, want none and guest, and no new grant", b, c)
		}
		check(t, s.Close())
		s = start(t, o)
	}
}

// TestGrantLosesToUnseenRevocation has the server lose its store, and with it the revocation.
func TestGrantLosesToUnseenRevocation(t *testing.T) {
	t.Parallel()
	o := optionsIn(t.TempDir())
	s, bob := start(t, o), user("bob")
	check(t, bob.present(t, s.URL, s.MemberToken))
	admin := user("ann").join(t, s.URL, s.AdminToken)
	write(t, admin, "revoke", native.Fields{"who": bob.who()})
	check(t, s.Close())
	check(t, os.Remove(filepath.Join(o.Data, beaconStore)))

	logged := make(chan string, 16) // the server later reports its stall
	o.Log = func(line string) { logged <- line }
	s = start(t, o) // on another port, so the admin's node cannot reach it
	if len(logged) != 1 {
		t.Fatalf("logged %d lines, want 1", len(logged))
	}
	if line := <-logged; !strings.Contains(line, "beacon.db is missing") {
		t.Errorf("logged %q", line)
	}
	check(t, bob.present(t, s.URL, s.MemberToken))
	var export struct {
		Bundle []byte `cbor:"bundle"`
	}
	check(t, admin.Read(contextOf(t), "export_space", nil, &export))
	check(t, s.node.Read(contextOf(t), "import_space", native.Fields{"bundle": export.Bundle}, nil))
	if role := s.node.Role(bob.identity()); role != op.None || operations(s.node) != operations(admin)+1 {
		t.Errorf("with the revocation back, the role is %v among %d operations", role, operations(s.node))
	}
}

func TestNewLinks(t *testing.T) {
	t.Parallel()
	o := optionsIn(t.TempDir())
	old := start(t, o)
	check(t, user("ann").present(t, old.URL, old.MemberToken))
	check(t, old.Close())
	for _, o.NewLinks = range []bool{true, false} {
		s := start(t, o)
		expectError(t, user("bob").present(t, s.URL, old.MemberToken), "not valid here")
		expectError(t, user("bob").present(t, s.URL, old.AdminToken), "not valid here")
		check(t, user("cy").present(t, s.URL, s.MemberToken))
		if s.node.Role(user("ann").identity()) != op.Member {
			t.Error("a member lost its role")
		}
		check(t, s.Close())
	}
}
