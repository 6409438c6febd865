//go:build !wasm

package native

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"math"
	"os"
	"regexp"
	"runtime/debug"
	"slices"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	bolt "go.etcd.io/bbolt"
	bolterrors "go.etcd.io/bbolt/errors"

	"github.com/lifegraph-os/lgos-sim/internal/live/keyfile"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// The layout of a store. The bucket's sequence counts the boots.
const (
	recordBucket = "records-1"
	keyPrefix    = "k" // bbolt has no empty key
)

// lockWait covers the time that the system takes to release the lock of a killed process.
const lockWait = 500 * time.Millisecond

// growthSteps is in how many steps, at least, a store grows to its limit. bbolt refuses a whole step that would pass it.
const growthSteps = 32

// store is a node's disk in a bbolt file. Every commit is synced, strict or not: bbolt's other mode risks the whole file.
type store struct {
	path string
	db   *bolt.DB
	life uint32

	file    *os.File     // that of db
	unwiped atomic.Bool  // free pages may hold text that was erased; see wipe
	copying sync.RWMutex // read-locked while a backup is made
}

// storeOptions are what openStore demands of a store. The zero value demands nothing.
type storeOptions struct {
	space    string // the id of its space in hexadecimal, of which spaceDigits suffice
	maxBytes int64  // see Options.MaxStore
}

// openStore locks and checks a store, and counts the boot.
func openStore(path string, o storeOptions) (*store, error) {
	s := &store{path: path}
	var file *os.File
	isNew := false
	options := &bolt.Options{Timeout: lockWait, OpenFile: func(name string, flag int, mode os.FileMode) (f *os.File, err error) {
		file, err = os.OpenFile(name, flag, mode)
		isNew = isEmpty(name)
		return file, err
	}}
	err := survive(func() (err error) {
		if s.db, err = bolt.Open(path, 0o600, options); err != nil {
			return err
		}
		return s.db.View(func(tx *bolt.Tx) error { return cmp.Or(s.check(tx), checkSpace(tx, o.space)) })
	})
	if err == nil && o.maxBytes > 0 {
		s.db.AllocSize = int(min(int64(s.db.AllocSize), o.maxBytes/growthSteps))
	}
	if err == nil {
		err = s.countBoot()
	}
	if err == nil {
		s.db.MaxSize = int(min(o.maxBytes, math.MaxInt)) // only now, so that a store at its limit still opens and can be read
		_ = keyfile.InheritOwner(path)                   // this process can use the store either way
		s.file = file
		s.unwiped.Store(true) // the last process may have ended before it wiped
		s.wipe()
		return s, nil
	}
	if s.db != nil {
		s.db.Close()
	} else if file != nil {
		unlock(file) // after a panic bbolt has left it open, locked and mapped
		file.Close()
	}
	if isNew && s.db == nil && outOfSpace(err) {
		os.Truncate(path, 0) // the next start would take a part of the first pages for a damaged store
	}
	return nil, s.explain(err)
}

func isEmpty(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.Size() == 0
}

// explain returns the error for a store that could not be opened. Only what the system does not answer for is damage.
func (s *store) explain(err error) error {
	switch {
	case errors.Is(err, bolterrors.ErrTimeout):
		return fmt.Errorf("%s is in use by another process: stop that one first", s.path)
	case outOfSpace(err):
		return fmt.Errorf("%s has no space to grow (%w): free some, or raise the quota, and start again", s.path, err)
	case ofSystem(err):
		return fmt.Errorf("cannot open %s: %w", s.path, keyfile.ExplainDenial(err))
	}
	return s.damaged(err)
}

// flattenedErrors matches the errors of the system that bbolt passes on as text, without wrapping them.
var flattenedErrors = regexp.MustCompile(`^(file resize|file sync|mmap allocate|mlock/munlock) error: |^madvise: `)

// ofSystem reports whether a system call has failed, as for lack of memory, of locks or of permission.
func ofSystem(err error) bool {
	_, hasNumber := errors.AsType[syscall.Errno](err)
	_, hasPath := errors.AsType[*fs.PathError](err)
	return hasNumber || hasPath || flattenedErrors.MatchString(err.Error())
}

func (s *store) damaged(err error) error {
	const fix = "restore it from a backup, or move it away to fetch the space from peers again"
	return &keyfile.Damage{Path: s.path, Problem: fmt.Sprintf("is damaged (%v)", err), Fix: fix}
}

