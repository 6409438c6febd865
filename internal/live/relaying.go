//go:build !wasm

package live

import (
	"cmp"
	"crypto/rand"
	"encoding/hex"
	"fmt"
	"net"
	"net/netip"
	"net/url"
	"slices"
	"sync"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/live/relay"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// relayOwnUser names the server's own node at its relay. All other users are identities, in hexadecimal.
const relayOwnUser = "server"

var loopbackIP = netip.AddrFrom4([4]byte{127, 0, 0, 1})

// startRelay starts the relay, if the options ask for one. Its passwords end with the process, and tabs fetch new ones
// whenever they reconnect.
func (s *Server) startRelay() error {
	o := &s.options
	if o.Relay == "" {
		return nil
	}
	at, err := parsePort("--relay", o.Relay)
	if err != nil {
		return err
	}
	public, _ := netip.ParseAddr(o.PublicIP)
	ip := cmp.Or(public, at.Addr(), firstOwnIP())
	s.relay, err = relay.Start(relay.Options{Listen: at, IP: ip, Secret: []byte(rand.Text()), Allowed: s.mayRelay})
	if err != nil {
		return fmt.Errorf("--relay %s: %w", o.Relay, err)
	}
	s.onClose(s.relay.Close)
	return nil
}

// firstOwnIP returns an IPv4 address of this host: one that other hosts could use, if there is any.
func firstOwnIP() netip.Addr {
	addresses, _ := net.InterfaceAddrs()
	for _, a := range addresses {
		prefix, _ := netip.ParsePrefix(a.String())
		if prefix.Addr().Is4() && prefix.Addr().IsGlobalUnicast() {
			return prefix.Addr()
		}
	}
	return loopbackIP
}

// RelayAddress returns the host and the port at which users reach the relay, or "" if there is none.
func (s *Server) RelayAddress() string {
	if s.relay == nil {
		return ""
	}
	return net.JoinHostPort(s.relayHost(), fmt.Sprint(s.relay.Port()))
}

// relayHost returns the address that the relay listens on or, if those are all, the server's name.
func (s *Server) relayHost() string {
	at, _ := parsePort("--relay", s.options.Relay)
	switch {
	case s.options.PublicIP != "":
		return s.options.PublicIP
	case at.Addr().IsValid():
		return at.Addr().String()
	}
	u, _ := url.Parse(s.URL)
	if isLoopback(u.Hostname()) {
		return firstOwnIP().String() // Firefox uses no relay on loopback
	}
	return u.Hostname()
}

// iceServersFor returns the ICE servers that a user gets.
func (s *Server) iceServersFor(identity []byte) []string {
	if s.relay == nil {
		return s.options.ICEServers
	}
	return slices.Concat(s.options.ICEServers, s.relay.ICEServers(s.relayHost(), hex.EncodeToString(identity)))
}

// ownRelay returns the relay for the server's own node, over UDP. A tab that can use only the relay reaches the beacon there.
func (s *Server) ownRelay() []string {
	at, _ := parsePort("--relay", s.options.Relay)
	return s.relay.ICEServers(cmp.Or(at.Addr(), loopbackIP).String(), relayOwnUser)[:1]
}

func (s *Server) mayRelay(user string) bool {
	if user == relayOwnUser {
		return true
	}
	identity, err := hex.DecodeString(user)
	if err != nil || len(identity) != len(op.Key{}) {
		return false
	}
	hasRole := func(in *Server) bool { return in.isReady() && members{in}.Role(op.Key(identity)) != op.None }
	return hasRole(s) || slices.ContainsFunc(s.foundedServers(), hasRole)
}

// roleCacheAge bounds how often packets can make the node list its roles: the relay asks before it checks a password.
const roleCacheAge = 200 * time.Millisecond

type roleCache struct {
	mu     sync.Mutex
	roles  map[op.Key]op.Role
	readAt time.Time
}

func (c *roleCache) get(identity op.Key, read func() map[op.Key]op.Role) op.Role {
	c.mu.Lock()
	defer c.mu.Unlock()
	if time.Since(c.readAt) > roleCacheAge {
		c.roles = read()
		c.readAt = time.Now()
	}
	return c.roles[identity]
}

// forget makes the next get read the roles. A user who has just been admitted must not be refused.
func (c *roleCache) forget() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.readAt = time.Time{}
}
