//go:build !wasm

package live

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/netip"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/gofrs/flock"

	"github.com/lifegraph-os/lgos-sim/internal/live/gun"
	"github.com/lifegraph-os/lgos-sim/internal/live/keyfile"
	"github.com/lifegraph-os/lgos-sim/internal/live/native"
	"github.com/lifegraph-os/lgos-sim/internal/live/relay"
	"github.com/lifegraph-os/lgos-sim/internal/live/server"
	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

const lockWait = 500 * time.Millisecond // the system may take a moment to release the lock of a killed process

// Server is a running server of a space, and of those that members have founded beside it.
type Server struct {
	URL      string // for users
	LocalURL string // for programs on this host, without TLS
	Loopback bool   // only this host can reach it
	Name     string // of the space
	Sealed   bool
	Stopped  bool // a damaged file keeps the first space from running; only the founded ones do

	// Only the first server has the following.
	Founded                 bool   // by this start
	AwaitsOwner             bool   // at this start, nobody had founded the sealed space yet
	MemberToken, AdminToken string // a sealed space has only the second
	BeaconURLs              []string
	GunURL                  string // with its key; empty without a gateway
	GunIdentity             op.Key

	options Options
	keys    *keys          // nil on a further server, and if they are damaged
	service step.Addr      // its own
	servers []setup.Server // on a further server: all, with their present URLs
	routes  *server.Server
	relay   *relay.Relay // or nil
	port    *native.Port // the fixed one of all its beacons, or nil
	failed  chan error

	closing sync.Mutex
	closers []func() error // in the order of opening
	closed  bool

	// The node knows the roles: it is the beacon, or else a plain node. If the server owns the space, it also grants them.
	space        *space
	node         *native.Node
	nodeIsBeacon bool
	ready        chan struct{} // closed once those three are set; a further server and a founded space have space from the start
	roles        roleCache
	history      history

	granting sync.Mutex
	scanned  map[op.ID]bool  // operations searched for revocations
	removed  map[op.Key]bool // the identities that those name

	parent     *Server              // of a founded space
	returnable *setup.ReturnRequest // of one on a further server, unless v0.7 has fetched it; owned by follow

	// Only the server of a first space has the rest.
	damaged  atomic.Bool // see tolerateDamage
	listing  sync.Mutex
	founded  []*Server            // a deletion replaces the slice
	idle     map[string]idleCause // by folder: the founded spaces of which the server knows, and whose keys it does not have
	founding sync.Mutex           // held from the check of the limits until the new space runs
	offers   secret               // see foundAnother
	started  atomic.Bool          // the first server has started the founded spaces that it had
	knowsAll atomic.Bool          // a further server has all that the first has

	freedNames map[op.Key]int // how often each founder has renamed or deleted a space in this process; guarded by founding
}

var errStarting = errors.New("the server is starting")

// Start opens the space of a data folder, or founds one, and serves it as its first server.
func Start(o Options) (*Server, error) { return run(o, (*Server).start) }

func newServer(o Options) *Server {
	return &Server{
		options: o, service: setup.Service, failed: make(chan error, 1), ready: make(chan struct{}),
		scanned: map[op.ID]bool{}, removed: map[op.Key]bool{}, idle: map[string]idleCause{}, offers: newSecret(),
		freedNames: map[op.Key]int{},
	}
}

func (s *Server) isFurther() bool { return s.service != setup.Service }

func run(o Options, start func(*Server) error) (*Server, error) {
	s := newServer(o)
	err := start(s)
	if err != nil {
		s.Close()
		return nil, err
	}
	return s, nil
}

// start checks the options and takes the ports before it writes anything.
func (s *Server) start() error {
	o := &s.options
	gunOrigins, err := o.gunOrigins()
	err = cmp.Or(o.checkSpace(), err)
	if err != nil {
		return err
	}
	web, err := s.listen()
	if err != nil {
		return err
	}
	if slices.Contains(o.BeaconURLs, s.URL) {
		return fmt.Errorf("--beacon-url %s is this server: name only the further ones", s.URL)
	}
	s.BeaconURLs, s.Sealed = o.BeaconURLs, o.Sealed // unless the keys say more
	err = s.tolerateDamage(s.openData())
	if err == nil {
		err = s.readFounded()
	}
	if err != nil {
		return err
	}
	web.config.Origins = map[string][]string{gun.Path: gunOrigins}
	issuer := newSecret() // which has issued no address
	if s.keys != nil {
		issuer = s.keys.issuer()
	}
	s.serve(web, issuer, s.BeaconURLs)
	if s.keys != nil && !s.AwaitsOwner {
		err = s.tolerateDamage(s.startFirstSpace())
	}
	if err != nil {
		return err
	}
	s.Stopped = s.damaged.Load() && !s.isReady()
	s.startAllFounded()
	if s.keys != nil {
		s.recordFounded()
		s.takeBackFromBeaconFiles()
	}
	s.started.Store(true)
	return nil
}

