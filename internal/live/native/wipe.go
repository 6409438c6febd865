//go:build !wasm

package native

import (
	"bytes"
	"slices"
	"strings"

	bolt "go.etcd.io/bbolt"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// bbolt writes a changed page elsewhere, and leaves the old one in the file until it needs the room. Erased text would stay
// there, and in every backup. So the store overwrites its free pages after a commit that removes what users wrote.

// mayHoldText reports whether a key is that of operations, of content or of a cache.
func mayHoldText(key string) bool {
	folder, _, _ := strings.Cut(key, "/")
	return slices.Contains([]string{"op", "op2", "part", "bad", "content", "cache"}, folder)
}

// removesText reports whether a commit deletes or replaces such a record.
func removesText(b *bolt.Bucket, c *step.Commit) bool {
	exists := func(key string) bool { return mayHoldText(key) && b.Get([]byte(keyPrefix+key)) != nil }
	return slices.ContainsFunc(c.Delete, exists) || slices.ContainsFunc(c.Put, func(r step.Record) bool { return exists(r.Key) })
}

// wipe overwrites the free pages, if they may hold text. It must not run during a commit. While a backup may read them, or if the
// file refuses, it leaves that to the next call.
func (s *store) wipe() {
	if !s.unwiped || !s.copying.TryLock() {
		return
	}
	defer s.copying.Unlock()
	s.unwiped = survive(func() error { return s.db.View(s.wipeFreePages) }) != nil
}

func (s *store) wipeFreePages(tx *bolt.Tx) error {
	size := s.db.Info().PageSize
	page, zeros := make([]byte, size), make([]byte, size)
	wrote := false
	for id := range int(tx.Size()) / size {
		info, err := tx.Page(id)
		if err != nil {
			return err
		}
		if info.Type != "free" {
			continue
		}
		offset := int64(id) * int64(size)
		_, err = s.file.ReadAt(page, offset)
		if err == nil && !bytes.Equal(page, zeros) {
			wrote = true
			_, err = s.file.WriteAt(zeros, offset)
		}
		if err != nil {
			return err
		}
	}
	if !wrote {
		return nil
	}
	return s.file.Sync()
}
