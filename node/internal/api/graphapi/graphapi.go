// Package graphapi handles the requests that read and edit the graph directly, without an application's vocabulary.
package graphapi

import (
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Host is what the module needs from the node.
type Host interface {
	module.Host
	// AuthorAt is Author with the given version as the operation's dependencies. A nil version means the current heads.
	AuthorAt(version []op.ID, r module.Request, d op.Draft) error
	// SubscribeOps adds a subscription that shows the matching operations of the request's space as they are admitted,
	// starting with those that the node already has. Each is rendered once, except that an update with reset replaces all before it.
	SubscribeOps(r module.Request, match func(*op.Operation) bool, render func(entries []*journal.Entry, reset bool) any) error
}

// Module returns the module.
func Module() module.Module {
	handlers := module.Handlers[Host]{
		"edit_text": editText,

		"graph_create": edit(createNode).serve,
		"graph_relate": edit(createRelation).serve,
		"graph_move":   edit(moveRelation).serve,
		"graph_delete": propertyEdit(deleteElement).serve,
		"graph_set":    propertyEdit(setRegister).serve,
		"graph_add":    propertyEdit(addToSet).serve,
		"graph_remove": propertyEdit(removeFromSet).serve,
		"graph_count":  propertyEdit(addToCounter).serve,
		"graph_meta":   propertyEdit(setMetadata).serve,

		"graph_assign": structureEdit(assign).serve,
		"map_put":      structureEdit(mapPut).serve,
		"map_remove":   structureEdit(mapRemove).serve,
		"tree_move":    structureEdit(treeMove).serve,
		"tree_remove":  structureEdit(treeRemove).serve,
		"list_insert":  structureEdit(listInsert).serve,
		"list_move":    structureEdit(listMove).serve,
		"list_set":     structureEdit(listSet).serve,
		"list_remove":  structureEdit(listRemove).serve,
		"mark_text":    structureEdit(markText).serve,
	}
	writes := slices.Sorted(maps.Keys(handlers))
	handlers["watch_text"] = watchText
	views := Views()
	for _, name := range slices.Sorted(maps.Keys(views)) {
		v := views[name]
		handlers[name] = func(h Host, r module.Request) error { return v.Serve(h, r) }
	}
	m := module.Stateless("graph", handlers).WithWrites(module.OnDeletions, writes...)
	m.Lenient = lenient()
	return m
}

// Views returns the read-only requests, by name. Each can be evaluated on any graph.
func Views() map[string]View {
	return map[string]View{
		"find":         find,
		"query":        query,
		"view_text":    elementView(viewText),
		"view_blocks":  elementView(viewBlocks),
		"view_cursors": elementView(viewCursors),
		"view_set":     elementView(viewSet),
		"view_values":  elementView(viewValues),
		"view_map":     elementView(viewMap),
		"view_tree":    elementView(viewTree),
		"view_list":    elementView(viewList),
	}
}
