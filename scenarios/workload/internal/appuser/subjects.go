package appuser

import (
	"slices"
	"strings"
	"sync"

	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Subject is a part of the product on which a Focused works.
type Subject struct {
	Name    string
	Release uint8 // the oldest node release that has it

	requests string // names of requests, and of sections of the request tables
	collides int    // the percentage of moves that are a Collider's, on average
	begin    func(*Focused) activity
}

// The requests of the messenger and of chat that make up rooms, calls and files.
const (
	roomRequests = `create_channel create_room add_room_member remove_room_member rename_room delete_room send_message edit_message
		delete_message create_thread create_task_from save_room_search view_room view_rooms view_room_messages view_channel view_hub`
	callRequests = `create_room add_room_member remove_room_member register_device remove_device start_call join_call leave_call
		listen play_call send_caption speak translate_speech view_call view_room view_rooms`
	fileRequests = `create_room offer_file keep_file withdraw_file fetch_file add_attachment remove_attachment fetch_attachment
		add_image fetch_image apply_block_op view_room view_message view_storage`
)

const headingRequests = `create_document apply_block_op suggest_block_op accept_suggestion undo_edit redo_edit restore_blocks
	create_branch review_branch merge_branch add_link erase_text view_document view_links`

// Subjects lists all subjects. Generator 6 has all but headings, so a change needs a new name.
func Subjects() []Subject {
	return []Subject{
		{"register", wire.V1, "graph_set graph_meta query", 0, valueActivity((*Focused).writeRegister, "query")},
		{"values", wire.V2, "graph_assign view_values", 0, valueActivity((*Focused).writeValues, "view_values")},
		{"counter", wire.V1, "graph_count query", 0, valueActivity((*Focused).writeCounter, "query")},
		{"set", wire.V1, "graph_add graph_remove view_set", 0, valueActivity((*Focused).writeSet, "view_set")},
		{"map", wire.V2, "map_put map_remove view_map", 0, valueActivity((*Focused).writeMap, "view_map")},
		{"list", wire.V2, "list_insert list_move list_remove list_set view_list", 0, valueActivity((*Focused).writeList, "view_list")},
		{"tree", wire.V2, "tree_move tree_remove view_tree", 0, treeActivity},
		{"text", wire.V2, "edit_text mark_text view_text view_blocks view_cursors watch_text", 0, textActivity},
		{"relations", wire.V1, "graph_create graph_delete graph_relate graph_move find query", 0, relationsActivity},
		{"messages", wire.V1, "create_channel send_message edit_message list_channels view_chat", 0, messagesActivity},

		{"rights", wire.V4, "rights view_members view_delegates view_finality", 10, rightsActivity},
		{"rooms", wire.V5, roomRequests, 25, roomsActivity},

		{"chat", wire.V4, "chat session", 40, chatActivity},
		{"hub", wire.V4, "hub", 40, routineActivity(hubRoutine)},
		{"goals", wire.V4, "goals", 40, goalsActivity},
		{"learn", wire.V4, "learn", 40, routineActivity(learnRoutine)},
		{"editor", wire.V4, "editor carets", 30, routineActivity(editorRoutine)},
		{"coediting", wire.V5, "apply_block_op suggest_block_op view_document view_documents view_deleted_blocks", 0, coeditingActivity},
		{"subscription", wire.V4, "subscription", 40, routineActivity(subscriptionRoutine)},
		{"invitations", wire.V5, "create_invitation use_invitation withdraw_invitation view_invitations view_members", 10, invitationsActivity},
		{"links", wire.V4, "links", 40, routineActivity(linksRoutine)},
		{"headings", wire.V6, headingRequests, 0, headingsActivity},
		{"trash", wire.V6, "trash erasure", 0, trashActivity},
		{"calls", wire.V4, callRequests, 20, callsActivity},

		{"files", wire.V5, fileRequests, 0, filesActivity},
		{"own-files", wire.V6, fileRequests + " create_document delete_document delete_room delete_message ingest_file trash", 0, ownFilesActivity},
		{"ingestion", wire.V4, "ingestion fetch_image view_document view_documents", 0, ingestionActivity},
		{"storage", wire.V4, "storage", 0, storageActivity},
		{"finality", wire.V6, "view_finality view_charter view_invalidated", 100, collisionsOnly},
		{"quorum", wire.V3, "view_quorum", 0, quorumActivity},

		{"compute", wire.V4, "compute", 10, computeActivity},
		{"tasks", wire.V4, "tasks", 10, tasksActivity},
	}
}

// requestsByRelease has the result of requestsUpTo for each node release.
var requestsByRelease = sync.OnceValue(func() (all [wire.Newest + 1][]request) {
	for release := range all {
		all[release] = requestsUpTo(uint8(release))
	}
	return all
})

// rows returns the subject's requests that a node release serves.
func (s Subject) rows(release uint8) (rows []request) {
	names := strings.Fields(s.requests)
	for _, row := range requestsByRelease()[release] {
		if slices.Contains(names, row.Name) || slices.Contains(names, row.App) {
			rows = append(rows, row)
		}
	}
	return rows
}

// RequestNames lists the requests that belong to a subject. Its users may also make those that need no ability.
func (s Subject) RequestNames() (names []string) {
	for _, row := range s.rows(wire.Newest) {
		names = append(names, row.Name)
	}
	return names
}
