package feature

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

// table is never modified.
var table = [count]Row{
	Push: {"Push", 1, 1},

	Packs:            {"Packs", 2, 1},
	StructuredValues: {"StructuredValues", 2, 1},
	SealedSpaces:     {"SealedSpaces", 2, 1},

	ProtocolLayers: {"ProtocolLayers", 3, 1},
	PrivateTasks:   {"PrivateTasks", 3, 1},

	Applications:     {"Applications", 4, 1},
	Fragmentation:    {"Fragmentation", 4, 1},
	SecondDiskFormat: {"SecondDiskFormat", 4, 1},

	PrivateRooms:    {"PrivateRooms", 5, 1},
	ContentStore:    {"ContentStore", 5, 1},
	SealedCompute:   {"SealedCompute", 5, 1},
	Analyses:        {"Analyses", 5, 1},
	Patches:         {"Patches", 5, 1},
	DocumentChanges: {"DocumentChanges", 5, 1},
	Invitations:     {"Invitations", 5, 1},
	MessageTimes:    {"MessageTimes", 5, 1},
	Promises:        {"Promises", 5, 1},
	PacedReceipts:   {"PacedReceipts", 5, 1},

	Demotions: {"Demotions", 5, 2},

	Upgrades:               {"Upgrades", 6, 1},
	FileRepair:             {"FileRepair", 6, 1},
	Essentials:             {"Essentials", 6, 1},
	Folding:                {"Folding", 6, 1},
	CommentMentions:        {"CommentMentions", 6, 1},
	Ringing:                {"Ringing", 6, 1},
	SharedClock:            {"SharedClock", 6, 1},
	MembershipViews:        {"MembershipViews", 6, 1},
	EndSubscription:        {"EndSubscription", 6, 1},
	WritesAwaitRevocations: {"WritesAwaitRevocations", 6, 1},
	TaskRelinking:          {"TaskRelinking", 6, 1},
	References:             {"References", 6, 1},
	ChatNotifications:      {"ChatNotifications", 6, 1},
	GoalCreators:           {"GoalCreators", 6, 1},
	LinksBetweenSpaces:     {"LinksBetweenSpaces", 6, 1},
	Operands:               {"Operands", 6, 1},
	LinksToBlocks:          {"LinksToBlocks", 6, 1},

	Checkpoints:       {"Checkpoints", 6, 3},
	Erasure:           {"Erasure", 6, 3},
	Trash:             {"Trash", 6, 3},
	Placeholders:      {"Placeholders", 6, 3},
	OthersWork:        {"OthersWork", 6, 3},
	OrderByTime:       {"OrderByTime", 6, 3},
	Succession:        {"Succession", 6, 3},
	LinkedDevices:     {"LinkedDevices", 6, 3},
	Principals:        {"Principals", 6, 3},
	SealedPolicies:    {"SealedPolicies", 6, 3},
	RoomRights:        {"RoomRights", 6, 3},
	PrivateTitles:     {"PrivateTitles", 6, 3},
	AgentSources:      {"AgentSources", 6, 3},
	LargeFiles:        {"LargeFiles", 6, 3},
	ChannelArchive:    {"ChannelArchive", 6, 3},
	BranchConflicts:   {"BranchConflicts", 6, 3},
	Assignees:         {"Assignees", 6, 3},
	DaysSpent:         {"DaysSpent", 6, 3},
	PrivateCoursework: {"PrivateCoursework", 6, 3},
	FinishedLessons:   {"FinishedLessons", 6, 3},
}
