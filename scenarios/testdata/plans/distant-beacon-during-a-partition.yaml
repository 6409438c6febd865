# A partition leaves an author only its beacon, at a round trip of 1.8 s. It must not take that for a queue and become a leaf, which
# forwards nothing. After the partition, the beacon would fetch the ancestors of its writes one in each round trip
# (availability/quorum-serves).
lgos-sim-plan: 1
seed: 2781996212811565
nodes: 4
device: cpu
scenario:
  name: generated
  about: "Shrunk from a run that failed with availability/quorum-serves: host 3 did not serve request 8589934611 (edit_text), made at 13.132s in space project, by 21.14003476s although it was not cut off from 1 of the beacons [2]"
  nodes: 4
  duration: 19.858s
  sample: 9.929s
  network:
    kind: lognormal
    jitter: 0.06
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
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: squatter
        future: true
        focus: true
    - name: beacons
      count: 1
      all: true
      role: member
      beacon: true
      service: true
  node:
    kernel: 6
    fanout: 3
    strategy: gossipsub
    page: 16
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes availability fail
    - checker: linearizability
      why: shrunk to what makes availability fail
    - checker: availability
      why: shrunk to what makes availability fail
    - checker: kept
      why: shrunk to what makes availability fail
    - checker: gone
      why: shrunk to what makes availability fail
  durable_why: the plan was shrunk for another failure
  enforce:
    - none
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      retention: 1m0s
plan: |
  calm 16.5s
  end 1m49.050489184s
  script 1 broadcasts identity=fb75fff65d2074e8398a63dc77166b4a5e0de772822a787a557aba1d441082a1 space=f44c56a6053cd83361726c9fe40e468816fafebadb249217f905ff27d0e96948 times="4.515s 4.744s 5.66s 9.782s" bytes=0 searchable=yes
  script 3 focus identity=5519de24eefe480ab869b00b95fc29f15dd2bccea0095c3951140577229c2923 space=f44c56a6053cd83361726c9fe40e468816fafebadb249217f905ff27d0e96948 subjects=text users="54b6ee2729fe3a58689b51b00d04dfb79e26c6a8daf3037d6c1109654cce43e2 6b6fc5394277f854d36119a256ac458409d09b42257a73bd8f36b3e5557f695a" taste=4458397025874516744 role=member release=6 device=yes final=0.1 views=11.036s times="2.23s 3.458s 4.24s 8.606s 12.04s 13.132s" searchable=yes
  fault corrupt 2.497s 15.53s hosts=1,4 corrupt=0.3
  fault partition 3.088s 4.907s from=2-3 to=1,4
  fault partition 5.8165s 6.726s from=1 to=2-4
  fault partition 6.735s 10.415s from=2-3 to=1,4
