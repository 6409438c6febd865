//go:build !wasm

package gun

import (
	"context"
	"crypto/rand"
	"crypto/subtle"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"sync"

	"github.com/coder/websocket"
	"golang.org/x/time/rate"

	"github.com/lifegraph-os/lgos-sim/internal/live/native"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Path is where clients expect a gateway.
const Path = "/gun"

// Options configures a gateway.
type Options struct {
	Node     *native.Node // signed in as Identity
	Identity op.Key
	Genesis  []byte // of the node's space
	Key      string // which a client must give as the URL's parameter key
}

// Gateway is an http.Handler. It must be mounted behind a check of the request's host and origin.
type Gateway struct {
	ctx   context.Context
	stop  context.CancelFunc
	key   string
	name  string        // random; the gateway's id as a peer, and the prefix of its messages' ids
	slots chan struct{} // one for each client

	mu            sync.Mutex // guards the rest, and orders all requests to the node
	space         *space
	subscriptions map[string]*subscription
	idle          idleSouls
	heads         []byte  // of the node, when it was last asked
	changedAt     float64 // the state at which they were found changed; no change of the graph is later
	unpublished   bool    // they have changed since all subscriptions were read
	writeRate     *rate.Limiter
	awaited       int
	messages      uint64
}

// ErrSealed refuses a space whose content is encrypted.
var ErrSealed = errors.New("the space is sealed, and a GUN gateway would hand out its plaintext")

// New starts a gateway. The caller must close it, and then its node.
func New(o Options) (*Gateway, error) {
	genesis, err := op.NewStore(2 * op.MaxBytes).Open(o.Genesis)
	if err != nil {
		return nil, fmt.Errorf("genesis: %w", err)
	}
	founding, ok := op.FoundingOf(genesis.Args)
	switch {
	case !ok:
		return nil, errors.New("genesis: it does not found a space")
	case founding.Charter.Secrecy != op.Plain:
		return nil, ErrSealed
	case o.Key == "":
		return nil, errors.New("a GUN gateway needs a key")
	}
	g := &Gateway{
		key: o.Key, name: rand.Text()[:12], slots: make(chan struct{}, maxClients),
		subscriptions: map[string]*subscription{}, writeRate: rate.NewLimiter(fieldsPerSecond, fieldBurst),
	}
	g.ctx, g.stop = context.WithCancel(context.Background())
	g.space = &space{ctx: g.ctx, node: o.Node, name: founding.Name, identity: o.Identity}
	go g.watch()
	return g, nil
}

// Close disconnects all clients.
func (g *Gateway) Close() error {
	g.stop()
	return nil
}

func (g *Gateway) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if subtle.ConstantTimeCompare([]byte(r.URL.Query().Get("key")), []byte(g.key)) != 1 {
		http.Error(w, "the key is missing or wrong: use the whole URL that lgos-sim live --gun prints", http.StatusForbidden)
		return
	}
	select {
	case g.slots <- struct{}{}:
		defer func() { <-g.slots }()
	default:
		http.Error(w, fmt.Sprintf("the gateway serves at most %d clients", maxClients), http.StatusServiceUnavailable)
		return
	}
	// The server has checked the origin. If Accept fails, it has answered.
	if conn, err := websocket.Accept(w, r, &websocket.AcceptOptions{InsecureSkipVerify: true}); err == nil {
		g.serve(conn)
	}
}

// encode gives a message an id and returns its JSON. If it is a reply, to is the id of the client's message.
func (g *Gateway) encode(m map[string]any, to string) []byte {
	g.messages++
	m["#"] = g.name + strconv.FormatUint(g.messages, 36) + "." // a client appends digits to derive ids
	if to != "" {
		m["@"] = to
	}
	return []byte(jsonOf(m))
}
