// Package tasks runs private tasks: a requester gives jobs to workers over direct links, and verifies their results by
// the strategy that the task names. Unlike the public tasks of package compute, they cost the other replicas nothing,
// and a worker can neither read another's result nor tell whether it is being checked.
//
// Only two things are operations: a worker's terms, and evidence against a worker. The requester keeps its tasks on its
// disk and is responsible for all retries. A worker keeps only operands over a restart. docs/lgos/compute.md introduces tasks.
//
// # Workers, leases and retries
//
//   - The requester samples uniformly and secretly among eligible identities, and gives each at most 8 jobs at a time. A
//     worker sees neither others' results nor whether it is being checked.
//   - A worker that cannot be reached within 3 s, or then sends nothing for 3 s, is replaced at no cost in retries. It is
//     then chosen last, until it is heard from again. A worker gets its whole "lease" instead if no other is left, if it is
//     older than release 5, or if a replaced worker has turned out to be merely slow.
//   - A worker whose device fails costs no retry, and gets no task for 5 s. If every device is broken, the task waits until
//     its deadline. A model that a worker cannot download costs a retry. So does a failed graph job, which may be the task's
//     fault, and therefore keeps no other task from that worker.
//   - When a lease ends, another worker is asked and the lease doubles, at most three times. A late result still counts,
//     unless its link was lost.
//   - A large input or output resumes its transfer unless its receiver restarts.
//   - After a restart, open tasks resume when their user signs in. They are lost with the requester's disk.
//   - A node has at most 4,096 open tasks. It can revisit the last 65,536 finished ones, up to 32 MiB. A worker queues 64
//     jobs, 16 for each user.
//
// # Tasks on a critical path
//
// A task's "priority" rises by 10 while the task of Goals in its for_task is open and has no "slack" in view_timeline. A job
// keeps the priority with which it reached its worker. Workers before release 5 treat every priority above 9 as 9.
//
// # Evidence
//
// Requesters other than its author follow evidence only from a validator, and by the job's own comparator. For a job with a
// tolerance they need both outputs, which evidence holds only up to 16 KiB each. Evidence lacks the input, so only the
// requester can convict a worker of a wrong index in a "top-k" list.
//
// # Freivalds' test
//
// The requester checks a product C of A (m×k) and B (k×n) by comparing C·r with A·(B·r), for a secret r. Tasks that name the
// same operand share r and B·r until a result fails or the requester restarts, which leaves mk + mn multiply-adds.
//
// The reply has "checked: freivalds" and no "workers", and no later conviction revisits it. A result that fails convicts its
// worker and costs no retry. That evidence has no ruling, so it binds only its requester. Workers of any release take part.
// A requester of v0.7 or earlier denies such a task, and after a rollback leaves it on its disk.
//
// # In sealed spaces
//
// Public tasks and evidence are encrypted under the space's key. A private task is encrypted between the requester and each
// worker, and also on the requester's disk (sealing.go). Offers, terms, declines, cancellations, and a message's type and id
// stay plain. Operands are encrypted too. A job that reads the graph spans at most 1,024 key epochs.
//
//   - Until its user signs in, a worker declines private jobs, which costs no retry, and public tasks wait.
//   - A removed member gets no more jobs, input or results from a node that has the revocation. It keeps what it got before.
//   - A graph job sees what its requester sees, so under "sealed: joined" it needs workers who have been members as long. A
//     member who writes under a key epoch that it shares with only one other leaves the other's graph jobs and agents
//     without workers.
//   - A newcomer under "sealed: joined" cannot read earlier evidence, and trusts a worker until it is convicted again.
//   - Sealed tasks and results of authors who may not compute are admitted, but their readers ignore them.
//
// # Kept operands
//
// Workers are drawn uniformly among those whose terms have room for the operand. Whether they hold it plays no part, or a
// Byzantine worker could attract jobs by keeping data. The operand's hash is part of the job, so the signature of a result
// covers it.
//
//   - The least recently used operand makes room for a new one, unless a queued job needs it. Otherwise the worker declines
//     the new job, which costs no retry.
//   - An operand travels like content, in chunks of 16 KiB that are each verified. Only a requester sends it, and only while
//     that worker has one of its jobs. Each chunk renews the job's lease.
//   - The worker saves its chunks every second, so a download resumes after a lost link or a reload. It replaces damaged
//     chunks alone.
//   - Before the first job of each boot, it checks the whole against the SHA-256. A GPU then keeps the operand between jobs.
//   - Copies are caches: a full disk drops them first, and they are fetched again after the next reload.
//
// Frames and disks hold only ciphertext. The key comes with each assignment, and no worker stores it.
//
// In a sealed space, the assignment is encrypted, and the key derives from the requester's secret. A removed member gets no
// further chunk from a node that has the revocation. In other spaces the key follows from the operand's hash, so several
// requesters share a worker's copy. In a sealed one each user's is fetched apart, since a common key would let outsiders
// confirm a guess of the bytes.
//
// For tasks with an operand or a side above 1,024, older builds behave as follows:
//
//   - A worker that is rolled back and keeps its terms is still asked, and declines.
//   - A requester that is rolled back leaves such tasks and their operands on its disk, and resumes them after the next
//     upgrade.
//   - Builds up to v0.7 ignore evidence about such a task.
//
// With an operand, the "input" of a product holds m, k, n and A, and that of cosine.topk holds n, dim, k and the query.
//
//   - add_operand stores "data" on the requester's disk, and replies with its SHA-256. Adding it again changes nothing.
//   - run_task is denied as "not-found" if the node lacks its operand, and as "invalid" if that does not fit the input. If
//     an operand is removed or damaged, a task that is resumed or revisited fails as "not-found".
//   - remove_operand is denied as "limit" while an open task names the operand.
//   - Towards a worker's operand_bytes, an operand counts with its full size from its first chunk on, and as at least 16
//     KiB. A lower limit binds at once, and 0 removes all. Withdrawing consent removes none.
//   - One requester's queued jobs can take all of a worker's room. It then declines the other operands of that space until
//     those jobs end.
//   - A plan holds only the seed of random weights. A simulation holds their bytes once for all hosts, except on hosts that
//     run a compiled build.
//
// # Deadlines and the user's limits
//
// Sleep and forward jumps of the clock count towards a deadline. The requester checks the input itself, and denies an
// invalid one at once as "invalid", with the compute kernel's message.
//
// A worker's terms bind at once, also for public tasks. A running job is not interrupted, but its result is discarded if
// consent was withdrawn. A withdrawal that is denied as "disk-format" or "outdated" has no effect.
//
// # Referees and comparators
//
// "adaptive" with "audit: 0" and "referee: none" is BOINC's rule. Without a referee, "adaptive" and "bisection" ask more
// workers until two agree, while "spot-check" and "validator" wait for a referee. A clique that shares its jobs can
// recognize spot checks.
//
// A task may loosen its job's comparator, but not tighten it. An accepted output can be off by twice the tolerance. If two
// "top-k" lists name different indices, the requester computes the score of each from the input, so only true near ties
// agree.
//
//   - Majorities, silence and text generation convict nobody.
//   - Other requesters follow evidence only from a validator.
//   - A conviction revokes no role. A Byzantine admin can convict anybody.
package tasks
