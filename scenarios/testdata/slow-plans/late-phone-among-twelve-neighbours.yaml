# A phone with an uplink of 64 kbit/s has a backlog for its beacons. The upkeep of twelve neighbours would take half of that link.
lgos-sim-plan: 1
seed: 2988795834750309
nodes: 21
device: ""
set:
  checks: invariants
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 21
  duration: 30s
  sample: 7.5s
  network:
    kind: fixed
    latency: 189ms
    jitter: 0.09
    loss: 0.02
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    downlinks: strict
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
      device: fused
      index: true
    - name: travellers
      count: 1
      all: true
      role: member
      device: laptop
      up: 64 kbit/s
      down: 1 Mbit/s
    - name: validators
      count: 1
      all: true
      role: admin
      device: laptop
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: phones
      count: 1
      all: true
      device: laptop
    - name: leavers
      count: 1
      all: true
      role: admin
      device: laptop
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: staller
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
    - name: devices
      count: 1
      all: true
      role: member
      device: laptop
    - name: operator
      count: 1
      all: true
      role: owner
    - name: refuge
      count: 3
      all: true
      beacon: true
  work:
    - kind: tasks
      workers:
        - people
        - liars
      validators:
        - validators
      requesters:
        - owners
      tasks: 24
      size: 30000
      kernels:
        - prefixsum.u32
      verify:
        - validator
        - spot-check
      priorities:
        - 0
        - 4
      deadline: 3m0s
      lease: 2.017s
      canaries: true
      share: 0.44
    - kind: collisions
      groups:
        - owners
        - people
        - travellers
        - phones
        - leavers
      apps:
        - carets
        - links
        - learn
      operations: 105
      shared:
        - shared
      final: 0.5
    - kind: outline
      groups:
        - owners
        - people
        - travellers
        - phones
        - leavers
      operations: 65
      moves: true
      canaries: true
    - kind: apps
      groups:
        - owners
        - people
        - travellers
        - phones
        - leavers
      apps:
        - ingest
        - invitations
      operations: 84
      agents: true
      canaries: true
      erases: 0.17
      curates: 0.15
      tokens: true
      final: 0.5
    - kind: finality
      groups:
        - owners
        - people
        - travellers
        - phones
        - leavers
      operations: 6
      force:
        - owners
    - kind: membership
      users:
        - owners
        - people
      devices:
        - phones
      removed: 0.95
      leavers:
        - leavers
      owners:
        - owners
      heirs:
        - people
      resign: true
    - kind: races
      groups:
        - owners
        - people
        - travellers
        - phones
        - leavers
      operations: 32
      devices:
        - devices
    - kind: broadcasts
      groups:
        - travellers
      operations: 99
      begin: 16.615s
      every: 108ms
      bytes: 1616
    - kind: apps
      groups:
        - owners
        - travellers
      apps:
        - chat
      operations: 27
      canaries: true
      trash: 0.25
      erases: 0.23
      photos: 0.5
      tokens: true
      final: 1.0
  faults:
    - kind: power-loss
      groups:
        - failing
      begin: 2.899s
      end: 30s
      restart:
        least: 27.101s
    - kind: restored-disk
      groups:
        - beacons
      begin: 7.055s
      end: 9.055s
      backup: 1.236s
      restart:
        least: 200ms
    - kind: offline
      groups:
        - travellers
      begin: 16.615s
      end: 27.317s
    - kind: tab-crash
      groups:
        - people
      begin: 19.358s
      end: 30s
      times: 2
      restart:
        least: 50ms
        most: 400ms
    - kind: stalled-disk
      groups:
        - operator
      begin: 7.429s
      end: 11.793s
    - kind: clock-jump
      groups:
        - beacons
      begin: 2.666s
      end: 3.666s
      least: 1000h0m0s
      most: 10000h0m0s
      back: 0.5
  node:
    kernel: 6
    strategy: gossipsub
    limits:
      snapshot_threshold: 1
      compaction_threshold: 4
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
  steps:
    - {at: 8.093s, by: operator, do: force_checkpoint, with: {acks: 2, beacons: [refuge]}, reply: [any]}
  placements:
    - space: project
      "on":
        - beacons
        - failing
      beacons: 4
      spares:
        - reserve
      silence: 10.309s
  charters:
    - space: project
      sealed: shared
      retention: 15s
