//go:build !wasm

package live

import (
	"errors"
	"fmt"
	"net"
	"net/netip"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"golang.org/x/net/idna"

	"github.com/lifegraph-os/lgos-sim/internal/live/native"
	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
)

// NodeOptions are the options of a beacon, whether it runs alone or in a server.
type NodeOptions struct {
	Data       string   // the data folder
	ICEServers []string // see setup.ParseICEServer

	// UDP is the [IP]:PORT of the node's peer connections; see native.Options. If it is empty, they are on loopback exactly if
	// the server is.
	UDP      string
	PublicIP string // see native.Options

	Files setup.FileLimits // those that are zero have defaults

	Record string       // likewise
	Commit string       // likewise
	Log    func(string) // gets what an operator should know; may be nil
}

// Options says where and how to serve a space.
type Options struct {
	NodeOptions
	Listen          string   // HOST:PORT
	URL             string   // the origin under which users reach the server, if that is not Listen
	Assets          string   // the folder of the built page; without it, only programs can join
	Pages           []string // the URLs of the page on other hosts; the links lead to the first
	TLSCert, TLSKey string   // PEM files
	Relay           string   // the [IP]:PORT of a TURN relay, if there is to be one

	Spaces SpaceLimits // a further server uses only their Files and Store

	// Of a first space that is founded. For one that exists, they must be zero or agree with it.
	Name       string   // DefaultName if empty
	Sealed     bool     // the first user of the admin link founds it, and owns it
	Quota      uint64   // see op.Charter
	BeaconURLs []string // of further servers; their number is fixed

	NoBeacon   bool // the first space's first beacon runs elsewhere
	NewLinks   bool // replace the invitation links
	RenewQuota bool // begin an epoch, in a space that the server owns

	ForceCheckpoint bool // end a loss of the voters' quorum, in a space that the server owns

	Appoint string // the key of a user to make an owner, in hexadecimal, in a space that the server owns

	Gun        bool     // serve the GUN gateway
	GunOrigins []string // whose pages may use it, besides the server's own

	OnFounded func() // is called when a user has founded a sealed space; may be nil
}

// DefaultName is the name of a space that was given none.
const DefaultName = "LifeGraph"

const minQuota = 10_000 // less would not hold a few messages, and cannot be changed

func (o *NodeOptions) log(line string) {
	if o.Log != nil {
		o.Log(line)
	}
}

// nodeOptions checks the options, and converts those that do not depend on the space.
func (o *NodeOptions) nodeOptions(loopback bool) (n native.Options, err error) {
	n = native.Options{Loopback: loopback && o.UDP == "", Log: o.Log, Record: o.Record, Commit: o.Commit}
	_, err = native.ICEServers(o.ICEServers)
	if err == nil {
		err = o.Files.WithDefaults().Check()
	}
	if err == nil && o.UDP != "" {
		n.UDP, err = parsePort("--udp", o.UDP)
	}
	if err != nil || o.PublicIP == "" {
		return n, err
	}
	n.PublicIP, err = netip.ParseAddr(o.PublicIP)
	if err != nil {
		return n, fmt.Errorf("--public-ip %q is not an IP address", o.PublicIP)
	}
	return n, nil
}

// parsePort parses PORT, :PORT or IP:PORT. For all interfaces the result has no address.
func parsePort(flag, text string) (netip.AddrPort, error) {
	address := text
	if !strings.Contains(text, ":") {
		address = ":" + text
	}
	host, portText, splitErr := net.SplitHostPort(address)
	port, portErr := strconv.ParseUint(portText, 10, 16)
	ip, ipErr := netip.ParseAddr(host)
	if splitErr != nil || portErr != nil || host != "" && ipErr != nil {
		return netip.AddrPort{}, fmt.Errorf("%s %q is not a port or an address such as 3478 or 192.0.2.1:3478", flag, text)
	}
	if ip.IsUnspecified() {
		ip = netip.Addr{}
	}
	return netip.AddrPortFrom(ip.Unmap(), uint16(port)), nil
}

// checkSpace checks the options that only the first server has, and brings the beacons' URLs into the form of origins.
func (o *Options) checkSpace() error {
	switch {
	case !setup.IsName(o.Name):
		return fmt.Errorf("--name must be one line of text, of at most %d bytes", setup.MaxNameBytes)
	case o.Quota != 0 && o.Quota < minQuota:
		return fmt.Errorf("--quota %d bytes would not hold a few messages: write a size such as 50MB", o.Quota)
	case o.Sealed && o.Gun:
		return errSealedGun
	case o.Relay != "" && o.NoBeacon:
		return errors.New("--relay needs the beacon in the same process: leave out --no-beacon")
	case len(o.BeaconURLs) >= setup.MaxServers:
		return fmt.Errorf("--beacon-url may be given at most %d times", setup.MaxServers-1)
	}
	origins, err := parseOrigins("--beacon-url", o.BeaconURLs)
	if err != nil {
		return err
	}
	o.BeaconURLs = origins
	if len(slices.Compact(slices.Sorted(slices.Values(origins)))) < len(origins) {
		return errors.New("--beacon-url names one server twice")
	}
	return o.Spaces.check()
}

