//go:build linux || darwin

package conformance

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"sync"
	"syscall"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/live/native"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// childVariable makes the test binary host one native puppet, so that a case can kill it.
const childVariable = "LGOS_CONFORMANCE_CHILD"

func TestMain(m *testing.M) {
	if os.Getenv(childVariable) == "" {
		os.Exit(m.Run())
	}
	if err := hostPuppet(os.Stdin, os.Stdout); err != io.EOF {
		fmt.Fprintln(os.Stderr, "native puppet:", err)
		os.Exit(1)
	}
}

// TestNative runs the native driver, with one process for each boot. A quota is a limit on the size of its files.
func TestNative(t *testing.T) {
	t.Parallel()
	cases := slices.DeleteFunc(allCases(), func(c testCase) bool { return c.browserOnly })
	runCases(t, slow.Cases(t, 4, cases), func(t *testing.T) target { return &nativeTarget{t, t.TempDir()} })
}

type nativeTarget struct {
	t      *testing.T
	folder string
}

func (n *nativeTarget) boot(addr step.Addr, b bootSpec) process {
	self, err := os.Executable()
	if err != nil {
		n.t.Fatal(err)
	}
	cmd := exec.Command(self)
	cmd.Env = append(os.Environ(), childVariable+"=1")
	return &nativeProcess{startChild(n.t, cmd).boot(n.t, filepath.Join(n.folder, fmt.Sprint(addr, ".db")), b), cmd.Process}
}

type nativeProcess struct {
	*remote
	os *os.Process
}

func (p *nativeProcess) kill() {
	if err := p.os.Kill(); err != nil {
		p.t.Fatal(err)
	}
	<-p.child.exited
}

// hostPuppet serves a Boot and then Runs, until its input ends.
func hostPuppet(in io.Reader, out io.Writer) error {
	var mu sync.Mutex
	emit := func(e event) {
		mu.Lock()
		defer mu.Unlock()
		json.NewEncoder(out).Encode(e)
	}
	commands := json.NewDecoder(in)
	var c command
	if err := commands.Decode(&c); err != nil {
		return err
	}
	if size := uint64(c.Boot.Quota); size > 0 {
		if err := syscall.Setrlimit(syscall.RLIMIT_FSIZE, &syscall.Rlimit{Cur: size, Max: size}); err != nil {
			return err
		}
	}
	scripts := make(chan script, 1)
	n, err := native.Open(native.Options{Store: c.Disk, Loopback: true, Process: &puppet{
		firstPage: c.Boot.FirstPage, script: c.Boot.Script,
		request: func(*step.Request) script { return <-scripts },
		report:  func(in step.Input) { emit(event{Input: tag(in)}) },
	}})
	if err != nil {
		return err
	}
	for {
		emit(event{})
		var c command
		if err := commands.Decode(&c); err != nil {
			return err
		}
		scripts <- c.Run
		replies := n.Submit(nil)
		if _, err := replies.Next(context.Background()); err != nil {
			return err
		}
		replies.Close()
	}
}
