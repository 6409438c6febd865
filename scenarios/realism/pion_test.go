package realism

import (
	"encoding/json"
	"fmt"
	"io"
	"net"
	"testing"
	"testing/synctest"
	"time"

	"github.com/pion/ice/v4"
	"github.com/pion/logging"
	"github.com/pion/transport/v5"
	"github.com/pion/transport/v5/vnet"
	"github.com/pion/turn/v5"
	"github.com/pion/webrtc/v4"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/scenarios/realism/internal/pionnet"
)

// real makes the call with pion over netsim's links.
func (c call) real(t *testing.T) outcome {
	return c.pion(t, func(_ *testing.T, in *pionnet.Internet) [3]transport.Net {
		return [3]transport.Net{in.Host(caller).V5(), in.Host(callee).V5(), in.Host(server).V5()}
	})
}

// vnet makes the call over pion's own routers and NATs. They have no TCP, so signaling stays on netsim.
func (c call) vnet(t *testing.T) outcome {
	behaviour := map[netsim.NAT]vnet.NATType{
		netsim.FullCone:       {},
		netsim.Restricted:     {FilteringBehavior: vnet.EndpointAddrDependent},
		netsim.PortRestricted: {FilteringBehavior: vnet.EndpointAddrPortDependent},
		netsim.Symmetric:      {FilteringBehavior: vnet.EndpointAddrPortDependent, MappingBehavior: vnet.EndpointAddrPortDependent},
	}
	return c.pion(t, func(t *testing.T, _ *pionnet.Internet) (nets [3]transport.Net) {
		wan := must(vnet.NewRouter(&vnet.RouterConfig{CIDR: "1.0.0.0/24", MinDelay: c.rtt / 2, LoggerFactory: quiet()}))
		for i, class := range []netsim.NAT{c.from, c.to, netsim.Open} {
			router, ips := wan, []string{pionnet.PublicIP(netsim.HostID(i + 1)).String()}
			if nat, ok := behaviour[class]; ok {
				router = must(vnet.NewRouter(&vnet.RouterConfig{CIDR: fmt.Sprintf("10.0.%d.0/24", i), StaticIPs: ips, NATType: &nat, LoggerFactory: quiet()}))
				check(wan.AddRouter(router))
				ips = nil
			}
			host := must(vnet.NewNet(&vnet.NetConfig{StaticIPs: ips}))
			check(router.AddNet(host))
			nets[i] = host
		}
		check(wan.Start())
		t.Cleanup(func() { check(wan.Stop()) })
		return nets
	})
}

// pion makes the call in virtual time, so that a busy machine does not affect it.
func (c call) pion(t *testing.T, hosts func(*testing.T, *pionnet.Internet) [3]transport.Net) (o outcome) {
	synctest.Test(t, func(t *testing.T) {
		t.Cleanup(func() { <-time.After(timeout) }) // the clock stops with the test, so let pion's last timers expire
		in := pionnet.New(c.links())
		nets := hosts(t, in)
		serveTURN(t, nets[server-1])
		lineA, lineB := signaling(t, in)
		a, b := c.browser(t, nets[caller-1], c.from, lineA), c.browser(t, nets[callee-1], c.to, lineB)
		opened, arrived := make(chan struct{}), make(chan time.Time, max(c.messages, maxTransferMessages))
		accepted := make(chan *webrtc.DataChannel, 1)
		b.OnDataChannel(func(d *webrtc.DataChannel) {
			accepted <- d
			d.OnMessage(func(webrtc.DataChannelMessage) { arrived <- time.Now() })
		})
		channel := must(a.CreateDataChannel("reliable", nil))
		channel.OnOpen(func() { close(opened) })
		began := time.Now()
		describe(a, must(a.CreateOffer(nil)), lineA)
		select {
		case <-opened:
		case <-time.After(timeout):
			o.path = none
			return
		}
		o.setup, o.path, o.sdp = time.Since(began), direct, len(a.LocalDescription().SDP)
		pair := must(a.SCTP().Transport().ICETransport().GetSelectedCandidatePair())
		if ip := pionnet.PublicIP(server).String(); pair.Local.Address == ip || pair.Remote.Address == ip {
			o.path = relayed
		}
		in.Change(c.addLoss)
		if c.transfer != nil {
			o.arrivals = []time.Duration{c.transfer.overPion(t, channel, <-accepted, arrived)}
			return
		}
		began = time.Now()
		for range c.messages {
			check(channel.Send(make([]byte, c.size)))
			<-time.After(c.every)
		}
		for range c.messages {
			select {
			case at := <-arrived:
				o.arrivals = append(o.arrivals, at.Sub(began))
			case <-time.After(time.Hour):
				t.Fatalf("%d of %d messages came", len(o.arrivals), c.messages)
			}
		}
	})
	return o
}

