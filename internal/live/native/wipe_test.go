//go:build !wasm

package native

import (
	"bytes"
	"fmt"
	"os"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// TestRemovedTextLeavesTheFile: a replaced or deleted record is in no free page, once no backup reads those. The others stay.
func TestRemovedTextLeavesTheFile(t *testing.T) {
	t.Parallel()
	path := storeIn(t)
	s, err := openStore(path)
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
	if has("secret01") || has("secret12") {
		t.Error("the file still has a removed record")
	}
	s.copying.RLock()
	commit(step.Commit{Delete: []string{"op2/11"}})
	if !has("secret11") {
		t.Error("a page was wiped that a backup may read")
	}
	s.copying.RUnlock()
	s.close()
	if s, err = openStore(path); err != nil {
		t.Fatal(err)
	}
	defer s.close()
	page, err := s.read(&step.Read{})
	if err != nil || len(page.Records) != 10 || has("secret11") || !has("secret10") {
		t.Errorf("the next boot finds %+v, %v", len(page.Records), err)
	}
}
