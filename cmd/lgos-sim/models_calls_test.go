package main

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
)

func TestTranslatedCallReplaysWithoutTheModel(t *testing.T) {
	slow.Skip(t) // the model has 151 MB
	needModels(t)
	checkReplayWithoutModel(t, "translated-call", gpu.SpeechTranslate)
}
