// Package browsergpu runs the programs of compute kernels on the WebGPU of a headless Chromium, with the code that a tab
// uses. It needs only the browser: the page is built in, and fetches its programs from a server on the loopback interface.
package browsergpu

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/submission"
)

// EnvVar names the browser's program, if it is not one of the usual ones.
const EnvVar = "LGOS_CHROMIUM"

// timeout limits the browser's start, and each program.
const timeout = 2 * time.Minute

// Browser is a running Chromium with a WebGPU adapter. It is a submission.Executor.
type Browser struct {
	Adapter  string // its vendor and architecture, which is all that a page may know
	Software bool   // it computes on the CPU
	Version  string // the product in the browser's user agent, such as HeadlessChrome/156.0.0.0
	// Carrying is the time so far that submissions took on their way to the page and back, which a tab would not need.
	Carrying time.Duration

	ctx    context.Context
	stop   context.CancelFunc // ends the process
	server *server
	folder string        // holds the browser's profile and its log
	exited chan struct{} // closed once the process has ended
	broken error         // why no further program can run
}

// Open starts the browser. Cancelling ctx ends it, but only Close removes its files.
func Open(ctx context.Context) (*Browser, error) {
	program, err := find()
	if err != nil {
		return nil, err
	}
	if runtime.GOOS == "linux" {
		// There a headless browser uses a GPU only if it is asked to, and then offers no software adapter in its place.
		b, err := open(ctx, program, "--enable-gpu", "--enable-features=Vulkan", "--disable-vulkan-surface")
		if err == nil {
			return b, nil
		}
	}
	return open(ctx, program)
}

func open(ctx context.Context, program string, extraFlags ...string) (*Browser, error) {
	b := &Browser{exited: make(chan struct{})}
	b.ctx, b.stop = context.WithCancel(ctx)
	err := b.start(program, extraFlags)
	if err != nil {
		close(b.exited)
		return nil, errors.Join(err, b.Close())
	}
	hello, err := b.await()
	if err != nil {
		return nil, errors.Join(fmt.Errorf("%s: %w", program, err), b.Close())
	}
	b.Adapter = strings.TrimSpace(hello.Adapter)
	b.Software = hello.Software
	for _, word := range strings.Fields(hello.agent) {
		if strings.Contains(word, "Chrome/") {
			b.Version = word
		}
	}
	return b, nil
}

// find returns the browser's program.
func find() (string, error) {
	named := os.Getenv(EnvVar)
	if named != "" {
		path, err := exec.LookPath(named)
		if err != nil {
			return "", fmt.Errorf("%s: %w", EnvVar, err)
		}
		return path, nil
	}
	for _, name := range []string{
		"chromium", "chromium-browser", "google-chrome", "chrome",
		"/Applications/Chromium.app/Contents/MacOS/Chromium", "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
	} {
		path, err := exec.LookPath(name)
		if err == nil {
			return path, nil
		}
	}
	return "", fmt.Errorf("neither Chromium nor Chrome is in PATH: install one, or set %s to its program", EnvVar)
}

func (b *Browser) start(program string, extraFlags []string) (err error) {
	b.folder, err = os.MkdirTemp("", "lgos-sim-chromium-")
	if err != nil {
		return err
	}
	b.server, err = listen()
	if err != nil {
		return err
	}
	log, err := os.Create(filepath.Join(b.folder, "log"))
	if err != nil {
		return err
	}
	defer log.Close()
	cmd := exec.CommandContext(b.ctx, program, slices.Concat(flags(b.folder), extraFlags, []string{b.server.url})...)
	cmd.Stderr = log
	cmd.Cancel = func() error { return cmd.Process.Signal(os.Interrupt) } // so that it ends its own children
	cmd.WaitDelay = 5 * time.Second
	err = cmd.Start()
	if err != nil {
		return err
	}
	go func() {
		_ = cmd.Wait() // await reports the log instead
		close(b.exited)
	}()
	return nil
}

// flags give the browser an empty profile and WebGPU, and keep it off the network.
func flags(folder string) []string {
	list := []string{
		"--headless", "--user-data-dir=" + filepath.Join(folder, "profile"), "--no-first-run", "--disable-dev-shm-usage",
		"--disable-background-networking", "--disable-component-update", "--disable-sync", "--disable-quic", "--no-proxy-server",
		"--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1", "--password-store=basic", "--use-mock-keychain",
		"--enable-unsafe-webgpu", "--disable-dawn-features=timestamp_quantization", // otherwise timestamps are multiples of about 0.1 ms
	}
	if os.Geteuid() == 0 { // it refuses to start otherwise
		list = append(list, "--no-sandbox")
	}
	return list
}

// Execute implements submission.Executor.
func (b *Browser) Execute(s *submission.Submission) (submission.Phases, error) {
	if b.broken != nil {
		return submission.Phases{}, b.broken
	}
	message, err := encode(s)
	if err != nil {
		return submission.Phases{}, err
	}
	began := time.Now()
	b.server.programs <- message
	r, err := b.await()
	b.Carrying += time.Since(began) - time.Duration(r.Milliseconds*float64(time.Millisecond))
	if err != nil {
		return submission.Phases{}, err
	}
	if len(r.output) != s.ReadSize {
		return submission.Phases{}, fmt.Errorf("the page read %d bytes, not %d", len(r.output), s.ReadSize)
	}
	s.Deliver(r.output)
	return r.Phases, nil
}

// await returns the page's next report.
func (b *Browser) await() (report, error) {
	select {
	case r := <-b.server.reports:
		if r.Error != "" {
			return r, errors.New(r.Error)
		}
		return r, nil
	case <-b.ctx.Done():
		b.broken = b.ctx.Err()
	case <-b.exited:
		b.broken = fmt.Errorf("the browser has ended%s", b.lastWords())
	case <-time.After(timeout):
		b.broken = fmt.Errorf("the page did not answer within %v%s", timeout, b.lastWords())
	}
	return report{}, b.broken
}

// lastWords returns the last line of the browser's log, to continue an error.
func (b *Browser) lastWords() string {
	log, _ := os.ReadFile(filepath.Join(b.folder, "log")) // only for the message
	text := strings.TrimSpace(string(log))
	if text == "" {
		return ""
	}
	return "; its log ends: " + text[strings.LastIndexByte(text, '\n')+1:]
}

// Close ends the browser and removes its files.
func (b *Browser) Close() (err error) {
	b.stop()
	<-b.exited
	if b.server != nil {
		b.server.close()
	}
	for range 20 { // its children may still be writing to the profile
		err = os.RemoveAll(b.folder)
		if err == nil {
			break
		}
		time.Sleep(100 * time.Millisecond)
	}
	return err
}
