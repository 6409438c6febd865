- defence: An agent's requests are bound to the space of its run.
  file: node/internal/agents/calls.go
  mutants: [agent-other-space]
- defence: The keys of an agent's request must be in lower case.
  file: node/internal/agents/calls.go
  mutants: [agent-keys-in-upper-case]
- defence: An agent may make only the listed queries and proposals.
  file: node/internal/agents/calls.go
  mutants: [agent-any-request]
- defence: An agent may not subscribe.
  file: node/internal/agents/calls.go
  mutants: [agent-subscribes]
- defence: A read-only run proposes nothing.
  file: node/internal/agents/calls.go
  mutants: [agent-read-only-writes]
- defence: An agent is served only while its user has a role.
  file: node/internal/agents/calls.go
  mutants: [agent-reads-without-role]
- defence: An agent may run only models.
  file: node/internal/agents/calls.go
  mutants: [agent-runs-any-job]
- defence: A run ends when another user signs in.
  file: node/internal/agents/run.go
  mutants: [agent-outlives-session]
- defence: A run has a limit on proposals.
  file: node/internal/agents/run.go
  mutants: [agent-one-proposal-more]
- defence: A run has a limit on host calls.
  file: node/internal/agents/run.go
  mutants: [agent-one-call-more]
- defence: Workers get a run's jobs only if its request has verify.
  file: node/internal/agents/calls.go
  mutants: [agent-inference-on-workers]
- defence: An agent's instructions and its work on memory cost fuel.
  file: internal/jobs/sandbox/meter.go
  untested: The sandbox is outside the simulation, where an agent that it fails to stop hangs the run or crashes the process.
  test: internal/jobs/runner.TestFuelIsExact
- defence: An agent's memory and call depth are limited.
  file: internal/jobs/sandbox/meter.go
  untested: The sandbox is outside the simulation, where an agent that it fails to stop hangs the run or crashes the process.
  test: internal/jobs/runner.TestHostileAgentsAreContained
- defence: A module may import only the host calls and the WASI stubs.
  file: internal/jobs/sandbox/module.go
  untested: The sandbox is outside the simulation, where an agent that it fails to stop hangs the run or crashes the process.
  test: internal/jobs/runner.TestHostileAgentsAreContained
- defence: A module cannot reach the variables that meter it.
  file: internal/jobs/sandbox/meter.go
  untested: The sandbox is outside the simulation, where an agent that it fails to stop hangs the run or crashes the process.
  test: internal/jobs/runner.TestMeteringIsOutOfReach
- defence: A node runs at most 16 agents at once.
  file: node/internal/agents/request.go
  untested: No scenario starts that many at one host.
  test: node.TestAgentRunsAreLimited
- defence: A run ends at its deadline, or when the answers to its calls exceed their limit.
  file: node/internal/agents/run.go
  untested: The runs of the scenarios are too short and too small.
  test: node.TestAgentOutcomesAreNotTrusted
