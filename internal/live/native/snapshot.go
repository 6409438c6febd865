//go:build !wasm

package native

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"time"

	bolt "go.etcd.io/bbolt"

	"github.com/lifegraph-os/lgos-sim/internal/live/keyfile"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// A running node has its store locked, and hands out copies on a Unix socket beside it. A copy is its length in 8 bytes, and
// then the file as of one transaction.
const (
	socketSuffix = ".sock"
	// snapshotTimeout ends a copy whose reader has stalled, since the store cannot grow while it lasts.
	snapshotTimeout = 10 * time.Minute
	maxSocketPath   = 100 // systems allow 104 to 108 bytes
)

// withSocketPath calls use with a path of a store's socket that is short enough, if the system has one.
func withSocketPath(store string, use func(path string) error) error {
	path := store + socketSuffix
	if len(path) <= maxSocketPath || runtime.GOOS != "linux" {
		return use(path)
	}
	dir, err := os.Open(filepath.Dir(path))
	if err != nil {
		return err
	}
	defer dir.Close()
	return use(fmt.Sprintf("/proc/self/fd/%d/%s", dir.Fd(), filepath.Base(path)))
}

// serveSnapshots listens until the node stops. The node holds the store's lock, so a socket that is there is a dead one's.
func (n *Node) serveSnapshots() error {
	path := n.options.Store + socketSuffix
	os.Remove(path)
	var l *net.UnixListener
	err := withSocketPath(n.options.Store, func(short string) (err error) {
		l, err = net.ListenUnix("unix", &net.UnixAddr{Name: short})
		return err
	})
	if err != nil {
		return err
	}
	l.SetUnlinkOnClose(false)
	n.workers.Go(func() {
		<-n.ctx.Done()
		l.Close()
		os.Remove(path)
	})
	err = os.Chmod(path, 0o600)
	if err != nil {
		l.Close()
		return err
	}
	n.workers.Go(func() {
		for {
			conn, err := l.Accept()
			if err != nil {
				return
			}
			n.sendSnapshot(conn)
			if n.store.unwiped.Load() {
				n.post(n.queueWipe)
			}
		}
	})
	return nil
}

func (n *Node) sendSnapshot(conn net.Conn) {
	defer conn.Close()
	sent := make(chan struct{})
	defer close(sent)
	go func() {
		select {
		case <-n.ctx.Done():
		case <-time.After(snapshotTimeout):
		case <-sent:
		}
		conn.Close()
	}()
	n.store.copying.RLock()
	defer n.store.copying.RUnlock()
	err := survive(func() error { return writeSnapshot(n.store.db, conn) })
	if err != nil && n.ctx.Err() == nil {
		n.logf("a backup of %s has failed: %v", n.options.Store, err)
	}
}

func writeSnapshot(db *bolt.DB, w io.Writer) error {
	return db.View(func(tx *bolt.Tx) error {
		err := binary.Write(w, binary.BigEndian, tx.Size())
		if err != nil {
			return err
		}
		_, err = tx.WriteTo(w)
		return err
	})
}

// Snapshot passes a consistent copy of a store to use, whether its node is running or not.
func Snapshot(path string, use func(size int64, content io.Reader) error) error {
	source, err := openSnapshot(path)
	if err != nil {
		return err
	}
	defer source.Close()
	var size int64
	err = binary.Read(source, binary.BigEndian, &size)
	if err != nil {
		return fmt.Errorf("%s cannot be read: %w", path, err)
	}
	return use(size, source)
}

func openSnapshot(path string) (io.ReadCloser, error) {
	var conn net.Conn
	err := withSocketPath(path, func(short string) (err error) {
		conn, err = net.Dial("unix", short)
		return err
	})
	if err == nil {
		return conn, nil
	}
	s := &store{path: path}
	if isEmpty(path) {
		return nil, s.damaged(errors.New("it is empty"))
	}
	err = survive(func() (err error) {
		s.db, err = bolt.Open(path, 0o600, &bolt.Options{Timeout: lockWait, ReadOnly: true})
		return err
	})
	if err != nil {
		return nil, s.explain(err)
	}
	r, w := io.Pipe()
	go func() {
		err := survive(func() error { return writeSnapshot(s.db, w) })
		if err != nil {
			err = s.explain(err)
		}
		w.CloseWithError(cmp.Or(err, s.close()))
	}()
	return r, nil
}

// intactPrefix begins the records with which a beacon states that its disk has all that it ever acknowledged.
const intactPrefix = "beacon/"

// MarkRestored checks a store that comes from a backup, and withdraws that statement. The beacon then counts in no quorum until
// it has caught up. Otherwise it would vouch for writes that it has acknowledged since the backup, and no longer has.
// If space is not empty, the store must be of the space whose id begins with these hexadecimal digits.
func MarkRestored(path, space string) error {
	s, err := openStore(path, storeOptions{space: space})
	if err != nil {
		return err
	}
	page, err := s.read(&step.Read{Prefix: intactPrefix})
	if err == nil {
		commit := &step.Commit{Strict: true}
		for _, r := range page.Records {
			commit.Delete = append(commit.Delete, r.Key)
		}
		err = s.commit(commit)
	}
	if _, isDamage := errors.AsType[*keyfile.Damage](err); err != nil && !isDamage {
		err = s.explain(err)
	}
	return cmp.Or(err, s.close())
}
