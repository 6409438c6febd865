package node

import "testing"

func TestPageFoldsTextLikeTheNode(t *testing.T) {
	if out, err := pageScript(t, "folding.mjs", "../internal/fold/testdata/texts.json").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
}

func TestPageOnOtherBrowsersAndHosts(t *testing.T) {
	if out, err := pageScript(t, "devices.mjs").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
}
