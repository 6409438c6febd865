package model

import "github.com/lifegraph-os/lgos-sim/checkers/internal/truth"

// TestVocabulary is set by TestMain, because the package that has the tables imports this one.
var TestVocabulary Vocabulary

func newTestHistory(t *truth.Truth) *History { return NewHistory(t, TestVocabulary) }