// tolerateDamage returns an error of the first space's start, unless that is a damaged file and there are founded spaces. Those
// must not be lost to their members because of it.
func (s *Server) tolerateDamage(err error) error {
	if _, isDamage := errors.AsType[*keyfile.Damage](err); !isDamage {
		return err
	}
	founded, _ := FoundedFolders(s.options.Data)
	if len(founded) == 0 {
		return err
	}
	s.damaged.Store(true)
	s.options.log(err.Error() + ". The spaces that members have founded run meanwhile")
	return nil
}

// startFirstSpace starts it, and does what the options ask for in it.
func (s *Server) startFirstSpace() error {
	o := &s.options
	err := s.startSpace(s.Founded)
	if err == nil && o.RenewQuota {
		err = s.renewQuota()
	}
	if err == nil && o.Appoint != "" {
		err = s.appointOwner()
	}
	if err == nil && o.ForceCheckpoint {
		err = s.scheduleForcedCheckpoint()
	}
	if err != nil || !o.Gun {
		return err
	}
	err = s.startGateway()
	if err != nil {
		return fmt.Errorf("--gun: %w", err)
	}
	return nil
}

// lockData creates a data folder if it is missing, and keeps other servers and restores out of it.
func lockData(dir string) (*flock.Flock, error) {
	err := os.MkdirAll(dir, 0o700)
	if err != nil {
		return nil, fmt.Errorf("--data %s cannot be a data folder: %w", dir, err)
	}
	lock := flock.New(filepath.Join(dir, lockFile))
	ctx, cancel := context.WithTimeout(context.Background(), lockWait)
	defer cancel()
	_, err = lock.TryLockContext(ctx, lockWait/10)
	if errors.Is(err, context.DeadlineExceeded) {
		return nil, fmt.Errorf("--data %s is in use by another `lgos-sim live` or `restore`: stop that one, or choose another folder", dir)
	}
	if err != nil {
		return nil, fmt.Errorf("--data %s cannot be locked: %w", dir, keyfile.ExplainDenial(err))
	}
	leaveToFolderOwner(lock.Path())
	return lock, nil
}

// openData locks the data folder and reads or creates its keys.
func (s *Server) openData() error {
	o := &s.options
	lock, err := lockData(o.Data)
	if err != nil {
		return err
	}
	s.onClose(lock.Close)
	err = checkNoRestore(o.Data)
	if err != nil {
		return err
	}
	k, err := readKeys(o.Data)
	isNew := err == nil && k == nil
	if isNew {
		k, err = newKeys(newSecret(), cmp.Or(o.Name, DefaultName), o)
	}
	if err != nil {
		return err
	}
	name, quota := k.charter()
	err = o.agreeWith(k, name, quota)
	if err != nil {
		return err
	}
	moved := len(o.BeaconURLs) > 0 && !slices.Equal(o.BeaconURLs, k.BeaconURLs)
	if moved {
		k.BeaconURLs = o.BeaconURLs
	}
	if o.NewLinks {
		k.Links++
	}
	s.keys, s.Name, s.BeaconURLs = k, name, k.BeaconURLs
	s.Sealed = k.Sealed != nil
	s.AwaitsOwner = k.Genesis == nil
	s.Founded = isNew && !s.Sealed
	s.AdminToken = k.token(op.Admin)
	if !s.Sealed {
		s.MemberToken = k.token(op.Member)
	}
	if isNew || moved || o.NewLinks {
		return k.save(o.Data)
	}
	return nil
}

// charter returns the name and the quota of the space, whether it is founded or offered. The keys must be valid.
func (k *keys) charter() (name string, quota uint64) {
	if k.Sealed != nil {
		return k.Sealed.Name, k.Sealed.Quota
	}
	s, _ := k.space("")
	return s.Name, s.Quota
}

// startSpace writes the beacons' files, and starts the first server's node.
func (s *Server) startSpace(founded bool) error {
	o, k := &s.options, s.keys
	var err error
	if s.space == nil {
		s.space, err = k.space(s.URL)
	}
	if err != nil {
		return err
	}
	space := s.space
	err = writeBeaconFiles(o, k, space, founded)
	if err != nil {
		return err
	}
	own, store := k.ownSetup(space, ownerAddress, o.ICEServers), ownerStore
	if !o.NoBeacon {
		store = beaconStore
		own, err = beaconSetup(&o.NodeOptions)
	}
	if err != nil {
		return err
	}
	if !s.Sealed && own.Beacon && k.hasOwnKey(space, 0, o.NoBeacon) { // the owner needs a node of its own
		_, err = s.openNode(own, store, "")
		own, store = k.ownSetup(space, ownerAddress, o.ICEServers), ownerStore
	}
	if err != nil {
		return err
	}
	if !s.Sealed {
		own.Identity, own.Aggregates = k.identityOf(0), true
	}
	return s.startNode(own, store, "")
}

