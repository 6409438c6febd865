package feature

import "github.com/lifegraph-os/lgos-sim/node/op"

// The features, which table describes.
const (
	Push Feature = iota

	Packs
	StructuredValues
	SealedSpaces

	ProtocolLayers
	PrivateTasks

	Applications
	Fragmentation
	SecondDiskFormat

	PrivateRooms
	ContentStore
	SealedCompute
	Analyses
	Patches
	DocumentChanges
	Invitations
	MessageTimes
	Promises
	PacedReceipts

	Demotions

	Upgrades
	FileRepair
	Essentials
	Folding
	CommentMentions
	Ringing
	SharedClock
	MembershipViews
	EndSubscription
	WritesAwaitRevocations
	TaskRelinking
	References
	ChatNotifications
	GoalCreators
	LinksBetweenSpaces
	Operands
	LinksToBlocks

	Checkpoints
	Erasure
	Trash
	Placeholders
	OthersWork
	OrderByTime
	Succession
	LinkedDevices
	Principals
	SealedPolicies
	RoomRights
	PrivateTitles
	AgentSources
	LargeFiles
	ChannelArchive
	BranchConflicts
	Assignees
	DaysSpent
	PrivateCoursework
	FinishedLessons

	count
)

// table is ordered by release and charter version. It is never modified.
var table = [count]Row{
	Push: {"Push", 1, op.CharterV1, "Pushes to a fanout of neighbours, and compares heads"},

	Packs:            {"Packs", 2, op.CharterV1, "Compact frames and packs"},
	StructuredValues: {"StructuredValues", 2, op.CharterV1, "Reactions and structured values"},
	SealedSpaces:     {"SealedSpaces", 2, op.CharterV1, "[Sealed spaces](security.md#sealed-spaces)"},

	ProtocolLayers: {"ProtocolLayers", 3, op.CharterV1, "The [protocol layers](#protocol-layers)"},
	PrivateTasks:   {"PrivateTasks", 3, op.CharterV1, "[Private tasks](compute.md#private-tasks) and commit-reveal"},

	Applications:     {"Applications", 4, op.CharterV1, "The [applications](apps.md), and [merged edits](lenses.md)"},
	Fragmentation:    {"Fragmentation", 4, op.CharterV1, "[Fragmentation](#fragmentation) and direct frames"},
	SecondDiskFormat: {"SecondDiskFormat", 4, op.CharterV1, "[Disk format 2](storage.md#disk-formats)"},

	PrivateRooms:    {"PrivateRooms", 5, op.CharterV1, "[Private rooms](private-rooms.md)"},
	ContentStore:    {"ContentStore", 5, op.CharterV1, "The [content store](content.md)"},
	SealedCompute:   {"SealedCompute", 5, op.CharterV1, "[Tasks in sealed spaces](compute.md#in-sealed-spaces)"},
	Analyses:        {"Analyses", 5, op.CharterV1, "[Analyses](analyses.md), and tasks on a critical path"},
	Patches:         {"Patches", 5, op.CharterV1, "Subscriptions as [patches](apps.md#patches)"},
	DocumentChanges: {"DocumentChanges", 5, op.CharterV1, "Edits record their changes of a document's structure; undo and images"},
	Invitations:     {"Invitations", 5, op.CharterV1, "[Invitations](identities.md#invitations)"},
	MessageTimes:    {"MessageTimes", 5, op.CharterV1, "Views show when a message was written"},
	Promises:        {"Promises", 5, op.CharterV1, "[Deletions](apps.md#deletions) leave other elements alone; notifications and presence follow edits and crashes"},
	PacedReceipts:   {"PacedReceipts", 5, op.CharterV1, "Requests for receipts [follow the link](#waiting-on-peers)"},

	Demotions: {"Demotions", 5, op.CharterV2, "[Demotions and renewals](security.md#demotions-and-renewals), and quotas in sealed spaces"},

	Upgrades:               {"Upgrades", 6, op.CharterV1, "[Upgrades](upgrades.md) of a space's charter"},
	FileRepair:             {"FileRepair", 6, op.CharterV1, "The [repair of files](content.md#replication)"},
	Essentials:             {"Essentials", 6, op.CharterV1, "A full tab keeps the [essential operations](storage.md#after-an-offline-reload)"},
	Folding:                {"Folding", 6, op.CharterV1, "Searches and queries ignore accents"},
	CommentMentions:        {"CommentMentions", 6, op.CharterV1, "A comment can mention a user"},
	Ringing:                {"Ringing", 6, op.CharterV1, "An unanswered call stops ringing, and simultaneous calls merge"},
	SharedClock:            {"SharedClock", 6, op.CharterV1, "Neighbours share a clock for calls and leases"},
	MembershipViews:        {"MembershipViews", 6, op.CharterV1, "Views show final invitations, linked devices and the names of former members"},
	EndSubscription:        {"EndSubscription", 6, op.CharterV1, "A client can end a subscription"},
	WritesAwaitRevocations: {"WritesAwaitRevocations", 6, op.CharterV1, "Writes [wait](apps.md#writes-in-quick-succession) for their node's pending revocation"},
	TaskRelinking:          {"TaskRelinking", 6, op.CharterV1, "A worker answers on another link if its assignment's has closed; after v0.6, on a link of any release"},
	References:             {"References", 6, op.CharterV1, "Ids replace repeats in gossip after v0.4, and in receipt requests after v0.6"},
	ChatNotifications:      {"ChatNotifications", 6, op.CharterV1, "After v0.5, a message is one [notification](apps/hub.md#events), which reading it in Chat marks as read"},
	GoalCreators:           {"GoalCreators", 6, op.CharterV1, "After v0.5, the views of Goals show creators"},
	LinksBetweenSpaces:     {"LinksBetweenSpaces", 6, op.CharterV1, "After v0.6, a [link](apps.md#links-between-spaces) can name an element of another space"},
	Operands:               {"Operands", 6, op.CharterV1, "After v0.7, private tasks have [kept operands](operands.md) and longer sides"},
	LinksToBlocks:          {"LinksToBlocks", 6, op.CharterV1, "After v0.7, a link shows a block [as its document does](apps/editor.md#links-to-blocks)"},

	Checkpoints:       {"Checkpoints", 6, op.CharterV3, "[Checkpoints](checkpoints.md), and final replies"},
	Erasure:           {"Erasure", 6, op.CharterV3, "[Erasure](erasure.md) of deleted text"},
	Trash:             {"Trash", 6, op.CharterV3, "The [trash](apps.md#the-trash)"},
	Placeholders:      {"Placeholders", 6, op.CharterV3, "An invalidated container stays for the work in it"},
	OthersWork:        {"OthersWork", 6, op.CharterV3, "A plain member cannot delete a channel or document that holds others' work"},
	OrderByTime:       {"OrderByTime", 6, op.CharterV3, "[Order by time](order.md)"},
	Succession:        {"Succession", 6, op.CharterV3, "[Leaving and succession](security.md#leaving-and-succession); owners manage others' courses"},
	LinkedDevices:     {"LinkedDevices", 6, op.CharterV3, "[Linked devices](identities.md#devices-and-recovery)"},
	Principals:        {"Principals", 6, op.CharterV3, "A user may change its delegate's messages"},
	SealedPolicies:    {"SealedPolicies", 6, op.CharterV3, "Readers apply [policies](security.md#scoped-grants) to encrypted operations"},
	RoomRights:        {"RoomRights", 6, op.CharterV3, "[Rooms](private-rooms.md) decide their members as spaces do"},
	PrivateTitles:     {"PrivateTitles", 6, op.CharterV3, "Only its members see a private room's title"},
	AgentSources:      {"AgentSources", 6, op.CharterV3, "An [agent's output](agents.md#what-an-agent-may-do) goes with its sources, and quotes no secret history"},
	LargeFiles:        {"LargeFiles", 6, op.CharterV3, "[Larger files](content.md)"},
	ChannelArchive:    {"ChannelArchive", 6, op.CharterV3, "Channels can be archived"},
	BranchConflicts:   {"BranchConflicts", 6, op.CharterV3, "Branches of a document can conflict"},
	Assignees:         {"Assignees", 6, op.CharterV3, "A task can be assigned to a user"},
	DaysSpent:         {"DaysSpent", 6, op.CharterV3, "Schedules count the days spent on a task"},
	PrivateCoursework: {"PrivateCoursework", 6, op.CharterV3, "Answers and grades are private"},
	FinishedLessons:   {"FinishedLessons", 6, op.CharterV3, "What a learner has finished stays finished"},
}
