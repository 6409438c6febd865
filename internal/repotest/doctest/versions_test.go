package doctest

import (
	"bytes"
	"encoding/json"
	"testing"
)

// TestNodeVersionIsStated compares the manual with the pinned ESLint, the most demanding of the tools that run in Node.js.
func TestNodeVersionIsStated(t *testing.T) {
	var lock struct {
		Packages map[string]struct{ Engines struct{ Node string } }
	}
	err := json.Unmarshal(readFromCheckout(t, "node/browser/package-lock.json"), &lock)
	if err != nil {
		t.Fatal(err)
	}
	want := "`" + lock.Packages["node_modules/eslint"].Engines.Node + "`"
	if want == "``" || !bytes.Contains(readFromCheckout(t, "docs/guide/install.md"), []byte(want)) {
		t.Errorf("docs/guide/install.md does not state the versions of Node.js that ESLint needs: %s", want)
	}
}
