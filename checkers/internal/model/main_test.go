package model_test

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps/all"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

func TestMain(m *testing.M) {
	model.TestVocabulary = all.Catalog().Vocabulary
	m.Run()
}