// startNode runs the server's node, and then lets the routes use it.
func (s *Server) startNode(own *setup.Setup, store, firstServer string) error {
	n, err := s.openNode(own, store, firstServer)
	if err != nil {
		return err
	}
	s.node, s.nodeIsBeacon = n, own.Beacon
	close(s.ready)
	go s.watchStalls()
	return nil
}

// openNode runs a node until the server closes. firstServer replaces that server's URL in the setup.
func (s *Server) openNode(own *setup.Setup, store, firstServer string) (*native.Node, error) {
	o, err := s.options.nodeOptions(s.Loopback)
	if err != nil {
		return nil, err
	}
	if !own.Beacon && !s.options.NoBeacon {
		o.UDP = netip.AddrPortFrom(o.UDP.Addr(), 0) // the beacon has the fixed port
	}
	o.Port = s.port
	if s.parent != nil {
		o.MaxStore = s.parent.options.foundedStore()
	}
	own.Files = s.options.Files.WithDefaults()
	o.Setup, o.Store, o.Backups = own, filepath.Join(s.options.Data, store), own.Beacon
	o.Server, o.Servers = firstServer, []setup.Server{{Service: s.service, URL: s.LocalURL}}
	if s.relay != nil {
		o.Relay = s.ownRelay
	}
	n, err := openNative(o)
	if err != nil {
		return nil, err
	}
	s.onClose(n.Close)
	go func() { s.fail(n.Err()) }()
	return n, nil
}

func (s *Server) isReady() bool {
	select {
	case <-s.ready:
		return true
	default:
		return false
	}
}

// isRunning reports whether the node is ready and has not stopped. One that has stopped knows no roles.
func (s *Server) isRunning() bool {
	if !s.isReady() {
		return false
	}
	select {
	case <-s.node.Done():
		return false
	default:
		return true
	}
}

// renewQuota begins the next epoch, which gives everyone the allowance again.
func (s *Server) renewQuota() error {
	var view struct {
		Space struct {
			Epoch uint64 `cbor:"epoch"`
		} `cbor:"space"`
	}
	err := s.node.Read(context.Background(), "view_access", native.Fields{"limit": 1}, &view)
	if err == nil {
		_, err = s.node.Write(context.Background(), "begin_epoch", native.Fields{"epoch": view.Space.Epoch + 1})
	}
	if err != nil {
		return fmt.Errorf("--renew-quota: %w", err)
	}
	return nil
}

// Link returns the invitation link with a token. The token is in the fragment, which browsers send to no server.
func (s *Server) Link(token string) string {
	if len(s.options.Pages) > 0 {
		return s.options.Pages[0] + "#join=" + token + "&at=" + url.QueryEscape(s.URL)
	}
	return s.URL + "/#join=" + token
}

// Handle adds a route behind the server's checks of host and origin.
func (s *Server) Handle(pattern string, h http.Handler) { s.routes.Handle(pattern, h) }

// Wait returns nil when ctx ends, or the error with which the server or its node has stopped before.
func (s *Server) Wait(ctx context.Context) error {
	select {
	case <-ctx.Done():
		return nil
	case err := <-s.failed:
		return err
	}
}

// fail ends Wait, unless an earlier error does. Nobody waits for a founded space, which logs the error.
func (s *Server) fail(err error) {
	if s.parent != nil && !errors.Is(err, native.ErrClosed) {
		s.options.log(stoppedText + err.Error())
	}
	select {
	case s.failed <- err:
	default:
	}
}

// onClose has Close call a function. A founding may end after Close, and the function is then called at once.
func (s *Server) onClose(closer func() error) {
	s.closing.Lock()
	defer s.closing.Unlock()
	if s.closed {
		closer()
		return
	}
	s.closers = append(s.closers, closer)
}

func (s *Server) isClosed() bool {
	s.closing.Lock()
	defer s.closing.Unlock()
	return s.closed
}

// Close stops the nodes and the server, and releases the data folder.
func (s *Server) Close() (err error) {
	s.closing.Lock()
	closers := s.closers
	s.closers, s.closed = nil, true
	s.closing.Unlock()
	for _, closer := range slices.Backward(closers) {
		err = errors.Join(err, closer())
	}
	return err
}
