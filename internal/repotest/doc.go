// Package repotest tests the repository as a whole: its architecture, its Makefile and its scripts. It holds tests only.
// docs/contributing/testing.md introduces the stages of the tests, and this comment has the rules for changing them.
//
// # Property tests and whole runs
//
// Property tests run with the fixed seed 1, so that every commit gets the same cases. RAPID_SEED sets another; "make soak"
// and a plain "go test" use random ones. Those of the node call proptest.Check with as many cases as fit into about two
// seconds. "make test" runs a twentieth of them, but all of the two that compare merges and rights with their models.
// -rapid.checks sets another number.
//
// A test that needs whole runs to check a package below "scenarios" belongs in internal/repotest/runtest, which spares Go a
// second compilation of everything in between.
//
// # Test sizes
//
// The second column of internal/run/priority/scenarios.txt is the number of nodes with which the stage "scenarios" runs
// each scenario, as does "ci" before a directed search. It is at most 24 for most. A scenario that the table lacks runs
// with its own number, up to 60. A smaller run gives fewer properties a case, so the scenarios that "ci" runs first keep
// larger sizes where they need them. To change a size, edit the table, run the stage, and record the new times:
//
//	make test STAGES=scenarios WIDE=1
//	go run ./internal/repotest/propertycheck -update results/runs/test
//
// # Owners
//
// scenarios/internal/owners/table.go names the themes and scenarios that are about each file of the node. A test fails for
// a file without any. In "make test-all", a file's owners must reach 80 % of its statements, with 100 runs of each theme
// and one of each scenario. Statements that checkers or clients execute count too. Two lists in
// scenarios/internal/owners/testdata have the exceptions:
//
//   - unreachable.txt: It has the functions that no simulated run can reach, each with the reason. They do not count.
//   - shortfalls.txt: It has the files that merely stay below 80 %, with their share. Each may lose 5 points, or one
//     statement.
//
// With -profiles, a second run of the test reuses the profiles, so you can try another table. -update records the
// shortfalls.
//
//	go test ./scenarios/internal/owners -run OwnersReach -timeout 1h -profiles FOLDER
//	go test ./scenarios/internal/owners -run OwnersReach -timeout 1h -update
//
// # Stored plans
//
// A change of the node's timing acts like another network seed, so "make test-all" also runs the plans in
// scenarios/testdata as "replay --luck" does.
//
//   - "plans", slow-plans: Each plan must pass at its own network seed, and at 1 to 3. One that fails is an open fault: fix
//     the node, or move the failing run to failing-plans.
//   - failing-plans: Each must violate a property that its leading comment names in parentheses, at its own seed or at one
//     from 1 to 20.
//   - "excuses": Each must pass, and fail without its excuse, at its own seed or at one from 1 to 20.
//
// If a fault or an excuse no longer shows although its cause remains, strengthen the plan's conditions.
//
// # The comparison with arm64
//
// The stage "builds" of "make test-all" builds the command for arm64 and runs it under qemu-user; on an arm64 machine, it
// emulates amd64 instead. Nine scenarios at 24 nodes, and 40 runs of the newest generator, must give the same plan, digest
// and verdicts as the native build. Without the emulator, the test fails. To choose other runs:
//
//	go test -v -timeout 2h ./scenarios/determinism -run OtherArchitecture -args -scenarios churn,nat-hell -generated 200
//
// # Resuming
//
// "make test-all RESUME=1" continues after an interruption or a failure. It skips what has passed. If the commit, a file
// that git does not ignore, Go's version or a switch such as GPU has changed since, it says so and starts from the
// beginning. Installed programs, models and data sets are not compared, so you can install a missing one and resume.
//
// # Pages
//
// internal/testkit/pagetest opens reports and the viewer in Chromium at 1,366 × 768 px. A page fails if it makes an
// external request, logs an error, scrolls sideways, or has a serious finding of axe-core. SCREENSHOTS=FOLDER saves each
// screen that a test checks.
//
// # Scripts and macOS
//
// The Makefile and scripts/*.sh must work with Bash 3.2 and BSD tools. internal/repotest/macos checks this on Linux. It
// rejects the syntax of Bash 4, and any program or option that internal/repotest/macos/tools_test.go does not list. Neither
// Bash 3.2 itself nor a BSD tool has run them, and the Go tests have not run on macOS.
//
// # Scaling
//
// Scaling tests count work rather than time. Twice the hosts, operations or virtual time may cost at most 2.2 times the
// events, bytes and live memory, and ten times the actions 11 times the allocations. Some costs do grow with the state: a
// sample reads the whole of every changed replica, a boot the whole journal, and a link's first pull every operation of its
// space. A reply that shows a whole channel, text or list costs at least its size.
//
// # Independent comparisons
//
// These parts are compared with other implementations. Run each test with "go test -v", after the script that fetches its
// library.
//
//   - Rights: against the checker's own algorithm, on 7,500 generated histories, in checkers/internal/model.
//   - The network model: against pion, in scenarios/realism.
//   - Disks and connections: against the real drivers, in internal/live/conformance.
//   - Cryptography: against the RFCs' test vectors, and WebCrypto, in node/rights/secrets.
//   - Compute kernels: against their references, in gpu/device.
//   - Models: against PyTorch, Transformers and Transformers.js, in internal/models.
//   - Marks: against Automerge and Loro (scripts/peers.sh), in node/crdt.
//   - Documents: against TipTap (scripts/tiptap.sh), in "node".
//   - Ingestion: against Chromium, mammoth and pdf.js (scripts/readers.sh), in internal/jobs/parsers.
//   - Conflict resolution: against GUN's rule (scripts/gun.sh), which must fail under clock jumps, in scenarios/internal/ham.
package repotest
