package spec

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/yamlfile"
	"github.com/lifegraph-os/lgos-sim/netsim"
)

// The values of Network.Transport. Stored plans and released generators name none and mean RFC4960, so that is what the
// empty value means. A file or --set that turns on congestion control fills in WebRTC.
const (
	WebRTC  = "webrtc"
	RFC4960 = "rfc4960"
)

// Transports returns the values of Network.Transport.
func Transports() []string { return []string{WebRTC, RFC4960} }

// CongestionOf returns a network's model of a connection.
func CongestionOf(n *Network) netsim.Congestion {
	switch {
	case !n.Congestion:
		return netsim.NoCongestion
	case n.Transport == WebRTC:
		return netsim.DCSCTP
	case n.KeepWindow:
		return netsim.SCTPWithoutRestart
	}
	return netsim.SCTP
}

// defaultTransport returns the transport that a user gets without naming one.
func defaultTransport(n *Network) string {
	if n.Congestion && !n.KeepWindow {
		return WebRTC
	}
	return ""
}

// withExplicitTransport returns a network that means the same when it is read from a scenario file.
func withExplicitTransport(n Network) Network {
	switch CongestionOf(&n) {
	case netsim.NoCongestion:
		n.Transport = ""
	case netsim.SCTP:
		n.Transport = cmp.Or(n.Transport, RFC4960)
	}
	return n
}

func checkTransport(n *Network) error {
	if n.Transport == "" || slices.Contains(Transports(), n.Transport) {
		return nil
	}
	return NotOneOf("network.transport", n.Transport, Transports())
}

// transportSetting returns the transport that a network has, or would get from --set congestion=on.
func transportSetting(n *Network) string {
	if n.Congestion {
		return cmp.Or(n.Transport, RFC4960)
	}
	return cmp.Or(n.Transport, WebRTC)
}

func setTransport(s *Scenario, v string) error {
	s.Network.Transport = yamlfile.Match(v, Transports())
	if s.Network.Transport == "" {
		return fmt.Errorf("%q must be %s or %s", v, WebRTC, RFC4960)
	}
	return nil
}
