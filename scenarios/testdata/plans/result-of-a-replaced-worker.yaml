# A requester replaces a worker that is silent behind a partition. That worker then confirms the job, and returns a wrong result. The
# requester has given that attempt up, so the result needs no referee (compute/task-dispute-refereed).
lgos-sim-plan: 1
seed: 726806945014984
nodes: 5
device: ""
scenario:
  name: generated
  about: A shrunk run of a sweep.
  nodes: 5
  duration: 18.04s
  sample: 9.02s
  network:
    kind: fixed
    latency: 86ms
    jitter: 0.24
    transport: webrtc
    tab_timeout: 3s
  spaces:
    - project
  groups:
    - name: owners
      count: 1
      all: true
      role: owner
      device: laptop
    - name: people
      count: 1
      all: true
      role: member
      device: laptop
      index: true
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: staller
    - name: people-2
      count: 1
      all: true
      role: member
      device: laptop
      index: true
      leaf: true
    - name: people-3
      count: 1
      all: true
      role: member
      device: laptop
      index: true
  node:
    kernel: 6
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes compute fail
    - checker: kept
      why: shrunk to what makes compute fail
    - checker: gone
      why: shrunk to what makes compute fail
  durable_why: the plan was shrunk for another failure
  enforce:
    - none
  searchable: true
  charters:
    - space: project
      retention: 2m0s
plan: |
  calm 15s
  end 1m27.63736s
  script 3 tasks identity=b46b3f17bcfa0e52fe44d37999748ba82bcca71ba3a35afe4bbe3a6051b07c51 space=c074706944eeaedd3e2bb938a35871c0394f2e66fc2f94df23d0bee1e4ceee82 role=worker share=53 times=2.864s searchable=yes
  script 5 tasks identity=471084458d112daaeb853c49d6497d5704afe5849700aaab84e89085bfb541f0 space=c074706944eeaedd3e2bb938a35871c0394f2e66fc2f94df23d0bee1e4ceee82 role=worker share=53 times=2.024s searchable=yes
  script 2 tasks identity=e2c8929e1e01763ac9beddda6d920e26039432578dd1755b438cff17083a69c9 space=c074706944eeaedd3e2bb938a35871c0394f2e66fc2f94df23d0bee1e4ceee82 role=worker share=53 times=2.625s searchable=yes
  script 4 tasks identity=2aa8ae9b28a25c27e46f6c7eacfa3617ec31682eeb43dd3f36dbc5c059c7c67e space=c074706944eeaedd3e2bb938a35871c0394f2e66fc2f94df23d0bee1e4ceee82 role=requester seed=d3c09f9661bb797 kernels=pagerank.step size=8 verify=bisection steps=19 priorities="4 9 0" deadline=60000 times="12.593s 13.001s" searchable=yes
  script 4 focus identity=2aa8ae9b28a25c27e46f6c7eacfa3617ec31682eeb43dd3f36dbc5c059c7c67e space=c074706944eeaedd3e2bb938a35871c0394f2e66fc2f94df23d0bee1e4ceee82 subjects=register users="7d11bb7eff19e3884ef5cfce0354632ad5b868da2924958b4ec15bd007f8599c 131ca66839cece7d0eeb520da50c293bedaaf7dc29bfad10bc305a299314b905 8bc12d4d276aa0c804d30fa335bba25d0e3ea506c4e475679cfee664c46df7ff 2ae956c20de6505dd71219dd9e0322609984866d555b900c92dcbac9b711f018" taste=10528542966456154913 role=owner release=6 first=yes device=yes views=9.907s times=4.883s searchable=yes
  fault partial-partition 6.564s 14.395s from=4 to=2-3
  fault partial-partition 6.564s 7.1675s from=4 to=1
  fault partial-partition 11.395s 12.145s from=1 to=2-3,5
