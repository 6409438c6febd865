package main

import (
	"strings"
	"testing"
)

type panickingWriter struct{}

func (panickingWriter) Write([]byte) (int, error) { panic("a bug") }

func TestPanicFailsAnyCommand(t *testing.T) {
	var errs strings.Builder
	code := execute(t.Context(), []string{"describe", "calm-day"}, panickingWriter{}, &errs)
	if code != exitFail || !strings.Contains(errs.String(), "panicked: a bug") {
		t.Errorf("exit %d: %s", code, &errs)
	}
}
