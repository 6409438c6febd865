//go:build !wasm

package native

import (
	"bytes"
	"fmt"
	"os"
	"strings"
	"syscall"
	"testing"

	bolt "go.etcd.io/bbolt"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

func put(key string, size int) []step.Record {
	return []step.Record{{Key: key, Value: bytes.Repeat([]byte{7}, size)}}
}

func TestStoreKeepsRecordsAndCountsBoots(t *testing.T) {
	t.Parallel()
	o := Options{Store: storeIn(t)}
	p := startPuppet(t, o)
	p.emit(&step.Commit{ID: 1, Put: append(put("", 1), put("gone", 1)...)}, &step.Commit{ID: 2, Delete: []string{"gone"}})
	p.expect(&step.Committed{ID: 1}, &step.Committed{ID: 2})
	if _, err := Open(Options{Store: o.Store, Process: p}); err == nil || !strings.Contains(err.Error(), "is in use by another process") {
		t.Errorf("opening a locked store: %v", err)
	}
	p.node.Close()
	if boot := startPuppet(t, o).boot; boot.Life != 2 || len(boot.Disk) != 1 || boot.Disk[0].Key != "" || boot.Entropy == p.boot.Entropy {
		t.Errorf("the second boot is %+v", boot)
	}
}

func TestFullDiskAbortsOnlyIssuedCommits(t *testing.T) {
	t.Parallel()
	var logged []string
	p := startPuppet(t, Options{Store: storeIn(t), Log: func(line string) { logged = append(logged, line) }})
	p.node.store.db.MaxSize = 256 << 10
	p.emit(&step.Commit{ID: 1, Put: append(put("a", 1), put("large", 1<<20)...)}, &step.Commit{ID: 2, Put: put("b", 1)})
	p.expect(&step.Committed{ID: 1, Err: step.QuotaExceeded}, &step.Committed{ID: 2, Err: step.Aborted})
	p.emit(&step.Commit{ID: 3, Strict: true, Put: put("c", 1)}, &step.Read{ID: 4})
	p.expect(&step.Committed{ID: 3, Strict: true}, &step.Loaded{ID: 4, Records: put("c", 1)})
	if len(logged) != 1 || !strings.Contains(logged[0], "no space left") {
		t.Errorf("logged %q", logged)
	}
}

func TestFailedStoreStopsNode(t *testing.T) {
	t.Parallel()
	p := startPuppet(t, Options{Store: storeIn(t)})
	p.node.store.db.Close()
	p.emit(&step.Commit{ID: 1, Put: put("a", 1)})
	if err := p.node.Err(); !strings.Contains(err.Error(), "cannot write to "+p.node.options.Store) || len(p.inputs) > 0 {
		t.Errorf("the node stopped with %v, after %d inputs", err, len(p.inputs))
	}
}

func TestDamagedStoreIsRefused(t *testing.T) {
	t.Parallel()
	p := startPuppet(t, Options{Store: storeIn(t)})
	commit := &step.Commit{}
	for i := range 200 {
		commit.Put = append(commit.Put, put(fmt.Sprint(i), 500)...)
	}
	p.emit(commit)
	p.next()
	p.node.Close()
	whole, err := os.ReadFile(p.node.options.Store)
	if err != nil {
		t.Fatal(err)
	}
	page := os.Getpagesize()
	overwritten := func(from, to int) []byte {
		b := bytes.Clone(whole)
		copy(b[from*page:], bytes.Repeat([]byte{0xfe}, min(to*page, len(b))-from*page))
		return b
	}
	for name, content := range map[string][]byte{
		"text":                 []byte("not a store"),
		"cut after the header": whole[:2*page],
		"cut in the middle":    whole[:12*page],
		"both headers":         overwritten(0, 2),
		"all but the headers":  overwritten(2, len(whole)/page),
		"one leaf":             overwritten(12, 13),
		"of another program":   foreignStore(t),
	} {
		path := storeIn(t)
		if err := os.WriteFile(path, content, 0o600); err != nil {
			t.Fatal(err)
		}
		_, err := Open(Options{Store: path, Process: &puppet{}})
		if err == nil || !strings.Contains(err.Error(), path+" is damaged") {
			t.Errorf("%s: %v", name, err)
		}
		if after, _ := os.ReadFile(path); !bytes.Equal(after, content) {
			t.Errorf("%s: the file was changed", name)
		}
	}
}

// TestSystemErrorsAreNotDamage has the errors of flock, mmap and fsync in the forms in which bbolt returns them.
func TestSystemErrorsAreNotDamage(t *testing.T) {
	s := &store{path: "node.db"}
	for _, err := range []error{
		syscall.ENOLCK, syscall.ENOMEM, fmt.Errorf("mmap allocate error: %s", syscall.ENOMEM), fmt.Errorf("file sync error: %s", syscall.EIO),
	} {
		if got := s.explain(err).Error(); got != "cannot open node.db: "+err.Error() {
			t.Errorf("%v is explained as: %s", err, got)
		}
	}
}

func foreignStore(t *testing.T) []byte {
	path := storeIn(t)
	db, err := bolt.Open(path, 0o600, nil)
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	db.Update(func(tx *bolt.Tx) error {
		_, err := tx.CreateBucket([]byte("other"))
		return err
	})
	b, _ := os.ReadFile(path)
	return b
}
