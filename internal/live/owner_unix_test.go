//go:build unix

package live

import (
	"cmp"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
	"testing"
)

// TestFilesBelongToFolderOwner serves and restores in the folder of a service. Only for root is that another user's.
func TestFilesBelongToFolderOwner(t *testing.T) {
	t.Parallel()
	const nobody = 65534
	service := cmp.Or(os.Geteuid(), nobody)
	served, restored := t.TempDir(), t.TempDir()
	check(t, os.Chown(served, service, -1))
	check(t, os.Chown(restored, service, -1))

	s, ann := start(t, withSpaces(optionsIn(served))), user("ann")
	check(t, ann.present(t, s.URL, s.MemberToken))
	_, err := ann.register(t, s.URL, s.space.id[:], "Thesis")
	check(t, err)
	check(t, s.Close())
	check(t, writeBeaconFile(BeaconFolder(served, 1), &beaconKeys{}))
	backup := filepath.Join(t.TempDir(), "backup")
	_, err = Backup(served, backup)
	check(t, err)
	_, err = Restore(backup, restored)
	check(t, err)

	for _, dir := range []string{served, restored} {
		check(t, filepath.Walk(dir, func(path string, info fs.FileInfo, err error) error {
			check(t, err)
			owner := int(info.Sys().(*syscall.Stat_t).Uid)
			if owner != service {
				t.Errorf("%s belongs to user %d, want %d", path, owner, service)
			}
			return nil
		}))
	}
}
