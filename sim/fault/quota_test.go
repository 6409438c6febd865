package fault

import (
	"fmt"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// replacer replaces its only record, of 1,000 bytes, every second, and logs its estimates and the results.
type replacer struct {
	t       *testing.T
	rename  bool // it deletes the record and puts another, instead of overwriting it
	key     string
	results []string
}

func (*replacer) Inspect(string) []byte { return nil }

func (r *replacer) Step(now step.Now, in step.Input, out *step.Effects) {
	if back, rest, err := sim.ReadInput(sim.AppendInput(nil, in)); err != nil || len(rest) > 0 || fmt.Sprint(back) != fmt.Sprint(in) {
		r.t.Errorf("%v is recorded as %v (%v)", in, back, err)
	}
	switch in := in.(type) {
	case *step.Boot:
		r.results = append(r.results, fmt.Sprintf("boot %d/%d", in.Storage.Usage, in.Storage.Quota))
		out.SetTimer(1, time.Second)
	case *step.Timer:
		key, deletes := "k", []string(nil)
		if r.rename {
			key, deletes = string(rune('a'+now.Mono/time.Second)), []string{r.key}
		}
		out.Commit(uint64(key[0]), true, []step.Record{{Key: key, Value: make([]byte, 999)}}, deletes)
		out.SetTimer(1, time.Second)
	case *step.Committed:
		result := "refused"
		if in.Err == 0 {
			result, r.key = "ok", string(rune(in.ID))
		}
		r.results = append(r.results, strings.TrimSuffix(fmt.Sprintf("%s %d/%d", result, in.Storage.Usage, in.Storage.Quota), " 0/0"))
	}
}

// TestQuotaRules checks what each rule of a full disk refuses, what the process learns, and what the ledger counts.
func TestQuotaRules(t *testing.T) {
	for _, c := range []struct {
		name   string
		faults []string
		want   string
		counts map[string]int64
	}{
		{"deletes are credited", []string{"full-disk 1.5s 6.5s hosts=1"}, "boot 0/0, ok, ok, ok, ok, ok, ok, ok", map[string]int64{}},
		{"no credit", []string{"full-disk 1.5s 3.5s hosts=1 room=999 reclaim=1s"}, "boot 0/0, ok, refused, refused, ok",
			map[string]int64{"commits refused": 2, "commits refused for unreclaimed space": 2}},
		{"space comes back late", []string{"full-disk 1.5s 6.5s hosts=1 room=2000 reclaim=3.5s reported=true"},
			"boot 0/0, ok, ok 2000/3000, ok 3000/3000, refused 3000/3000, refused 3000/3000, ok 3000/3000, ok",
			map[string]int64{"commits refused": 2, "commits refused for unreclaimed space": 2, "bytes reclaimed late": 3000, "quotas reported": 5}},
		{"a lower quota is hidden, and a restart reclaims nothing",
			[]string{"full-disk 1.5s 6.5s hosts=1 room=5000 reclaim=1m0s reported=true", "full-disk 2.5s 3.5s hosts=1", "tab-crash 3.6s 3.7s hosts=1"},
			"boot 0/0, ok, ok 2000/6000, refused 2000/6000, boot 2000/6000", nil},
	} {
		for _, rename := range []bool{false, true} {
			r := &replacer{t: t, rename: rename}
			result, _ := kept(t, 0, sim.Seat{New: func(uint32) sim.Process { return r }}, c.faults...)
			if got := strings.Join(r.results, ", "); !strings.HasPrefix(got, c.want) {
				t.Errorf("%s: %s\nwant %s", c.name, got, c.want)
			}
			if got := result.Ledger.Causes[0].Counts; c.counts != nil && !reflect.DeepEqual(got, c.counts) {
				t.Errorf("%s: the ledger has %v, want %v", c.name, got, c.counts)
			}
		}
	}
}

func TestBadQuotaArguments(t *testing.T) {
	for _, a := range []sim.Arg{{Name: "reclaim", Value: "0s"}, {Name: "reclaim", Value: "soon"}, {Name: "reported", Value: "false"}, {Name: "reported", Value: "1"}} {
		_, err := New(sim.Window{Kind: kindFullDisk, End: time.Second, Args: []sim.Arg{{Name: "hosts", Value: "1"}, a}})
		if err == nil || !strings.Contains(err.Error(), a.Name) {
			t.Errorf("%s=%s: got %v, want an error that names the argument", a.Name, a.Value, err)
		}
	}
}
