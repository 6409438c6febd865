// Package goals is the application for planning: goals, milestones, tasks with dependencies, events and resources
// (APP-GOALS). docs/lgos/apps/goals.md introduces it.
//
// # Types
//
// Any writer creates these by requests. Their creator or an admin deletes them.
//
//   - Goal. Registers: title, priority, deadline. Written by: creator, admins.
//   - Milestone. Registers: title, deadline. Written by: creator, admins. Relations from it: part_of a Goal, fixed at
//     creation.
//   - Task. Registers: title, status (todo, doing, done), priority, deadline, estimate and spent (0 to 1,000 days). Written
//     by: any writer. Relations from it: part_of a Goal or Milestone, depends_on a Task, scheduled_for an Event, owned_by a
//     Resource. Any writer adds and removes them.
//   - Event. Registers: title, start, status (planned, done). Written by: creator, admins.
//   - Resource. Registers: name, capacity (1 to 100 tasks at once). Written by: creator, admins.
//
// Under charter version 3, assign_member gives a task to a user, whom the Hub notifies. It creates a resource without a
// name, whose "user" never changes. Views then add "user" to the resource, and "assignee" to its cards. Concurrent first
// assignments can give a user two resources.
//
// # Views
//
// SUMMARY is an element's summary, and ! marks a required field.
//
//	PROGRESS  {status: planned|active|done, tasks, done, work, work_done, percent, deadline, finish, late}
//	          work counts estimated days; finish is the earliest day on which all its tasks are done, at least today
//	GOAL      {goal, title, priority, progress: PROGRESS, links, hints}
//	MILESTONE {milestone, title, progress: PROGRESS}
//	EVENT     {event, title, start, status}
//
//	view_goals {today}             the newest of each
//	  {goals: [GOAL], events: [EVENT], resources: [{resource, name, capacity}], tasks, suspended}    the last two are counts
//
//	view_progress {goal!, today}   goal must be a Goal; otherwise the reply has goal: null and no milestones
//	  {goal: GOAL, milestones: [MILESTONE]}
//
//	view_kanban {goal}             cards by priority, then deadline, then age
//	  {columns: [{name: todo|planned|doing|done, count, cards: [CARD]}]}    planned: todo, and scheduled for a planned event
//	CARD      {task, title, status, priority, deadline, estimate, spent, not_before, blocked,
//	           goal, part_of, owner, event: SUMMARY or null, links, hints}  blocked: open, and depends on an open task
//
//	view_timeline {goal, today}    open tasks by start, ties in any order; the newest planned events; the goal's newest milestones
//	  {today, finish, critical_path: [{task, title, start, finish}],
//	   bars: [{task, title, start, finish, slack, deadline, late}], milestones: [MILESTONE], events: [EVENT]}
//
//	view_dependencies {goal}       the newest tasks, then those outside that they depend on, by their first edge; edges oldest first
//	  {nodes: [{task, title, status, layer, outside}], edges: [{task, depends_on, suspended}]}
//	          layer is 0 without dependencies in force, or else 1 more than their highest
//
//	view_load {today}              the newest resources
//	  {resources: [{resource, name, capacity, tasks, work, peak, overloaded_days, load: [{start, finish, tasks}]}]}
//
// From release 6 on, each goal, milestone, event, resource and card also has its "creator". The page offers only the changes
// that this and the user's role allow.
//
// The schedule follows the critical path method and ignores capacity. An open task takes its estimate, under charter version
// 3 less the days "spent", which then count in work_done. It takes at least one day, and waits for its planned event and its
// open dependencies in any goal. "finish" is exclusive, and "slack" is how far a task can slip without delaying the selected
// ones. Of several critical paths, a timeline may show any. Workers can also analyse the dependencies.
//
// # Concurrent and forged writes
//
// The newest dependency of a cycle is "suspended" until the cycle is gone; a Byzantine author can choose which by
// backdating, but cannot displace a final one. Of several parents, owners or events, the newest live one counts. An invalid
// value reads as the default or the nearest valid number.
//
// # In the page
//
// Day 0 is 1 January 1970, and a "finish" or "deadline" is shown as the day before. The dependency map, which dagre lays
// out, becomes a list above 200 tasks. Details show only the dependencies of the newest 1,000 tasks.
//
// # Limits
//
//   - A view's "limit" is at most 1,000.
//   - Any task's change recomputes a subscribed schedule, in linear time.
//   - One request removes at most 32 duplicates of a relation. The agent reads 1,000 tasks per column.
package goals
