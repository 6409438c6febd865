package trash

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// keepsLateWork reports whether, in the scene's release, work that reaches a deleted container extends its retention.
func keepsLateWork(s *apps.Scene) bool { return !s.Release.Has(truth.ExpiresLateWork) }

// keepsRestoredText reports whether the scene's release lists an erased element that was given a text after its restoration.
func keepsRestoredText(s *apps.Scene) bool { return !s.Release.Has(truth.ErasesRestoredText) }

// knowsModeration reports whether the scene's release lets only admins undo an admin's deletion. The same release added fields
// to the items of the trash.
func knowsModeration(s *apps.Scene) bool { return !s.Release.Has(truth.RestoresModerated) }

// restoresWholesFirst reports whether the scene's release refuses to restore a part of something that is deleted.
func restoresWholesFirst(s *apps.Scene) bool { return !s.Release.Has(truth.RestoresIntoTrash) }
