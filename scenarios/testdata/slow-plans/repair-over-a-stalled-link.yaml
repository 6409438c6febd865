# Retransmissions hold up the owner's link to a distant beacon for ten seconds, so the quorum that a replacement needs is late.
lgos-sim-plan: 1
seed: 705589556804210
nodes: 17
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 17
  duration: 40s
  sample: 10s
  network:
    kind: lognormal
    jitter: 0.27
    loss: 0.02
  spaces:
    - project
  groups:
    - name: owners
      count: 1
      all: true
      role: owner
      device: laptop
    - name: people
      all: true
      role: member
      device: laptop
    - name: unlucky
      count: 4
      all: true
      role: member
      device: laptop
    - name: validators
      count: 1
      all: true
      role: admin
      device: laptop
    - name: movers
      count: 1
      all: true
      role: member
      device: laptop
    - name: phones
      count: 1
      all: true
      device: laptop
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: boaster
    - name: beacons
      count: 3
      all: true
      beacon: true
    - name: reserve
      count: 1
      all: true
      beacon: true
    - name: failing
      count: 1
      all: true
      beacon: true
  work:
    - kind: tasks
      workers:
        - people
        - unlucky
      validators:
        - validators
      requesters:
        - owners
      tasks: 26
      size: 4
      kernels:
        - chat.classify
      verify:
        - spot-check
        - adaptive
        - quorum
      priorities:
        - 0
      deadline: 1m0s
      lease: 3s
    - kind: turnover
      groups:
        - owners
        - people
      of:
        - movers
      devices:
        - phones
      operations: 103
      agents: true
      final: 0.5
    - kind: graph
      groups:
        - owners
        - people
      operations: 49
    - kind: finality
      groups:
        - owners
        - people
      operations: 14
  faults:
    - kind: power-loss
      groups:
        - failing
      begin: 7.684s
      end: 40s
      restart:
        least: 32.316s
    - kind: poisoned-model
      groups:
        - unlucky
      begin: 0s
      end: 36s
    - kind: partition
      groups:
        - movers
      begin: 8.4s
      end: 13.715s
    - kind: tab-crash
      groups:
        - people
      begin: 26.666666666s
      end: 40s
      times: 2
      restart:
        least: 50ms
        most: 400ms
  node:
    kernel: 6
    fanout: 2
    strategy: gossipsub
    page: 16
    limits:
      journal_waiting: 2
      journal_refused: 4
      broadcast_announcements: 1
      quorum_writes: 2
      tasks_assigned: 1
      snapshot_threshold: 4
      compaction_threshold: 2
  durable: 1e-12
  waive:
    - checker: compatibility
      why: a generated scenario need not give it anything to check
    - checker: policy
      why: a generated scenario need not give it anything to check
    - checker: agreement
      why: a generated scenario need not give it anything to check
    - checker: no-framing
      why: a generated scenario need not give it anything to check
    - checker: evidence
      why: a generated scenario need not give it anything to check
    - checker: confidentiality
      why: a generated scenario need not give it anything to check
    - checker: compute
      why: a generated scenario need not give it anything to check
    - checker: linearizability
      why: a generated scenario need not give it anything to check
    - checker: availability
      why: a generated scenario need not give it anything to check
    - checker: finality
      why: a generated scenario need not give it anything to check
    - checker: overlay
      why: a generated scenario need not give it anything to check
    - checker: eclipse
      why: a generated scenario need not give it anything to check
    - checker: conservation
      why: a generated scenario need not give it anything to check
    - checker: reconciliation
      why: a generated scenario need not give it anything to check
    - checker: bounds
      why: a generated scenario need not give it anything to check
    - checker: signaling
      why: a generated scenario need not give it anything to check
    - checker: rollout
      why: a generated scenario need not give it anything to check
    - checker: agents
      why: a generated scenario need not give it anything to check
    - checker: intent
      why: a generated scenario need not give it anything to check
    - checker: kept
      why: a generated scenario need not give it anything to check
    - checker: secret
      why: a generated scenario need not give it anything to check
    - checker: gone
      why: a generated scenario need not give it anything to check
    - checker: migration
      why: a generated scenario need not give it anything to check
    - checker: upgrade
      why: a generated scenario need not give it anything to check
    - checker: history
      why: a generated scenario need not give it anything to check
  durable_why: in so small a run, one restart of an author can cost most of the replies
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
        - failing
      beacons: 4
      spares:
        - reserve
      silence: 11.933s
  charters:
    - space: project
      retention: 1m0s
