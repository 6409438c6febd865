package node

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

type deskWrite struct {
	do     string
	fields deskFields
}

// burst makes writes without completing a commit. Its result completes them all, and returns "ok" or the code of the denial
// for each write.
func (d desk) burst(writes ...deskWrite) (outcomes func() string) {
	const first = 1000
	got := make([]string, len(writes))
	d.g.intercept = func(_ *peer, e step.Effect) bool {
		r, isReply := e.(*step.Reply)
		if isReply && r.Request >= first {
			body := step.Denial{Code: "ok"}
			_ = cbor.Unmarshal(r.Body, &body) // the stage checks that it is a map
			got[r.Request-first] = string(body.Code)
		}
		return false
	}
	for i, w := range writes {
		d.ask(first+uint64(i), w.do, w.fields)
	}
	return func() string {
		d.g.settle()
		d.g.intercept = nil
		return strings.Join(got, " ")
	}
}

// TestWritesFollowPendingWrites makes a write that the one before forbids, on a node without peers. It must be denied if the
// first is stored, and accepted if the disk refuses that.
func TestWritesFollowPendingWrites(t *testing.T) {
	for name, pair := range map[string]func(d desk) (first, second deskWrite, want step.DenialCode){
		"used invitation": func(d desk) (_, _ deskWrite, _ step.DenialCode) {
			d.do("ann", "create_invitation", inviting("link", "member", 2))
			use := deskWrite{"use_invitation", d.applying("link", "cat")}
			return use, use, step.DenyNoChange
		},
		"withdrawn invitation": func(d desk) (_, _ deskWrite, _ step.DenialCode) {
			e := d.do("ann", "create_invitation", inviting("link", "member", 2))
			return deskWrite{"withdraw_invitation", deskFields{"invitation": e}}, deskWrite{"use_invitation", d.applying("link", "cat")}, step.DenyAppRule
		},
		"revoked inviter": func(d desk) (_, _ deskWrite, _ step.DenialCode) {
			d.do("bob", "create_invitation", inviting("link", "member", 2))
			return deskWrite{"revoke", deskFields{"who": []op.Key{keyOf("bob")}}}, deskWrite{"use_invitation", d.applying("link", "cat")}, step.DenyAppRule
		},
		"deleted goal": func(d desk) (_, _ deskWrite, _ step.DenialCode) {
			e := d.do("ann", "create_goal", deskFields{"title": "Ship"})
			return deskWrite{"delete_goal", deskFields{"goal": e}}, deskWrite{"create_task", deskFields{"part_of": e, "title": "Pack"}}, step.DenyNotFound
		},
		"deleted message": func(d desk) (_, _ deskWrite, _ step.DenialCode) {
			e := d.do("ann", "send_message", deskFields{"channel": d.do("ann", "create_channel", deskFields{"name": "hall"}), "text": "a"})
			return deskWrite{"delete_message", deskFields{"message": e}}, deskWrite{"edit_message", deskFields{"message": e, "text": "b"}}, step.DenyNotFound
		},
		"deleted vertex": func(d desk) (_, _ deskWrite, _ step.DenialCode) {
			e := d.do("ann", "graph_create", deskFields{"type": "note"})
			return deskWrite{"graph_delete", deskFields{"element": e}}, deskWrite{"graph_set", deskFields{"element": e, "prop": "p", "value": 1}}, step.DenyNotFound
		},
	} {
		t.Run(name, func(t *testing.T) {
			for _, c := range []struct {
				charter op.Charter
				refused bool
			}{{}, {refused: true}, {charter: op.Charter{Secrecy: op.JoinedHistory}}} {
				d := newReception(t, c.charter)
				first, second, denial := pair(d)
				d.signIn("ann")
				d.g.settle()
				outcomes := d.burst(first, second)
				want := "ok " + string(denial)
				if c.refused {
					d.refuseOldestWrite()
					want = "storage ok"
				}
				if got := outcomes(); got != want {
					t.Errorf("%+v: got %q, want %q", c, got, want)
				}
			}
		})
	}
}

// refuseOldestWrite fails commits until the node gives that write up.
func (d desk) refuseOldestWrite() {
	oldest := d.node.journal.Pending(d.log())[0]
	for refused := true; refused && slices.Contains(d.node.journal.Pending(d.log()), oldest); {
		refused = d.disked(step.QuotaExceeded)
	}
}

func TestWriteQueue(t *testing.T) {
	d := newReception(t, op.Charter{})
	goal, channel := deskWrite{"create_goal", deskFields{"title": "Ship"}}, deskWrite{"create_channel", deskFields{"name": "hall"}}
	outcomes := d.burst(channel, goal, channel, goal, channel)
	if signed := len(d.node.journal.Pending(d.log())); signed != 3 {
		t.Errorf("%d writes were signed at once, want the 3 before the second goal", signed)
	}
	answered(t, d.peer, step.Shown, "view_access", nil)
	if got := outcomes(); got != "ok ok ok ok ok" {
		t.Errorf("got %q, want all accepted", got)
	}

	outcomes = d.burst(goal, goal)
	seed := seedOf("eve")
	d.ask(1, "sign_in", deskFields{"seed": seed[:]})
	if got, want := outcomes(), "ok not-signed-in"; got != want {
		t.Errorf("with another user: got %q, want %q", got, want)
	}
}

// TestBurstWaitsInTheQueue counts the operations against which a write is checked, which must not grow with the burst.
func TestBurstWaitsInTheQueue(t *testing.T) {
	d := newReception(t, op.Charter{})
	writes := slices.Repeat([]deskWrite{{"graph_create", deskFields{"type": "note"}}}, maxPendingWrites+20)
	outcomes := d.burst(writes...)
	if signed := len(d.node.journal.Pending(d.log())); signed != maxPendingWrites {
		t.Errorf("%d writes were signed at once, want %d", signed, maxPendingWrites)
	}
	if accepted := strings.Count(outcomes(), "ok"); accepted != len(writes) {
		t.Errorf("%d writes were accepted, want all %d", accepted, len(writes))
	}
}

func TestPendingWritesAreDecryptedOnce(t *testing.T) {
	d := newReception(t, op.Charter{Secrecy: op.SharedHistory})
	note := deskWrite{"graph_create", deskFields{"type": "note"}}
	d.do("ann", note.do, note.fields) // which shares a key
	outcomes := d.burst(note, note)
	k, signed := d.node.keyring(d.log()), d.node.journal.Pending(d.log())
	var cached, fresh step.Effects
	first, again := k.ReadPending(signed, new(step.Effects)), k.ReadPending(signed, &cached)
	if len(first) != 2 || !slices.Equal(first, again) {
		t.Errorf("got %v and then %v, want the same two plaintexts", first, again)
	}
	if want := k.ReadOwn(signed, &fresh); !reflect.DeepEqual(again, want) || cached.Cost != fresh.Cost {
		t.Errorf("got %v for %v, want %v for %v", again, cached.Cost, want, fresh.Cost)
	}
	seed := seedOf("outsider")
	d.ask(1, "sign_in", deskFields{"seed": seed[:]})
	if got := k.ReadPending(signed, new(step.Effects)); len(got) > 0 {
		t.Errorf("the next user reads %d of the pending writes", len(got))
	}
	outcomes()
}
