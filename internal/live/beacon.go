//go:build !wasm

package live

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"reflect"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/live/keyfile"
	"github.com/lifegraph-os/lgos-sim/internal/live/native"
	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// beaconKeys is the content of beaconFile. It cannot read a sealed space, nor grant a role unless it has the owner's key.
type beaconKeys struct {
	Format int `json:"format"`
	setup.Setup
	IssuerSecret secret `json:"issuer_secret,omitempty"` // with which a further server assigns addresses; the first beacon has none
}

// BeaconFolder returns the folder in which the first server leaves the file of a further one. Those count from 1.
func BeaconFolder(data string, server int) string {
	return filepath.Join(data, fmt.Sprint("beacon-", server+1))
}

// IsFurtherBeacon reports whether a data folder is that of a further server, which StartBeacon runs, and OpenBeacon does not.
func IsFurtherBeacon(data string) bool {
	k, _ := readKeysOrStandIn(data)
	return k != nil && k.IssuerSecret != nil
}

// readKeysOrStandIn is readBeaconKeys. With an error, it returns a further server's keys of some founded space if there are any.
// They state the server's address and the others' URLs too.
func readKeysOrStandIn(data string) (*beaconKeys, error) {
	k, err := readBeaconKeys(data)
	if err == nil {
		return k, nil
	}
	founded, _ := FoundedFolders(data)
	for _, folder := range founded {
		k, failure := readBeaconKeys(filepath.Join(data, folder))
		if failure == nil && k.IssuerSecret != nil {
			return k, err
		}
	}
	return nil, err
}

// OpenBeacon runs the first beacon of a space alone, against the server at a URL. Without ICE servers in the options, it uses
// those that the server last had.
func OpenBeacon(o NodeOptions, server string) (*native.Node, error) {
	u, err := parseServerURL(server)
	if err != nil {
		return nil, fmt.Errorf("--server %w", err)
	}
	options, err := o.nodeOptions(isLoopback(u.Hostname()))
	if err != nil {
		return nil, err
	}
	err = checkNoRestore(o.Data)
	if err != nil {
		return nil, err
	}
	options.Setup, err = beaconSetup(&o)
	if err != nil {
		return nil, err
	}
	options.Setup.Files = o.Files.WithDefaults()
	options.Store, options.Server, options.Backups = filepath.Join(o.Data, beaconStore), u.String(), true
	return openNative(options)
}

// StartBeacon runs a further server of a space: a beacon with a signaling service, which also admits members' new devices and
// passes on applications. If firstServer is not empty, it replaces the URL that the first server had when it wrote the file.
func StartBeacon(o Options, firstServer string) (*Server, error) {
	return run(o, func(s *Server) error { return s.startFurther(firstServer) })
}

func (s *Server) startFurther(firstServer string) error {
	o := &s.options
	err := cmp.Or(o.Spaces.checkStore(), checkNoRestore(o.Data))
	if err != nil {
		return err
	}
	k, err := readKeysOrStandIn(o.Data)
	if k != nil {
		err = s.tolerateDamage(err)
	}
	if err != nil {
		return err
	}
	hasKeys := !s.damaged.Load()
	s.service = k.Address - 1
	servers := slices.Clone(k.Servers)
	own := slices.IndexFunc(servers, func(x setup.Server) bool { return x.Service == s.service })
	if k.IssuerSecret == nil || own < 1 {
		return fmt.Errorf("%s is not the file of a further beacon", filepath.Join(o.Data, beaconFile))
	}
	if o.Listen == "" {
		return fmt.Errorf("this beacon also serves signaling, at %s: name its address with --listen", servers[own].URL)
	}
	if firstServer != "" {
		var u *url.URL
		u, err = parseServerURL(firstServer)
		if err != nil {
			return fmt.Errorf("--server %w", err)
		}
		servers[0].URL = u.String()
	}
	o.URL = cmp.Or(o.URL, servers[own].URL)
	if len(o.ICEServers) == 0 {
		o.ICEServers = k.ICEServers
	}
	web, err := s.listen()
	if err != nil {
		return err
	}
	servers[own].URL = s.URL
	s.servers = servers
	issuer := newSecret() // which has issued no address
	if hasKeys {
		s.space, _ = k.space(servers) // readBeaconKeys has checked the genesis
		s.Name, s.Sealed, issuer = s.space.Name, s.space.Secrecy != op.Plain, s.space.issuer
	}
	err = s.readFounded()
	if err != nil {
		return err
	}
	var origins []string
	for _, x := range servers {
		origins = append(origins, x.URL)
	}
	s.serve(web, issuer, origins)
	if hasKeys {
		err = s.tolerateDamage(s.startFurtherNode())
	}
	if err != nil {
		return err
	}
	s.Stopped = s.damaged.Load()
	s.startAllFounded()
	if hasKeys {
		s.follow(k)
	}
	return nil
}