plan: |
  calm 40s
  end 3m41.171430916s
  sample 10s
  sample 20s
  sample 30s
  sample 40s
  sample 50s
  sample 1m0s
  sample 1m10s
  sample 1m20s
  sample 1m30s
  sample 1m40s
  sample 1m50s
  sample 2m0s
  sample 2m10s
  sample 2m20s
  sample 2m30s
  sample 2m40s
  sample 2m50s
  sample 3m0s
  sample 3m10s
  sample 3m20s
  sample 3m30s
  sample 3m40s
  script 1 tasks identity=5e4576a723f8b2c9c62575880607fe21a8a1bc7f0f8a008d80666c19526b6555 space=f9fac22915bb048beca09cfb445cf3eb9c6a56d81b72fcb157997d460242228c role=worker validator=yes times=2.933s searchable=yes
  script 4 tasks identity=29b5b1b34cbc30412187433922dc898b857597375594c3cb654db4c95af3fb2d space=f9fac22915bb048beca09cfb445cf3eb9c6a56d81b72fcb157997d460242228c role=worker times=1.762s searchable=yes
  script 11 tasks identity=28a2d56ff4d53d8fec9751d83bf7258868a1bb4516da81a74fa9392a18f65250 space=f9fac22915bb048beca09cfb445cf3eb9c6a56d81b72fcb157997d460242228c role=worker times=1.654s searchable=yes
  script 13 tasks identity=13cba3642471de17533e4e4e2a9eb31a8aab48640d2555702c66112c538548ae space=f9fac22915bb048beca09cfb445cf3eb9c6a56d81b72fcb157997d460242228c role=worker times=1.599s searchable=yes
  script 3 tasks identity=b6b89509bbffd454fee1d99a0af028481c9575f0afa9b46e8844d4c3143a0021 space=f9fac22915bb048beca09cfb445cf3eb9c6a56d81b72fcb157997d460242228c role=worker times=2.664s searchable=yes
  script 5 tasks identity=150eed63f4c4fe5eebba8b98bc1b5fa36f28d3be8dce2b34571b5afbbffd64f5 space=f9fac22915bb048beca09cfb445cf3eb9c6a56d81b72fcb157997d460242228c role=worker times=2.895s searchable=yes
  script 8 tasks identity=72188d69e4a800f359e1047c6ab1a72d48d62394d9475cdbe14bd3d3d167c0cb space=f9fac22915bb048beca09cfb445cf3eb9c6a56d81b72fcb157997d460242228c role=worker times=1.284s searchable=yes
  script 9 tasks identity=4ee1840b43a8b8a239cbb1a930bf28a3fcfe301d2d819d34b9daba9ad556f944 space=f9fac22915bb048beca09cfb445cf3eb9c6a56d81b72fcb157997d460242228c role=worker times=2.703s searchable=yes
  script 16 tasks identity=bc9bf3c0a90603f83dec278daa6b31215f41b9d4ba68be9febebc7b6e683efd8 space=f9fac22915bb048beca09cfb445cf3eb9c6a56d81b72fcb157997d460242228c role=requester seed=4e08b0ef7069c127 kernels=chat.classify size=4 verify="spot-check adaptive quorum" priorities=0 deadline=60000 lease=3000 times="6.628s 7.277s 8.472s 8.648s 8.867s 9.403s 12.028s 12.285s 14.584s 15.019s 18.739s 18.845s 19.722s 20.251s 20.717s 22.972s 25.472s 25.917s 28.753s 31.222s 32.536s 33.128s 33.773s 34.606s 34.967s 35.531s" searchable=yes
  script 16 turnover identity=bc9bf3c0a90603f83dec278daa6b31215f41b9d4ba68be9febebc7b6e683efd8 space=f9fac22915bb048beca09cfb445cf3eb9c6a56d81b72fcb157997d460242228c role=owner others="25ad3549b38579201ae1dd241f37def4e2add61471253f537405088bfe4e9033 9ce3ae3c1f44fee248160691b54ac3485ca1bd1389fff28bf7ab46b9da594ed0 acf168450ce1cbe2755491d811f6164c608455dc093ceef35dc166c80d32d59f 6b0deeeacf87c19c85d544efbc1bc770850527daa8e8d939e8b38f438e88117d" moving=6b0deeeacf87c19c85d544efbc1bc770850527daa8e8d939e8b38f438e88117d links="" device=false agents=true tokens=yes times="11.929s 13.416s 13.431s 16.202s 16.783s 17.511s 19.081s 25.277s 26.986s 29.028s 29.102s 30.238s 30.724s 30.828s 31.549s 31.819s 32.11s 33.836s 34.658s 35.839s 36.151s 39.197s" final=0.5 searchable=yes
  script 4 turnover identity=29b5b1b34cbc30412187433922dc898b857597375594c3cb654db4c95af3fb2d space=f9fac22915bb048beca09cfb445cf3eb9c6a56d81b72fcb157997d460242228c role=member others="ef64f10ed2279ec14b2c5d5170f53c9f9d263fbde7c54a2d6ab0e28e8f1687ec 9ce3ae3c1f44fee248160691b54ac3485ca1bd1389fff28bf7ab46b9da594ed0 acf168450ce1cbe2755491d811f6164c608455dc093ceef35dc166c80d32d59f 6b0deeeacf87c19c85d544efbc1bc770850527daa8e8d939e8b38f438e88117d" moving=6b0deeeacf87c19c85d544efbc1bc770850527daa8e8d939e8b38f438e88117d links="" device=false agents=true tokens=yes times="2.643s 2.646s 3.113s 4.965s 6.09s 7.049s 10.436s 15.429s 19.052s 24.164s 25.427s 30.564s 31.22s 33.802s 35.64s 35.689s 37.32s" final=0.5 searchable=yes
  script 11 turnover identity=28a2d56ff4d53d8fec9751d83bf7258868a1bb4516da81a74fa9392a18f65250 space=f9fac22915bb048beca09cfb445cf3eb9c6a56d81b72fcb157997d460242228c role=member others="ef64f10ed2279ec14b2c5d5170f53c9f9d263fbde7c54a2d6ab0e28e8f1687ec 25ad3549b38579201ae1dd241f37def4e2add61471253f537405088bfe4e9033 acf168450ce1cbe2755491d811f6164c608455dc093ceef35dc166c80d32d59f 6b0deeeacf87c19c85d544efbc1bc770850527daa8e8d939e8b38f438e88117d" moving=6b0deeeacf87c19c85d544efbc1bc770850527daa8e8d939e8b38f438e88117d links="" device=false agents=true tokens=yes times="4.443s 10.264s 10.634s 14.932s 16.908s 17.506s 19.525s 22.482s 22.947s 23.185s 26.258s 29.211s 29.568s 31.077s 31.498s 32.435s 33.407s" final=0.5 searchable=yes
  script 13 turnover identity=13cba3642471de17533e4e4e2a9eb31a8aab48640d2555702c66112c538548ae space=f9fac22915bb048beca09cfb445cf3eb9c6a56d81b72fcb157997d460242228c role=member others="ef64f10ed2279ec14b2c5d5170f53c9f9d263fbde7c54a2d6ab0e28e8f1687ec 25ad3549b38579201ae1dd241f37def4e2add61471253f537405088bfe4e9033 9ce3ae3c1f44fee248160691b54ac3485ca1bd1389fff28bf7ab46b9da594ed0 6b0deeeacf87c19c85d544efbc1bc770850527daa8e8d939e8b38f438e88117d" moving=6b0deeeacf87c19c85d544efbc1bc770850527daa8e8d939e8b38f438e88117d links="" device=false agents=true tokens=yes times="6.335s 8.216s 14.811s 15.66s 19.906s 25.288s 27.29s 29.22s 29.611s 34.891s 37.474s 37.664s" final=0.5 searchable=yes
  script 7 turnover identity=87796d4613ba717c0e612a8ef0c035f40c4b4ef9d3cce7f43eb2a5f5082677f7 space=f9fac22915bb048beca09cfb445cf3eb9c6a56d81b72fcb157997d460242228c role=member others="ef64f10ed2279ec14b2c5d5170f53c9f9d263fbde7c54a2d6ab0e28e8f1687ec 25ad3549b38579201ae1dd241f37def4e2add61471253f537405088bfe4e9033 9ce3ae3c1f44fee248160691b54ac3485ca1bd1389fff28bf7ab46b9da594ed0 acf168450ce1cbe2755491d811f6164c608455dc093ceef35dc166c80d32d59f" moving=6b0deeeacf87c19c85d544efbc1bc770850527daa8e8d939e8b38f438e88117d links=df3fa47305e8b5e7403c05a4425adf5d2916fd82ac485044d575b56d6f3599d3 device=false agents=true tokens=yes times="2.718s 3.41s 3.431s 5.935s 6.901s 7.661s 8.976s 11.842s 20.95s 22.17s 22.869s 25.76s 26.026s 27.468s 29.652s 33.324s 34.277s 37.344s 39.458s" final=0.5 searchable=yes
  script 15 turnover identity=f20cf3079577860f481e12549ecaa939e65fae28900f13fba824a39c5c8fbbac space=f9fac22915bb048beca09cfb445cf3eb9c6a56d81b72fcb157997d460242228c role="" others="ef64f10ed2279ec14b2c5d5170f53c9f9d263fbde7c54a2d6ab0e28e8f1687ec 25ad3549b38579201ae1dd241f37def4e2add61471253f537405088bfe4e9033 9ce3ae3c1f44fee248160691b54ac3485ca1bd1389fff28bf7ab46b9da594ed0 acf168450ce1cbe2755491d811f6164c608455dc093ceef35dc166c80d32d59f 6b0deeeacf87c19c85d544efbc1bc770850527daa8e8d939e8b38f438e88117d" moving=6b0deeeacf87c19c85d544efbc1bc770850527daa8e8d939e8b38f438e88117d links=6b0deeeacf87c19c85d544efbc1bc770850527daa8e8d939e8b38f438e88117d device=true agents=true tokens=yes times="4.246s 4.481s 8.821s 10.679s 14.925s 16.964s 17.731s 18.587s 21.313s 23.609s 23.989s 25.085s 26.906s 27.665s 28.488s 39.568s" final=0.5 searchable=yes
  script 16 graph identity=bc9bf3c0a90603f83dec278daa6b31215f41b9d4ba68be9febebc7b6e683efd8 space=f9fac22915bb048beca09cfb445cf3eb9c6a56d81b72fcb157997d460242228c times="2.491s 2.546s 2.688s 4.502s 5.525s 8.459s 13.27s 14.427s 15.481s 16.849s 23.303s 27.264s 32.024s" searchable=yes
  script 4 graph identity=29b5b1b34cbc30412187433922dc898b857597375594c3cb654db4c95af3fb2d space=f9fac22915bb048beca09cfb445cf3eb9c6a56d81b72fcb157997d460242228c times="6.128s 11.374s 14.201s 14.426s 15.713s 16.377s 18.21s 18.308s 19.816s 20.325s 21.052s 27.212s 30.6s 30.629s 33.537s 38.428s" searchable=yes
  script 11 graph identity=28a2d56ff4d53d8fec9751d83bf7258868a1bb4516da81a74fa9392a18f65250 space=f9fac22915bb048beca09cfb445cf3eb9c6a56d81b72fcb157997d460242228c times="2.017s 8.589s 19.9s 23.932s 36.373s 36.384s 39.205s" searchable=yes
  script 13 graph identity=13cba3642471de17533e4e4e2a9eb31a8aab48640d2555702c66112c538548ae space=f9fac22915bb048beca09cfb445cf3eb9c6a56d81b72fcb157997d460242228c times="4.859s 11.045s 13.946s 15.005s 19.723s 20.234s 26.906s 27.834s 31.162s 32.409s 35.242s 37.257s 38.389s" searchable=yes
  script 16 finality identity=bc9bf3c0a90603f83dec278daa6b31215f41b9d4ba68be9febebc7b6e683efd8 space=f9fac22915bb048beca09cfb445cf3eb9c6a56d81b72fcb157997d460242228c times="10.365s 37.675s" searchable=yes
  script 4 finality identity=29b5b1b34cbc30412187433922dc898b857597375594c3cb654db4c95af3fb2d space=f9fac22915bb048beca09cfb445cf3eb9c6a56d81b72fcb157997d460242228c times="6.229s 7.897s 12.903s 19.185s 22.501s" searchable=yes
  script 11 finality identity=28a2d56ff4d53d8fec9751d83bf7258868a1bb4516da81a74fa9392a18f65250 space=f9fac22915bb048beca09cfb445cf3eb9c6a56d81b72fcb157997d460242228c times=21.969s searchable=yes
  script 13 finality identity=13cba3642471de17533e4e4e2a9eb31a8aab48640d2555702c66112c538548ae space=f9fac22915bb048beca09cfb445cf3eb9c6a56d81b72fcb157997d460242228c times="3.265s 5.353s 5.73s 12.182s 29.458s 36.618s" searchable=yes
  fault power-loss 7.684s 40s hosts=6
  fault poisoned-model 0s 36s hosts=3,5,8-9
  fault partition 8.4s 13.715s from=7 to=1-6,8-17
  fault tab-crash 31.780304551s 31.912177667s hosts=4
  fault tab-crash 34.544827478s 34.837150854s hosts=4
  fault tab-crash 31.242456939s 31.522859221s hosts=11
  fault tab-crash 38.323295994s 38.653989023s hosts=11
  fault tab-crash 27.622325156s 27.721901424s hosts=13
  fault tab-crash 39.14027806s 39.350373611s hosts=13
