//go:build unix

package keyfile

import (
	"os"
	"path/filepath"
	"syscall"
)

// InheritOwner gives a file that root has made to the owner of its folder, so that a service can use what an operator
// leaves in its data folder. For other users it does nothing. It does not follow a file that is a link.
func InheritOwner(path string) error {
	if os.Geteuid() != 0 {
		return nil
	}
	dir, err := os.OpenRoot(filepath.Dir(path)) // the folder's owner could replace it between two uses of its path
	if err != nil {
		return err
	}
	defer dir.Close()
	folder, err := dir.Stat(".")
	if err != nil {
		return err
	}
	file, err := dir.Lstat(filepath.Base(path))
	if err != nil {
		return err
	}
	want := folder.Sys().(*syscall.Stat_t)
	have := file.Sys().(*syscall.Stat_t)
	if have.Uid != 0 || want.Uid == 0 {
		return nil
	}
	return dir.Lchown(file.Name(), int(want.Uid), int(want.Gid))
}
