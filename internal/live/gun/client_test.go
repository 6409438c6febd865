//go:build !wasm

package gun_test

import (
	"bufio"
	"bytes"
	"errors"
	"net"
	"net/http"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// TestRealClient has the real package and a node of another user read each other's writes, until an admin removes the
// gateway and the server restarts.
func TestRealClient(t *testing.T) {
	t.Parallel()
	o := options(t.TempDir())
	s := start(t, o)
	writer, reader := connect(t, s.GunURL), connect(t, s.GunURL)
	a := join(t, s)

	testFreeSouls(t, a, writer, reader)
	channel := testChat(t, a, writer, reader, s.GunIdentity)

	refused := func(b callback, code, why string) {
		t.Helper()
		if b.OK || b.Code != code || !strings.Contains(b.Err, why) {
			t.Errorf("got %+v, want the code %q and %q", b, code, why)
		}
	}
	refused(writer.call("set", "bare", "lgos/chat/general").first(), "", "must be a node with a text")
	refused(writer.call("put", "x", "lgos", "name").first(), "", "lgos.name: the field is read-only")
	theirs := reader.call("map", nil, "lgos/chat/general").awaitField("text", "edited by the admin").Key
	refused(writer.call("put", "forged", theirs, "text").first(), "app-rule", "only the author")

	role := reader.call("on", nil, "lgos", "role")
	role.first()
	who := [][]byte{s.GunIdentity[:]}
	a.write("revoke", object{"who": who})
	if !within(func() bool { return writer.call("put", object{"name": s.Name}, "lgos").first().Code == "rights" }) {
		t.Fatal("the gateway has not learnt of its removal")
	}
	refused(writer.call("put", object{"n": 1}, "late").first(), "rights", "no role in this space")
	a.write("grant", object{"who": who, "role": op.Guest})
	role.await("guest", func(b callback) bool { return b.Value == "guest" })
	refused(writer.call("put", object{"n": 1}, "late").first(), "rights", "no right to")
	a.awaitChat(channel, "edited by the admin", "second, edited")

	check(t, s.Close())
	again := connect(t, start(t, o).GunURL)
	again.call("on", nil, "plant").awaitField("height", 5.0)
	again.call("map", nil, "lgos", "chat", "general").await("the writer's key", func(b callback) bool { return b.Key == "mine" })
	refused(again.call("put", object{"n": 1}, "late").first(), "rights", "no right to")
}

func testFreeSouls(t *testing.T, a *admin, writer, reader *realClient) {
	if b := reader.call("once", nil, "nothing").first(); !b.Missing {
		t.Errorf("an unknown soul reads as %+v", b)
	}
	plant := reader.call("on", nil, "plant")
	want := object{"name": "fern <\"é🌿\">", "height": 0.1, "leaves": 12.0, "alive": true, "pests": nil}
	writer.call("put", want, "plant").acknowledged()
	writer.call("put", object{"pot": object{"litres": 3}}, "garden", "shed").acknowledged()
	plant.await("all fields", func(b callback) bool { return reflect.DeepEqual(b.Value, want) })
	if b := reader.call("once", nil, "garden", "shed", "pot", "litres").first(); b.Value != 3.0 {
		t.Errorf("a nested value reads as %+v", b)
	}

	element := a.find(`GunNode[soul="plant"]`)
	a.find(`GunNode[soul="garden/shed/pot"]`) // and so all that came before
	a.write("map_put", object{"element": element, "prop": "fields", "key": "height", "value": 4})
	plant.awaitField("height", 4.0)
	a.write("map_remove", object{"element": element, "prop": "fields", "key": "alive"})
	plant.awaitField("alive", nil)
	writer.call("put", 5, "plant", "height").acknowledged()
	plant.awaitField("height", 5.0)
}

func testChat(t *testing.T, a *admin, writer, reader *realClient, gateway op.Key) (channel []byte) {
	general := []string{"lgos", "chat", "general"}
	read := reader.call("map", nil, general...)
	// With so many fields, the package sends the link before the node.
	writer.call("set", object{"text": "first", "author": "forged", "a": 1, "b": 2, "c": 3, "d": 4, "e": 5, "f": 6, "g": 7}, general...).acknowledged()
	own := writer.call("map", nil, general...)
	channel = a.find(`Channel[name="general"]`)
	if m := a.awaitChat(channel, "first"); !bytes.Equal(m[0].Author, gateway[:]) {
		t.Errorf("the message is signed by %x, want the gateway", m[0].Author)
	}
	first := read.awaitField("author", gateway.String()).Key

	reply := a.write("send_message", object{"channel": channel, "text": "from the admin"})
	read.awaitField("author", a.identity.String())
	a.write("edit_message", object{"message": reply, "text": "edited by the admin"})
	own.awaitField("text", "edited by the admin")

	writer.call("put", object{"text": "second"}, append(general, "mine")...).acknowledged()
	writer.call("put", "second, edited", append(general, "mine", "text")...).acknowledged()
	writer.call("put", nil, append(general, first)...).acknowledged()
	a.awaitChat(channel, "edited by the admin", "second, edited")
	read.awaitField("text", "second, edited")
	read.await("the deletion", func(b callback) bool { return b.Key == first && b.Value == nil })

	keys := map[string]bool{}
	for _, b := range own.all() {
		keys[b.Key] = true
	}
	if len(keys) != 3 {
		t.Errorf("the writer saw three messages under the keys %v", keys)
	}
	return channel
}

// runExample starts the example of the manual, and returns a function that waits until it prints a line.
func runExample(t *testing.T, url string) (awaitLine func(string)) {
	_, out := launch(t, "example.cjs", url)
	lines := bufio.NewScanner(out)
	return func(want string) {
		t.Helper()
		defer time.AfterFunc(patience, func() { out.Close() }).Stop()
		for lines.Text() != want {
			if !lines.Scan() {
				t.Fatalf("the example has not printed %q", want)
			}
		}
	}
}

// TestExampleReconnects keeps the server away until the one retry that the package makes by itself has failed.
func TestExampleReconnects(t *testing.T) {
	t.Parallel()
	o := options(t.TempDir())
	s := start(t, o)
	awaitLine := runExample(t, s.GunURL)
	awaitLine("durable")
	check(t, s.Close())

	o.Listen = strings.TrimPrefix(s.LocalURL, "http://")
	listener, err := net.Listen("tcp", o.Listen)
	check(t, err)
	defer time.AfterFunc(patience, func() { listener.Close() }).Stop()
	retry, err := listener.Accept()
	check(t, err)
	_, err = http.ReadRequest(bufio.NewReader(retry))
	check(t, errors.Join(err, retry.Close(), listener.Close()))

	s = start(t, o)
	connect(t, s.GunURL).call("set", object{"text": "back again"}, "lgos", "chat", "general").acknowledged()
	awaitLine(s.GunIdentity.String() + " back again")
}

// TestLocalStoreIsNotDurable has the package's default store, which acknowledges every put, beside the gateway.
func TestLocalStoreIsNotDurable(t *testing.T) {
	t.Parallel()
	c := connect(t, start(t, options(t.TempDir())).GunURL, "browser")
	refused := c.call("put", object{"text": strings.Repeat("x", 5000)}, "long")
	stored := c.call("put", object{"text": "x"}, "short")
	local := func(b callback) bool { return b.OK && !b.Durable }
	refused.await("the local store's ok", local)
	refused.await("the gateway's error", func(b callback) bool { return strings.Contains(b.Err, "the limit is 4000") })
	stored.await("the local store's ok", local)
	stored.await("the gateway's ok", func(b callback) bool { return b.Durable })
}

// TestExampleAndRestarts runs the example of the manual. It then writes while the beacon is away, and restarts the server
// after the gateway's removal.
func TestExampleAndRestarts(t *testing.T) {
	t.Parallel()
	o := options(t.TempDir())
	s := start(t, o)
	awaitLine := runExample(t, s.GunURL)
	awaitLine(s.GunIdentity.String() + " hello")
	check(t, s.Close())

	alone := o
	alone.NoBeacon = true
	s = start(t, alone)
	conn, _ := dial(t, s.GunURL, "")
	conn.send(putOf("waiting", "k", "1", 1))
	conn.expect(putOf("waiting", "k", "1", 1), "not durable yet") // it signs nothing, but relies on the first
	if got := conn.reply(); !strings.Contains(got, "not durable yet") {
		t.Errorf("without a beacon, a put gets %s", got)
	}
	check(t, s.Close())

	s = start(t, o)
	a := join(t, s)
	a.find(`GunNode[soul="waiting"]`)
	conn, _ = dial(t, s.GunURL, "")
	conn.expect(putOf("waiting", "k", "1", 1), `"durable":true`)
	a.write("revoke", object{"who": [][]byte{s.GunIdentity[:]}})
	check(t, s.Close())

	conn, _ = dial(t, start(t, o).GunURL, "")
	if !within(func() bool {
		conn.send(getOf("waiting"))
		return strings.Contains(conn.reply(), "no role in this space")
	}) {
		t.Error("a restart has undone the gateway's removal")
	}
}
