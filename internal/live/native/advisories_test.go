//go:build !wasm

package native

import (
	"os"
	"slices"
	"testing"

	"golang.org/x/mod/modfile"
	"golang.org/x/mod/semver"
)

// TestAdvisoriesAreFixed checks the libraries that parse a beacon's packets against the published advisories that concern
// them. An update of pion/webrtc alone need not bring the fixed versions.
func TestAdvisoriesAreFixed(t *testing.T) {
	text, err := os.ReadFile("../../../go.mod")
	if err != nil {
		t.Fatal(err)
	}
	file, err := modfile.ParseLax("go.mod", text, nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, a := range []struct{ advisory, module, fixedIn string }{
		{"CVE-2026-26014 (random AES-GCM nonces)", "github.com/pion/dtls/v3", "v3.1.1"},
		{"CVE-2026-54908 (a panic on a ServerKeyExchange)", "github.com/pion/dtls/v3", "v3.1.4"},
		{"GHSA-34rh-wp3j-6cxc (a panic on an XOR-MAPPED-ADDRESS)", "github.com/pion/stun/v4", "v4.0.1"},
		{"an endless loop on acknowledgements, or their partial processing", "github.com/pion/sctp", "v1.11.1"},
	} {
		i := slices.IndexFunc(file.Require, func(r *modfile.Require) bool { return r.Mod.Path == a.module })
		if i < 0 {
			t.Errorf("go.mod does not require %s: check its successor for %s", a.module, a.advisory)
		} else if semver.Compare(file.Require[i].Mod.Version, a.fixedIn) < 0 {
			t.Errorf("%s has %s: want %s or later", file.Require[i].Mod, a.advisory, a.fixedIn)
		}
	}
}
