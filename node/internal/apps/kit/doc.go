// Package kit turns the declaration of an application into a module: its types become domain rules, its writes validate
// their fields and sign one operation each, and its views are maintained incrementally (APP, NODE-3).
//
// An application has no storage and no networking. It reads a Space and fills in a Draft.
//
// # Writing an application
//
// Write each of these parts, and list it in the place after the colon:
//
//   - An App in node/internal/apps, with types, rules, writes and views: node/modules.go; each write in
//     node/internal/kinds/kinds.go.
//   - Traits, which say what is private, lasting, erased, restored, or a part: node/internal/kinds and
//     checkers/internal/traits; "go test ./checkers/internal/apps/all" names missing rows.
//   - Its oracle, an apps.Projection: checkers/internal/apps/all/all.go; run "go generate ./scenarios".
//   - A routine in scenarios/workload/internal/appuser: routines.go there.
//   - A scenario, such as a copy of goals-day.yaml: scenarios/builtin/apps, and its name in topics.yaml.
//   - Viewer pages in internal/output/appview: apps.go there.
//   - ForAgents in the projection, for requests that agents may make: Queries or Proposals in node/agent/agent.go; run "go
//     generate ./internal/jobs/agents".
//
// The kit derives the domain rules. A complete example is in node/testdata/poll, checkers/testdata/poll and
// scenarios/testdata/poll.
//
// Released types are frozen. To extend an application, write a second kit.App with Extends and its feature's release as
// Since, as node/internal/apps/chat/archive.go does, and add to the existing oracle. A type that refers to a private room's
// content is visible outside the room unless its row says Private.
//
// # Writes in quick succession
//
// From node release 5 on, a write that may depend on one that is still being committed waits for the disk. Each kind of
// write waits for these:
//
//   - Channels, threads, messages, reactions and generic graph requests: the deletion of an element that it names and, from
//     release 6 on, a revocation or an upgrade.
//   - Other writes of applications: writes of the same application, changes of the elements that it names, deletions, and
//     changes of rights.
//
// All of these also wait while 256 operations of the space are being committed, and they keep their order. If another user
// signs in meanwhile, they are denied as "not-signed-in". Views, imports and tasks never wait. A change of rights waits for
// those that may take rights away, such as a revocation, a demotion or accept_link, but not for grants and delegations.
// Leaving waits too. An owner who resigns loses its protection from revocations. If one would then take effect, its tasks
// are denied while the resignation is being committed.
//
// # Patches
//
// end_subscription, from node release 6 on, ends the subscription whose id is its "request". A subscription with "patches:
// true" gets the whole view once, and then {patch: [edit, …]}, to apply in order. A "path" lists keys and indices.
//
//   - {path, value}: sets a key of a map or an item of a list, or with an empty path the whole view.
//   - {path, remove: true}: removes a key.
//   - {path, at, delete, insert}: in the list at the path, replaces "delete" items from index "at" on by the items of
//     "insert".
//
// # What all applications share
//
//   - Every view has the user's "role", and nothing else for a user without one. A subscribed view shows a new role within
//     1 s after the host applies it. In a plain space that keeps nothing secret, since the node still has the operations.
//   - Lists are in order of creation, by (clock, id), unless stated otherwise. Messages are in the order of their stamps.
//     Clients must ignore unknown fields.
//   - Apart from channels, threads, messages and mentions, an element is an application's only if an operation of schema 4
//     or later created it. Generic requests cannot change an application's elements.
//   - A Reference links any two elements, and outlives them. It shows a block as its document does. A Hint is an agent's
//     output about an element. Views list outgoing links first, and the newest hint of each kind.
//
// The views have these forms in common:
//
//	summary: {element, state: live | deleted | missing, type, app, title}
//	link:    {summary of the other end…, reference, direction: out | in, label}
//	hint:    {hint, kind, author, value}
//
// An independent oracle renders each view, or decides each write, from the operations that the host had. Every subscribed
// view is checked at the end, and may lag by one second. Other replies are sampled evenly, under 64 of each kind and fewer
// in a large space; the rest count as skipped.
//
// # Links between spaces
//
// A link to another space belongs to the linking space, and stores only the two ids and its label. It shows:
//
//   - To a user with a role in the other space, on a node that has it: "space", and the target's current summary.
//   - To any other user, and every agent: "space", "element" and the state "elsewhere".
//   - On a node of v0.6 or earlier: the state "missing", without ids or label. That node keeps the link and can remove it,
//     but denies to_space.
//
// The other space has no incoming link, and its goals are no channel's project. In the graph, the Reference lacks link_to,
// and its "label" is "[label, space, element]", which the rules of every release permit.
//
// # Deletions
//
//   - The tasks of a deleted goal, milestone, event or resource stay, a milestone's in its goal. A goal's milestones stay
//     too.
//   - A room's calls and files go with it, and under charter version 3 its encrypted messages.
//   - A module, role or policy cannot be deleted while it is in use.
//   - Prerequisites on the lessons of a deleted course, or on a deleted lesson, end. Progress counts what is left.
//   - A document's comments, proposals, versions and images go with it.
//   - The hints that a deleted hint replaced stay hidden.
package kit
