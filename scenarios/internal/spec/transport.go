package spec

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/yamlfile"
	"github.com/lifegraph-os/lgos-sim/netsim"
)

// The values of Network.Transport. Stored plans and released generators name none and mean RFC4960, so that is what the
// empty value means. A file or --set that turns on congestion control fills in WebRTC.
const (
	WebRTC  = "webrtc"
	RFC4960 = "rfc4960"
)

// Values of Network.TabTimeout.
const (
	BrowserTimeout = 3 * time.Second // of Chromium (kMaxTimerBackoffDuration) and Firefox
	minTabTimeout  = time.Second
	maxTabTimeout  = 4 * time.Second // that of other hosts, and of the stored plans and released generators that name none
)

// The values of Network.Downlinks. A new plan records its value, so a plan without one has BurstyDownlinks.
const (
	StrictDownlinks = "strict"
	BurstyDownlinks = "bursty"
)

// The values of Network.Granularity. Stored plans and released generators name none, and mean ByMessages.
const (
	ByMessages = "messages"
	ByPackets  = "packets"
)

// The values of Network.Unreliable. Stored plans and released generators name none, and mean BypassWindow. A file or --set that
// turns on congestion control fills in SharedWindow.
const (
	SharedWindow = "shared"
	BypassWindow = "bypass"
)

// UnreliableKey is the setting for Network.Unreliable. The records of a build that has only BypassWindow lack it.
const UnreliableKey = "unreliable"

// UnreliableModels returns the values of Network.Unreliable.
func UnreliableModels() []string { return []string{SharedWindow, BypassWindow} }

// SharesWindow reports whether a network's unreliable messages wait for the congestion window.
func (n *Network) SharesWindow() bool { return n.Congestion && n.Unreliable == SharedWindow }

// defaultUnreliable returns the model that a user gets without naming one.
func defaultUnreliable(n *Network) string {
	if n.Congestion {
		return SharedWindow
	}
	return ""
}

// Granularities returns the values of Network.Granularity.
func Granularities() []string { return []string{ByMessages, ByPackets} }

// CarriesPackets reports whether a network is simulated packet by packet.
func CarriesPackets(n *Network) bool { return followsBrowsers(n) && n.Granularity == ByPackets }

// DownlinkModels returns the values of Network.Downlinks.
func DownlinkModels() []string { return []string{StrictDownlinks, BurstyDownlinks} }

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

func followsBrowsers(n *Network) bool { return CongestionOf(n) == netsim.DCSCTP }

// defaultTabTimeout returns the limit that a user gets without naming one.
func defaultTabTimeout(n *Network) time.Duration {
	if followsBrowsers(n) {
		return BrowserTimeout
	}
	return 0
}

// withExplicitTransport returns a network that means the same when it is read from a scenario file.
func withExplicitTransport(n Network) Network {
	switch CongestionOf(&n) {
	case netsim.NoCongestion:
		n.Transport = ""
	case netsim.SCTP:
		n.Transport = cmp.Or(n.Transport, RFC4960)
	}
	n.TabTimeout = cmp.Or(n.TabTimeout, maxTabTimeout)
	if !followsBrowsers(&n) || n.TabTimeout == BrowserTimeout {
		n.TabTimeout = 0
	}
	if !followsBrowsers(&n) {
		n.Granularity = ""
	}
	if n.Downlinks == StrictDownlinks {
		n.Downlinks = ""
	}
	n.Unreliable = cmp.Or(n.Unreliable, BypassWindow)
	if !n.Congestion || n.Unreliable == SharedWindow {
		n.Unreliable = ""
	}
	return n
}

func checkTransport(n *Network) error {
	if limit := cmp.Or(n.TabTimeout, maxTabTimeout); limit < minTabTimeout || limit > maxTabTimeout {
		return fmt.Errorf("network.tab_timeout: %v must be from %v to %v", limit, minTabTimeout, maxTabTimeout)
	}
	if n.Downlinks != "" && !slices.Contains(DownlinkModels(), n.Downlinks) {
		return NotOneOf("network.downlinks", n.Downlinks, DownlinkModels())
	}
	if n.Granularity != "" && !slices.Contains(Granularities(), n.Granularity) {
		return NotOneOf("network.granularity", n.Granularity, Granularities())
	}
	if n.Unreliable != "" && !slices.Contains(UnreliableModels(), n.Unreliable) {
		return NotOneOf("network.unreliable", n.Unreliable, UnreliableModels())
	}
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

// unreliableSetting returns the model that a network has, or would get from --set congestion=on.
func unreliableSetting(n *Network) string {
	if n.Congestion {
		return cmp.Or(n.Unreliable, BypassWindow)
	}
	return cmp.Or(n.Unreliable, SharedWindow)
}

func setUnreliable(s *Scenario, v string) error {
	s.Network.Unreliable = yamlfile.Match(v, UnreliableModels())
	if s.Network.Unreliable == "" {
		return fmt.Errorf("%q must be %s or %s", v, SharedWindow, BypassWindow)
	}
	return nil
}

func setTransport(s *Scenario, v string) error {
	s.Network.Transport = yamlfile.Match(v, Transports())
	if s.Network.Transport == "" {
		return fmt.Errorf("%q must be %s or %s", v, WebRTC, RFC4960)
	}
	return nil
}
