//go:build !wasm

package relay

import (
	"fmt"
	"io"
	"net"
	"net/netip"
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/pion/logging"
	"github.com/pion/turn/v5" // the client that a beacon has, through pion/ice

	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
)

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func start(t *testing.T, allowed func(string) bool) *Relay {
	return startWithIP(t, "127.0.0.1", allowed)
}

func startWithIP(t *testing.T, relayed string, allowed func(string) bool) *Relay {
	at := netip.MustParseAddrPort("127.0.0.1:0")
	r, err := Start(Options{Listen: at, IP: netip.MustParseAddr(relayed), Secret: []byte("secret"), Allowed: allowed})
	check(t, err)
	t.Cleanup(func() { r.Close() })
	return r
}

// allocate connects as a browser would with an ICE server's URL.
func allocate(t *testing.T, iceServer string) (net.PacketConn, error) {
	s, err := setup.ParseICEServer(iceServer)
	check(t, err)
	address, transport, _ := strings.Cut(strings.TrimPrefix(s.URL, "turn:"), "?transport=")
	var conn net.PacketConn
	if transport == "tcp" {
		stream, err := net.Dial("tcp", address)
		check(t, err)
		conn = turn.NewSTUNConn(stream)
	} else {
		conn, err = net.ListenPacket("udp4", "127.0.0.1:0")
		check(t, err)
	}
	t.Cleanup(func() { conn.Close() })
	client, err := turn.NewClient(&turn.ClientConfig{
		TURNServerAddr: address, Conn: conn, Username: s.Username, Password: s.Password,
		LoggerFactory: &logging.DefaultLoggerFactory{Writer: io.Discard},
	})
	check(t, err)
	t.Cleanup(client.Close)
	check(t, client.Listen())
	return client.Allocate()
}

// exchangeWith sends from one allocation to another, which has permitted that, and waits for the packet.
func exchangeWith(t *testing.T, from, to net.PacketConn) {
	t.Helper()
	_, err := from.WriteTo([]byte("hello"), to.LocalAddr())
	check(t, err)
	check(t, to.SetReadDeadline(time.Now().Add(time.Minute)))
	b := make([]byte, 16)
	n, sender, err := to.ReadFrom(b)
	check(t, err)
	if string(b[:n]) != "hello" || sender.String() != from.LocalAddr().String() {
		t.Errorf("got %q from %v, want hello from %v", b[:n], sender, from.LocalAddr())
	}
}

func TestRelaysOnlyBetweenItsClients(t *testing.T) {
	r := start(t, func(string) bool { return true })
	overUDP, err := allocate(t, r.ICEServers("127.0.0.1", "ann")[0])
	check(t, err)
	overTCP, err := allocate(t, r.ICEServers("127.0.0.1", "bob")[1])
	check(t, err)
	outside, err := net.ListenPacket("udp4", "127.0.0.1:0")
	check(t, err)
	defer outside.Close()
	for _, client := range []net.PacketConn{overUDP, overTCP} { // a permission covers all ports of an address
		_, err = client.WriteTo([]byte("to a service of the host"), outside.LocalAddr())
		check(t, err)
	}

	exchangeWith(t, overUDP, overTCP)
	exchangeWith(t, overTCP, overUDP)
	check(t, outside.SetReadDeadline(time.Now().Add(50*time.Millisecond))) // the relay has handled the later packets
	_, _, err = outside.ReadFrom(make([]byte, 64))
	if !os.IsTimeout(err) {
		t.Errorf("a socket that is not the relay's client got a packet, or %v", err)
	}
}

func TestRefusals(t *testing.T) {
	var removed atomic.Bool
	r := start(t, func(user string) bool { return user == "ann" && !removed.Load() })
	valid := r.ICEServers("127.0.0.1", "ann")[0]
	for name, iceServer := range map[string]string{
		"an outsider":      r.ICEServers("127.0.0.1", "mallory")[0],
		"a wrong password": strings.Replace(valid, "@", "x@", 1),
		"expired":          r.iceServers("127.0.0.1", "ann", -time.Minute)[0],
	} {
		_, err := allocate(t, iceServer)
		if err == nil {
			t.Errorf("%s: the relay has allocated", name)
		}
	}
	conn, err := allocate(t, valid)
	check(t, err)
	r.count("ann", maxPerUser-1)
	_, err = allocate(t, valid)
	if err == nil {
		t.Error("the relay has allocated beyond a user's limit")
	}
	removed.Store(true)
	_, err = conn.WriteTo([]byte("hello"), conn.LocalAddr())
	if err == nil {
		t.Error("a removed user has got a permission")
	}
}

func TestOversizedFrameEndsItsConnection(t *testing.T) {
	r := start(t, func(string) bool { return true })
	for name, header := range map[string][]byte{ // each frame has 65,536 bytes, which is 0 in 16 bits
		"channel data":        {0x40, 0x00, 0xff, 0xfc},
		"padded channel data": {0x40, 0x00, 0xff, 0xf9},
		"STUN":                {0x00, 0x01, 0xff, 0xec, 0x21, 0x12, 0xa4, 0x42},
	} {
		conn, err := net.Dial("tcp", fmt.Sprintf("127.0.0.1:%d", r.Port()))
		check(t, err)
		defer conn.Close()
		_, err = conn.Write(append(header, make([]byte, 20)...))
		check(t, err)
		check(t, conn.(*net.TCPConn).CloseWrite())
		check(t, conn.SetReadDeadline(time.Now().Add(time.Minute)))
		_, err = io.ReadAll(conn)
		if os.IsTimeout(err) {
			t.Fatalf("%s: the relay keeps the connection after its client has left", name)
		}
	}
}

func TestAllocationOutlivesItsCredentials(t *testing.T) {
	var removed atomic.Bool
	r := start(t, func(string) bool { return !removed.Load() })
	var iceServer string
	var conn net.PacketConn
	for lifetime := time.Second; conn == nil; lifetime *= 2 { // a busy machine may need longer ones
		iceServer = r.iceServers("127.0.0.1", "ann", lifetime)[0]
		allocated, err := allocate(t, iceServer)
		if err != nil && lifetime < time.Minute {
			continue
		}
		check(t, err)
		conn = allocated
		time.Sleep(lifetime + time.Second)
	}
	_, err := allocate(t, iceServer)
	if err == nil {
		t.Error("the relay has allocated for expired credentials")
	}
	exchangeWith(t, conn, conn)
	removed.Store(true)
	_, err = conn.WriteTo([]byte("hello"), &net.UDPAddr{IP: net.IPv4(127, 0, 0, 2), Port: firstPort})
	if err == nil {
		t.Error("a removed user has got a permission")
	}
}

func TestClientOfAnotherAddressFamily(t *testing.T) {
	r := startWithIP(t, "::1", func(string) bool { return true })
	for _, iceServer := range r.ICEServers("127.0.0.1", "ann") {
		conn, err := allocate(t, iceServer)
		check(t, err)
		exchangeWith(t, conn, conn)
	}
}
