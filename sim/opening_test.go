package sim

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

func TestReadPage(t *testing.T) {
	var s store
	for _, r := range []string{"a/1=x", "b/1=x", "b/2=xxxxxxxxxx", "b/3=x", "b/4=x", "c=x"} {
		key, value, _ := strings.Cut(r, "=")
		s.put(key, []byte(value))
	}
	for read, want := range map[step.Read]string{
		{}:                             "a/1 b/1 b/2 b/3 b/4 c",
		{Limit: step.Page{Records: 2}}: "a/1 b/1 …",
		{Prefix: "b/", Limit: step.Page{Records: 4}}: "b/1 b/2 b/3 b/4",
		{Prefix: "b/", Start: "a"}:                   "b/1 b/2 b/3 b/4",
		{Prefix: "b/", Start: "b/3"}:                 "b/3 b/4",
		{Prefix: "b/", Start: "c"}:                   "",
		{Start: "b/3\x00"}:                           "b/4 c",
		{Limit: step.Page{Bytes: 8}}:                 "a/1 b/1 …",
		{Limit: step.Page{Bytes: 7}}:                 "a/1 …",
		{Start: "b/2", Limit: step.Page{Bytes: 8}}:   "b/2 …",
	} {
		page, more := takePage(s.from(max(read.Prefix, read.Start)), &read)
		var got []string
		for _, r := range page {
			got = append(got, r.Key)
		}
		if more {
			got = append(got, "…")
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%+v loads %q, want %q", read, got, want)
		}
	}
}

// pageReader writes six records in its first boot. Later boots read them two at a time, with 10 ms for each page, and set
// a timer that is due at once. It logs its inputs.
type pageReader struct{ log *[]string }

func (pageReader) FirstPage() step.Page  { return step.Page{Records: 2} }
func (pageReader) Inspect(string) []byte { return []byte("ready") }

func (p pageReader) Step(now step.Now, in step.Input, out *step.Effects) {
	var page step.Loaded
	switch in := in.(type) {
	case *step.Boot:
		if in.Life == 1 {
			for _, key := range strings.Fields("a b c d e f") {
				out.Commit(1, true, []step.Record{{Key: key, Value: []byte(key)}}, nil)
			}
			return
		}
		out.SetTimer(1, 0)
		page = step.Loaded{Records: in.Disk, More: in.More}
	case *step.Loaded:
		page = *in
	case *step.Timer:
		*p.log = append(*p.log, fmt.Sprint("timer at ", now.Mono))
		return
	default:
		return
	}
	text := "page "
	for _, r := range page.Records {
		text += string(r.Value)
	}
	*p.log, out.Cost = append(*p.log, text), 10*time.Millisecond
	if page.More {
		out.ReadPage(1, "", page.Records[len(page.Records)-1].Key+"\x00", p.FirstPage())
	}
}

// actionFault calls a function when it begins.
type actionFault func(*World)

func (actionFault) Name() string     { return "action" }
func (f actionFault) Begin(w *World) { f(w) }
func (actionFault) End(*World)       {}

// TestOpening reboots a host at 200 ms, and hits it at 215 ms, during its second page.
func TestOpening(t *testing.T) {
	const ms = time.Millisecond
	for name, c := range map[string]struct {
		hit  func(*World)
		want string
	}{
		"nothing": {func(*World) {}, "page ab, page cd, page ef, timer at 32ms"},
		"crash":   {func(w *World) { w.Crash(2, PowerLoss); w.Boot(2, 50*ms) }, "page ab, page cd, page ab, page cd, page ef, timer at 32ms"},
		"freeze":  {func(w *World) { w.FreezeTab(2) }, "page ab, page cd, page ef, timer at 211ms"},
		"damage":  {func(w *World) { w.DamageRecords(2, "", 1, Vanished) }, "page ab, page cd, page ef, timer at 32ms"},
		"loss":    {func(w *World) { w.LoseDisk(2) }, "page ab, page cd, page , timer at 10ms"},
	} {
		var digests []string
		for _, workers := range []int{0, 2} {
			var log, replayed []string
			seen := &observationLog{wants: OnBoot}
			cfg := secondHostRuns(t, workers, pageReader{&log}, nil)
			cfg.Record, cfg.Checkers, cfg.Disk = []HostID{2}, []Checker{seen}, DefaultDisk()
			cfg.Plan.Faults = []Window{{Kind: "reboot", Begin: 200 * ms, End: 200 * ms}, {Kind: "hit", Begin: 215 * ms, End: 400 * ms}}
			cfg.Catalog.Fault = func(f Window) (Fault, error) {
				if f.Kind == "reboot" {
					return actionFault(func(w *World) { w.Crash(2, TabCrash); w.Boot(2, 0) }), nil
				}
				return actionFault(func(w *World) {
					if !w.Opening(2) || w.Up(2) || w.Inspect(2, "") != nil {
						t.Errorf("%s: an opening host is visible as up", name)
					}
					c.hit(w)
				}), nil
			}
			r := carryOut(t, cfg)
			if got := strings.Join(log, ", "); got != c.want {
				t.Errorf("%s, %d workers: the process got %s, want %s", name, workers, got, c.want)
			}
			if !slices.ContainsFunc(seen.seen, func(s sight) bool { return s.Host == 2 && s.Life == 2 && s.Withheld == 4 }) {
				t.Errorf("%s, %d workers: observers did not see the whole disk", name, workers)
			}
			digests = append(digests, fmt.Sprint(r.Digest))

			var rec Recording
			b, _ := r.Recordings[2].MarshalBinary()
			if err := rec.UnmarshalBinary(b); err != nil || !bytes.HasPrefix(b, []byte(pagedRecordingMagic)) {
				t.Fatalf("%s: the recording begins with %q: %v", name, b[:12], err)
			}
			digest, _, err := ReplayHost(&rec, func(uint32) Process { return pageReader{&replayed} })
			if err != nil || digest != rec.Digest || !slices.Equal(log, replayed) {
				t.Errorf("%s: the replay got %q: %v", name, replayed, err)
			}
		}
		if digests[0] != digests[1] {
			t.Errorf("%s: the engines give the digests %v", name, digests)
		}
	}
}
