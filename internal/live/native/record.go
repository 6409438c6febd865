//go:build !wasm

package native

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/live/recording"
)

// createProcess creates the process and, if asked, the file that records it.
func (n *Node) createProcess() (err error) {
	o := &n.options
	if o.Process != nil {
		n.process = recording.Wrap(o.Process)
		return nil
	}
	var w io.Writer
	if o.Record != "" {
		if n.tape, err = n.createTape(); err != nil {
			return fmt.Errorf("cannot record: %w", err)
		}
		w = n.tape
	}
	n.process, err = recording.New(o.Setup, o.Commit, w)
	return err
}

// createTape names the file after the store, the time and the boot's number.
func (n *Node) createTape() (*os.File, error) {
	o := &n.options
	if err := os.MkdirAll(o.Record, 0o700); err != nil {
		return nil, err
	}
	store := strings.TrimSuffix(filepath.Base(o.Store), filepath.Ext(o.Store))
	name := fmt.Sprintf("%s-%s-%d%s", store, time.Now().UTC().Format("20060102T150405Z"), n.store.life, recording.Extension)
	return os.OpenFile(filepath.Join(o.Record, name), os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
}

// endRecording closes the recording, if one is open. A recording that fails does not stop the node.
func (n *Node) endRecording() {
	if n.tape == nil {
		return
	}
	var err error
	if n.process != nil {
		err = n.process.Close()
	}
	if err = errors.Join(err, n.tape.Close()); err != nil {
		n.logf("%s: %v", n.tape.Name(), err)
	}
	n.tape = nil
}
