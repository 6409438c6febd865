//go:build !wasm

package live

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/hex"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"math/big"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/live/native"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// writeCertificate writes a self-signed certificate for a name into the files that the options name.
func writeCertificate(t testing.TB, o *Options, name string, modified time.Time) *x509.CertPool {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	check(t, err)
	template := &x509.Certificate{SerialNumber: big.NewInt(1), DNSNames: []string{name}, NotAfter: time.Now().Add(time.Hour)}
	der, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	check(t, err)
	keyDER, err := x509.MarshalPKCS8PrivateKey(key)
	check(t, err)
	certificate := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})
	for path, content := range map[string][]byte{o.TLSCert: certificate, o.TLSKey: pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: keyDER})} {
		check(t, os.WriteFile(path, content, 0o600))
		check(t, os.Chtimes(path, modified, modified))
	}
	pool := x509.NewCertPool()
	pool.AppendCertsFromPEM(certificate)
	return pool
}

func TestTLSAndHealth(t *testing.T) {
	t.Parallel()
	o, dir := sealedIn(t.TempDir()), t.TempDir()
	o.TLSCert, o.TLSKey = filepath.Join(dir, "cert.pem"), filepath.Join(dir, "key.pem")
	trusted := writeCertificate(t, &o, "team.test", time.Now().Add(-time.Hour))
	s := start(t, o)
	get := func() (h health) {
		transport := &http.Transport{TLSClientConfig: &tls.Config{RootCAs: trusted, ServerName: "team.test"}, DisableKeepAlives: true}
		response, err := (&http.Client{Transport: transport}).Get(s.URL + healthPath)
		check(t, err)
		defer response.Body.Close()
		check(t, json.NewDecoder(response.Body).Decode(&h))
		return h
	}
	if h := get(); !strings.HasPrefix(s.URL, "https://") || h.Status != "waiting" {
		t.Errorf("before the founding, %s has the health %+v", s.URL, h)
	}
	owner, _ := user("ann").found(t, s)
	createChannel(t, owner)

	trusted = writeCertificate(t, &o, "team.test", time.Now().Add(-time.Minute)) // a renewal
	if h := get(); h != (health{Status: "ok", Peers: 1, Beacons: 1, ReachableBeacons: 1}) {
		t.Errorf("with one user, the health is %+v", h)
	}
	check(t, os.WriteFile(o.TLSKey, []byte("half a renewal"), 0o600))
	check(t, s.node.Close())
	if h := get(); h.Status != "unresponsive" {
		t.Errorf("without a node, the health is %+v", h)
	}
}

// TestRenewalWithSameTimes repairs a key as chown does, without a new modification time.
func TestRenewalWithSameTimes(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	o := Options{TLSCert: filepath.Join(dir, "cert.pem"), TLSKey: filepath.Join(dir, "key.pem")}
	var logged []string
	o.Log = func(line string) { logged = append(logged, line) }
	renewed := time.Now()
	writeCertificate(t, &o, "first.test", renewed.Add(-time.Hour))
	c, err := openCertificate(&o)
	check(t, err)
	expectServed := func(want string) {
		t.Helper()
		pair, err := c.current(nil)
		check(t, err)
		if pair.Leaf.DNSNames[0] != want {
			t.Errorf("the certificate is for %s, want %s", pair.Leaf.DNSNames[0], want)
		}
	}

	writeCertificate(t, &o, "second.test", renewed)
	check(t, os.Rename(o.TLSKey, o.TLSKey+".new"))
	check(t, os.Mkdir(o.TLSKey, 0o700)) // not even root can read it
	check(t, os.Chtimes(o.TLSKey, renewed, renewed))
	expectServed("first.test")
	expectServed("first.test")
	if len(logged) != 1 || !strings.Contains(logged[0], o.TLSKey) {
		t.Errorf("the log has %q, want one line that names the key", logged)
	}
	check(t, os.Remove(o.TLSKey))
	check(t, os.Rename(o.TLSKey+".new", o.TLSKey))
	expectServed("second.test")

	writeCertificate(t, &o, "third.test", renewed)
	expectServed("third.test")
}

func TestFixedUDPPort(t *testing.T) {
	t.Parallel()
	taken, err := net.ListenPacket("udp4", "127.0.0.1:0")
	check(t, err)
	o := optionsIn(t.TempDir())
	o.UDP = taken.LocalAddr().String()
	_, err = Start(o)
	expectError(t, err, fmt.Sprintf("UDP port %d cannot be used", taken.LocalAddr().(*net.UDPAddr).Port))
	check(t, taken.Close())

	o.Data, o.Record = t.TempDir(), t.TempDir()
	o.PublicIP = "127.0.0.2"
	s := start(t, o)
	for _, u := range []user{"ann", "bob"} {
		createChannel(t, u.join(t, s.URL, s.MemberToken))
	}
	check(t, s.Close())
	for _, ip := range []string{"127.0.0.1", o.PublicIP} {
		candidate := fmt.Sprintf("%s %d typ host", ip, taken.LocalAddr().(*net.UDPAddr).Port)
		if len(filesWith(t, o.Record, candidate)) != 1 {
			t.Errorf("no description in the beacon's recording has the candidate %s", candidate)
		}
	}
	check(t, start(t, o).Close()) // the port was released
}

func TestRelayIsForMembers(t *testing.T) {
	t.Parallel()
	o := optionsIn(t.TempDir())
	o.Relay = "127.0.0.1:0"
	s := start(t, o)
	admin, bob := user("ann").join(t, s.URL, s.AdminToken), user("bob")
	name := hex.EncodeToString(bob.who()[0])
	if s.mayRelay(name) || s.mayRelay("not a key") {
		t.Error("the relay serves someone who has not joined")
	}
	own, err := native.Join(contextOf(t), s.URL, s.MemberToken, bob.identity(), bob.seed("address"))
	check(t, err)
	if !s.mayRelay(name) || len(own.ICEServers) != 2 || !strings.Contains(own.ICEServers[0], name) {
		t.Errorf("a member has the ICE servers %q", own.ICEServers)
	}
	eventually(t, "the admin knows the member", func() bool { return admin.Role(bob.identity()) == op.Member })
	write(t, admin, "revoke", native.Fields{"who": bob.who()})
	eventually(t, "the relay refuses the removed member", func() bool { return !s.mayRelay(name) })
}