plan: |
  calm 30s
  end 5m32.06626s
  sample 7.5s
  sample 15s
  sample 22.5s
  sample 30s
  sample 37.5s
  sample 45s
  sample 52.5s
  sample 1m0s
  sample 1m7.5s
  sample 1m15s
  sample 1m22.5s
  sample 1m30s
  sample 1m37.5s
  sample 1m45s
  sample 1m52.5s
  sample 2m0s
  sample 2m7.5s
  sample 2m15s
  sample 2m22.5s
  sample 2m30s
  sample 2m37.5s
  sample 2m45s
  sample 2m52.5s
  sample 3m0s
  sample 3m7.5s
  sample 3m15s
  sample 3m22.5s
  sample 3m30s
  sample 3m37.5s
  sample 3m45s
  sample 3m52.5s
  sample 4m0s
  sample 4m7.5s
  sample 4m15s
  sample 4m22.5s
  sample 4m30s
  sample 4m37.5s
  sample 4m45s
  sample 4m52.5s
  sample 5m0s
  sample 5m7.5s
  sample 5m15s
  sample 5m22.5s
  sample 5m30s
  script 15 tasks identity=990512a7eedaaad197925137d53230993ab7d8f4770b418aa3c2e2fe6b5c58f6 space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 role=worker validator=yes times=1.523s searchable=yes
  script 4 tasks identity=b412cf013fb62d8585ff4288215e79710a166a8ea237bfe42eb6230ab02eda53 space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 role=worker share=44 times=1.676s searchable=yes
  script 14 tasks identity=9fccfa8d16fb02cedb41b8c149d0eb742880658204b187a08d13e5c7bfc69d37 space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 role=worker share=44 times=2.988s searchable=yes
  script 16 tasks identity=5efbb7fc15e8c74735ceb2b9100909f62207556abd17501bfc0f1efaf8916d23 space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 role=worker share=44 times=2.569s searchable=yes
  script 8 tasks identity=404eee76deb8b50dadfc84ccbbe8fe80706328a6998c505076612f99a874e135 space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 role=worker share=44 times=2.363s searchable=yes
  script 1 tasks identity=29d2313bf6ef24432fc0b4efbdf8415ef4abee06446ad0669f8dfbb5ef1dc8e3 space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 role=requester seed=17dc4e9f1b62f488 kernels=prefixsum.u32 size=30000 verify="validator spot-check" priorities="0 4" deadline=180000 lease=2017 canaries=yes times="6.085s 7.815s 8.526s 9.413s 9.553s 10.462s 11.059s 11.122s 11.353s 15.628s 17.578s 17.694s 17.946s 18.417s 18.703s 19.158s 19.696s 20.323s 20.934s 21.641s 22.246s 23.769s 24.67s 24.689s" searchable=yes
  script 1 collisions identity=29d2313bf6ef24432fc0b4efbdf8415ef4abee06446ad0669f8dfbb5ef1dc8e3 space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 apps="carets links learn" users="00b509a8ff988d720fb0da43bd8b2fe9a2f6e7ecd328217d941588bddd8a4d5d 1e2f5d3b395e60caff31997d0b92a47c948e7e07196d1778014e4879ff0169e9 9a3e9b1d90fd2553c4504bf4933bbfe708c70520ce7a5151ecaf49afe6e4b917 b3b6b591b922c6a927b78acba298a31269102721c5f38751c2d5eed5c6f45552 ec9476d763ba4ae4e19942795b588d113d7826c3d9c381c7eaf4689d94506568 886edc4462e0f2e984b04f6d75afe00ee3791572ae3ba8a0317cbb9e33c80ad2 ba7bfa0f457169dd02dea9073b864e19cc2ed54da9297d4a07116597f848332e 5a00ae545974bc87b6d3fb30b7188f03aeb74827a7ee22350e494a44a582fcb9" common=12605827946272185110 together="11.935s 13.46s" times="6.096s 9.985s 11.935s 13.46s 15.656s 17.608s 18.387s 22.416s 23.125s 23.141s 25.173s 26.97s 27.945s 29.151s 29.315s" release=6 final=0.5 searchable=yes
  script 4 collisions identity=b412cf013fb62d8585ff4288215e79710a166a8ea237bfe42eb6230ab02eda53 space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 apps="carets links learn" users="00b509a8ff988d720fb0da43bd8b2fe9a2f6e7ecd328217d941588bddd8a4d5d 1e2f5d3b395e60caff31997d0b92a47c948e7e07196d1778014e4879ff0169e9 9a3e9b1d90fd2553c4504bf4933bbfe708c70520ce7a5151ecaf49afe6e4b917 b3b6b591b922c6a927b78acba298a31269102721c5f38751c2d5eed5c6f45552 ec9476d763ba4ae4e19942795b588d113d7826c3d9c381c7eaf4689d94506568 886edc4462e0f2e984b04f6d75afe00ee3791572ae3ba8a0317cbb9e33c80ad2 ba7bfa0f457169dd02dea9073b864e19cc2ed54da9297d4a07116597f848332e 5a00ae545974bc87b6d3fb30b7188f03aeb74827a7ee22350e494a44a582fcb9" common=12605827946272185110 together="11.935s 13.46s" times="5.546s 7.25s 7.69s 9.878s 11.097s 11.481s 11.935s 13.46s 13.824s 20.565s 27.377s" release=6 final=0.5 searchable=yes
  script 14 collisions identity=9fccfa8d16fb02cedb41b8c149d0eb742880658204b187a08d13e5c7bfc69d37 space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 apps="carets links learn" users="00b509a8ff988d720fb0da43bd8b2fe9a2f6e7ecd328217d941588bddd8a4d5d 1e2f5d3b395e60caff31997d0b92a47c948e7e07196d1778014e4879ff0169e9 9a3e9b1d90fd2553c4504bf4933bbfe708c70520ce7a5151ecaf49afe6e4b917 b3b6b591b922c6a927b78acba298a31269102721c5f38751c2d5eed5c6f45552 ec9476d763ba4ae4e19942795b588d113d7826c3d9c381c7eaf4689d94506568 886edc4462e0f2e984b04f6d75afe00ee3791572ae3ba8a0317cbb9e33c80ad2 ba7bfa0f457169dd02dea9073b864e19cc2ed54da9297d4a07116597f848332e 5a00ae545974bc87b6d3fb30b7188f03aeb74827a7ee22350e494a44a582fcb9" common=12605827946272185110 together="11.935s 13.46s" times="4.069s 6.523s 7.223s 11.935s 13.46s 15.404s 18.154s 19.085s 20.608s 26.793s" release=6 final=0.5 searchable=yes
  script 16 collisions identity=5efbb7fc15e8c74735ceb2b9100909f62207556abd17501bfc0f1efaf8916d23 space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 apps="carets links learn" users="00b509a8ff988d720fb0da43bd8b2fe9a2f6e7ecd328217d941588bddd8a4d5d 1e2f5d3b395e60caff31997d0b92a47c948e7e07196d1778014e4879ff0169e9 9a3e9b1d90fd2553c4504bf4933bbfe708c70520ce7a5151ecaf49afe6e4b917 b3b6b591b922c6a927b78acba298a31269102721c5f38751c2d5eed5c6f45552 ec9476d763ba4ae4e19942795b588d113d7826c3d9c381c7eaf4689d94506568 886edc4462e0f2e984b04f6d75afe00ee3791572ae3ba8a0317cbb9e33c80ad2 ba7bfa0f457169dd02dea9073b864e19cc2ed54da9297d4a07116597f848332e 5a00ae545974bc87b6d3fb30b7188f03aeb74827a7ee22350e494a44a582fcb9" common=12605827946272185110 together="11.935s 13.46s" times="11.43s 11.935s 13.46s 21.809s 28.419s" release=6 final=0.5 searchable=yes
  script 20 collisions identity=86b72c2b1c73debbdcd1a652a92fa53f39263b0297d6a2650f0a73e6d68cb968 space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 apps="carets links learn" users="00b509a8ff988d720fb0da43bd8b2fe9a2f6e7ecd328217d941588bddd8a4d5d 1e2f5d3b395e60caff31997d0b92a47c948e7e07196d1778014e4879ff0169e9 9a3e9b1d90fd2553c4504bf4933bbfe708c70520ce7a5151ecaf49afe6e4b917 b3b6b591b922c6a927b78acba298a31269102721c5f38751c2d5eed5c6f45552 ec9476d763ba4ae4e19942795b588d113d7826c3d9c381c7eaf4689d94506568 886edc4462e0f2e984b04f6d75afe00ee3791572ae3ba8a0317cbb9e33c80ad2 ba7bfa0f457169dd02dea9073b864e19cc2ed54da9297d4a07116597f848332e 5a00ae545974bc87b6d3fb30b7188f03aeb74827a7ee22350e494a44a582fcb9" common=12605827946272185110 together="11.935s 13.46s" times="3.048s 6.395s 6.408s 10.53s 11.458s 11.935s 12.327s 13.46s 18.816s 19.727s 20.679s 27.524s 28.969s" release=6 final=0.5 searchable=yes
  script 10 collisions identity=22cce6d15a61214b83b99042016634afcd7034c33884030cde9b1e2aee1cce0f space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 apps="carets links learn" users="00b509a8ff988d720fb0da43bd8b2fe9a2f6e7ecd328217d941588bddd8a4d5d 1e2f5d3b395e60caff31997d0b92a47c948e7e07196d1778014e4879ff0169e9 9a3e9b1d90fd2553c4504bf4933bbfe708c70520ce7a5151ecaf49afe6e4b917 b3b6b591b922c6a927b78acba298a31269102721c5f38751c2d5eed5c6f45552 ec9476d763ba4ae4e19942795b588d113d7826c3d9c381c7eaf4689d94506568 886edc4462e0f2e984b04f6d75afe00ee3791572ae3ba8a0317cbb9e33c80ad2 ba7bfa0f457169dd02dea9073b864e19cc2ed54da9297d4a07116597f848332e 5a00ae545974bc87b6d3fb30b7188f03aeb74827a7ee22350e494a44a582fcb9" common=12605827946272185110 together="11.935s 13.46s" times="5.866s 8.01s 9.365s 10.238s 11.935s 13.46s 20.202s 21.446s 23.596s 26.392s 29.855s 29.965s" release=6 final=0.5 searchable=yes
  script 18 collisions identity=add052eccdd45e9822ebb8fc6b7f9f2f56c9b9468b6b1c5e2cba86dd441304db space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 apps="carets links learn" users="00b509a8ff988d720fb0da43bd8b2fe9a2f6e7ecd328217d941588bddd8a4d5d 1e2f5d3b395e60caff31997d0b92a47c948e7e07196d1778014e4879ff0169e9 9a3e9b1d90fd2553c4504bf4933bbfe708c70520ce7a5151ecaf49afe6e4b917 b3b6b591b922c6a927b78acba298a31269102721c5f38751c2d5eed5c6f45552 ec9476d763ba4ae4e19942795b588d113d7826c3d9c381c7eaf4689d94506568 886edc4462e0f2e984b04f6d75afe00ee3791572ae3ba8a0317cbb9e33c80ad2 ba7bfa0f457169dd02dea9073b864e19cc2ed54da9297d4a07116597f848332e 5a00ae545974bc87b6d3fb30b7188f03aeb74827a7ee22350e494a44a582fcb9" common=12605827946272185110 together="11.935s 13.46s" times="4.133s 7.17s 11.935s 13.46s 14.432s 20.516s" release=6 final=0.5 searchable=yes
  script 7 collisions identity=90b7e04b0e6b39254ad76305d3a7efb3b43c35c3613bc0c3138ba48242c54b05 space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 apps="carets links learn" users="00b509a8ff988d720fb0da43bd8b2fe9a2f6e7ecd328217d941588bddd8a4d5d 1e2f5d3b395e60caff31997d0b92a47c948e7e07196d1778014e4879ff0169e9 9a3e9b1d90fd2553c4504bf4933bbfe708c70520ce7a5151ecaf49afe6e4b917 b3b6b591b922c6a927b78acba298a31269102721c5f38751c2d5eed5c6f45552 ec9476d763ba4ae4e19942795b588d113d7826c3d9c381c7eaf4689d94506568 886edc4462e0f2e984b04f6d75afe00ee3791572ae3ba8a0317cbb9e33c80ad2 ba7bfa0f457169dd02dea9073b864e19cc2ed54da9297d4a07116597f848332e 5a00ae545974bc87b6d3fb30b7188f03aeb74827a7ee22350e494a44a582fcb9" common=12605827946272185110 together="11.935s 13.46s" times="3.79s 3.827s 5.349s 6.274s 11.935s 13.46s 20.664s 23.491s 25.231s 25.474s 26.133s 26.183s" release=6 final=0.5 visitors="29d2313bf6ef24432fc0b4efbdf8415ef4abee06446ad0669f8dfbb5ef1dc8e3 b412cf013fb62d8585ff4288215e79710a166a8ea237bfe42eb6230ab02eda53 9fccfa8d16fb02cedb41b8c149d0eb742880658204b187a08d13e5c7bfc69d37 5efbb7fc15e8c74735ceb2b9100909f62207556abd17501bfc0f1efaf8916d23 86b72c2b1c73debbdcd1a652a92fa53f39263b0297d6a2650f0a73e6d68cb968 22cce6d15a61214b83b99042016634afcd7034c33884030cde9b1e2aee1cce0f add052eccdd45e9822ebb8fc6b7f9f2f56c9b9468b6b1c5e2cba86dd441304db" searchable=yes
  script 9 collisions identity=e97843dff4197fabe9771246d5242a8d203dd2ec93e947a7b771b174ba2efa8f space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 apps="carets links learn" users="00b509a8ff988d720fb0da43bd8b2fe9a2f6e7ecd328217d941588bddd8a4d5d 1e2f5d3b395e60caff31997d0b92a47c948e7e07196d1778014e4879ff0169e9 9a3e9b1d90fd2553c4504bf4933bbfe708c70520ce7a5151ecaf49afe6e4b917 b3b6b591b922c6a927b78acba298a31269102721c5f38751c2d5eed5c6f45552 ec9476d763ba4ae4e19942795b588d113d7826c3d9c381c7eaf4689d94506568 886edc4462e0f2e984b04f6d75afe00ee3791572ae3ba8a0317cbb9e33c80ad2 ba7bfa0f457169dd02dea9073b864e19cc2ed54da9297d4a07116597f848332e 5a00ae545974bc87b6d3fb30b7188f03aeb74827a7ee22350e494a44a582fcb9" common=12605827946272185110 together="11.935s 13.46s" times="3.98s 5.145s 5.596s 5.878s 9.599s 11.935s 13.099s 13.46s 19.176s 20.291s 20.928s 23.863s 28.247s" release=6 final=0.5 visitors="29d2313bf6ef24432fc0b4efbdf8415ef4abee06446ad0669f8dfbb5ef1dc8e3 b412cf013fb62d8585ff4288215e79710a166a8ea237bfe42eb6230ab02eda53 9fccfa8d16fb02cedb41b8c149d0eb742880658204b187a08d13e5c7bfc69d37 5efbb7fc15e8c74735ceb2b9100909f62207556abd17501bfc0f1efaf8916d23 86b72c2b1c73debbdcd1a652a92fa53f39263b0297d6a2650f0a73e6d68cb968 22cce6d15a61214b83b99042016634afcd7034c33884030cde9b1e2aee1cce0f add052eccdd45e9822ebb8fc6b7f9f2f56c9b9468b6b1c5e2cba86dd441304db" searchable=yes
  script 1 outline identity=29d2313bf6ef24432fc0b4efbdf8415ef4abee06446ad0669f8dfbb5ef1dc8e3 space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 times="2.078s 13.04s 15.955s 17.923s 24.218s 24.753s" moves=yes canaries=yes searchable=yes
  script 4 outline identity=b412cf013fb62d8585ff4288215e79710a166a8ea237bfe42eb6230ab02eda53 space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 times="6.711s 6.936s 8.985s 10.262s 11.851s 12.018s 13.87s 15.277s 15.403s 22.13s 29.469s" moves=yes canaries=yes searchable=yes
  script 14 outline identity=9fccfa8d16fb02cedb41b8c149d0eb742880658204b187a08d13e5c7bfc69d37 space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 times="6.986s 7.849s 9.195s 9.631s 9.709s 11.653s 12.356s 23.687s 26.841s 27.579s" moves=yes canaries=yes searchable=yes
  script 16 outline identity=5efbb7fc15e8c74735ceb2b9100909f62207556abd17501bfc0f1efaf8916d23 space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 times="3.201s 5.825s 9.334s 10.219s 12.895s 16.463s 17.009s 19.118s 23.391s 26.101s 27.335s" moves=yes canaries=yes searchable=yes
  script 20 outline identity=86b72c2b1c73debbdcd1a652a92fa53f39263b0297d6a2650f0a73e6d68cb968 space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 times="5.103s 5.286s 5.693s 7.385s 7.391s 10.959s 12.127s 13.451s 17.243s 19.464s 25.205s 26.848s 27.948s 28.367s 29.757s" moves=yes canaries=yes searchable=yes
  script 10 outline identity=22cce6d15a61214b83b99042016634afcd7034c33884030cde9b1e2aee1cce0f space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 times="2.523s 2.668s 4.929s 5.909s 7.279s 8.455s 14.611s 25.782s" moves=yes canaries=yes searchable=yes
  script 18 outline identity=add052eccdd45e9822ebb8fc6b7f9f2f56c9b9468b6b1c5e2cba86dd441304db space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 times="3.173s 18.232s 21.331s 28.79s" moves=yes canaries=yes searchable=yes
  script 1 apps identity=29d2313bf6ef24432fc0b4efbdf8415ef4abee06446ad0669f8dfbb5ef1dc8e3 space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 apps="ingest invitations" role=owner others="1e2f5d3b395e60caff31997d0b92a47c948e7e07196d1778014e4879ff0169e9 9a3e9b1d90fd2553c4504bf4933bbfe708c70520ce7a5151ecaf49afe6e4b917 b3b6b591b922c6a927b78acba298a31269102721c5f38751c2d5eed5c6f45552 ec9476d763ba4ae4e19942795b588d113d7826c3d9c381c7eaf4689d94506568 886edc4462e0f2e984b04f6d75afe00ee3791572ae3ba8a0317cbb9e33c80ad2 ba7bfa0f457169dd02dea9073b864e19cc2ed54da9297d4a07116597f848332e" first=true agents=true byzantine=false canaries=yes times="3.098s 6.061s 6.229s 7.074s 7.16s 10.895s 14.798s 22.04s 22.508s 23.691s" final=0.5 erases=0.17 curates=0.15 tokens=yes searchable=yes
  script 4 apps identity=b412cf013fb62d8585ff4288215e79710a166a8ea237bfe42eb6230ab02eda53 space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 apps="ingest invitations" role=member others="9a3e9b1d90fd2553c4504bf4933bbfe708c70520ce7a5151ecaf49afe6e4b917 b3b6b591b922c6a927b78acba298a31269102721c5f38751c2d5eed5c6f45552 ec9476d763ba4ae4e19942795b588d113d7826c3d9c381c7eaf4689d94506568 886edc4462e0f2e984b04f6d75afe00ee3791572ae3ba8a0317cbb9e33c80ad2 ba7bfa0f457169dd02dea9073b864e19cc2ed54da9297d4a07116597f848332e 00b509a8ff988d720fb0da43bd8b2fe9a2f6e7ecd328217d941588bddd8a4d5d" first=false agents=true byzantine=false canaries=yes times="4.7s 4.757s 6.664s 8.085s 9.773s 13.877s 14.61s 17.396s 17.918s 20.137s 22.19s 29.136s 29.555s" final=0.5 erases=0.17 curates=0.15 tokens=yes searchable=yes
  script 14 apps identity=9fccfa8d16fb02cedb41b8c149d0eb742880658204b187a08d13e5c7bfc69d37 space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 apps="ingest invitations" role=member others="b3b6b591b922c6a927b78acba298a31269102721c5f38751c2d5eed5c6f45552 ec9476d763ba4ae4e19942795b588d113d7826c3d9c381c7eaf4689d94506568 886edc4462e0f2e984b04f6d75afe00ee3791572ae3ba8a0317cbb9e33c80ad2 ba7bfa0f457169dd02dea9073b864e19cc2ed54da9297d4a07116597f848332e 00b509a8ff988d720fb0da43bd8b2fe9a2f6e7ecd328217d941588bddd8a4d5d 1e2f5d3b395e60caff31997d0b92a47c948e7e07196d1778014e4879ff0169e9" first=false agents=true byzantine=false canaries=yes times="4.176s 5.063s 5.563s 15.864s 18.285s 24.18s 25.637s 26.806s 27.221s 27.891s 29.062s 29.749s" final=0.5 erases=0.17 curates=0.15 tokens=yes searchable=yes
  script 16 apps identity=5efbb7fc15e8c74735ceb2b9100909f62207556abd17501bfc0f1efaf8916d23 space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 apps="ingest invitations" role=member others="ec9476d763ba4ae4e19942795b588d113d7826c3d9c381c7eaf4689d94506568 886edc4462e0f2e984b04f6d75afe00ee3791572ae3ba8a0317cbb9e33c80ad2 ba7bfa0f457169dd02dea9073b864e19cc2ed54da9297d4a07116597f848332e 00b509a8ff988d720fb0da43bd8b2fe9a2f6e7ecd328217d941588bddd8a4d5d 1e2f5d3b395e60caff31997d0b92a47c948e7e07196d1778014e4879ff0169e9 9a3e9b1d90fd2553c4504bf4933bbfe708c70520ce7a5151ecaf49afe6e4b917" first=false agents=true byzantine=false canaries=yes times="9.063s 12.114s 15.742s 18.076s 19.946s 23.825s 25.322s 25.405s 26.682s 27.493s 28.812s" final=0.5 erases=0.17 curates=0.15 tokens=yes searchable=yes
  script 20 apps identity=86b72c2b1c73debbdcd1a652a92fa53f39263b0297d6a2650f0a73e6d68cb968 space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 apps="ingest invitations" role=member others="886edc4462e0f2e984b04f6d75afe00ee3791572ae3ba8a0317cbb9e33c80ad2 ba7bfa0f457169dd02dea9073b864e19cc2ed54da9297d4a07116597f848332e 00b509a8ff988d720fb0da43bd8b2fe9a2f6e7ecd328217d941588bddd8a4d5d 1e2f5d3b395e60caff31997d0b92a47c948e7e07196d1778014e4879ff0169e9 9a3e9b1d90fd2553c4504bf4933bbfe708c70520ce7a5151ecaf49afe6e4b917 b3b6b591b922c6a927b78acba298a31269102721c5f38751c2d5eed5c6f45552" first=false agents=true byzantine=false canaries=yes times="11.29s 13.298s 13.907s 17.165s 19.466s 22.566s 22.599s 24.579s 27.326s 28.192s 29.14s" final=0.5 erases=0.17 curates=0.15 tokens=yes searchable=yes
  script 10 apps identity=22cce6d15a61214b83b99042016634afcd7034c33884030cde9b1e2aee1cce0f space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 apps="ingest invitations" role="" others="ba7bfa0f457169dd02dea9073b864e19cc2ed54da9297d4a07116597f848332e 00b509a8ff988d720fb0da43bd8b2fe9a2f6e7ecd328217d941588bddd8a4d5d 1e2f5d3b395e60caff31997d0b92a47c948e7e07196d1778014e4879ff0169e9 9a3e9b1d90fd2553c4504bf4933bbfe708c70520ce7a5151ecaf49afe6e4b917 b3b6b591b922c6a927b78acba298a31269102721c5f38751c2d5eed5c6f45552 ec9476d763ba4ae4e19942795b588d113d7826c3d9c381c7eaf4689d94506568" first=false agents=true byzantine=false canaries=yes times="2.106s 6.907s 12.383s 12.888s 13.006s 13.32s 13.409s 14.06s 15.117s 18.682s 21.298s 23.856s 25.88s 26.706s 27.365s 28s 28.884s" final=0.5 erases=0.17 curates=0.15 tokens=yes searchable=yes
  script 18 apps identity=add052eccdd45e9822ebb8fc6b7f9f2f56c9b9468b6b1c5e2cba86dd441304db space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 apps="ingest invitations" role=admin others="00b509a8ff988d720fb0da43bd8b2fe9a2f6e7ecd328217d941588bddd8a4d5d 1e2f5d3b395e60caff31997d0b92a47c948e7e07196d1778014e4879ff0169e9 9a3e9b1d90fd2553c4504bf4933bbfe708c70520ce7a5151ecaf49afe6e4b917 b3b6b591b922c6a927b78acba298a31269102721c5f38751c2d5eed5c6f45552 ec9476d763ba4ae4e19942795b588d113d7826c3d9c381c7eaf4689d94506568 886edc4462e0f2e984b04f6d75afe00ee3791572ae3ba8a0317cbb9e33c80ad2" first=false agents=true byzantine=false canaries=yes times="2.027s 2.411s 5.56s 6.566s 10.379s 10.524s 18.841s 26.77s 29.398s 29.496s" final=0.5 erases=0.17 curates=0.15 tokens=yes searchable=yes
  script 1 finality identity=29d2313bf6ef24432fc0b4efbdf8415ef4abee06446ad0669f8dfbb5ef1dc8e3 space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 times="3.573s 20.048s" searchable=yes
  script 16 finality identity=5efbb7fc15e8c74735ceb2b9100909f62207556abd17501bfc0f1efaf8916d23 space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 times=23.521s searchable=yes
  script 10 finality identity=22cce6d15a61214b83b99042016634afcd7034c33884030cde9b1e2aee1cce0f space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 times="2.44s 23.5s 25.494s" searchable=yes
  script 1 finality identity=29d2313bf6ef24432fc0b4efbdf8415ef4abee06446ad0669f8dfbb5ef1dc8e3 space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 times="4s 6s 8s 10s 12s 14s 16s 18s 20s 22s 24s 26s 28s 30s" force=yes searchable=yes
  script 1 membership identity=29d2313bf6ef24432fc0b4efbdf8415ef4abee06446ad0669f8dfbb5ef1dc8e3 space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 do=offer whom=886edc4462e0f2e984b04f6d75afe00ee3791572ae3ba8a0317cbb9e33c80ad2 times="7.538s 8.238s 8.938s 9.638s 10.338s 11.038s" searchable=yes
  script 10 membership identity=22cce6d15a61214b83b99042016634afcd7034c33884030cde9b1e2aee1cce0f space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 do=accept whom=00b509a8ff988d720fb0da43bd8b2fe9a2f6e7ecd328217d941588bddd8a4d5d times="7.888s 8.588s 9.288s 9.988s 10.688s 11.388s" searchable=yes
  script 1 membership identity=29d2313bf6ef24432fc0b4efbdf8415ef4abee06446ad0669f8dfbb5ef1dc8e3 space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 do=remove whom=886edc4462e0f2e984b04f6d75afe00ee3791572ae3ba8a0317cbb9e33c80ad2 times="22.633s 23.333s 24.033s 24.733s 25.433s 26.133s" searchable=yes
  script 18 membership identity=add052eccdd45e9822ebb8fc6b7f9f2f56c9b9468b6b1c5e2cba86dd441304db space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 do=leave whom=ba7bfa0f457169dd02dea9073b864e19cc2ed54da9297d4a07116597f848332e times="19.996s 20.696s 21.396s 22.096s 22.796s 23.496s" searchable=yes
  script 1 membership identity=29d2313bf6ef24432fc0b4efbdf8415ef4abee06446ad0669f8dfbb5ef1dc8e3 space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 do=appoint whom=1e2f5d3b395e60caff31997d0b92a47c948e7e07196d1778014e4879ff0169e9 times="7.262s 7.962s 8.662s 9.362s 10.062s 10.762s" searchable=yes
  script 1 membership identity=29d2313bf6ef24432fc0b4efbdf8415ef4abee06446ad0669f8dfbb5ef1dc8e3 space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 do=appoint whom=9a3e9b1d90fd2553c4504bf4933bbfe708c70520ce7a5151ecaf49afe6e4b917 times="5.878s 6.578s 7.278s 7.978s 8.678s 9.378s" searchable=yes
  script 1 membership identity=29d2313bf6ef24432fc0b4efbdf8415ef4abee06446ad0669f8dfbb5ef1dc8e3 space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 do=appoint whom=b3b6b591b922c6a927b78acba298a31269102721c5f38751c2d5eed5c6f45552 times="3.931s 4.631s 5.331s 6.031s 6.731s 7.431s" searchable=yes
  script 1 membership identity=29d2313bf6ef24432fc0b4efbdf8415ef4abee06446ad0669f8dfbb5ef1dc8e3 space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 do=resign whom=00b509a8ff988d720fb0da43bd8b2fe9a2f6e7ecd328217d941588bddd8a4d5d times="24.938s 25.638s 26.338s 27.038s 27.738s 28.438s" searchable=yes
  script 4 membership identity=b412cf013fb62d8585ff4288215e79710a166a8ea237bfe42eb6230ab02eda53 space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 do=resign whom=1e2f5d3b395e60caff31997d0b92a47c948e7e07196d1778014e4879ff0169e9 times="24.938s 25.638s 26.338s 27.038s 27.738s 28.438s" searchable=yes
  script 14 membership identity=9fccfa8d16fb02cedb41b8c149d0eb742880658204b187a08d13e5c7bfc69d37 space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 do=resign whom=9a3e9b1d90fd2553c4504bf4933bbfe708c70520ce7a5151ecaf49afe6e4b917 times="24.938s 25.638s 26.338s 27.038s 27.738s 28.438s" searchable=yes
  script 16 membership identity=5efbb7fc15e8c74735ceb2b9100909f62207556abd17501bfc0f1efaf8916d23 space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 do=resign whom=b3b6b591b922c6a927b78acba298a31269102721c5f38751c2d5eed5c6f45552 times="24.938s 25.638s 26.338s 27.038s 27.738s 28.438s" searchable=yes
  script 1 races identity=29d2313bf6ef24432fc0b4efbdf8415ef4abee06446ad0669f8dfbb5ef1dc8e3 space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 release=6 within=5ms spare=24s peers="4 14 16 20 10 18" devices=5 times="12.631s 14.694s 19.299s" searchable=yes
  script 4 races identity=b412cf013fb62d8585ff4288215e79710a166a8ea237bfe42eb6230ab02eda53 space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 release=6 within=5ms spare=24s peers="14 16 20 10 18 1" devices=5 times="2.999s 13.148s 18.122s 19.123s" searchable=yes
  script 14 races identity=9fccfa8d16fb02cedb41b8c149d0eb742880658204b187a08d13e5c7bfc69d37 space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 release=6 within=5ms spare=24s peers="16 20 10 18 1 4" devices=5 times="2.096s 5.943s 9.614s 11.937s 14.749s" searchable=yes
  script 16 races identity=5efbb7fc15e8c74735ceb2b9100909f62207556abd17501bfc0f1efaf8916d23 space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 release=6 within=5ms spare=24s peers="20 10 18 1 4 14" devices=5 times="5.113s 15.884s 17.465s 17.759s 18.259s 21.393s 22.689s 26.632s" searchable=yes
  script 20 races identity=86b72c2b1c73debbdcd1a652a92fa53f39263b0297d6a2650f0a73e6d68cb968 space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 release=6 within=5ms spare=24s peers="10 18 1 4 14 16" devices=5 times="9.329s 16.239s 26.525s" searchable=yes
  script 10 races identity=22cce6d15a61214b83b99042016634afcd7034c33884030cde9b1e2aee1cce0f space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 release=6 within=5ms spare=24s peers="18 1 4 14 16 20" devices=5 times="6.539s 16.074s 16.57s 18.545s 21.419s 26.114s" searchable=yes
  script 18 races identity=add052eccdd45e9822ebb8fc6b7f9f2f56c9b9468b6b1c5e2cba86dd441304db space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 release=6 within=5ms spare=24s peers="1 4 14 16 20 10" devices=5 times="17.601s 18.003s 21.22s" searchable=yes
  script 5 races identity=8955961b6e7a32885f05834dc49d5d94ce0945a8ed4f8e5dabc34a2e871a76ba space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 searchable=yes
  script 20 broadcasts identity=86b72c2b1c73debbdcd1a652a92fa53f39263b0297d6a2650f0a73e6d68cb968 space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 times="16.615s 16.723s 16.831s 16.939s 17.047s 17.155s 17.263s 17.371s 17.479s 17.587s 17.695s 17.803s 17.911s 18.019s 18.127s 18.235s 18.343s 18.451s 18.559s 18.667s 18.775s 18.883s 18.991s 19.099s 19.207s 19.315s 19.423s 19.531s 19.639s 19.747s 19.855s 19.963s 20.071s 20.179s 20.287s 20.395s 20.503s 20.611s 20.719s 20.827s 20.935s 21.043s 21.151s 21.259s 21.367s 21.475s 21.583s 21.691s 21.799s 21.907s 22.015s 22.123s 22.231s 22.339s 22.447s 22.555s 22.663s 22.771s 22.879s 22.987s 23.095s 23.203s 23.311s 23.419s 23.527s 23.635s 23.743s 23.851s 23.959s 24.067s 24.175s 24.283s 24.391s 24.499s 24.607s 24.715s 24.823s 24.931s 25.039s 25.147s 25.255s 25.363s 25.471s 25.579s 25.687s 25.795s 25.903s 26.011s 26.119s 26.227s 26.335s 26.443s 26.551s 26.659s 26.767s 26.875s 26.983s 27.091s 27.199s" bytes=1616 searchable=yes
  script 1 apps identity=29d2313bf6ef24432fc0b4efbdf8415ef4abee06446ad0669f8dfbb5ef1dc8e3 space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 apps=chat role=owner others=ec9476d763ba4ae4e19942795b588d113d7826c3d9c381c7eaf4689d94506568 first=true agents=false byzantine=false canaries=yes times="2.641s 4.311s 9.394s 10.953s 11.387s 13.287s 13.822s 16.093s 18.105s 23.093s" final=1 trash=0.25 erases=0.23 photos=0.5 tokens=yes searchable=yes
  script 20 apps identity=86b72c2b1c73debbdcd1a652a92fa53f39263b0297d6a2650f0a73e6d68cb968 space=0d22321f97c71183e84f7aedd81e4f800c0bd8b4f813663c0c161de487d17995 apps=chat role=member others=00b509a8ff988d720fb0da43bd8b2fe9a2f6e7ecd328217d941588bddd8a4d5d first=false agents=false byzantine=false canaries=yes times="3.667s 4.075s 9.834s 10.838s 12.337s 13.329s 14.397s 16.686s 20.626s 21.746s 22.276s 24.805s 24.897s 25.492s 27.792s 28.802s 29.442s" final=1 trash=0.25 erases=0.23 photos=0.5 tokens=yes searchable=yes
  script 1 session
  script 4 session
  script 5 session
  script 7 session
  script 9 session
  script 14 session
  script 15 session
  script 16 session
  script 18 session
  script 20 session
  script 21 session
  script 21 step name=number-1 times=8.093s space=project do=force_checkpoint with="{\"acks\":2,\"beacons\":[\"refuge\"]}" reply=any
  fault power-loss 2.899s 30s hosts=11
  fault restored-disk 7.711960225s 7.911960225s hosts=6,13,17 backup=1.236s
  fault offline 16.615s 27.317s from=20 to=1-21
  fault tab-crash 19.535400287s 19.728279467s hosts=4
  fault tab-crash 29.273120113s 29.626414571s hosts=4
  fault tab-crash 20.559627078s 20.634587434s hosts=14
  fault tab-crash 28.910461712s 29.245049676s hosts=14
  fault tab-crash 19.562116353s 19.759246467s hosts=16
  fault tab-crash 25.648612097s 26.018108895s hosts=16
  fault stalled-disk 7.429s 11.793s hosts=21
  fault clock-jump 3.096881921s 3.096881921s hosts=6 jump=-7937h8m43.161848465s
  fault clock-jump 3.360816586s 3.360816586s hosts=13 jump=-3434h38m44.403744247s
  fault clock-jump 3.209562571s 3.209562571s hosts=17 jump=7273h37m44.979123893s
