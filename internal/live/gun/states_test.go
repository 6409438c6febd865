//go:build !wasm

package gun_test

import (
	"encoding/json"
	"fmt"
	"testing"
	"time"
)

// stated is a value with its state.
type stated struct {
	value any
	state float64
}

// fieldsIn returns the fields of a soul in a message of the gateway.
func fieldsIn(t *testing.T, message, soul string) map[string]stated {
	t.Helper()
	var m struct{ Put map[string]object }
	check(t, json.Unmarshal([]byte(message), &m))
	meta, _ := m.Put[soul]["_"].(object)
	states, _ := meta[">"].(object)
	fields := map[string]stated{}
	for key, state := range states {
		fields[key] = stated{m.Put[soul][key], state.(float64)}
	}
	return fields
}

// readOnce reads a soul on a connection of its own, which leaves no subscription behind.
func readOnce(t *testing.T, url, soul string) map[string]stated {
	t.Helper()
	s, _ := dial(t, url, "")
	defer s.CloseNow()
	s.send(getOf(soul))
	return fieldsIn(t, s.reply(), soul)
}

// TestStatesOfChat checks what a client needs of states. It holds back a field that is dated after its own clock, and
// ignores one whose state is not above the state that it has.
func TestStatesOfChat(t *testing.T) {
	t.Parallel()
	slowClock := float64(time.Now().Add(-time.Hour).UnixMilli())
	o := options(t.TempDir())
	s := start(t, o)
	a := join(t, s)
	channel := a.write("create_channel", object{"name": "general"})
	id := a.write("send_message", object{"channel": channel, "text": "first"})
	soul := fmt.Sprintf("lgos/message/%x", id)
	awaitText := func(text any) (got stated) {
		t.Helper()
		if !within(func() bool {
			got = readOnce(t, s.GunURL, soul)["text"]
			return got.value == text
		}) {
			t.Fatalf("the text is %v, want %v", got.value, text)
		}
		return got
	}
	if !within(func() bool { return len(readOnce(t, s.GunURL, "lgos/chat/general")) == 1 }) {
		t.Fatal("the gateway does not have the message")
	}
	for _, step := range [][2]string{{"lgos", "chat"}, {"lgos/chat", "general"}, {"lgos/chat/general", soul}, {soul, "text"}, {soul, "author"}} {
		got := readOnce(t, s.GunURL, step[0])[step[1]]
		if got.state <= 0 || got.state > slowClock {
			t.Errorf("%s.%s has the state %f, for which a client whose clock is an hour behind waits", step[0], step[1], got.state)
		}
	}

	// The gateway's value replaces a refused one in the client.
	forger, _ := dial(t, s.GunURL, "")
	forged := time.Now().UnixMilli()
	forger.send(putOf(soul, "author", `"forged"`, forged))
	_, correction, err := forger.Read(contextOf(t))
	check(t, err)
	if got := fieldsIn(t, string(correction), soul)["author"]; got.value != a.identity.String() || got.state <= float64(forged) {
		t.Errorf("after a refused put at %d, the client gets %s", forged, correction)
	}

	first := awaitText("first")
	a.write("edit_message", object{"message": id, "text": "second"})
	second := awaitText("second")
	writer, _ := dial(t, s.GunURL, "")
	writer.expect(putOf("elsewhere", "k", "1", 1), `"ok"`)
	if again := awaitText("second"); second.state <= first.state || again != second {
		t.Errorf("the text is %v, after an edit %v, and after a write elsewhere %v", first, second, again)
	}

	a.write("edit_message", object{"message": id, "text": "first"})
	check(t, s.Close())
	s = start(t, o)
	if third := awaitText("first"); third.state <= second.state {
		t.Errorf("after another edit and a restart the text is %v, which a client that has %v ignores", third, second)
	}
}
