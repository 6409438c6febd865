package pionnet

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// three returns three hosts that are 10 ms apart, the first behind a NAT.
func three(class netsim.NAT, c netsim.Config) *Internet {
	c.Hosts, c.Sites = 3, netsim.Fixed(10*time.Millisecond)
	links := must(netsim.New(c))
	links.SetNAT(1, class)
	return New(links)
}

// TestDiscovery checks that the discovery procedure of RFC 3489, section 10.1, identifies each NAT type.
func TestDiscovery(t *testing.T) {
	for class := range netsim.NATs {
		synctest.Test(t, func(t *testing.T) {
			in := three(class, netsim.Config{})
			listen := func(h netsim.HostID) net.PacketConn { return must(in.Host(h).ListenPacket("udp4", "0.0.0.0:0")) }
			source := func(from, to net.PacketConn, at net.Addr) net.Addr {
				must(from.WriteTo([]byte("?"), at))
				to.SetDeadline(time.Now().Add(11 * time.Millisecond))
				if _, seen, err := to.ReadFrom(nil); !errors.Is(err, os.ErrDeadlineExceeded) {
					return seen
				}
				return nil
			}
			client, server, otherPort, otherHost := listen(1), listen(2), listen(2), listen(3)
			found := netsim.PortRestricted
			switch mapped := source(client, server, server.LocalAddr()); {
			case mapped == nil || source(server, client, mapped) == nil:
				found = netsim.UDPBlocked
			case mapped.String() == client.LocalAddr().String():
				found = netsim.Open
			case source(otherHost, client, mapped) != nil:
				found = netsim.FullCone
			case source(client, otherHost, otherHost.LocalAddr()).String() != mapped.String():
				found = netsim.Symmetric
			case source(otherPort, client, mapped) != nil:
				found = netsim.Restricted
			}
			if found != class {
				t.Errorf("%v behaves as %v", class, found)
			}
		})
	}
}

// TestStream sends more segments than the reader can buffer, over a bad link and from behind a firewall. They must
// arrive complete and in order.
func TestStream(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		in := three(netsim.UDPBlocked, netsim.Config{Loss: 0.2, Reorder: 0.3, Corrupt: 0.1})
		l := must(in.Host(2).ListenTCP("tcp4", &net.TCPAddr{Port: 80}))
		c := must(in.Host(1).CreateDialer(nil).Dial("tcp4", "1.0.0.2:80"))
		var want bytes.Buffer
		for i := range 3000 {
			must(fmt.Fprintln(io.MultiWriter(c, &want), i))
		}
		c.Close()
		if got := must(io.ReadAll(must(l.Accept()))); !bytes.Equal(got, want.Bytes()) {
			t.Errorf("%d bytes came, not the %d that were sent", len(got), want.Len())
		}
	})
}

func TestRefusals(t *testing.T) {
	in := three(netsim.FullCone, netsim.Config{})
	must(in.Host(1).ListenTCP("tcp4", &net.TCPAddr{Port: 80}))
	must(in.Host(2).ListenPacket("udp4", "0.0.0.0:53"))
	for _, address := range []string{"1.0.0.2:53", "1.0.0.3:54", "example.org:55"} {
		if _, err := in.Host(2).ListenPacket("udp4", address); err == nil {
			t.Errorf("host 2 listens at %s", address)
		}
	}
	for _, address := range []string{"1.0.0.1:80", "10.0.0.1:80", "1.0.0.3:80", "1.0.0.4:80"} {
		if _, err := in.Host(2).Dial("tcp4", address); err == nil {
			t.Errorf("host 2 reaches %s", address)
		}
	}
}
