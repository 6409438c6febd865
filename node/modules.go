package node

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/agents"
	"github.com/lifegraph-os/lgos-sim/node/internal/api/computeapi"
	"github.com/lifegraph-os/lgos-sim/node/internal/api/finalityapi"
	"github.com/lifegraph-os/lgos-sim/node/internal/api/graphapi"
	"github.com/lifegraph-os/lgos-sim/node/internal/api/recoveryapi"
	"github.com/lifegraph-os/lgos-sim/node/internal/api/remoteapi"
	"github.com/lifegraph-os/lgos-sim/node/internal/api/rightsapi"
	"github.com/lifegraph-os/lgos-sim/node/internal/api/sessionapi"
	"github.com/lifegraph-os/lgos-sim/node/internal/api/storageapi"
	"github.com/lifegraph-os/lgos-sim/node/internal/api/taskapi"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/carets"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/chat"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/common"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/editor"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/goals"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/hub"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/ingestion"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/learn"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/messenger"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/structure"
	subscriptionapp "github.com/lifegraph-os/lgos-sim/node/internal/apps/subscription"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/trash"
	"github.com/lifegraph-os/lgos-sim/node/internal/graphtask"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
)

// modules lists the node's request handlers and applications. Their order has no effect.
func modules() []module.Module {
	return []module.Module{
		sessionapi.Module(),
		sessionapi.RefreshModule(),
		sessionapi.SubscriptionModule(),
		graphapi.Module(),
		rightsapi.Module(),
		rightsapi.DemotionModule(),
		rightsapi.LinkModule(),
		recoveryapi.Module(),
		storageapi.Module(),
		remoteapi.Module(),
		finalityapi.ViewModule(),
		finalityapi.ForceModule(),
		computeapi.Module(),
		graphtask.Module(),
		taskapi.Module(),
		taskapi.PowerModule(),
		taskapi.OffersModule(),
		taskapi.OperandsModule(),
		agents.Module(),

		// Applications.
		chat.Module(),
		chat.InboxModule(),
		chat.AttachmentModule(),
		chat.ContextModule(),
		chat.ArchiveModule(),
		goals.Module(),
		goals.AssigneeModule(),
		learn.Module(),
		editor.Module(),
		editor.HistoryModule(),
		editor.ImageModule(),
		carets.Module(),
		common.Module(),
		trash.Module(),
		trash.EraseModule(),
		structure.Module(),
		hub.Module(),
		subscriptionapp.Module(),
		subscriptionapp.AdmissionModule(),
		subscriptionapp.NamesModule(),
		ingestion.Module(),
		ingestion.ImageModule(),
		messenger.Module(),
		messenger.MediaModule(),
	}
}

// router is immutable and shared by all nodes, which would otherwise each hold a table of handlers.
var router = newRouter()

func newRouter() *module.Router {
	r, err := module.NewRouter(modules()...)
	if err != nil {
		panic(err) // the list above is wrong
	}
	return r
}
