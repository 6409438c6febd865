// Package voting lets a space's beacons agree on its checkpoints, one height after another.
//
// The protocol is Tendermint's (Buchman, Kwon and Milosevic, arXiv 1807.04938). In each round one voter proposes a
// checkpoint. A quorum of prevotes for it is a lock, and whoever has the lock of its round precommits. A quorum of
// precommits is a certificate. A voter with a lock prevotes only for that checkpoint, until it sees a later lock. So once
// a quorum has precommitted, no other checkpoint of that height gets a lock.
//
// It differs in how votes travel. A voter sends its whole Status whenever that changes, and repeats it, so lost frames
// need no other repair, and a voter keeps one message of each peer. Prevotes are signed, so a lock convinces everyone.
// There are no votes for nil: a round ends by a timeout, which starts once a quorum has reached the round.
//
// # Checkpoints and their pace
//
// A checkpoint names its predecessor, up to 62 heads, and a time that never goes back (clocks.go). Its certificate is an
// operation of the kind rights.checkpoint with a quorum's signatures. Each voter stores the operations and its vote strictly
// before it sends the vote.
//
// New work gets a checkpoint after 5 s. A change of rights or a write that asks for final gets one at once, but at most two
// begin in a second. An idle space gets one only to erase text. A silent proposer costs a round: 2 s, or more with slow
// disks. Rounds grow longer, and quickly so if votes arrive too late for them.
//
// A checkpoint's time is the median of the voters' clocks. After an idle hour, a restart of a sole voter can delay an
// erasure by 70 minutes.
//
// A forced checkpoint is final once its voters certify a successor. It changes nothing if they have already gone on without
// it.
//
// # What a checkpoint makes final
//
// A final operation has no effect if it refers to an element that its checkpoint does not cover, since that could change
// its verdict later. Only a Byzantine node signs one.
//
// In a sealed space, the final reply to a write in a room or a channel waits for the keys of what its members or its
// creator wrote up to that checkpoint, which may be a removal. A write gets no third reply if such a key never comes: its
// holders are gone or Byzantine, or a secret history's epoch began concurrently with the user's admission. The next change
// of rights by a holder ends that last case.
package voting
