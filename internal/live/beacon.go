//go:build !wasm

package live

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"net/netip"
	"net/url"
	"os"
	"path/filepath"
	"reflect"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/live/keyfile"
	"github.com/lifegraph-os/lgos-sim/internal/live/native"
	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
)

// NodeOptions are the options of a beacon, whether it runs alone or in a server.
type NodeOptions struct {
	Data       string       // the data folder
	ICEServers []string     // see setup.ParseICEServer
	Record     string       // see native.Options
	Commit     string       // likewise
	Log        func(string) // gets what an operator should know; may be nil
}

func (o *NodeOptions) log(line string) {
	if o.Log != nil {
		o.Log(line)
	}
}

// beaconKeys is the content of beaconFile. It cannot grant a role or assign an address.
type beaconKeys struct {
	Format int `json:"format"`
	setup.Setup
}

// OpenBeacon runs the beacon of a data folder against the server at a URL. If that is on this host's loopback interface, so
// is the beacon. Without ICE servers in the options, it uses those that the server last had.
func OpenBeacon(o NodeOptions, server string) (*native.Node, error) {
	u, err := parseServerURL(server)
	if err != nil {
		return nil, fmt.Errorf("--server %w", err)
	}
	return openBeacon(o, u.String(), isLoopback(u.Hostname()))
}

func openBeacon(o NodeOptions, server string, loopback bool) (*native.Node, error) {
	path, store := filepath.Join(o.Data, beaconFile), filepath.Join(o.Data, beaconStore)
	k, err := readBeaconKeys(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("there is no %s: copy it from the data folder of `lgos-sim live`, or name that with --data", path)
	}
	if err != nil {
		return nil, err
	}
	s := k.Setup
	if len(o.ICEServers) > 0 {
		s.ICEServers = o.ICEServers
	}
	// FirstStart lets a beacon trust an empty store. It is withdrawn before the beacon can acknowledge anything, so that it
	// never vouches for a store that was lost later.
	if _, err := os.Stat(store); err == nil {
		s.FirstStart = false
	} else if !s.FirstStart && errors.Is(err, fs.ErrNotExist) {
		o.log(store + " is missing: the beacon starts empty, and has only what its peers still hold")
	}
	if k.FirstStart {
		k.FirstStart = false
		if err := keyfile.Write(path, k); err != nil {
			return nil, err
		}
	}
	return o.open(&s, beaconStore, server, loopback)
}

func (o *NodeOptions) open(s *setup.Setup, store, server string, loopback bool) (*native.Node, error) {
	return native.Open(native.Options{
		Setup: s, Store: filepath.Join(o.Data, store), Server: server, Loopback: loopback, Log: o.Log, Record: o.Record, Commit: o.Commit,
	})
}

func readBeaconKeys(path string) (*beaconKeys, error) {
	k := new(beaconKeys)
	return k, keyfile.Read(path, k, func() error {
		if err := checkFormat(k.Format); err != nil {
			return err
		}
		if !k.Beacon {
			return errors.New("it is not a beacon's setup")
		}
		_, err := k.Config()
		return err
	})
}

// writeBeaconKeys brings beaconFile up to date with the server's keys and ICE servers.
func writeBeaconKeys(o *NodeOptions, k *keys, founded bool) error {
	path := filepath.Join(o.Data, beaconFile)
	want := &beaconKeys{fileFormat, *k.ownSetup(beaconAddress, o.ICEServers)}
	want.FirstStart = founded
	if have, err := readBeaconKeys(path); err == nil {
		if !bytes.Equal(have.Space, want.Space) {
			return fmt.Errorf("%s belongs to another space than %s: give each space its own --data folder", path, serverFile)
		}
		if want.FirstStart = have.FirstStart; reflect.DeepEqual(have, want) {
			return nil
		}
	}
	return keyfile.Write(path, want)
}

// parseServerURL accepts the origin of a server.
func parseServerURL(text string) (*url.URL, error) {
	u, err := url.Parse(text)
	if err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Hostname() == "" || u.User != nil ||
		u.Path != "" && u.Path != "/" || u.RawQuery != "" || u.Fragment != "" {
		return nil, fmt.Errorf("%q is not a URL such as http://127.0.0.1:8470 or https://example.org, without a path", text)
	}
	standardPort := map[string]string{"http": ":80", "https": ":443"}[u.Scheme] // browsers leave it out of Origin and Host
	return &url.URL{Scheme: u.Scheme, Host: strings.TrimSuffix(u.Host, standardPort)}, nil
}

func isLoopback(host string) bool {
	ip, err := netip.ParseAddr(host)
	return host == "localhost" || err == nil && ip.Unmap().IsLoopback()
}
