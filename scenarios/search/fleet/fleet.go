// Package fleet executes a sweep's runs in worker processes, on any number of machines, over NATS JetStream. The
// sweep's process is the coordinator: it alone chooses runs and writes the history. Jobs and results stay in the server
// until they are acknowledged, so a crash of a worker or of the coordinator neither loses nor double-counts a run. The
// plans and records of findings go through an object store. Workers trust the server: anyone who can write to it
// decides what they run.
//
// A sweep on one machine works the same way, with an embedded server. A run that crashes its process then costs one
// worker, not the sweep, and the distributed code path is in daily use. In BenchmarkFleet, 40 runs of 60 nodes took 0.4
// % more CPU time than in one process, both with GOMAXPROCS=1. On targets without NATS (js, wasip1) a sweep runs in a
// single process.
package fleet

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/source/commitid"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// Link holds the settings for connecting to a NATS server.
type Link struct {
	URL            string // comma-separated nats:// or tls:// URLs, which may include credentials
	User, Password string
	Creds          string // file with a JWT and its seed, as written by nsc
	CA             string // file of CA certificates that verify the server
	Cert, Key      string // client certificate and key files
}

// LinkFromEnv reads the same variables as the nats command: NATS_URL, NATS_USER, NATS_PASSWORD, NATS_CREDS, NATS_CA,
// NATS_CERT and NATS_KEY.
func LinkFromEnv() Link {
	l := Link{}
	for name, field := range l.fields() {
		*field = os.Getenv(name)
	}
	return l
}

func (l *Link) fields() map[string]*string {
	return map[string]*string{"NATS_URL": &l.URL, "NATS_USER": &l.User, "NATS_PASSWORD": &l.Password, "NATS_CREDS": &l.Creds, "NATS_CA": &l.CA, "NATS_CERT": &l.Cert, "NATS_KEY": &l.Key}
}

// env returns the settings as environment variables for a child process. Other users could read a command line.
func (l *Link) env() []string {
	var out []string
	for name, field := range l.fields() {
		out = append(out, name+"="+*field)
	}
	return out
}

// Options configures the execution of a sweep.
type Options struct {
	Link     Link // without a URL, an embedded server is used
	Jobs     int  // local worker processes to start
	Replicas int  // cluster servers that store each message; 0 means 1
	AckWait  time.Duration
	Tries    int                          // processes that one run may crash; 0 means 3
	Spawn    func(env []string) *exec.Cmd // returns a worker that executes one run at a time; env locates its server
	Say      func(what string)            // receives one-line warnings
	Build    func() Build                 // the build that workers must match; nil means this build
	ended    func()                       // test hook, called before the streams are deleted
}

// Redelivery timeouts for a silent worker. A live worker sends three heartbeats per timeout.
const (
	remoteWait = 30 * time.Second
	localWait  = 10 * time.Second
)

// defaultTries is how many processes a run may crash before the crash is recorded as its result.
const defaultTries = 3

// ErrRefused means that a worker's build differs from the sweep's, or lacks one of its extensions.
var ErrRefused = errors.New("refused")

// Build identifies a program. A worker and its sweep must have the same one, or their results would not be comparable.
type Build struct {
	Commit string `json:"commit"` // with "-dirty" if there were uncommitted changes
	Go     string `json:"go"`
	Mutant string `json:"mutant,omitempty"`
	Hash   string `json:"hash,omitempty"` // of the binary, if the commit does not identify the source
}

// ThisBuild returns the build of the running program.
func ThisBuild() Build {
	b := scenarios.Build()
	out := Build{Commit: search.Commit(), Go: b.Go, Mutant: b.Tested}
	if !out.known() {
		out.Hash = search.BuildHash()
	}
	return out
}

// known reports whether the commit fully identifies the source.
func (b Build) known() bool { return b.Commit != "" && !strings.HasSuffix(b.Commit, "-dirty") }

func (b Build) same(o Build) bool {
	return b.Go == o.Go && b.Mutant == o.Mutant && commitid.Same(b.Commit, o.Commit) && (b.known() || b.Hash == o.Hash)
}

func (b Build) String() string {
	commit := b.Commit
	if commit == "" {
		commit = "unknown"
	}
	text := fmt.Sprintf("commit %s, %s", commit, b.Go)
	if b.Mutant != "" {
		text += ", with mutant " + b.Mutant
	}
	if b.Hash != "" {
		text += ", binary " + b.Hash
	}
	return text
}

// mismatchError explains why a worker may not join a sweep, and how to fix that.
func (b Build) mismatchError(sweep string, s Build) error {
	fix := "build the same commit with the same Go, make build, on every machine"
	if !s.known() {
		fix = "copy the sweep's own binary to every machine, or commit what it was built from"
	}
	return fmt.Errorf("%w: sweep %s needs %s; this worker has %s: %s", ErrRefused, sweep, s, b, fix)
}

// Worker executes runs for the sweeps on a server.
type Worker struct {
	Link  Link
	Idle  time.Duration                                                                  // exit after this long without work; 0 waits forever
	Again func(ctx context.Context, d Draws, r search.Recipe) (digest string, err error) // repeats a run in a separate process
	Say   func(what string)
	Told  func(Done) // called after each run
	Begun func(sweep string, d Draws, b Build)

	// Extensions must include those of a sweep, with the same parameters. The worker refuses a sweep that names another.
	Extensions scenarios.Extensions

	build func() Build              // test hook
	event func(stage string, n int) // test hook: taken, begun, ran, stored, doubled, acknowledged
	beat  func(n int)               // test hook
}

// Done describes a run that a worker finished.
type Done struct {
	Number int
	Find   bool
	CPU    time.Duration
}

// sweepID returns a sweep's id in the server. Equal keys have equal ids.
func sweepID(k search.SweepKey) string {
	sum := sha256.Sum256([]byte(k.String()))
	return hex.EncodeToString(sum[:6])
}

// processName identifies this process as HOST/PID.
func processName() string {
	host, err := os.Hostname()
	if err != nil {
		host = "unknown"
	}
	return fmt.Sprintf("%s/%d", host, os.Getpid())
}

func say(f func(string), format string, args ...any) {
	if f != nil {
		f(fmt.Sprintf(format, args...))
	}
}

// Builds reports whether this build includes NATS.
const Builds = builds

// NotePrefix starts each warning line that a worker prints.
const NotePrefix = "note    "

// ErrHung means that a run hung. Its finding is stored, and the process must exit to end the stuck goroutine.
var ErrHung = errors.New("a run hung; this worker has reported it and exits to free its core")
