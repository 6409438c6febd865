// Package prose follows what users write. Kinds declares the fields of prose in the applications' requests, and a Ledger
// derives from a run's requests and replies who wrote each text, where it belongs, and who asked to replace or remove it.
// It never asks the model which operations have effect, so a property that rests on it also checks the rules themselves.
package prose

// Kind declares one kind of element that holds prose.
type Kind struct {
	Name     string   // also the field by which requests name such an element
	Fields   []string // that hold prose, in the requests of Creates and Replaces
	In       string   // the kind of its container, whose removal takes it along; "" if it has none
	Audience Audience
	Views    []View // one of them must show it

	Creates, Replaces, Removes []string // requests

	AnyWriter bool // every writer may replace its prose; otherwise only its creator and admins
	Merged    bool // replacements are merged, so two of them may give a third text
	Body      bool // it is text in a document, which edits change in part; see documents.go

	HasPlaceholder bool // under charter version 3 it stays for its contents if its creation is invalidated

	// OnePer, if not nil, says that only one element counts for each value of these fields. So a creation replaces the
	// others with the same values, also in the fields of prose that it omits.
	OnePer []string
}

// Requester stands in Kind.OnePer for the user who makes the request.
const Requester = "requester"

// Audience is who must be shown a text.
type Audience uint8

// The audiences. Each includes only users who have a role in the space.
const (
	Everyone    Audience = iota
	RoomMembers          // those of the room that it lies in; outside a room, Everyone
	Admins               // and owners
	Creator              // of its element
	Coursework           // the learner, the teacher and the owners; before charter version 3, Everyone
)

// View declares a request that shows a kind.
type View struct {
	Do      string
	Of      string // the field that names the element or one of its containers; "" if there is none
	Learner bool   // the field "learner" names the creator of the submission
	IsCut   bool   // it shows the text only as the title of a summary, which has a limit of length

	Limit string // the field that bounds its lists; "" if they have no bound
	Most  int    // the greatest length of a list
	Skip  string // the field that selects further pages; "" if there are none
}

const (
	longestList       = 1000
	longestAccessList = 200
	threadsListed     = 100
)

// Kinds lists all kinds. A request that creates several has the kind of its first element first.
func Kinds() []Kind {
	var all []Kind
	for _, list := range [][]Kind{chatKinds(), messengerKinds(), editorKinds(), goalsKinds(), learnKinds(), spaceKinds()} {
		all = append(all, list...)
	}
	return all
}

func list(names ...string) []string { return names }

// listing returns a view whose field "limit" bounds its lists.
func listing(do, of string) []View {
	return []View{{Do: do, Of: of, Limit: "limit", Most: longestList}}
}

func roomView() View { return View{Do: "view_room", Of: "room", Limit: "last", Most: longestList} }

func chatKinds() []Kind {
	messages := []View{{Do: "view_channel", Of: "channel", Limit: "last", Most: longestList, Skip: "skip"}}
	return []Kind{
		{Name: "channel", Fields: list("name"), Views: messages, Creates: list("create_channel"), HasPlaceholder: true},
		{
			Name: "thread", Fields: list("title"), In: "channel", Audience: RoomMembers,
			Views:   []View{{Do: "view_channel", Of: "channel", Most: threadsListed}},
			Creates: list("create_thread"),
		},
		{
			Name: "message", Fields: list("text"), In: "channel", Audience: RoomMembers, Views: messages, Merged: true,
			Creates: list("send_message"), Replaces: list("edit_message"), Removes: list("delete_message"),
		},
		{
			Name: "attachment", Fields: list("name"), In: "message", Audience: RoomMembers, Views: messages,
			Creates: list("add_attachment"), Removes: list("remove_attachment"),
		},
	}
}

func messengerKinds() []Kind {
	rooms := listing("view_rooms", "")
	return []Kind{
		{
			Name: "room", Fields: list("title"), Audience: RoomMembers, Views: rooms,
			Creates: list("create_room"), Replaces: list("rename_room"), Removes: list("delete_room"),
		},
		{Name: "call", Fields: list("title"), In: "room", Audience: RoomMembers, Views: []View{roomView()}, Creates: list("start_call")},
		{
			Name: "file", Fields: list("name"), In: "room", Audience: RoomMembers, Views: []View{roomView()},
			Creates: list("offer_file"), Removes: list("withdraw_file"),
		},
		{
			Name: "device", Fields: list("name"), Audience: Creator, Views: rooms, OnePer: list(Requester),
			Creates: list("register_device"), Removes: list("remove_device"),
		},
		{Name: "search", Fields: list("phrase"), Audience: Creator, Views: rooms, OnePer: list(Requester), Creates: list("save_room_search")},
	}
}

func editorKinds() []Kind {
	document := listing("view_document", "document")
	return []Kind{
		{
			Name: "document", Fields: list("title"), Views: document, AnyWriter: true, HasPlaceholder: true,
			Creates: list("create_document"), Replaces: list("rename_document"), Removes: list("delete_document"),
		},
		{Name: "comment", Fields: list("text"), In: "document", Views: document, Creates: list("add_comment"), Removes: list("delete_comment")},
		{Name: "suggestion", Fields: list("title"), In: "document", Views: document, Creates: list("suggest_block_op")},
		{Name: "branch", Fields: list("title"), In: "document", Views: document, Creates: list("create_branch"), HasPlaceholder: true},
		{Name: "review", Fields: list("text"), In: "branch", Views: document, OnePer: list("branch", Requester), Creates: list("review_branch")},
		{Name: "version", Fields: list("title"), In: "document", Views: document, Creates: list("save_version")},
		{
			Name: "passage", Fields: list("text", "content"), In: "document", Views: document, AnyWriter: true, Body: true,
			Creates: list("create_document", "apply_block_op", "suggest_block_op"),
		},
	}
}

