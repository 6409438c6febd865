# This scenario replays a recorded editing session. Its writers are 130 to 400 ms apart, also via any third host. At 25 ms one writer would
# see the other's edit too early in a third of the merges, and at one second the replay would take a quarter of an hour. Within these bounds
# it takes three to eight minutes.
# It covers VM-4, I7.
about: Two clients replay a recorded concurrent editing session. Each transaction is applied against exactly its recorded parents.
nodes: 8
duration: 10m
sample: 1m
network: {file: best, jitter: 0.1}
groups:
  - {name: writers, count: 2, role: owner}
  - {name: readers}
work:
  - {kind: trace, file: best, near: 130ms, far: 400ms}
node: {fanout: 8, strategy: flood} # push to everyone: an occasional detour would deliver bursts instead of a steady stream
disk: {strict: 2ms}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
