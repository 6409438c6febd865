//go:build cgo && !nogpu && (linux || darwin) && (amd64 || arm64)

package device

import (
	"encoding/json"
	"errors"
	"io"
	"os"
	"os/signal"
	"runtime"
	"runtime/debug"
)

const workerBuilt = true

// ServeWorker is the main loop of a GPU worker. It reads requests from r and writes replies to w until r ends. Nothing else
// may write to w. After an error the process must exit.
func ServeWorker(r io.Reader, w io.Writer) error {
	return serve(r, w, func(d driver) driver { return d })
}

func serve(r io.Reader, w io.Writer, wrap func(driver) driver) error {
	// A single thread owns the instance and its device. While a buffer is being mapped, the binding passes Go memory to
	// C without keeping a reference to it. Garbage is therefore collected only between submissions.
	runtime.LockOSThread()
	signal.Ignore(os.Interrupt) // Ctrl-C goes to the whole process group; the parent stops the worker when it is done
	debug.SetGCPercent(-1)
	requests, replies := json.NewDecoder(r), json.NewEncoder(w)
	var greeting hello
	if err := requests.Decode(&greeting); err != nil {
		return unlessEOF(err)
	}
	c, answer := openCard(greeting)
	if err := replies.Encode(answer); err != nil || c == nil {
		return err
	}
	c.driver = wrap(c.realDriver())
	shared := inheritedMemory()
	for commands := 0; ; {
		var next request
		if err := requests.Decode(&next); err != nil {
			return unlessEOF(err)
		}
		memory, err := shared.view(next.Memory)
		if err != nil {
			return err
		}
		var done reply
		done.Phases, err = c.execute(&next.Commands, memory)
		if errors.Is(err, errReadback) {
			return err
		}
		if err != nil {
			done.Error = err.Error()
		}
		if err := replies.Encode(done); err != nil {
			return err
		}
		if commands += 16 + len(next.Dispatches); commands > 1<<14 { // that leaves a few megabytes
			runtime.GC()
			commands = 0
		}
	}
}

func unlessEOF(err error) error {
	if err == io.EOF {
		return nil
	}
	return err
}
