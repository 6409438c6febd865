package view

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
)

func TestFailingVerdictsComeFirst(t *testing.T) {
	verdicts := ask[runResponse](t, canary(t), "/api/run").Verdicts
	if v := verdicts[0]; v.Checker != "compute" || v.Outcome != "fail" || v.Grade != "pass" {
		t.Errorf("the first verdict is %+v, want the expected failure of compute", v)
	}
	if v := verdicts[1]; v.Checker != "convergence" {
		t.Errorf("the second verdict is of %s, want the passing ones in their own order", v.Checker)
	}
}

// TestIDsAreNamed reads the first steps of a requester and of a Byzantine worker, with their effects.
func TestIDsAreNamed(t *testing.T) {
	v := canary(t)
	hosts := []int{v.run.First.Host}
	for i, h := range v.stage.Hosts {
		if h.Liar != "" && len(hosts) == 1 {
			hosts = append(hosts, i+1)
		}
	}
	var text strings.Builder
	for _, host := range hosts {
		for n := 1; n <= 150; n++ {
			h := ask[struct{ Host hostResponse }](t, v, "/api/moment", "host", fmt.Sprint(host), "n", fmt.Sprint(n)).Host
			fmt.Fprintln(&text, h.Event.Text)
			for _, e := range h.Effects {
				fmt.Fprintln(&text, e.Text)
			}
		}
	}
	if raw := regexp.MustCompile(`.*\b(\d{19}|(request|reply) \d+)\b.*`).FindString(text.String()); raw != "" {
		t.Errorf("an id is shown as a number: %s", raw)
	}
	for _, want := range []string{"\ntimer compare-heads", "set timer flush-disk in ", "commit device-key ", "committed journal#", "request client"} {
		if !strings.Contains(text.String(), want) {
			t.Errorf("no step says %q", want)
		}
	}
}
