//go:build unix

package native

import (
	"fmt"
	"os"
	"os/exec"
	"strings"
	"testing"
)

// TestStoreWithoutRoomIsNotDamaged opens a new store in a child process whose resources are limited, and then without
// the limit. The first limit cuts the store's first pages short, and the second keeps it from growing.
func TestStoreWithoutRoomIsNotDamaged(t *testing.T) {
	const pathVariable = "LGOS_TEST_LIMITED_STORE"
	if os.Getenv(pathVariable) != "" {
		_, err := openStore(os.Getenv(pathVariable), storeOptions{})
		fmt.Println(err)
		os.Exit(3) // without the testing package's own files, for which there is no room either
	}
	t.Parallel()
	const blockSize = 512 // of ulimit -f in a POSIX shell
	for _, pages := range []int{0, 1, 3, 4} {
		path := storeIn(t)
		script := fmt.Sprintf(`ulimit -f %d && exec "$0" -test.run='^%s$'`, pages*os.Getpagesize()/blockSize, t.Name())
		child := exec.CommandContext(t.Context(), "sh", "-c", script, os.Args[0])
		child.Env = append(os.Environ(), pathVariable+"="+path)
		out, _ := child.CombinedOutput()
		if !strings.Contains(string(out), path+" has no space") || strings.Contains(string(out), "damaged") {
			t.Errorf("with room for %d pages: %s", pages, out)
		}
		s, err := openStore(path, storeOptions{})
		if err != nil {
			t.Errorf("after a start with room for %d pages: %v", pages, err)
			continue
		}
		s.close()
	}
}
