package spec

import (
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
)

func readText(text string) (Scenario, error) {
	return Read("s.yaml", []byte(text), Extensions{}, func(Scenario) error { return nil })
}

// Each way to choose a transport gives its model, which survives printing the scenario and reading it again.
func TestTransport(t *testing.T) {
	type settings = map[string]string
	for _, c := range []struct {
		network string
		stored  bool // it names no transport, like a plan of v0.3
		set     settings
		want    netsim.Congestion
	}{
		{network: "congestion: true", want: netsim.DCSCTP},
		{network: "congestion: true, transport: RFC4960", want: netsim.SCTP},
		{network: "congestion: true, keep_window: true", want: netsim.SCTPWithoutRestart},
		{network: "congestion: true", set: settings{"transport": "rfc4960"}, want: netsim.SCTP},
		{network: "congestion: true", set: settings{"congestion": "keep-window"}, want: netsim.SCTPWithoutRestart},
		{network: "congestion: true", set: settings{"congestion": "off"}, want: netsim.NoCongestion},
		{network: "loss: 0", set: settings{"congestion": "on"}, want: netsim.DCSCTP},
		{network: "congestion: true", stored: true, want: netsim.SCTP},
		{network: "congestion: true", stored: true, set: settings{"bandwidth": "off", "congestion": "on"}, want: netsim.SCTP},
	} {
		s, err := readText("work: [{kind: chat}]\nnetwork: {" + c.network + "}")
		if err != nil {
			t.Fatal(err)
		}
		if c.stored {
			s.Network.Transport = ""
		}
		s, err = Apply(s, c.set)
		if err != nil {
			t.Fatal(err)
		}
		text, err := s.YAML()
		if err != nil {
			t.Fatal(err)
		}
		again, err := readText(string(text))
		if err != nil || CongestionOf(&s.Network) != c.want || CongestionOf(&again.Network) != c.want {
			t.Errorf("%+v: got %d, and %d after printing: %v", c, CongestionOf(&s.Network), CongestionOf(&again.Network), err)
		}
	}
	_, err := readText("work: [{kind: chat}]\nnetwork: {congestion: true, transport: quic}")
	if err == nil || !strings.Contains(err.Error(), "s.yaml:2") || !strings.Contains(err.Error(), "rfc4960") {
		t.Errorf("an unknown transport: %v", err)
	}
}

func TestTabTimeout(t *testing.T) {
	for _, c := range []struct {
		network string
		stored  bool // it names no limit, like a plan of v0.4
		want    time.Duration
	}{
		{"congestion: true", false, 3 * time.Second},
		{"loss: 0", false, 3 * time.Second},
		{"congestion: true, tab_timeout: 2s", false, 2 * time.Second},
		{"congestion: true", true, 4 * time.Second},
	} {
		s, err := readText("work: [{kind: chat}]\nnetwork: {" + c.network + "}")
		if err != nil {
			t.Fatal(err)
		}
		if c.stored {
			s.Network.TabTimeout = 0
		}
		s, err = Apply(s, map[string]string{"congestion": "on"})
		if err != nil {
			t.Fatal(err)
		}
		text, err := s.YAML()
		if err != nil {
			t.Fatal(err)
		}
		again, err := readText(string(text))
		if err != nil || again.Network.TabTimeout != c.want {
			t.Errorf("%+v: got %v after printing: %v", c, again.Network.TabTimeout, err)
		}
	}
	_, err := readText("work: [{kind: chat}]\nnetwork: {congestion: true, tab_timeout: 5s}")
	if err == nil || !strings.Contains(err.Error(), "s.yaml:2") || !strings.Contains(err.Error(), "1s to 4s") {
		t.Errorf("too long a timeout: %v", err)
	}
}

func TestUnreliable(t *testing.T) {
	for _, c := range []struct {
		network string
		stored  bool // it names no model, like a plan of v0.7
		shares  bool
	}{
		{"congestion: true", false, true},
		{"congestion: true, transport: rfc4960", false, true},
		{"loss: 0", false, true},
		{"congestion: true, unreliable: Bypass", false, false},
		{"congestion: true", true, false},
	} {
		s, err := readText("work: [{kind: chat}]\nnetwork: {" + c.network + "}")
		if err != nil {
			t.Fatal(err)
		}
		if c.stored {
			s.Network.Unreliable = ""
		}
		s, err = Apply(s, map[string]string{"congestion": "on"})
		if err != nil {
			t.Fatal(err)
		}
		text, err := s.YAML()
		if err != nil {
			t.Fatal(err)
		}
		again, err := readText(string(text))
		if err != nil || s.Network.SharesWindow() != c.shares || again.Network.SharesWindow() != c.shares {
			t.Errorf("%+v: got %+v after printing: %v", c, again.Network, err)
		}
	}
	_, err := readText("work: [{kind: chat}]\nnetwork: {congestion: true, unreliable: fast}")
	if err == nil || !strings.Contains(err.Error(), "s.yaml:2") || !strings.Contains(err.Error(), "bypass") {
		t.Errorf("an unknown model: %v", err)
	}
}

func TestGranularity(t *testing.T) {
	for network, want := range map[string]bool{
		"congestion: true":                                           false,
		"congestion: true, granularity: messages":                    false,
		"congestion: true, granularity: Packets":                     true,
		"granularity: packets":                                       false,
		"congestion: true, transport: rfc4960, granularity: packets": false,
	} {
		s, err := readText("work: [{kind: chat}]\nnetwork: {" + network + "}")
		if err != nil {
			t.Fatal(err)
		}
		text, err := s.YAML()
		if err != nil {
			t.Fatal(err)
		}
		again, err := readText(string(text))
		if err != nil || CarriesPackets(&s.Network) != want || CarriesPackets(&again.Network) != want {
			t.Errorf("%s: got %+v after printing: %v", network, again.Network, err)
		}
	}
	_, err := readText("work: [{kind: chat}]\nnetwork: {congestion: true, granularity: bytes}")
	if err == nil || !strings.Contains(err.Error(), "s.yaml:2") || !strings.Contains(err.Error(), "packets") {
		t.Errorf("an unknown granularity: %v", err)
	}
}
