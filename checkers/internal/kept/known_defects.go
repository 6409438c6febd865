package kept

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/prose"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// knownDefect returns the defect of the charter version, or of a release, that explains why a host does not show a token, or nil.
func (a *audit) knownDefect(t *prose.Token, fate *prose.Fate, h sim.HostID) *truth.KnownGap {
	isLost := func(w *prose.Write) bool { return w != nil && a.reasonOfLoss(w, h) != "" }
	if known := a.defectOfClocks(fate); known != nil && !isLost(t.Write) {
		return known
	}
	room, inRoom := a.ledger.RoomOf(t)
	var gaps []truth.Gap
	if isLost(t.Write) {
		gaps = append(gaps, truth.NothingIsFinal)
	}
	if len(fate.Swept) > 0 {
		gaps = append(gaps, truth.CreatorsDeleteOthersWork)
	}
	for _, p := range append(slices.Clip(t.Places), room.Place) {
		switch {
		case p.Creation == t.Write || !isLost(p.Creation):
		case p.Kind.HasPlaceholder, p.Kind.Name == "room":
			gaps = append(gaps, truth.OrphansAreHidden)
		default:
			gaps = append(gaps, truth.FewPlaceholders)
		}
	}
	if inRoom && t.Identity != room.Creator() && (room.HasRemovals() || slices.ContainsFunc(room.Additions(t.Identity), isLost)) {
		gaps = append(gaps, truth.RoomsHideFormerMembers)
	}
	for _, g := range gaps {
		if known := truth.CharterGap(a.versionOf(t, fate, g), g); known != nil {
			return known
		}
	}
	wasFinalForOtherUser := t.FinalAt > 0 && a.history.ActorAt(t.Host, t.FinalAt) != t.Request.Identity
	if wasFinalForOtherUser && isLost(t.Write) {
		return truth.GapIn(a.history.Truth.Host(t.Host), t.Life, truth.FinalWithoutKey)
	}
	if t.FinalAt > 0 && a.space.Sealed() && a.reasonOfLoss(t.Write, h) == "room" {
		return truth.GapIn(a.history.Truth.Host(t.Host), t.Life, truth.FinalBeforeKeys)
	}
	if known := a.defectOfRivals(t); known != nil {
		return known
	}
	return a.defectOfTrash(t, fate, h)
}

// versionOf returns the charter version that decides whether a token may suffer from a defect. That is the version under which it
// was written or, if the defect is that of a deletion, deleted.
func (a *audit) versionOf(t *prose.Token, fate *prose.Fate, g truth.Gap) int {
	isOld := func(id decode.Key) bool {
		return a.history.Ops[id] != nil && a.space.MayBeBeforeUpgrade(a.history.Ops[id])
	}
	old := isOld(t.Op)
	switch g {
	case truth.NothingIsFinal:
		old = old && !a.isFinal(t.Write)
	case truth.CreatorsDeleteOthersWork:
		old = slices.ContainsFunc(fate.Swept, func(r prose.Removal) bool { return isOld(r.Op) })
	}
	if old {
		return a.space.FoundedVersion()
	}
	return a.space.CharterVersion()
}

// defectOfClocks returns the defect by which a wrong clock may have emptied the trash while a token was in it, or nil.
func (a *audit) defectOfClocks(fate *prose.Fate) *truth.KnownGap {
	wasInTrash := len(fate.Swept) > 0 || len(fate.Undone) > 0
	if !wasInTrash || !a.space.HasCheckpoints() || !a.history.Truth.HasClockFaults() {
		return nil
	}
	return a.space.ClockDefect()
}

// defectOfRivals returns the defect by which a token's author may have written it to settings or a profile that were then displaced, or nil.
func (a *audit) defectOfRivals(t *prose.Token) *truth.KnownGap {
	isUpdatedInPlace := t.Kind.Name == "settings" || t.Kind.Name == "profile"
	if !isUpdatedInPlace || !a.space.HasCheckpoints() || !a.history.Truth.HasClockFaults() {
		return nil
	}
	return truth.GapIn(a.history.Truth.Host(t.Host), t.Life, truth.WritesToDisplacedRival)
}

// defectOfTrash returns the defect of a released build that explains why a host does not show a token that was in the trash, or nil.
func (a *audit) defectOfTrash(t *prose.Token, fate *prose.Fate, h sim.HostID) *truth.KnownGap {
	ground := a.history.Truth
	mayHaveExpired := func(r prose.Removal) bool { return a.mayHaveLeftTrash(r.Write) || a.defectOfClocks(fate) != nil }
	if slices.ContainsFunc(fate.Swept, mayHaveExpired) {
		return truth.GapIn(ground.Host(h), a.end.View.Life(h), truth.ExpiresLateWork)
	}
	var suspects []sim.HostID
	for _, x := range fate.Undone {
		suspects = append(suspects, x.Restoration.Host)
	}
	if o := a.history.Ops[t.Op]; o != nil && o.Private() && suspects != nil {
		for _, schedule := range o.Schedules() {
			if schedule.Honest {
				suspects = append(suspects, schedule.Host)
			}
		}
	}
	return ground.GapAmong(suspects, a.end.View, truth.ErasesRestoredText)
}
