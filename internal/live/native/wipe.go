//go:build !wasm

package native

import (
	"bytes"
	"fmt"
	"slices"
	"strings"

	bolt "go.etcd.io/bbolt"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// bbolt writes a changed page elsewhere, and leaves the old one in the file until it needs the room. Erased text would stay
// there, and in every backup. So the store overwrites its free pages after an erasure, and when it is opened.

// followScrub wipes once the process has removed erased text from its records. That takes many commits, which look like those of
// a compaction.
func (n *Node) followScrub() {
	was := n.scrubbing
	n.scrubbing = bytes.Equal(n.process.Inspect(node.InspectScrubbing), []byte{step.InspectLayout, 1})
	if was && !n.scrubbing {
		n.queueWipe()
	}
}

func (n *Node) queueWipe() {
	n.queue = append(n.queue, diskWork{wipe: true})
	n.startDiskWork()
}

// erases reports whether a commit is one of the erasures that are no part of a scrub: it deletes a file, or replaces an operation
// of a priority subgraph.
func erases(b *bolt.Bucket, c *step.Commit) bool {
	existsUnder := func(prefix, key string) bool {
		return strings.HasPrefix(key, prefix) && b.Get([]byte(keyPrefix+key)) != nil
	}
	isFile := func(key string) bool { return existsUnder("content/", key) || existsUnder("cache/content/", key) }
	isPart := func(r step.Record) bool { return existsUnder("part/", r.Key) }
	return slices.ContainsFunc(c.Delete, isFile) || slices.ContainsFunc(c.Put, isPart)
}

// wipe overwrites the free pages, if they may hold text. It must not run during a commit. While a backup may read them, or if the
// file refuses, it leaves that to the next call.
func (s *store) wipe() {
	if !s.unwiped.Load() || !s.copying.TryLock() {
		return
	}
	defer s.copying.Unlock()
	err := survive(func() error { return s.db.View(s.wipeFreePages) })
	s.unwiped.Store(err != nil)
}

func (s *store) wipeFreePages(tx *bolt.Tx) error {
	free, err := freePages(s.file, tx)
	if err != nil {
		return err
	}
	file, err := s.file.Stat()
	if err != nil {
		return err
	}
	size := int64(s.db.Info().PageSize)
	for id := tx.Size() / size; id < file.Size()/size; id++ { // a commit that did not finish may have written there
		free = append(free, id)
	}
	page, zeros := make([]byte, size), make([]byte, size)
	for _, id := range free {
		_, err = s.file.ReadAt(page, id*size)
		if err == nil && !bytes.Equal(page, zeros) {
			err = s.overwrite(tx, id, zeros)
		}
		if err != nil {
			return err
		}
	}
	return s.file.Sync() // also if all were zero: a process may have died between its writes and this
}

// overwrite has bbolt confirm that a page is free, so that a misread list cannot destroy records.
func (s *store) overwrite(tx *bolt.Tx, id int64, zeros []byte) error {
	info, err := tx.Page(int(id)) // nil beyond the last page in use
	if err != nil {
		return err
	}
	if info != nil && info.Type != "free" {
		return fmt.Errorf("page %d is listed as free, but is in use", id)
	}
	_, err = s.file.WriteAt(zeros, id*int64(len(zeros)))
	return err
}
