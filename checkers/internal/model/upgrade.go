package model

// CharterVersion returns the version of the charter at a replica with this set, from 1.
func (k *OpSet) CharterVersion() int { return k.Space.CharterVersion() }

// CharterVersion returns the version of the charter in an operation's causal past, from 1.
func (o *Operation) CharterVersion() int { return o.Space.CharterVersion() }

// BeforeUpgrade reports whether an operation was written under charter version 1 or 2. That includes the writes that are
// concurrent with an upgrade, and all of a space that has had none.
func (o *Operation) BeforeUpgrade() bool { return o.CharterVersion() < 3 }
