package model

import "slices"

// isByFormerOwner reports whether each of the author's titles in an operation's causal past has ended by a departure that
// does not follow the operation, or is itself a former owner's doing. isFinal says which appointments and departures are final,
// and have effect.
func (s *Space) isByFormerOwner(o *Operation, isFinal func(*RightsOp) bool) bool {
	for _, title := range s.grants[o.Author] {
		ends := func(r *RightsOp) bool {
			return r.Departs && isFinal(r) && !title.Op.RightsPast.Has(r.Number) && !r.Follows(o)
		}
		switch {
		case title.Roles[o.Author] != RoleOwner || !o.RightsPast.Has(title.Number):
		case slices.ContainsFunc(s.revokes[o.Author], ends):
		case title.Genesis || isFinal(title) || !s.isByFormerOwner(title.Op, isFinal):
			return false
		}
	}
	return true
}

// IsByFormerOwner reports whether an owner signed an operation behind a departure that a checkpoint makes final.
func (s *Space) IsByFormerOwner(o *Operation, under *Checkpoint) bool {
	return len(s.successions) > 0 && under.Height > 0 && s.isByFormerOwner(o, s.admissionOfCut(under).stands)
}

func (v *AuthzResult) stands(r *RightsOp) bool { return v.standing.Has(r.Number) }

// findLapsedEpochs finds the epochs that come after their authors' final departures.
func (v *AuthzResult) findLapsedEpochs() {
	if v.fixed == nil {
		return
	}
	v.lapsed = v.fixed.lapsed
	for _, r := range v.space.endings {
		isOpenEpoch := r.Kind == EpochKind && v.RightsOps.Has(r.Number) && !v.isFixed(r)
		if isOpenEpoch && v.space.isByFormerOwner(r.Op, v.fixed.stands) {
			v.lapsed = v.lapsed.With(r.Number)
		}
	}
}

// doubtEpochs invalidates the epochs that may lapse in some subset. They still end grants, as they do in the others.
func (v *AuthzResult) doubtEpochs() {
	mayBeFinal := func(r *RightsOp) bool { return r.Departs && v.RightsOps.Has(r.Number) }
	for _, r := range v.space.endings {
		if r.Kind == EpochKind && v.stands(r) && v.space.isByFormerOwner(r.Op, mayBeFinal) {
			v.standing.Remove(r.Number)
		}
	}
}

// LatestEpoch returns the highest epoch that has begun with effect, or 0.
func (v *AuthzResult) LatestEpoch() (highest uint64) {
	for _, n := range v.RightsOps.Members() {
		if r := v.space.RightsOps[n]; r.Kind == EpochKind && !v.IsVoid(r.Op) {
			highest = max(highest, r.Tick)
		}
	}
	return highest
}