func goalsKinds() []Kind {
	goals := listing("view_goals", "")
	return []Kind{
		{
			Name: "goal", Fields: list("title"), HasPlaceholder: true, Views: goals,
			Creates: list("create_goal"), Replaces: list("update_goal"), Removes: list("delete_goal"),
		},
		{
			// It outlasts its goal, and then only links to it show it.
			Name: "milestone", Fields: list("title"), HasPlaceholder: true, Views: append(listing("view_progress", "goal"), View{Do: "view_links", Of: Itself, IsCut: true}),
			Creates: list("create_milestone"), Replaces: list("update_milestone"), Removes: list("delete_milestone"),
		},
		{
			Name: "task", Fields: list("title"), HasPlaceholder: true, Views: listing("view_kanban", ""), AnyWriter: true,
			Creates: list("create_task", "create_task_from"), Replaces: list("update_task"), Removes: list("delete_task"),
		},
		{
			Name: "event", Fields: list("title"), HasPlaceholder: true, Views: goals,
			Creates: list("create_event"), Replaces: list("update_event"), Removes: list("delete_event"),
		},
		{
			Name: "resource", Fields: list("name"), HasPlaceholder: true, Views: goals,
			Creates: list("create_resource"), Replaces: list("update_resource"), Removes: list("delete_resource"),
		},
	}
}

// Itself is the field of a request that takes an element of any kind.
const Itself = "element"

func learnKinds() []Kind {
	course := []View{{Do: "view_course", Of: "course"}}
	submissions := []View{{Do: "view_lesson", Of: "lesson", Learner: true, Limit: "limit", Most: longestList}}
	return []Kind{
		{
			Name: "course", Fields: list("title"), HasPlaceholder: true, Views: course,
			Creates: list("create_course", "build_course"), Replaces: list("update_course"), Removes: list("delete_course"),
		},
		{
			Name: "module", Fields: list("title"), HasPlaceholder: true, In: "course", Views: course,
			Creates: list("create_module"), Replaces: list("update_module"), Removes: list("delete_module"),
		},
		{
			Name: "lesson", Fields: list("title", "lessons"), HasPlaceholder: true, In: "module", Views: course,
			Creates: list("create_lesson", "build_course"), Replaces: list("update_lesson"), Removes: list("delete_lesson"),
		},
		{
			Name: "assignment", Fields: list("title"), HasPlaceholder: true, In: "lesson", Views: course,
			Creates: list("create_assignment"), Replaces: list("update_assignment"), Removes: list("delete_assignment"),
		},
		{Name: "submission", Fields: list("answer"), HasPlaceholder: true, In: "assignment", Audience: Coursework, Views: submissions, Creates: list("submit_assignment")},
		{
			Name: "grade", Fields: list("feedback"), In: "submission", Audience: Coursework, Views: submissions, OnePer: list("submission"),
			Creates: list("grade_submission"),
		},
	}
}

// spaceKinds lists the kinds of Hub and Subscription.
func spaceKinds() []Kind {
	access := []View{{Do: "view_access", Limit: "limit", Most: longestAccessList}}
	return []Kind{
		{
			Name: "feed", Fields: list("name"), Audience: Creator, Views: []View{{Do: "view_feed", Of: "feed", IsCut: true}},
			Creates: list("create_feed"), Replaces: list("configure_feed"), Removes: list("delete_feed"),
		},
		{Name: "settings", Fields: list("title", "description"), Views: access, OnePer: list("space"), Creates: list("configure_space")},
		{
			Name: "profile", Fields: list("name", "about"), Audience: Creator, Views: access, OnePer: list(Requester),
			Creates: list("set_profile"), Removes: list("delete_profile"),
		},
		{Name: "policy", Fields: list("name"), Views: access, Creates: list("define_policy"), Removes: list("delete_policy")},
		{Name: "role", Fields: list("name"), Views: access, Creates: list("define_role"), Removes: list("delete_role")},
		{Name: "plan", Fields: list("name"), Views: access, Creates: list("define_plan"), Replaces: list("update_plan"), Removes: list("retire_plan")},
		{
			Name: "invitation", Fields: list("note"), Audience: Admins, OnePer: list("key"),
			Views:   []View{{Do: "view_invitations", Limit: "limit", Most: longestAccessList}},
			Creates: list("create_invitation"),
		},
	}
}

// Exemption says why some fields that can hold text are not followed.
type Exemption struct {
	Why    string
	Fields []string // each as REQUEST.FIELD, or *.FIELD for that field of every request that Kinds does not declare it for
}

// Exemptions lists the other fields that can hold text. A field that takes only certain words needs no entry.
func Exemptions() []Exemption {
	return []Exemption{
		{"It is a name or a code that programs read.", list(
			"*.prop", "*.key", "*.type", "*.types", "*.relations", "*.kinds", "*.devices", "*.policy", "*.job", "*.kernel", "*.compare",
			"*.verify", "*.referee", "*.offload", "*.direction", "*.href", "run_agent.agent", "run_task.name", "view_across.view",
			"add_attachment.media_type", "add_link.label", "add_reaction.emoji", "remove_reaction.emoji", "define_plan.currency",
			"define_policy.clauses", "post_hint.kind", "fetch_image.src", "set_channel_project.name", "view_chat_project.name",
		)},
		{"It lists ids or positions.", list("view_cursors.cursors", "mark_notifications_read.items", "save_room_search.hits")},
		{"It is a value of the generic graph, which no application shows.", list("*.value", "edit_text.patches")},
		{"No node stores it.", list("query.query", "search_index.words", "run_agent.args", "share_caret.caret", "send_caption.text")},
		{"No reply names the operations that store it.", list("ingest_file.file", "ingest_file.name")},
	}
}
