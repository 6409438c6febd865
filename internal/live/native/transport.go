//go:build !wasm

package native

import (
	"cmp"
	"fmt"
	"io"
	"math"
	"net"
	"net/netip"
	"slices"
	"strings"
	"time"

	"github.com/pion/ice/v4"
	"github.com/pion/interceptor"
	"github.com/pion/logging"
	"github.com/pion/stun/v4"
	"github.com/pion/webrtc/v4"

	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
)

// A silent peer is disconnected and then failed after these times, as in Chromium.
const (
	iceDisconnected = 6 * time.Second
	iceFailed       = 10 * time.Second
	iceKeepalive    = 2 * time.Second
)

// transport creates peer connections.
type transport struct {
	api *webrtc.API
	// ephemeral gives each connection a port of its own. It differs from api only with a fixed port, where two connections
	// between the same two beacons could not be told apart.
	ephemeral *webrtc.API
	ownPort   *Port // or nil

	iceServers []webrtc.ICEServer
	iceWarned  bool // of a server that gave no candidate
}

func (t *transport) open(o *Options) (err error) {
	if o.Setup != nil {
		t.iceServers, err = ICEServers(o.Setup.ICEServers)
		if err != nil {
			return err
		}
	}
	at := o.udp()
	t.ephemeral, err = newWebRTC(at.Addr(), o.PublicIP, nil)
	t.api = t.ephemeral
	if err != nil || at.Port() == 0 {
		return err
	}
	if o.Port == nil {
		t.ownPort, err = OpenPort(o)
	}
	if err != nil {
		return err
	}
	t.api, err = newWebRTC(at.Addr(), o.PublicIP, cmp.Or(o.Port, t.ownPort).mux)
	return err
}

func (t *transport) close() {
	if t.ownPort != nil {
		t.ownPort.Close()
	}
}

func (o *Options) udp() netip.AddrPort {
	if o.Loopback && !o.UDP.Addr().IsValid() {
		return netip.AddrPortFrom(netip.AddrFrom4([4]byte{127, 0, 0, 1}), o.UDP.Port())
	}
	return o.UDP
}

// Port is a fixed UDP port. Several nodes can share one, since it assigns packets to connections and not to nodes.
type Port struct{ mux ice.UDPMux }

// OpenPort takes the port that the options name, which must not be 0.
func OpenPort(o *Options) (*Port, error) {
	at := o.udp()
	silent := &logging.DefaultLoggerFactory{Writer: io.Discard}
	mux, err := ice.NewMultiUDPMuxFromPort(int(at.Port()),
		ice.UDPMuxFromPortWithLoopback(), ice.UDPMuxFromPortWithIPFilter(offered(at.Addr())), ice.UDPMuxFromPortWithLogger(silent.NewLogger("ice")))
	if err != nil {
		return nil, fmt.Errorf("UDP port %d cannot be used: %w", at.Port(), err)
	}
	return &Port{mux}, nil
}

// Close releases the port.
func (p *Port) Close() error { return p.mux.Close() }

// offered returns the filter of the local addresses that peers get: one, or else all that a peer can name.
func offered(only netip.Addr) func(net.IP) bool {
	return func(ip net.IP) bool {
		if only.IsValid() && !only.IsUnspecified() {
			return ip.Equal(only.AsSlice())
		}
		return !ip.IsLinkLocalUnicast()
	}
}

func newWebRTC(only, public netip.Addr, mux ice.UDPMux) (*webrtc.API, error) {
	e := webrtc.SettingEngine{LoggerFactory: &logging.DefaultLoggerFactory{Writer: io.Discard}}
	e.SetICETimeouts(iceDisconnected, iceFailed, iceKeepalive)
	e.SetSCTPMaxMessageSize(maxMessage)
	e.SetIncludeLoopbackCandidate(true)
	// A browser hides its addresses behind mDNS names. Its own checks reveal them as peer-reflexive candidates.
	e.SetICEMulticastDNSMode(ice.MulticastDNSModeDisabled)
	e.SetPrflxAcceptanceMinWait(0)
	e.SetNetworkTypes([]webrtc.NetworkType{webrtc.NetworkTypeUDP4, webrtc.NetworkTypeUDP6})
	if only.Is4() {
		e.SetNetworkTypes([]webrtc.NetworkType{webrtc.NetworkTypeUDP4})
	}
	e.SetIPFilter(offered(only))
	if mux != nil {
		e.SetICEUDPMux(mux)
	}
	if public.IsValid() {
		rule := webrtc.ICEAddressRewriteRule{
			External: []string{public.String()}, AsCandidateType: webrtc.ICECandidateTypeHost, Mode: webrtc.ICEAddressRewriteAppend,
		}
		err := e.SetICEAddressRewriteRules(rule)
		if err != nil {
			return nil, err
		}
	}
	noMedia, noInterceptors := webrtc.WithMediaEngine(&webrtc.MediaEngine{}), webrtc.WithInterceptorRegistry(&interceptor.Registry{})
	return webrtc.NewAPI(webrtc.WithSettingEngine(e), noMedia, noInterceptors), nil
}

// newPeerConnection may be called from any goroutine.
func (n *Node) newPeerConnection(c *conn) (*webrtc.PeerConnection, error) {
	servers := n.iceServers
	if n.options.Relay != nil {
		relay, err := ICEServers(n.options.Relay())
		if err != nil {
			return nil, err
		}
		servers = slices.Concat(servers, relay)
	}
	api := n.api
	if c.dialed && c.peer < setup.FirstAssigned {
		api = n.ephemeral
	}
	return api.NewPeerConnection(webrtc.Configuration{ICEServers: servers})
}

// checkGathering logs, once, an ICE server that has added no candidate to a description.
func (n *Node) checkGathering(sdp string) {
	for _, s := range n.iceServers {
		candidate := " typ srflx"
		if strings.HasPrefix(s.URLs[0], "turn") {
			candidate = " typ relay"
		}
		if !n.iceWarned && !strings.Contains(sdp, candidate) {
			n.iceWarned = true
			n.logf("the ICE server %s gave no address within %v: check its host, port and credentials", s.URLs[0], gatherTimeout)
		}
	}
}

// ICEServers checks and converts the ICE servers of a setup.
func ICEServers(texts []string) (servers []webrtc.ICEServer, err error) {
	for _, text := range texts {
		s, err := setup.ParseICEServer(text)
		if err == nil {
			err = checkICEURL(s.URL)
		}
		if err != nil {
			return nil, fmt.Errorf("ICE server %q: %w", text, err)
		}
		servers = append(servers, webrtc.ICEServer{URLs: []string{s.URL}, Username: s.Username, Credential: s.Password})
	}
	return servers, nil
}

// checkICEURL also checks the port, which pion takes at any value and a browser does not.
func checkICEURL(url string) error {
	uri, err := stun.ParseURI(url)
	if err != nil {
		return err
	}
	if uri.Port < 1 || uri.Port > math.MaxUint16 {
		return fmt.Errorf("the port %d is not in 1..%d", uri.Port, math.MaxUint16)
	}
	return nil
}
