package truth

import "github.com/lifegraph-os/lgos-sim/internal/source/released"

// The defects of the applications' views.
const (
	NotifiesOfReadMessages Gap = "notifies-of-read-messages"
	LinksShowCopies        Gap = "links-show-copies"
	NoLinksBetweenSpaces   Gap = "no-links-between-spaces"
	OmitsCreators          Gap = "omits-creators"
	WritesToDisplacedRival Gap = "writes-to-displaced-rival"
)

func viewDefects() (rows []KnownGap) {
	for _, build := range []string{released.V04, released.V05} {
		rows = append(rows, KnownGap{
			Gap: NotifiesOfReadMessages, Build: build, FixedIn: released.V06,
			What:    "keeps a message unread in the Hub after Chat has marked it, and also notifies of its thread and attachments",
			Instead: "A notification is read exactly if the Hub has marked it.",
		}, KnownGap{
			Gap: OmitsCreators, Build: build, FixedIn: released.V06,
			What:    "does not show who created a task, goal, milestone, event or resource",
			Instead: "Its views of Goals have all other fields.",
		})
	}
	for _, build := range []string{released.V04, released.V05, released.V06} {
		rows = append(rows, KnownGap{
			Gap: WritesToDisplacedRival, Build: build, FixedIn: released.V07,
			What:       "writes to settings or a profile that a fast clock has made the newest, and that a checkpoint then displaces",
			Properties: []string{"kept/final-text-shown", "kept/durable-text-recoverable"},
			Instead:    "It shows the newest.",
		}, KnownGap{
			Gap: NoLinksBetweenSpaces, Build: build, FixedIn: released.V07,
			What:    "does not know links into other spaces",
			Instead: "It denies to_space, keeps such links, and shows their targets as missing.",
		})
	}
	for _, build := range []string{released.V04, released.V05, released.V06, released.V07} {
		rows = append(rows, KnownGap{
			Gap: LinksShowCopies, Build: build, FixedIn: "after " + released.V07,
			What:       "shows and keeps a copy of a heading's text, which only direct edits update, and shows links to removed blocks as live",
			Properties: []string{"gone/not-shown", "gone/not-stored", "gone/not-sent"},
			Instead:    "A link shows the block's vertex.",
		})
	}
	return rows
}
