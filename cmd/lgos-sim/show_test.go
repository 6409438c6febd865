package main

import (
	"encoding/json"
	"strings"
	"testing"
)

// TestShow follows an id from the JSON of an application to its page, and to one view of it.
func TestShow(t *testing.T) {
	show := func(args ...string) string {
		return must(t, append([]string{"show", "inbox-day@1", "--host", "1", "--at", "4s"}, args...)...)
	}
	var inbox struct {
		Channels []struct{ Channel, Name string }
	}
	if err := json.Unmarshal([]byte(show("--app", "chat", "--json")), &inbox); err != nil || len(inbox.Channels) == 0 {
		t.Fatalf("no channels: %v", err)
	}
	c := inbox.Channels[len(inbox.Channels)-1]
	for want, args := range map[string][]string{
		"host 1 at 4s, space ":  nil,
		"== # " + c.Name:        {"--element", c.Channel[:8]},
		"channel: " + c.Channel: {"--view", "view_channel", "--element", c.Channel[:8], "--with", "last=1"},
	} {
		if out := show(args...); !strings.Contains(out, want) {
			t.Errorf("%v: want %q in:\n%s", args, want, out)
		}
	}
}

func TestShowErrors(t *testing.T) {
	for _, c := range []struct {
		args string
		code int
		want string
	}{
		{"inbox-day@1 --app goal", exitUsage, `unknown application "goal"`},
		{"inbox-day@1 --element xyz", exitUsage, "in hexadecimal"},
		{"inbox-day@1 --with last=1", exitUsage, "--with needs --view"},
		{"inbox-day@1 --view view_inbox --element 00", exitUsage, "not known to take an element"},
		{"inbox-day@1 --host 17", exitUsage, "hosts 1 to 16"},
		{"calm-day@1 --nodes 12 --at 0s", exitFail, "nobody is signed in on host 1"},
		{"calm-day@1 --nodes 12 --set kernel=3 --at 3s", exitFail, "runs an older release"},
		{"inbox-day@1 --at 2s --view view_inbox --with limit=0", exitFail, "denied view_inbox: limit must be"},
		{"inbox-day@1 --at 2s --space none", exitFail, `unknown space "none"`},
	} {
		code, _, errs := command(t, append([]string{"show"}, strings.Fields(c.args)...)...)
		if code != c.code || !strings.Contains(strings.Join(strings.Fields(errs), " "), c.want) {
			t.Errorf("%s: exit %d, %q; want %d, %q", c.args, code, errs, c.code, c.want)
		}
	}
}
