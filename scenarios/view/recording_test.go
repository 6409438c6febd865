package view

import (
	"bytes"
	"fmt"
	"html"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/live/recording/recordingtest"
)

func recorded(t *testing.T, w recordingtest.Writes) *Viewer {
	t.Helper()
	v, err := OpenRecording("tab.lgoslife", bytes.NewReader(w.Bytes()))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(v.Close)
	return v
}

// TestRecording steps back through a real node's recording, and reads its inputs, peers and chat.
func TestRecording(t *testing.T) {
	w := recordingtest.Life(t, "")
	v := recorded(t, w)
	run := ask[runResponse](t, v, "/api/run")
	if run.Grade != "pass" || int(run.Inputs) != w.Steps() || run.Groups[1].Name != fmt.Sprint("address ", recordingtest.Peer) {
		t.Fatalf("the run is %+v", run)
	}
	var kinds []string
	var shown []bool
	for n := w.Steps(); n > 0; n-- {
		m := ask[momentResponse](t, v, "/api/moment", "host", "1", "n", fmt.Sprint(n), "app", "chat")
		kinds = append(kinds, m.Host.Event.Kind)
		shown = append(shown, strings.Contains(m.Apps, html.EscapeString(recordingtest.Message)))
		if n == w.Steps() && (!m.Host.Checked || m.Host.Event.From != 2) {
			t.Errorf("the last step is %+v, want a packet from host 2 and the recorded digest", m.Host.Event)
		}
		if m.Host.Event.Kind == "conn-up" && !slices.Equal(m.Network.Links, []uint32{1, 2, 3}) {
			t.Errorf("the links after the peer connected are %v", m.Network.Links)
		}
	}
	if !slices.Contains(kinds, "described") || !shown[0] || !shown[1] || shown[2] {
		t.Errorf("from the end, the inputs are %v and show the message %v; want it from its commit on", kinds, shown)
	}
	if m := ask[momentResponse](t, v, "/api/moment", "host", "2", "at", "1h"); m.Asleep != 2 {
		t.Errorf("a peer has the state %+v", m.Host)
	}
	if found := ask[searchResponse](t, v, "/api/search", "text", "send_message").Found; len(found) != 1 {
		t.Errorf("a search for the request finds %+v", found)
	}
	run = ask[runResponse](t, recorded(t, w.DifferingAt(4)), "/api/run")
	if run.Grade != "fail" || run.Inputs != 4 || !strings.Contains(run.Verdicts[0].Why, "at input 4") {
		t.Errorf("a recording that differs at input 4 is %+v", run)
	}
}