// signal is a session description or a trickled candidate (RFC 8838).
type signal struct {
	Description *webrtc.SessionDescription
	Candidate   *webrtc.ICECandidateInit
}

// signaling connects the two browsers through the server.
func signaling(t *testing.T, in *pionnet.Internet) (a, b net.Conn) {
	l := must(in.Host(server).ListenTCP("tcp4", nil))
	a, b = must(in.Host(caller).Dial("tcp4", l.Addr().String())), must(in.Host(callee).Dial("tcp4", l.Addr().String()))
	x, y := must(l.Accept()), must(l.Accept())
	go io.Copy(x, y)
	go io.Copy(y, x)
	t.Cleanup(func() { a.Close(); b.Close() })
	return a, b
}

func describe(pc *webrtc.PeerConnection, d webrtc.SessionDescription, line net.Conn) {
	check(json.NewEncoder(line).Encode(signal{Description: &d}))
	check(pc.SetLocalDescription(d))
}

// checksPerPair replaces pion's limit of 7 unanswered connectivity checks. pion checks every pair again whenever a
// candidate arrives, so a burst of candidates can use up 7 before the first answer is back. A pair that works then
// fails, depending on the order in which goroutines run.
const checksPerPair = 100

// browser returns a peer connection that responds to the signals on line.
func (c call) browser(t *testing.T, host transport.Net, class netsim.NAT, line net.Conn) *webrtc.PeerConnection {
	e := webrtc.SettingEngine{LoggerFactory: quiet()}
	e.SetNet(host)
	e.SetNetworkTypes([]webrtc.NetworkType{webrtc.NetworkTypeUDP4})
	e.SetICEMulticastDNSMode(ice.MulticastDNSModeDisabled)
	e.SetICEMaxBindingRequests(checksPerPair)
	if c.hasty {
		e.SetSrflxAcceptanceMinWait(0)
		e.SetPrflxAcceptanceMinWait(0)
		e.SetRelayAcceptanceMinWait(0)
	}
	at := pionnet.PublicIP(server).String()
	urls := []string{"stun:" + at}
	if c.relay && class == netsim.UDPBlocked {
		urls = append(urls, "turn:"+at+"?transport=tcp")
	} else if c.relay {
		urls = append(urls, "turn:"+at)
	}
	api := webrtc.NewAPI(webrtc.WithSettingEngine(e))
	pc := must(api.NewPeerConnection(webrtc.Configuration{ICEServers: []webrtc.ICEServer{{URLs: urls, Username: "user", Credential: "word"}}}))
	t.Cleanup(func() { pc.Close() })
	pc.OnICECandidate(func(found *webrtc.ICECandidate) {
		if found != nil {
			json.NewEncoder(line).Encode(signal{Candidate: new(found.ToJSON())}) // fails once the call is over
		}
	})
	go func() {
		for d := json.NewDecoder(line); ; {
			var s signal
			switch {
			case d.Decode(&s) != nil:
				return
			case s.Candidate != nil:
				pc.AddICECandidate(*s.Candidate) // likewise
			default:
				if check(pc.SetRemoteDescription(*s.Description)); s.Description.Type == webrtc.SDPTypeOffer {
					describe(pc, must(pc.CreateAnswer(nil)), line)
				}
			}
		}
	}()
	return pc
}

// serveTURN serves STUN and TURN, also over TCP if the host supports it.
func serveTURN(t *testing.T, host transport.Net) {
	ip := pionnet.PublicIP(server)
	relays := &turn.RelayAddressGeneratorStatic{RelayAddress: ip.AsSlice(), Address: ip.String(), Net: host}
	cfg := turn.ServerConfig{
		Realm: "lgos", LoggerFactory: quiet(),
		AuthHandler: func(r *turn.RequestAttributes) (string, []byte, bool) {
			return r.Username, turn.GenerateAuthKey(r.Username, r.Realm, "word"), true
		},
		PacketConnConfigs: []turn.PacketConnConfig{{PacketConn: must(host.ListenPacket("udp4", ip.String()+":3478")), RelayAddressGenerator: relays}},
	}
	if l, err := host.ListenTCP("tcp4", &net.TCPAddr{Port: 3478}); err == nil {
		cfg.ListenerConfigs = []turn.ListenerConfig{{Listener: l, RelayAddressGenerator: relays}}
	}
	s := must(turn.NewServer(cfg))
	t.Cleanup(func() { s.Close() })
}

func quiet() logging.LoggerFactory { return &logging.DefaultLoggerFactory{Writer: io.Discard} }