// startFurtherNode starts the beacon of one space on a further server.
func (s *Server) startFurtherNode() error {
	o, space := &s.options, s.space
	node, err := beaconSetup(&o.NodeOptions)
	if err != nil {
		return err
	}
	node.Servers = space.servers // a founded space's file has the URLs as they were when it was fetched
	store := filepath.Join(o.Data, beaconStore)
	if !hasContent(store) && !node.FirstStart && s.askForFirstStart(space, node, space.servers[0].URL) {
		node.FirstStart = true
		err = beginFirstStart(store)
		if err != nil {
			return err
		}
	}
	return s.startNode(node, beaconStore, space.servers[0].URL)
}

// beaconSetup returns the setup for one boot of a data folder's beacon.
func beaconSetup(o *NodeOptions) (*setup.Setup, error) {
	k, err := readBeaconKeys(o.Data)
	if err != nil {
		return nil, err
	}
	s := k.Setup
	if len(o.ICEServers) > 0 {
		s.ICEServers = o.ICEServers
	}
	store := filepath.Join(o.Data, beaconStore)
	isMissing := !hasContent(store)
	if k.FirstStart && isMissing {
		err = beginFirstStart(store)
		if err != nil {
			return nil, err
		}
	}
	s.FirstStart = exists(store + firstStartSuffix)
	if k.IssuerSecret == nil && !s.FirstStart && isMissing {
		o.log(store + " is missing or empty: the beacon starts empty, and has only what its peers still hold")
	}
	if !k.FirstStart {
		return &s, nil
	}
	k.FirstStart = false
	return &s, writeKeyFile(filepath.Join(o.Data, beaconFile), k)
}

func readBeaconKeys(dir string) (*beaconKeys, error) {
	path := filepath.Join(dir, beaconFile)
	k := new(beaconKeys)
	err := keyfile.Read(path, k, k.check)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, &keyfile.Damage{Path: path, Problem: "is missing", Fix: "copy it from the data folder of `lgos-sim live`, or name that with --data"}
	}
	return k, err
}

func (k *beaconKeys) space(servers []setup.Server) (*space, error) {
	return newSpace(k.Genesis, k.Kind, k.IssuerSecret, servers)
}

func (k *beaconKeys) check() error {
	err := checkFormat(k.Format)
	switch {
	case err != nil:
		return err
	case !k.Beacon:
		return errors.New("it is not a beacon's setup")
	case k.IssuerSecret != nil && !bytes.Equal(new(k.IssuerSecret.publicKey("issuer"))[:], k.Issuer):
		return errors.New("issuer_secret: it is not that of issuer")
	}
	_, err = k.Config()
	return err
}

// writeBeaconFiles brings the beaconFile of each server up to date with the first one's keys, URLs and ICE servers. That of a
// further server never claims a first start, since an operator may copy it again to replace a beacon that is lost. That
// beacon asks the first server instead. For a founded space it also fetches the file from there.
func writeBeaconFiles(o *Options, k *keys, s *space, founded bool) error {
	own := beaconKeysOf(o, k, s, 0)
	own.FirstStart = founded
	err := writeBeaconFile(o.Data, own)
	for server := 1; server < len(s.servers) && s.kind == "" && err == nil; server++ {
		err = writeBeaconFile(BeaconFolder(o.Data, server), beaconKeysOf(o, k, s, server))
	}
	return err
}

func beaconKeysOf(o *Options, k *keys, s *space, server int) *beaconKeys {
	b := &beaconKeys{Format: k.Format, Setup: *k.ownSetup(s, beaconOf(server), o.ICEServers)}
	if server > 0 {
		b.IssuerSecret = s.issuer
	}
	switch {
	case k.hasOwnKey(s, server, o.NoBeacon):
		b.Identity = k.ownIdentityOf(server)
	case o.NoBeacon && (!s.Voters.IsZero() || k.VoterKey == ownersKey):
		b.Identity = k.identityOf(server)
		o.log(beaconFile + " now holds the owner's key, with which the first beacon votes: guard a copy as you do " + serverFile)
	}
	return b
}

// anotherSpaces returns the error for a beaconFile that does not match the serverFile beside it.
func anotherSpaces(path string) error {
	return &keyfile.Damage{Path: path, Problem: "belongs to another space than " + serverFile, Fix: "give each space its own --data folder"}
}

func writeBeaconFile(dir string, want *beaconKeys) error {
	path := filepath.Join(dir, beaconFile)
	have, err := readBeaconKeys(dir)
	if err == nil {
		if !bytes.Equal(have.Space, want.Space) {
			return anotherSpaces(path)
		}
		want.FirstStart = have.FirstStart
		if reflect.DeepEqual(have, want) {
			return nil
		}
	}
	err = os.MkdirAll(dir, 0o700)
	if err != nil {
		return err
	}
	leaveToFolderOwner(dir)
	return writeKeyFile(path, want)
}
