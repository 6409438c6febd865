//go:build !wasm

package live

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"testing"
)

// crashArgument makes the test binary run backup or restore. It is followed by that word, the number of the crashPoint at which
// the process kills itself, the backup's path, and the data folder.
const crashArgument = "crash"

func runUntilCrash(command, point, backup, data string) {
	left, _ := strconv.Atoi(point)
	crashPoint = func() {
		if left--; left == 0 {
			self, _ := os.FindProcess(os.Getpid())
			self.Kill()
			select {}
		}
	}
	var err error
	if command == "backup" {
		_, err = Backup(data, backup)
	} else {
		_, err = Restore(backup, data)
	}
	if err != nil {
		fmt.Println(err)
		os.Exit(3)
	}
	os.Exit(0)
}

// crashes reports whether a command was killed at a crashPoint, or has finished before.
func crashes(t *testing.T, command string, point int, backup, data string) bool {
	t.Helper()
	out, err := exec.Command(os.Args[0], crashArgument, command, fmt.Sprint(point), backup, data).CombinedOutput()
	if len(out) > 0 {
		t.Fatalf("%s has failed before point %d: %s", command, point, out)
	}
	return err != nil
}

// eachPoint calls try with 1, 2 and so on, until that reports that the command was not killed. A short run takes every seventh.
func eachPoint(t *testing.T, try func(t *testing.T, point int) (wasKilled bool)) {
	const atLeast = 15
	step := 1
	if testing.Short() {
		step = 7
	}
	point := 0
	for wasKilled := true; wasKilled; {
		point += step
		wasKilled = false // also if the test stops
		t.Run(fmt.Sprint(point), func(t *testing.T) { wasKilled = try(t, point) })
	}
	if point < atLeast {
		t.Errorf("the command has ended before point %d, want at least %d", point, atLeast)
	}
}

func (x *threeSpaces) expectRestorable(t *testing.T, backup, data string) {
	t.Helper()
	_, err := Restore(backup, data)
	check(t, err)
	s := start(t, withSpaces(optionsIn(data)))
	x.expectWhole(t, s, -1)
	check(t, s.Close())
}

// TestKilledBackup checks that the backup's name has a whole backup or nothing, and that the next backup removes the remains.
func TestKilledBackup(t *testing.T) {
	t.Parallel()
	x := newThreeSpaces(t)
	s := start(t, withSpaces(optionsIn(x.data)))
	eachPoint(t, func(t *testing.T, point int) bool {
		dir := t.TempDir()
		backup, next := filepath.Join(dir, "backup"), filepath.Join(dir, "next")
		wasKilled := crashes(t, "backup", point, backup, x.data)
		_, err := Backup(x.data, next)
		check(t, err)
		if !exists(backup) {
			check(t, os.Rename(next, backup))
		}
		x.expectRestorable(t, backup, t.TempDir())
		remains, _ := filepath.Glob(filepath.Join(dir, ".*"))
		if len(remains) > 0 {
			t.Errorf("%v remains", remains)
		}
		return wasKilled
	})
	x.expectWhole(t, s, -1)
}

// TestKilledRestore also kills the second restore, which has to remove what the first has left.
func TestKilledRestore(t *testing.T) {
	t.Parallel()
	x := newThreeSpaces(t)
	backup := filepath.Join(t.TempDir(), "backup")
	_, err := Backup(x.data, backup)
	check(t, err)
	eachPoint(t, func(t *testing.T, point int) bool {
		data := filepath.Join(t.TempDir(), "data")
		if !crashes(t, "restore", point, backup, data) {
			return false
		}
		for _, second := range []int{2, 1} {
			_, err := Start(optionsIn(data))
			expectError(t, err, "has not finished")
			crashes(t, "restore", second, backup, data)
		}
		x.expectRestorable(t, backup, data)
		return true
	})

	data := t.TempDir()
	check(t, os.MkdirAll(filepath.Join(data, olderStagingPrefix+"1", spacesFolder), 0o700))
	_, err = Start(optionsIn(data))
	expectError(t, err, "has not finished")
	x.expectRestorable(t, backup, data)
}

// TestRestoreKeepsOtherFiles has an operator's keys beside what a refused restore has left.
func TestRestoreKeepsOtherFiles(t *testing.T) {
	t.Parallel()
	backup, data := filepath.Join(t.TempDir(), "backup"), t.TempDir()
	check(t, os.WriteFile(backup, nil, 0o600))
	_, err := Restore(backup, data)
	expectError(t, err, errNoBackup.Error())
	check(t, os.WriteFile(filepath.Join(data, serverFile), []byte("{}"), 0o600))
	_, err = Restore(backup, data)
	expectError(t, err, "is not empty, since it has server.json")
}

func smallBackup(t *testing.T) (data, backup string) {
	s := start(t, optionsIn(t.TempDir()))
	check(t, s.Close())
	backup = filepath.Join(t.TempDir(), "backup")
	_, err := Backup(s.options.Data, backup)
	check(t, err)
	return s.options.Data, backup
}

func TestFullDiskIsNoDamage(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("it has no limit on the size of a process's files")
	}
	t.Parallel()
	data, backup := smallBackup(t)
	for command, paths := range map[string][2]string{"backup": {backup + "-2", data}, "restore": {backup, t.TempDir()}} {
		limited := exec.Command("sh", "-c", `ulimit -f 16 && exec "$@"`, "sh", os.Args[0], crashArgument, command, "0", paths[0], paths[1])
		out, _ := limited.CombinedOutput()
		if !strings.Contains(string(out), "cannot be written") || strings.Contains(string(out), "damaged") {
			t.Errorf("%s says: %s", command, out)
		}
	}
	if exists(backup + "-2") {
		t.Error("the backup that failed has left its file")
	}
}

func TestBackupsToOneName(t *testing.T) {
	t.Parallel()
	data, backup := smallBackup(t)
	check(t, os.Remove(backup))
	errs := make([]error, 4)
	var racing sync.WaitGroup
	for i := range errs {
		racing.Go(func() { _, errs[i] = Backup(data, backup) })
	}
	racing.Wait()
	if refused := strings.Count(fmt.Sprint(errors.Join(errs...)), "exists: choose another name"); refused != len(errs)-1 {
		t.Errorf("the results are %v, want one success", errs)
	}
	_, err := Restore(backup, t.TempDir())
	check(t, err)
}
