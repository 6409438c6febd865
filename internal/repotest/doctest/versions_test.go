package doctest

import (
	"bytes"
	"encoding/json"
	"strings"
	"testing"
)

// TestNodeVersionIsStated compares the manual with the version of Node.js that the page's package requires.
func TestNodeVersionIsStated(t *testing.T) {
	var manifest struct{ Engines struct{ Node string } }
	err := json.Unmarshal(readFromCheckout(t, "node/browser/package.json"), &manifest)
	if err != nil {
		t.Fatal(err)
	}
	least, ok := strings.CutPrefix(manifest.Engines.Node, ">=")
	want := "Node.js must be version " + least + " or later"
	if !ok || !bytes.Contains(readFromCheckout(t, "docs/guide/install.md"), []byte(want)) {
		t.Errorf("package.json requires Node.js %q, but docs/guide/install.md does not say %q", manifest.Engines.Node, want)
	}
}
