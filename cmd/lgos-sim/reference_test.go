package main

import (
	"os"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/input/reference"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/results"
)

func TestEverythingListedIsDescribed(t *testing.T) {
	slow.Skip(t)
	for _, topic := range reference.Topics() {
		for name := range strings.Lines(must(t, "list", topic.Plural, "--names")) {
			name = strings.TrimSuffix(name, "\n")
			if out := must(t, "describe", topic.Singular, name); !strings.HasPrefix(out, topic.Singular+" "+name) {
				t.Errorf("describe %s %s: %s", topic.Singular, name, out)
			}
		}
		for line := range strings.Lines(must(t, "list", topic.Plural) + must(t, "list", topic.Plural, "-v")) {
			if results.Width(strings.TrimSuffix(line, "\n")) > results.Columns {
				t.Errorf("list %s: too wide: %s", topic.Plural, line)
			}
		}
	}
}

func TestListAndDescribeTopics(t *testing.T) {
	t.Chdir(t.TempDir())
	putFile(t, "lossy", "name: mine\nwork: chat\n")
	if err := os.Mkdir("network", 0o755); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		args string
		code int
		want string
	}{
		{"list faults wipes", exitPass, "lost-disk Wipes the disks of `at_once` random hosts"},
		{"list requests chat", exitPass, "chat add_reaction"},
		{"list scenarios faults --names", exitPass, "calm-day"},
		{"list faults unicorn", exitUsage, `no fault matches "unicorn"`},
		{"describe chat", exitPass, "operations integer Total number of operations. Default: 50."},
		{"describe Send-Message", exitPass, "text text Text of the message. Required."},
		{"describe network", exitPass, "key network"}, // a folder hides nothing
		{"describe scenario", exitPass, "See: list workloads"},
		{"describe delivery p99", exitPass, "99th percentile"},
		{"describe time to durable p99", exitPass, "metric time to durable (durability)"},
		{"describe metric delivery/deliveries", exitPass, "metric deliveries (delivery)"},
		{"describe lossy/packets doubled", exitPass, "metric packets doubled (effects)"},
		{"describe requests that write", exitPass, "metric requests that write (durability)"},
		{"describe offline", exitPass, "name: offline"},
		{"describe offline", exitPass, "lgos-sim describe fault offline"},
		{"describe fault offline", exitPass, "fault offline Isolates"},
		{"describe lossy", exitPass, "name: mine"},
		{"describe faults", exitPass, "tab-crash A crash storm"},
		{"describe fault partiton", exitUsage, "did you mean partition?"},
		{"describe equivocater", exitUsage, "did you mean equivocator"},
		{"describe .", exitUsage, "is a folder"},
		{"__completeNoDesc list f", exitPass, "workloads faults byzantine"},
		{"__completeNoDesc describe send_m", exitPass, "send_message :"},
		{"__completeNoDesc describe fault clock", exitPass, "clock-skew clock-jump :4"},
		{"__completeNoDesc check calm", exitPass, "calm-day"},
	} {
		code, out, errs := command(t, strings.Fields(c.args)...)
		if code != c.code || !strings.Contains(strings.Join(strings.Fields(out+errs), " "), c.want) {
			t.Errorf("%s: exit %d, want %d and %q in:\n%s%s", c.args, code, c.code, c.want, out, errs)
		}
	}
}
