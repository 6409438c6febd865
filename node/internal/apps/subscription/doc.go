// Package subscription is the application that manages access (APP-SUB). Its elements name and describe users, roles,
// policies and plans, but give no right: node/rights is the only authority. The views join the elements with the grants that
// hold, and offer the fields of the rights requests that put a role or a plan into effect.
//
// # Types
//
// Any writer creates a UserIdentity or a Cancellation, and admins create the rest. Only profiles, policies, roles and plans
// can be deleted.
//
//   - UserIdentity. Changeable: name, about, by its creator.
//   - Space. Changeable: title, description.
//   - Policy (PolicyNode). Fixed at creation: name, 1 to 16 clauses.
//   - Role. Fixed at creation: name, level, limited; limited_by a policy.
//   - Plan. Fixed at creation: currency, period_ms, epochs; offers a role. Changeable: name, price.
//   - Subscription. Fixed at creation: holder, grant, plan_name, price, currency; subscribes_to a plan. Changeable:
//     cancelled.
//   - Cancellation. Fixed at creation: cancels its creator's subscription.
//   - Invitation. Fixed at creation: key, level, expires, uses, note. Changeable: withdrawn, only to true.
//   - InvitationUse. Fixed at creation: key, user.
//
// # Invitations
//
// With a link's Ed25519 key, an applicant signs lgos-invitation-1, the space's id and their identity key (32 bytes each). An
// admin's client sends use_invitation and, once view_invitations lists the user under "admit", an ordinary "grant".
//
// With checkpoints, uses count by checkpoint, and "admit" waits until the use is final. One that exceeds "uses", or does not
// precede a withdrawal, is "refused". Nobody is admitted while checkpoints stall.
//
// The denial is "not-found" for an unknown key, and "no-change" for a user who is already recorded. It is "app-rule" for a
// wrong signature, insufficient rights, or an invitation that is withdrawn, expired by this node's clock, spent or orphaned:
// its creator cannot grant its level. An orphaned invitation opens again if its creator regains the right. The workload
// "apps" simulates this with "apps: [invitations]".
//
// # Views
//
// Admins see everything. Members see all members but only their own grants and subscriptions, and guests only themselves.
// "limit" is at most 200.
//
//	view_access {limit?}                        the overview; limit applies to each list
//	  space          {id or null, title, description, epoch, timekeepers (a count), sealed, version (of the charter)}
//	  me             MEMBER
//	  members        [MEMBER], by falling role and then by key, without linked devices;  member_count
//	  policies       [{id, name, clauses}], newest first; clauses is empty if they are invalid
//	  roles          [{id, name, level, policy (id or null), grant (FIELDS or null), links, hints}], newest first
//	  plans          [PLAN], newest first
//	  subscriptions  [SUBSCRIPTION], newest first
//
//	view_members {user?, temporary?, offset?, limit?}
//	  members, member_count    as above. user selects one; temporary selects those whose role rests only on grants with an end
//
//	view_plan {plan, limit?}
//	  plan           PLAN, or null if it is retired or unknown
//	  subscriptions  [SUBSCRIPTION], newest first
//	  sales          for admins {subscribers (with a grant that holds), periods, revenue}; otherwise null
//
//	view_invitations {limit?}                   from release 5 on; it does not read the clock, so an expired invitation is open
//	  invitations    [{id, key, level, expires, uses, note, creator, users: [key], status}], newest first; empty unless the user is an admin
//	                 status is the first that applies of withdrawn, spent, orphaned and open. Open ones get their places in the limit first
//	                 from release 6 on also pending, refused, admit: [key], and final: it is withdrawn or spent for good
//	  checkpoints    from release 6 on: whether the space has them
//
//	view_delegates {limit?}                     from release 5 on
//	  delegates      [{user, issuer, role, sole}], one for each pair with a delegation that holds, with the highest role.
//	                 sole: the user has no other right, as a linked device has none
//	                 from release 6 on also link (none, offered or accepted) and since (Unix ms)
//	                 those that the user issued or holds come first, and a guest sees no others; then by issuer and user
//
//	view_names {offset?, limit?}                from release 6 on, for guests too; limit is at most 2,000
//	  names          [{user, name}], also of former members, by key;  count;  founder
//
//	MEMBER        {user, role, profile (id or null), name, about, manageable, grants: [GRANT], the newest 16, newest first}
//	GRANT         {op, source (genesis, grant or delegation), issuer, role, until, epoch, policy: [clause], named}
//	              until (Unix ms) and epoch are 0 for no end. named is the oldest Role with the same level and policy, or ""
//	PLAN          {id, name, price, currency, period_ms, epochs, role_name, grant (FIELDS or null), links, hints}
//	SUBSCRIPTION  {id, holder, plan (id or null), plan_name, price, currency, status (active, cancelled or ended),
//	               access (the GRANT, or null once it has ended), renew (FIELDS or null)}
//	FIELDS        {role (1 to 3), policy?, who?, until?, epoch?}, to be sent as they are
//
// # Concurrent and forged writes
//
//   - Of several profiles of a user, or settings, the newest counts. Until its creation is final, a change makes a newer
//     one, because a checkpoint can still reorder them.
//   - Of two records of one grant, the older counts.
//   - Of several invitations with one key, the oldest gives the terms, and a withdrawal of any counts.
//   - A role whose policy is deleted, invalid or unreadable has no "grant", and never falls back to the unrestricted level.
//     An unknown level counts as "guest".
//   - A renewal concurrent with a cancellation stands, and must be cancelled again.
//   - Without checkpoints, partitioned admins may exceed an invitation's "uses", or accept a withdrawn one. A withdrawal or
//     a use concurrent with its author's revocation is invalidated.
//
// # In the page
//
// The section Members has the tabs People, Roles, Access and Plans. Its policies always permit a profile, read marks and a
// cancellation. It offers none in a sealed space before charter version 3.
//
// # Limits
//
//   - Granting and recording are separate operations, so a crash can leave a grant that holds and has yet to be recorded.
//   - Using an invitation and granting are separate too, and nothing makes an admin grant only by invitation.
//   - An invitation has at most 1,000 "uses", a "note" of 100 bytes, and "expires" below 2^53.
//   - A holder who may not write a Cancellation must ask an admin. A guest has no profile.
//   - A grant shows only its newest policy. Older ones, and the terms of a delegation's issuer, still apply.
//
// # Relation to rights
//
// # Changing access
//
// Views provide the fields for the requests that change rights.
//
//   - To assign a role, send its "grant" fields and "who" in "grant", "delegate", "demote" or "narrow". A grant with
//     "until" or "epoch" is temporary.
//   - To subscribe a user, grant the plan's "grant", with "until" if it has period_ms. Then send record_subscription.
//   - To renew, do the same with the subscription's "renew", before its end.
//
// A cancelled subscription lasts to the end of its period. "revoke" ends access at once. The workload "apps" simulates
// invitations with "apps: [invitations]".
//
// A clause with only "kinds" permits no mutation: give "types" too.
package subscription