// survive returns a panic as an error. bbolt panics or faults on damaged pages.
func survive(f func() error) (err error) {
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("%v", p)
		}
	}()
	return f()
}

// check verifies that the file is whole and holds nothing but a node's records.
func (s *store) check(tx *bolt.Tx) error {
	info, err := os.Stat(s.path)
	if err != nil {
		return err
	}
	if info.Size() < tx.Size() {
		return fmt.Errorf("it has %d bytes of %d", info.Size(), tx.Size())
	}
	return tx.ForEach(func(name []byte, b *bolt.Bucket) error {
		if string(name) != recordBucket {
			return fmt.Errorf("it has the unknown bucket %.40q", name)
		}
		var last []byte
		return b.ForEach(func(key, _ []byte) error {
			if !bytes.HasPrefix(key, []byte(keyPrefix)) || bytes.Compare(key, last) <= 0 {
				return errors.New("its keys are out of order")
			}
			last = key
			return nil
		})
	})
}

// spacePrefixes begin the keys that continue with the id of a space, or its first spaceDigits: the journal's records in both
// disk formats, and a beacon's own.
var spacePrefixes = []string{"op/", "op2/", intactPrefix, votesPrefix}

const spaceDigits = 8

// checkSpace refuses a store that has records only of other spaces. The node would ignore them, and serve an empty space.
func checkSpace(tx *bolt.Tx, space string) error {
	b := tx.Bucket([]byte(recordBucket))
	if b == nil || len(space) < spaceDigits {
		return nil
	}
	has := func(prefix string) bool {
		key, _ := b.Cursor().Seek([]byte(keyPrefix + prefix))
		return bytes.HasPrefix(key, []byte(keyPrefix+prefix))
	}
	hasOwn := func(prefix string) bool { return has(prefix + space[:spaceDigits]) }
	if slices.ContainsFunc(spacePrefixes, has) && !slices.ContainsFunc(spacePrefixes, hasOwn) {
		return errors.New("it is the store of another space")
	}
	return nil
}

func (s *store) countBoot() error {
	err := survive(func() error {
		return s.db.Update(func(tx *bolt.Tx) error {
			b, err := tx.CreateBucketIfNotExists([]byte(recordBucket))
			if err != nil {
				return err
			}
			life, err := b.NextSequence()
			s.life = uint32(life)
			return err
		})
	})
	if err != nil {
		return err
	}
	return keyfile.SyncEntry(s.path) // bbolt does not sync the folder of a new file
}

// read returns one page of records.
func (s *store) read(r *step.Read) (*step.Loaded, error) {
	page, size := &step.Loaded{ID: r.ID}, 0
	prefix := []byte(keyPrefix + r.Prefix)
	scan := func(tx *bolt.Tx) error {
		c := tx.Bucket([]byte(recordBucket)).Cursor()
		for k, v := c.Seek([]byte(keyPrefix + max(r.Prefix, r.Start))); bytes.HasPrefix(k, prefix); k, v = c.Next() {
			key, count := k[len(keyPrefix):], len(page.Records)
			size += len(key) + len(v)
			if count > 0 && (count == r.Limit.Records || r.Limit.Bytes > 0 && size > r.Limit.Bytes) {
				page.More = true
				break
			}
			page.Records = append(page.Records, step.Record{Key: string(key), Value: bytes.Clone(v)})
		}
		return nil
	}
	if err := survive(func() error { return s.db.View(scan) }); err != nil {
		return nil, s.damaged(err)
	}
	return page, nil
}

// commit applies one transaction and syncs it.
func (s *store) commit(c *step.Commit) error {
	if len(c.Put)+len(c.Delete) == 0 {
		return nil
	}
	apply := func(tx *bolt.Tx) error {
		b := tx.Bucket([]byte(recordBucket))
		if erases(b, c) {
			s.unwiped.Store(true)
		}
		for _, key := range c.Delete {
			if err := b.Delete([]byte(keyPrefix + key)); err != nil {
				return err
			}
		}
		for _, r := range c.Put {
			if err := b.Put([]byte(keyPrefix+r.Key), r.Value); err != nil {
				return err
			}
		}
		return nil
	}
	defer s.wipe()
	return survive(func() error { return s.db.Update(apply) })
}

func (s *store) close() error { return s.db.Close() }
