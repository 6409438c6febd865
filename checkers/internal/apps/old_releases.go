package apps

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/internal/source/released"
)

// precedesPromises reports whether a release is the released build that has the applications without the promises of
// PromiseSchema. It is checked for those, so that a run shows what its users meet. This build, acting as that release, is not.
func precedesPromises(r truth.Release) bool {
	return r.Compiled && truth.ReleaseName(r.Name) == released.V02
}

// deletesTextWithRoom reports whether the scene's release takes the messages and threads of a room for parts of it.
func (s *Scene) deletesTextWithRoom() bool { return !s.Release.Has(truth.KeepsDeletedRooms) }

// showsPartsAsDeleted reports whether the summaries of the scene's release show the parts of a deleted element as deleted.
func (s *Scene) showsPartsAsDeleted() bool { return !s.Release.Has(truth.ShowsDeletedParts) }

// HubFollowsChat reports whether a message is one notification in the scene's release, which reading it in Chat marks as read.
func (s *Scene) HubFollowsChat() bool {
	return feature.ChatNotifications.InSchema(s.Schema()) && !s.Release.Has(truth.NotifiesOfReadMessages)
}

// ShowsGoalCreators reports whether the views of Goals name creators in the scene's release.
func (s *Scene) ShowsGoalCreators() bool {
	return feature.GoalCreators.InSchema(s.Schema()) && !s.Release.Has(truth.OmitsCreators)
}

// linksBetweenSpaces reports whether a release writes and follows links into other spaces.
func linksBetweenSpaces(r truth.Release) bool {
	return feature.LinksBetweenSpaces.InSchema(r.Schema) && !r.Has(truth.NoLinksBetweenSpaces)
}

// linksReadDocuments reports whether the summaries of a release show a block as its document does, and not as its vertex is.
func linksReadDocuments(r truth.Release) bool {
	return feature.LinksToBlocks.InSchema(r.Schema) && !r.Has(truth.LinksShowCopies)
}
