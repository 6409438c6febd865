//go:build !wasm

// Package relay is a TURN server for the members of one space. It carries packets only from one of its clients to another,
// so it opens no further port, and no client can reach another host through it.
package relay

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"net"
	"net/netip"
	"net/url"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/pion/logging"
	"github.com/pion/stun/v4"
	"github.com/pion/turn/v5"
	"golang.org/x/net/netutil"
)

// Lifetime is how long credentials can create allocations. A tab renews its own three times as often.
const Lifetime = time.Hour

const (
	realm = "lgos"

	maxPerUser  = 256 // allocations; a peer connection takes one for each transport and local address
	maxTCPConns = 4096
	portTries   = 8 // for a free port that UDP and TCP both have

	permissionTimeout = 5 * time.Minute // as in RFC 8656
)

// Options says where to listen, and for whom to relay.
type Options struct {
	Listen  netip.AddrPort         // for UDP and TCP; without an address, on all interfaces
	IP      netip.Addr             // of the relayed addresses, which only the relay itself sends to
	Secret  []byte                 // from which passwords derive
	Allowed func(user string) bool // is asked at every request, also of an allocation that exists
}

// Relay is a running TURN server.
type Relay struct {
	options Options
	port    int
	server  *turn.Server
	streams *streams

	mu          sync.Mutex
	allocations map[string]int // by user
}

// Start listens and serves.
func Start(o Options) (*Relay, error) {
	packets, listener, err := listen(o.Listen)
	if err != nil {
		return nil, err
	}
	r := &Relay{options: o, port: packets.LocalAddr().(*net.UDPAddr).Port, allocations: map[string]int{}}
	local := netip.AddrPortFrom(o.IP, uint16(r.port))
	r.streams = newStreams(netutil.LimitListener(listener, maxTCPConns), local)
	silent := &logging.DefaultLoggerFactory{Writer: io.Discard}
	ports := newExchange(o.IP)
	r.server, err = turn.NewServer(turn.ServerConfig{
		Realm: realm, LoggerFactory: silent,
		PacketConnConfigs: []turn.PacketConnConfig{{PacketConn: datagrams{packets, local}, RelayAddressGenerator: ports}},
		ListenerConfigs:   []turn.ListenerConfig{{Listener: r.streams, RelayAddressGenerator: ports}},
		PermissionTimeout: permissionTimeout,
		AuthHandler:       r.authenticate,
		QuotaHandler:      func(user, _ string, _ net.Addr) bool { return r.count(user, 0) < maxPerUser },
		EventHandler: turn.EventHandler{
			OnAllocationCreated: func(_, _ net.Addr, _, user, _ string, _ net.Addr, _ int) { r.count(user, 1) },
			OnAllocationDeleted: func(_, _ net.Addr, _, user, _ string) { r.count(user, -1) },
		},
	})
	if err != nil {
		return nil, errors.Join(err, packets.Close(), listener.Close())
	}
	return r, nil
}

// listen takes the same port for UDP and TCP.
func listen(at netip.AddrPort) (packets net.PacketConn, listener net.Listener, err error) {
	host := ""
	if at.Addr().IsValid() {
		host = at.Addr().String()
	}
	for range portTries {
		packets, err = net.ListenPacket("udp", net.JoinHostPort(host, strconv.Itoa(int(at.Port()))))
		if err != nil {
			return nil, nil, err
		}
		listener, err = net.Listen("tcp", net.JoinHostPort(host, strconv.Itoa(packets.LocalAddr().(*net.UDPAddr).Port)))
		if err == nil {
			return packets, listener, nil
		}
		packets.Close()
	}
	return nil, nil, err
}

// datagrams is the relay's UDP socket.
type datagrams struct {
	net.PacketConn
	local netip.AddrPort
}

// LocalAddr has the IP of the relayed addresses. pion permits a client only peers of this address's family, and a client
// may have come over the other.
func (d datagrams) LocalAddr() net.Addr { return net.UDPAddrFromAddrPort(d.local) }

// authenticate returns the user in a name of the form EXPIRY:USER, and the key that must have signed the request. The expiry
// applies only to new allocations, since a client cannot change the credentials of one that it has.
func (r *Relay) authenticate(request *turn.RequestAttributes) (user string, key []byte, ok bool) {
	seconds, user, _ := strings.Cut(request.Username, ":")
	expiry, err := strconv.ParseInt(seconds, 10, 64)
	expired := request.Method == stun.MethodAllocate && expiry < time.Now().Unix()
	if err != nil || expired || !r.options.Allowed(user) {
		return "", nil, false
	}
	return user, turn.GenerateAuthKey(request.Username, request.Realm, r.password(request.Username)), true
}

func (r *Relay) password(name string) string {
	mac := hmac.New(sha256.New, r.options.Secret)
	mac.Write([]byte(name))
	return base64.StdEncoding.EncodeToString(mac.Sum(nil))
}

// count adds to a user's number of allocations, and returns the sum.
func (r *Relay) count(user string, change int) int {
	r.mu.Lock()
	defer r.mu.Unlock()
	sum := r.allocations[user] + change
	r.allocations[user] = sum
	if sum == 0 {
		delete(r.allocations, user)
	}
	return sum
}

// Port returns the port on which the relay listens.
func (r *Relay) Port() int { return r.port }

// ICEServers returns the relay's URLs under a host name, for UDP and then for TCP, with new credentials for a user.
func (r *Relay) ICEServers(host, user string) []string { return r.iceServers(host, user, Lifetime) }

func (r *Relay) iceServers(host, user string, lifetime time.Duration) []string {
	name := fmt.Sprintf("%d:%s", time.Now().Add(lifetime).Unix(), user)
	password := r.password(name)
	base := fmt.Sprintf("turn:%s:%s@%s", url.QueryEscape(name), url.QueryEscape(password), net.JoinHostPort(host, strconv.Itoa(r.port)))
	return []string{base + "?transport=udp", base + "?transport=tcp"}
}

// Close stops the relay, and disconnects its clients.
func (r *Relay) Close() error {
	err := r.server.Close()
	r.streams.closeAll()
	return err
}
