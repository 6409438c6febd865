//go:build !wasm

package native

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"

	bolt "go.etcd.io/bbolt"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// TestRemovedTextLeavesTheFile: only an erasure wipes the free pages, once no backup reads them, or else the next boot.
func TestRemovedTextLeavesTheFile(t *testing.T) {
	t.Parallel()
	path := storeIn(t)
	s, err := openStore(path, storeOptions{})
	if err != nil {
		t.Fatal(err)
	}
	commit := func(c step.Commit) {
		if err := s.commit(&c); err != nil {
			t.Fatal(err)
		}
	}
	record := func(i int, text string) []step.Record {
		return []step.Record{{Key: fmt.Sprint("op2/", i), Value: bytes.Repeat([]byte(text), 100*i)}}
	}
	has := func(text string) bool {
		file, _ := os.ReadFile(path)
		return bytes.Contains(file, []byte(text))
	}
	for i := 1; i <= 12; i++ {
		commit(step.Commit{Put: record(i, fmt.Sprintf("secret%02d", i))})
	}
	commit(step.Commit{Put: record(1, "blank"), Delete: []string{"op2/12"}})
	if !has("secret12") {
		t.Error("a commit that is no erasure has wiped")
	}
	putFile := step.Commit{Put: []step.Record{{Key: "content/1", Value: []byte("secret file")}}}
	commit(putFile)
	commit(step.Commit{Delete: []string{"content/1"}})
	if has("secret file") || has("secret01") || has("secret12") {
		t.Error("the file still has a removed record")
	}
	commit(putFile)
	s.copying.RLock()
	commit(step.Commit{Delete: []string{"op2/11", "content/1"}})
	if !has("secret11") {
		t.Error("a page was wiped that a backup may read")
	}
	s.copying.RUnlock()
	file, _ := s.file.Stat()
	s.file.WriteAt(bytes.Repeat([]byte("secret11"), 1<<13), file.Size()) // as a commit does before it counts
	s.close()                                                            // which writes nothing, like a crash
	if s, err = openStore(path, storeOptions{}); err != nil {
		t.Fatal(err)
	}
	defer s.close()
	page, err := s.read(&step.Read{})
	if err != nil || len(page.Records) != 10 || has("secret11") || !has("secret10") {
		t.Errorf("the next boot finds %+v, %v", len(page.Records), err)
	}
}

// TestFreePagesAreThoseOfBbolt compares both forms of the list, under both meta pages, with bbolt's answer for each page.
func TestFreePagesAreThoseOfBbolt(t *testing.T) {
	t.Parallel()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	const pageSize = 256
	db, err := bolt.Open(filepath.Join(t.TempDir(), "db"), 0o600, &bolt.Options{PageSize: pageSize, NoSync: true})
	must(err)
	defer db.Close()
	file, err := os.Open(db.Path())
	must(err)
	defer file.Close()
	freed := 0
	for _, pages := range []int{10, longFreelist, 1, 1} {
		must(db.Update(func(tx *bolt.Tx) error {
			b, _ := tx.CreateBucketIfNotExists([]byte("b"))
			return b.Put([]byte("k"), make([]byte, pages*pageSize))
		}))
		must(db.View(func(tx *bolt.Tx) error {
			var want []int64
			for id := range tx.Size() / pageSize {
				if info, _ := tx.Page(int(id)); info.Type == "free" {
					want = append(want, id)
				}
			}
			got, err := freePages(file, tx)
			if !slices.Equal(got, want) || len(got) < freed {
				t.Errorf("after freeing %d pages the list has %d, want %d", freed, len(got), len(want))
			}
			return err
		}))
		freed = pages
	}
}