var errSealedGun = errors.New("--gun would hand out the plaintext of a sealed space: use another --data folder, without --sealed")

// agreeWith verifies that the options describe the space that exists, with this name and quota.
func (o *Options) agreeWith(k *keys, name string, quota uint64) error {
	const anew = "For a new space, choose another --data folder"
	switch {
	case o.Name != "" && o.Name != name:
		return fmt.Errorf("--name %q: the space in %s is called %q for good. %s", o.Name, o.Data, name, anew)
	case o.Sealed && k.Sealed == nil:
		return fmt.Errorf("--sealed: the space in %s is not encrypted, and cannot become so. %s", o.Data, anew)
	case o.Quota != 0 && o.Quota != quota:
		return fmt.Errorf("--quota: the space in %s has that of %d bytes for good, where 0 is none. %s", o.Data, quota, anew)
	case len(o.BeaconURLs) > 0 && len(o.BeaconURLs) != len(k.BeaconURLs):
		return fmt.Errorf("--beacon-url: the space in %s has %d further beacons for good. %s", o.Data, len(k.BeaconURLs), anew)
	case o.Gun && k.Sealed != nil:
		return errSealedGun
	case o.RenewQuota && quota == 0:
		return fmt.Errorf("--renew-quota: the space in %s has no quota", o.Data)
	case o.RenewQuota && k.Sealed != nil:
		return errors.New("--renew-quota: only the owner of a sealed space can do that, in the page under Members")
	case o.Appoint != "" && k.Sealed != nil:
		return errors.New("--appoint: only an owner of a sealed space can do that, in the page under Members")
	case o.ForceCheckpoint && k.Sealed != nil:
		return errors.New("--force-checkpoint: only the owner of a sealed space can do that, in the page's notice of the stall")
	}
	return nil
}

// parseOrigins returns the origins of servers as browsers send them.
func parseOrigins(flag string, texts []string) (origins []string, err error) {
	for _, text := range texts {
		u, err := parseServerURL(text)
		if err != nil {
			return nil, fmt.Errorf("%s %w", flag, err)
		}
		origins = append(origins, u.String())
	}
	return origins, nil
}

// parseServerURL accepts the origin of a server.
func parseServerURL(text string) (*url.URL, error) {
	u, ok := parseWebURL(text)
	if !ok || u.Path != "" && u.Path != "/" {
		return nil, fmt.Errorf("%q is not a URL such as http://127.0.0.1:8470 or https://example.org, without a path", text)
	}
	return originOf(u), nil
}

// pageOrigins checks the URLs of the page, and returns their origins.
func (o *Options) pageOrigins() (origins []string, err error) {
	for _, text := range o.Pages {
		u, ok := parseWebURL(text)
		if !ok {
			return nil, fmt.Errorf("--page %q is not a URL such as https://example.org/lgos/", text)
		}
		origins = append(origins, originOf(u).String())
	}
	return origins, nil
}

func parseWebURL(text string) (*url.URL, bool) {
	u, err := url.Parse(text)
	if err != nil {
		return nil, false
	}
	if strings.ContainsFunc(u.Host, func(r rune) bool { return r > unicode.MaxASCII }) { // browsers send such a name in Punycode
		name, err := idna.Lookup.ToASCII(u.Hostname())
		if err != nil {
			return nil, false
		}
		u.Host = name + strings.TrimPrefix(u.Host, u.Hostname())
	}
	return u, (u.Scheme == "http" || u.Scheme == "https") && u.Hostname() != "" && u.User == nil && !strings.ContainsAny(text, "?#")
}

func originOf(u *url.URL) *url.URL {
	standardPort := map[string]string{"http": ":80", "https": ":443"}[u.Scheme] // browsers leave it out of Origin and Host
	return &url.URL{Scheme: u.Scheme, Host: strings.TrimSuffix(u.Host, standardPort)}
}

func isLoopback(host string) bool {
	ip, err := netip.ParseAddr(host)
	return host == "localhost" || err == nil && ip.Unmap().IsLoopback()
}
