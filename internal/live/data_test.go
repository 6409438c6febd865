//go:build !wasm

package live

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/live/native"
	"github.com/lifegraph-os/lgos-sim/internal/live/recording"
)

func TestBadOptionsWriteNothing(t *testing.T) {
	t.Parallel()
	busy := start(t, optionsIn(t.TempDir()))
	for text, change := range map[string]func(*Options){
		"the port is in use":     func(o *Options) { o.Listen = strings.TrimPrefix(busy.URL, "http://") },
		"is not an address":      func(o *Options) { o.Listen = "8470" },
		"is in use by another":   func(o *Options) { o.Data = busy.options.Data },
		"cannot be a data":       func(o *Options) { o.Data = filepath.Join(busy.options.Data, serverFile) },
		"the page is not built":  func(o *Options) { o.Assets = t.TempDir() },
		"without a path":         func(o *Options) { o.URL = "https://team.test/space" },
		"needs credentials":      func(o *Options) { o.ICEServers = []string{"turn:127.0.0.1:3478"} },
		"one line of text":       func(o *Options) { o.Name = "two\nlines" },
		"not in 1..65535":        func(o *Options) { o.ICEServers = []string{"stun:127.0.0.1:347800"} },
		"is not a port":          func(o *Options) { o.UDP = "localhost:8471" },
		"--relay \"70000\"":      func(o *Options) { o.Relay = "70000" },
		"is not an IP address":   func(o *Options) { o.PublicIP = "team.test" },
		"need each other":        func(o *Options) { o.TLSCert = "cert.pem" },
		"its key in PEM":         func(o *Options) { o.TLSCert, o.TLSKey = "cert.pem", "key.pem" },
		"--page \"static\"":      func(o *Options) { o.Pages = []string{"static"} },
		"would not hold":         func(o *Options) { o.Quota = 50 },
		"one server twice":       func(o *Options) { o.BeaconURLs = []string{"https://b.test", "https://b.test:443/"} },
		"not between 0 and 100":  func(o *Options) { o.Spaces = SpaceLimits{Total: 101, PerMember: 1} },
		"--max-spaces -1":        func(o *Options) { o.Spaces.Total = -1 },
		"must be at least 1":     func(o *Options) { o.Spaces.Total = 1 },
		"--space-quota 50 bytes": func(o *Options) { o.Spaces.Quota = 50 },
		"--space-store 50 bytes": func(o *Options) { o.Spaces.Store = 50 },
		"hand out the plain":     func(o *Options) { o.Sealed, o.Gun = true, true },
	} {
		data := filepath.Join(t.TempDir(), "data")
		o := optionsIn(data)
		change(&o)
		_, err := Start(o)
		expectError(t, err, text)
		if _, err := os.Stat(data); err == nil {
			t.Errorf("%s: the data folder was created", text)
		}
	}
	_, err := OpenBeacon(busy.options.NodeOptions, busy.URL)
	expectError(t, err, "beacon.db is in use by another process")
	_, err = OpenBeacon(NodeOptions{Data: t.TempDir()}, busy.URL)
	expectError(t, err, "copy it from the data folder")
	_, err = OpenBeacon(busy.options.NodeOptions, "127.0.0.1:8470")
	expectError(t, err, "is not a URL")
}

