package op

// Upgrade holds the arguments of the rights.checkpoint with which a founding owner moves a space of charter version 1 or 2 to
// CharterV3. It is the space's checkpoint of height 1, which its author alone certifies. Older releases refuse it, and with it
// all that follows it.
type Upgrade struct {
	Heads       []ID       // ascending; the verdicts of these and their causal past are fixed
	Voters      Voters     // zero if the space has no beacons
	Nonces      [][16]byte // of the voters; see Checkpoint.Nonces
	RetentionMS uint64     // see Charter.Retention
}

// Checkpoint returns the checkpoint that the upgrade stands for. It has no time, since no voter has attested one.
func (u *Upgrade) Checkpoint() Checkpoint {
	return Checkpoint{Height: 1, Heads: u.Heads, Next: u.Voters, Nonces: u.Nonces}
}

// Election identifies the voters' agreement on the checkpoint of height 2. All upgrades with the same voters share it.
func (u *Upgrade) Election(space SpaceID) CheckpointID {
	return (&Checkpoint{Height: 1, Next: u.Voters}).ID(space)
}

// Args returns the canonical encoding: an array of the new version, the checkpoint and the retention.
func (u *Upgrade) Args() []byte {
	c := u.Checkpoint()
	b := c.Append([]byte{majorArray<<5 | 3, CharterV3.Number()})
	return appendHead(b, majorUint, u.RetentionMS)
}

// IsUpgrade reports whether o is a rights.checkpoint with a well-formed Upgrade. Its Certified and its Charter are then set.
func (o *Operation) IsUpgrade() bool { return o.Certified != nil && o.Charter.Version == CharterV3 }

// decodeUpgrade sets the fields that IsUpgrade promises, if the arguments are well-formed.
func (o *Operation) decodeUpgrade() {
	r := reader{b: o.Args}
	r.expectArray(3)
	version := r.uint()
	c := r.checkpoint()
	retentionMS := r.uint()
	switch {
	case r.failure != "", version != uint64(CharterV3.Number()), retentionMS > uint64(MaxRetention.Milliseconds()):
	case c.Height != 1, c.Previous != CheckpointID{}, c.TimeMS != 0, c.Term != 0:
	default:
		o.Certified = &Certified{Checkpoint: c}
		o.Charter = Charter{Version: CharterV3, Voters: c.Next, RetentionMS: retentionMS}
	}
}
