//go:build unix

package shell

import (
	"os/exec"
	"strings"
	"testing"
)

// TestJoin checks that a shell reads the arguments back unchanged.
func TestJoin(t *testing.T) {
	args := []string{"plain/a-1.yaml", "", "a b", "#1", "a?", "*", "100%", "it's", `"`, "$HOME", "`x`", "a;b", "~", `\`, "two\nlines", "é"}
	out, err := exec.Command("sh", "-c", `printf '%s\0' `+Join(args)).Output()
	if want := strings.Join(args, "\x00") + "\x00"; err != nil || string(out) != want {
		t.Errorf("want %q, got %q, %v", want, out, err)
	}
	if got := Join([]string{"--set", "loss=0.1", "17+203"}) + " " + Path("-a b"); got != "--set loss=0.1 17+203 './-a b'" {
		t.Error(got)
	}
}
