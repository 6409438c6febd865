// Package all lists the applications that the checkers know. A new one is a package and a line here.
package all

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps/builtin"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps/chat"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps/common"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps/editor"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps/files"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps/goals"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps/hub"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps/ingestion"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps/learn"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps/messenger"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps/subscription"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps/trash"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// Catalog merges the tables of all applications. Tests pass extra ones.
func Catalog(extra ...apps.App) *apps.Catalog {
	return apps.NewCatalog(append([]apps.App{
		builtin.Session(),
		builtin.Graph(),
		builtin.Rights(),
		builtin.Storage(),
		builtin.Remote(),
		builtin.Finality(),
		builtin.Compute(),
		builtin.PrivateTasks(),
		builtin.IndexSearch(),
		builtin.Analyses(goals.Analyses(), hub.Analyses()),
		builtin.Agents(),

		// Applications.
		chat.App(),
		chat.Inbox(),
		goals.App(),
		learn.App(),
		editor.App(),
		editor.Carets(),
		common.App(),
		trash.App(),
		trash.Erasure(),
		hub.App(),
		subscription.App(),
		ingestion.App(),
		messenger.App(),
		messenger.Media(),
		files.App(),
	}, extra...)...)
}

// NewHistory returns a history that knows the kinds and requests of all applications.
func NewHistory(t *truth.Truth) *model.History { return model.NewHistory(t, Catalog().Vocabulary) }
