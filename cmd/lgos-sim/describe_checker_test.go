package main

import (
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/reference"
)

func TestDescribeExplainsCheckersAndProperties(t *testing.T) {
	for _, name := range reference.Checkers() {
		text := must(t, "describe", "checker", name)
		if properties[name] == "" || !strings.Contains(text, "\n  "+name+"/") {
			t.Errorf("%s lacks its purpose or its properties:\n%s", name, text)
		}
	}
	for _, name := range []string{"durability", "durability/write-retry", "write-retry"} {
		wantAll(t, must(t, "describe", name), "durability/write-retry (conformance)")
	}
	code, _, stderr := command(t, "describe", "property", "durability/write-retyr")
	if code != exitUsage || !strings.Contains(stderr, "durability/write-retry") {
		t.Errorf("exit %d: %s", code, stderr)
	}
}