func TestDamagedDataFolder(t *testing.T) {
	t.Parallel()
	founded := func() string {
		s := start(t, optionsIn(t.TempDir()))
		check(t, s.Close())
		return s.options.Data
	}
	original, other := founded(), founded()
	replace := func(old, new string) func(string) string {
		return func(content string) string { return strings.Replace(content, old, new, 1) }
	}
	foreign, err := os.ReadFile(filepath.Join(other, beaconFile))
	check(t, err)
	for _, c := range []struct {
		file   string
		change func(string) string // nil removes the file
		alone  bool
		text   string
	}{
		{serverFile, nil, false, "server.json is missing, but beacon.json is there"},
		{serverFile, replace("}", ""), false, "server.json cannot be used"},
		{serverFile, replace(`"format": 2`, `"format": 3`), false, "it has format 3"},
		{serverFile, replace(`"secret": "`, `"secret": "AAAB`), false, "secret: it did not found the space"},
		{serverFile, replace(`"genesis": "`, `"genesis": "AAAA`), false, "genesis: "},
		{beaconFile, func(string) string { return string(foreign) }, false, "belongs to another space"},
		{beaconFile, replace(`"genesis": "`, `"genesis": "AAAA`), true, "beacon.json cannot be used (genesis: "},
		{beaconFile, replace(`"address": 2`, `"address": 3`), true, "certificate: "},
		{beaconFile, replace(`"address_seed": "`, `"address_seed": "AAAA`), true, "address_seed: 35 bytes"},
		{beaconStore, func(string) string { return "text" }, false, "beacon.db is damaged"},
	} {
		o := optionsIn(t.TempDir())
		check(t, os.CopyFS(o.Data, os.DirFS(original)))
		path := filepath.Join(o.Data, c.file)
		content, err := os.ReadFile(path)
		check(t, err)
		if check(t, os.Remove(path)); c.change != nil {
			check(t, os.WriteFile(path, []byte(c.change(string(content))), 0o600))
		}
		if c.alone {
			_, err = OpenBeacon(o.NodeOptions, "http://127.0.0.1:0")
		} else {
			_, err = Start(o)
		}
		expectError(t, err, c.text)
	}
	for text, change := range map[string]func(*Options){
		`is called "LifeGraph"`:     func(o *Options) { o.Name = "Another" },
		"is not encrypted":          func(o *Options) { o.Sealed = true },
		"has that of 0 bytes":       func(o *Options) { o.Quota = minQuota },
		"has no quota":              func(o *Options) { o.RenewQuota = true },
		"has 0 further beacons for": func(o *Options) { o.BeaconURLs = []string{"http://127.0.0.1:1"} },
	} {
		o := optionsIn(original)
		change(&o)
		_, err = Start(o)
		expectError(t, err, text)
	}
}

// TestFirstStartAndRecordings reads from the beacon's recordings what it was told at each boot.
func TestFirstStartAndRecordings(t *testing.T) {
	t.Parallel()
	o := optionsIn(filepath.Join(t.TempDir(), "data"))
	for boot, wantFirst := range []bool{true, false, false} {
		if boot == 2 {
			check(t, os.Remove(filepath.Join(o.Data, beaconStore)))
		}
		o.Record = filepath.Join(t.TempDir(), "recordings")
		s := start(t, o)
		if boot == 0 {
			createChannel(t, user("ann").join(t, s.URL, s.MemberToken))
		}
		check(t, s.Close())
		recordings, _ := filepath.Glob(filepath.Join(o.Record, "*"))
		if len(recordings) != 1 {
			t.Fatalf("boot %d left the recordings %q", boot, recordings)
		}
		if r := replay(t, recordings[0]); r.Setup.FirstStart != wantFirst || r.End != recording.Closed {
			t.Errorf("boot %d: FirstStart is %v, and the recording's end %v", boot, r.Setup.FirstStart, r.End)
		}
		files, _ := filepath.Glob(filepath.Join(o.Data, "*"))
		for _, path := range append(files, o.Data, o.Record, recordings[0]) {
			if info, err := os.Stat(path); err != nil || info.Mode().Perm()&0o077 != 0 {
				t.Errorf("others may use %s: %v, %v", path, info.Mode(), err)
			}
		}
	}
}

func replay(t *testing.T, path string) *recording.Result {
	t.Helper()
	f, err := os.Open(path)
	check(t, err)
	defer f.Close()
	result, err := recording.Replay(f, recording.Options{})
	check(t, err)
	if result.Differs != nil || result.Steps == 0 {
		t.Errorf("%s does not replay to its digests after %d steps", path, result.Steps)
	}
	return result
}

// TestBeaconAlone runs the beacon from a copy of its one file, and has users join without it.
func TestBeaconAlone(t *testing.T) {
	t.Parallel()
	o, elsewhere := optionsIn(t.TempDir()), NodeOptions{Data: t.TempDir()}
	o.NoBeacon = true
	s := start(t, o)
	ann := user("ann").join(t, s.URL, s.MemberToken)
	w, err := ann.Write(contextOf(t), "create_channel", native.Fields{"name": "early"})
	check(t, err)

	keys, err := os.ReadFile(filepath.Join(o.Data, beaconFile))
	check(t, err)
	check(t, os.WriteFile(filepath.Join(elsewhere.Data, beaconFile), keys, 0o600))
	beacon, err := OpenBeacon(elsewhere, s.URL)
	check(t, err)
	defer beacon.Close()
	check(t, w.Durable(contextOf(t)))
	if !holds(beacon, w.Op) {
		t.Error("the beacon lacks an operation that is durable")
	}
	awaitSameState(t, beacon, ann, s.node)
}
