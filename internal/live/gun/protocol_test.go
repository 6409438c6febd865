//go:build !wasm

package gun_test

import (
	"crypto/ed25519"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/coder/websocket"

	"github.com/lifegraph-os/lgos-sim/internal/live"
	"github.com/lifegraph-os/lgos-sim/internal/live/gun"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// socket sends what the real package would not, or not on demand.
type socket struct {
	t *testing.T
	*websocket.Conn
}

func dial(t *testing.T, url, origin string) (socket, int) {
	t.Helper()
	header := http.Header{}
	if origin != "" {
		header.Set("Origin", origin)
	}
	conn, response, err := websocket.Dial(contextOf(t), url, &websocket.DialOptions{HTTPHeader: header})
	if response == nil {
		t.Fatal(err)
	}
	if err == nil {
		conn.SetReadLimit(-1)
		t.Cleanup(func() { conn.CloseNow() })
	}
	return socket{t, conn}, response.StatusCode
}

func (s socket) send(text string) {
	s.t.Helper()
	check(s.t, s.Write(contextOf(s.t), websocket.MessageText, []byte(text)))
}

// reply returns the next message that is no broadcast.
func (s socket) reply() string {
	s.t.Helper()
	for {
		_, b, err := s.Read(contextOf(s.t))
		check(s.t, err)
		var m object
		if check(s.t, json.Unmarshal(b, &m)); m["@"] != nil || m["dam"] != nil {
			return string(b)
		}
	}
}

func (s socket) expect(text, want string) {
	s.t.Helper()
	s.send(text)
	if got := s.reply(); !strings.Contains(got, want) {
		s.t.Errorf("%.200s\ngets %.300s\nwant %s", text, got, want)
	}
}

func putOf(soul, key, value string, state int64) string {
	return fmt.Sprintf(`{"#":"p","put":{%q:{"_":{"#":%[1]q,">":{%q:%d}},%[2]q:%[4]s}}}`, soul, key, state, value)
}

func getOf(soul string) string { return fmt.Sprintf(`{"#":"g","get":{"#":%q}}`, soul) }

func TestProtocol(t *testing.T) {
	t.Parallel()
	o := options(t.TempDir())
	o.GunOrigins = []string{"https://app.example.org:443"}
	server := start(t, o)
	for _, c := range []struct {
		url, origin string
		want        int
	}{
		{server.URL + gun.Path, "", http.StatusForbidden},
		{server.GunURL + "x", "", http.StatusForbidden},
		{server.GunURL, "https://other.example.org", http.StatusForbidden},
		{server.URL + "/signal", "https://app.example.org", http.StatusForbidden},
		{server.GunURL, "https://app.example.org", http.StatusSwitchingProtocols},
	} {
		if _, got := dial(t, c.url, c.origin); got != c.want {
			t.Errorf("%s from %q: status %d, want %d", c.url, c.origin, got, c.want)
		}
	}
	s, _ := dial(t, server.GunURL, server.URL)
	const ok = `"ok":{"":1,"durable":true}`
	now, long := time.Now().UnixMilli(), strings.Repeat("k", 1024)
	for _, c := range [][2]string{
		{`{"#":"h","dam":"?"}`, `"pid"`},
		{"[" + putOf("a", "k", `"new"`, 20) + "]", ok},
		{putOf("a", "k", `"stale"`, 10), ok},
		{putOf("a", "k", `"lesser"`, 20), ok},
		{getOf("a"), `{"_":{"#":"a",">":{"k":20}},"k":"new"}`},
		{putOf("a", "k", `"the greater"`, 20), ok},
		{getOf("a"), `"k":"the greater"`},
		{putOf(long, long, `"`+strings.Repeat("x", 4000)+`"`, 1), ok},
		{getOf(long), strings.Repeat("x", 4000)},
		{putOf(`"] | \`, "k", "1e300", 1), ok},
		{getOf(`"] | \`), `"k":1e+300`},
		{putOf("soon", "k", "1", now+300), ok},
		{putOf("a", "k", "1", now+3_600_000), "set the client's clock"},
		{putOf("~alice", "k", "1", 1), "SEA"},
		{putOf("lgos/other", "k", "1", 1), "reserved"},
		{putOf("lgos/chat/none", "k", `{"#":"a"}`, 1), "no such channel"},
		{putOf("lgos/chat", "a/b", `{"#":"lgos/chat/a/b"}`, 1), "%2F"},
		{putOf("lgos/chat", "a%2Fb", `{"#":"lgos/chat/a%2Fb"}`, 1), ok},
		{getOf("lgos/chat"), `"a%2Fb":{"#":"lgos/chat/a%2Fb"}`},
		{putOf("lgos/chat/a%2Fb", "k", `{"#":"a"}`, 1), "the linked node has none"},
		{"[" + putOf("lgos/chat/a%2Fb", "k", `{"#":"m"}`, 1) + "," + strings.Replace(putOf("m", "text", `"late"`, 1), `"#":"p",`, "", 1) + "]", ok},
		{getOf("m"), `"author":"` + server.GunIdentity.String()},
		{putOf("lgos/chat/a%2Fb", "again", `{"#":"m"}`, 1), "needs a new node"},
		{putOf("lgos/chat/a%2Fb", "k", "null", 1), ok},
		{getOf("m"), `"text":null`},
		{`{"#":"p","put":7}`, "object of nodes"},
		{"nonsense", `"dam":"!"`},
	} {
		s.expect(c[0], c[1])
	}

	// Puts that change nothing count against the rate too, and cost no disk.
	fields := object{"_": object{"#": "lgos/chat/a%2Fb", ">": object{}}}
	for i := range 256 {
		fields[fmt.Sprint(i)], fields["_"].(object)[">"].(object)[fmt.Sprint(i)] = nil, 1
	}
	large, _ := json.Marshal(object{"#": "p", "put": object{"lgos/chat/a%2Fb": fields}})
	if !within(func() bool { s.send(string(large)); return strings.Contains(s.reply(), "fields a second") }) {
		t.Error("writes have no limit of rate")
	}

	go s.Write(contextOf(t), websocket.MessageText, make([]byte, 2<<20+1))
	if _, _, err := s.Read(contextOf(t)); err == nil {
		t.Error("a frame above the limit leaves the connection open")
	}
	for clients := 0; ; clients++ {
		if _, status := dial(t, server.GunURL, ""); status == http.StatusServiceUnavailable {
			break
		} else if clients == 64 {
			t.Fatal("clients have no limit")
		}
	}
}

func TestOffByDefault(t *testing.T) {
	t.Parallel()
	o := options(t.TempDir())
	o.Gun = false
	if _, status := dial(t, start(t, o).URL+gun.Path, ""); status != http.StatusNotFound {
		t.Errorf("status %d, want 404", status)
	}
	o.GunOrigins = []string{"https://app.example.org"}
	if _, err := live.Start(o); err == nil || !strings.Contains(err.Error(), "--gun-origin needs --gun") {
		t.Errorf("an origin without the gateway gives %v", err)
	}
}

func TestSealedSpace(t *testing.T) {
	key := ed25519.NewKeyFromSeed(make([]byte, 32))
	founding := op.Founding{Name: "secret", Members: []op.Membership{{Identity: op.KeyOf(key), Role: op.Owner}}}
	founding.Charter.Secrecy = op.Plain + 1
	if _, err := gun.New(gun.Options{Genesis: op.Genesis(founding.Args(), key, key, 1, 0), Key: "key"}); !errors.Is(err, gun.ErrSealed) {
		t.Errorf("a sealed space gives %v", err)
	}
}
