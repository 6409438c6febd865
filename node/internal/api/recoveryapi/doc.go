// Package recoveryapi shows users which of their writes have lost their effect, why, and what they contained. It reads
// the journal, which keeps such operations, and needs no role: an author who was removed can still recover their work.
//
// # The view
//
//	{role, count, writes: [WRITE], text_count, texts: [TEXT]}
//	WRITE   {WHY…, op, kind, time (Unix ms), changes: [{action, element, type?, from?, to?, property?, key?, value?, delta?, inserted?}]}
//	TEXT    {WHY… of its newest write, element, property, passages: [what these writes typed in one place, without what they deleted]}
//	WHY     {reason, cause (an operation, or null), by (its author, or null)}
//
// Each reason has this cause:
//
//   - "revoked", "demoted": the revocation or demotion of the author, or of an issuer of its delegation.
//   - "recalled": the recall or narrowing.
//   - "expired": a timekeeper's attestation, or the beginning of an epoch.
//   - "grant-invalidated": the grant or delegation on which it rested.
//   - "rule": it breaks an application rule: the demotion that took the role for it, if there is one.
//   - "room": none. Its room does not allow it.
//   - "fork", "quota", "overruled": none. The last is a revocation that lost in a cycle or against an owner, or a failed
//     appointment, departure or epoch.
//   - "orphaned": the write has effect, but refers to an element that this invalidated operation created, directly or
//     through the user's other orphans. Views may not show it.
//
// Passages have no marks, blocks become lines, and a write that is orphaned only through another user's is not listed.
package recoveryapi
