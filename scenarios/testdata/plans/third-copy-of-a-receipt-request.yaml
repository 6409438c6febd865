# A neighbour's Disconnect crosses a probe on a connection that is held up. If it counts as the probe's answer, the author repeats
# requests that are still on their way (delivery/bounded-repeats).
lgos-sim-plan: 1
seed: 2428037543035883
nodes: 5
device: ""
set:
  checks: invariants
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 5
  duration: 17.701s
  sample: 8.8505s
  network:
    kind: lognormal
    jitter: 0.18
    loss: 0.02
    reorder: 0.07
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
    - name: people-2
      count: 1
      all: true
      device: laptop
    - name: people-3
      count: 1
      all: true
      role: member
      device: laptop
    - name: people-4
      count: 1
      all: true
      role: member
      device: laptop
  work:
    - kind: focus
      groups:
        - owners
        - people
        - people-2
        - people-3
        - people-4
      subjects:
        - calls
      operations: 14
      phases:
        - begin: 6.958s
          end: 10.487s
          groups:
            - owners
            - people
            - people-2
            - people-3
            - people-4
          moves: 2
        - begin: 10.487s
          end: 14.016s
          groups:
            - owners
            - people
            - people-2
            - people-3
            - people-4
          moves: 2
        - begin: 14.732s
          end: 14.736s
          groups:
            - owners
            - people
            - people-2
            - people-3
            - people-4
          moves: 2
  faults:
    - kind: reorder
      groups:
        - owners
      begin: 5.415s
      end: 14.451s
      reorder: 0.37
      hold: 224ms
    - kind: reorder
      share: 0.44
      begin: 4.779s
      end: 15.599s
      reorder: 0.65
      hold: 791ms
    - kind: offline
      groups:
        - owners
        - people-3
        - people-4
      begin: 6.958s
      end: 10.487s
    - kind: one-way-cut
      groups:
        - people
        - people-3
        - people-4
      begin: 10.487s
      end: 14.016s
      inward: true
    - kind: partition
      groups:
        - owners
        - people-3
      begin: 14.016s
      end: 17.545s
  node:
    kernel: 6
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
  enforce:
    - none
  searchable: true
  steps:
    - {at: 1s, by: people, do: delegate, with: {device: true, role: member, who: people-2}, reply: [any]}
    - {at: 2s, by: people-2, do: accept_link, with: {user: people}, reply: [any]}
  charters:
    - space: project
      retention: 2m0s
plan: |
  calm 17.701s
  end 2m51.38022092s
  sample 8.8505s
  sample 17.701s
  sample 26.5515s
  sample 35.402s
  sample 44.2525s
  sample 53.103s
  sample 1m1.9535s
  sample 1m10.804s
  sample 1m19.6545s
  sample 1m28.505s
  sample 1m37.3555s
  sample 1m46.206s
  sample 1m55.0565s
  sample 2m3.907s
  sample 2m12.7575s
  sample 2m21.608s
  sample 2m30.4585s
  sample 2m39.309s
  sample 2m48.1595s
  script 1 focus identity=7d01a94cc1bea3e7a613eade993889a27cc7212b8425771c11c25a0ef07da852 space=d87cc390ae43d346fa12458fc32dd6fb66404ff2f7716b3e2bec4972fc9b40cf subjects=calls users="4b155e071af5a0e31d4aaf4beeccfaa4faf3e5b3403535c9e0c3326287c67c38 e2cd0e25acc68a4f2a947e316acb50570b8c6f5fdcbbf12cd5217c7a9d9d2bfb 516482591b722192cd339f6e2e473a31f870c50afa51bdde7bc74832ae0eb700 d867297d5a0d75a9bcd41a0e372f51aa9f9655af3f80626bc2215c5ec7cc08db 8f3597fa292b773f34c97a863158c7a4a9f75fcecdfacffe7968f1837752e443" taste=9054656948252626496 role=owner release=6 first=yes device=yes views=10.159s times="300ms 2.765s 3.406s 5.949s 6.109s 8.393s 9.006s 11.317s 11.835s 13.6s 13.935s 14.735s 14.736s" searchable=yes
  script 5 focus identity=186e1aca6cff900ec33be5adbce990e4269705370a6705c6a5e9bebfa457ea4d space=d87cc390ae43d346fa12458fc32dd6fb66404ff2f7716b3e2bec4972fc9b40cf subjects=calls users="4b155e071af5a0e31d4aaf4beeccfaa4faf3e5b3403535c9e0c3326287c67c38 e2cd0e25acc68a4f2a947e316acb50570b8c6f5fdcbbf12cd5217c7a9d9d2bfb 516482591b722192cd339f6e2e473a31f870c50afa51bdde7bc74832ae0eb700 d867297d5a0d75a9bcd41a0e372f51aa9f9655af3f80626bc2215c5ec7cc08db 8f3597fa292b773f34c97a863158c7a4a9f75fcecdfacffe7968f1837752e443" taste=9054656948252626496 role=member release=6 device=yes views=8.193s times="3.174s 8.412s 9.295s 11.485s 11.861s 14.728s 14.734s 14.736s 15.896s" searchable=yes
  script 2 focus identity=531091624b0e081d32f2fba8f8491b4a37efecfb20d42a41962681158b9b908d space=d87cc390ae43d346fa12458fc32dd6fb66404ff2f7716b3e2bec4972fc9b40cf subjects=calls users="4b155e071af5a0e31d4aaf4beeccfaa4faf3e5b3403535c9e0c3326287c67c38 e2cd0e25acc68a4f2a947e316acb50570b8c6f5fdcbbf12cd5217c7a9d9d2bfb 516482591b722192cd339f6e2e473a31f870c50afa51bdde7bc74832ae0eb700 d867297d5a0d75a9bcd41a0e372f51aa9f9655af3f80626bc2215c5ec7cc08db 8f3597fa292b773f34c97a863158c7a4a9f75fcecdfacffe7968f1837752e443" taste=9054656948252626496 release=6 device=yes views=9.413s times="4.53s 8.668s 8.706s 9.994s 12.268s 12.588s 14.733s 14.734s" searchable=yes
  script 4 focus identity=5b3cd27f60fa4e5f8f293a2b3db6f4bdf51932e1415e56aec06fb9b5205f4b3e space=d87cc390ae43d346fa12458fc32dd6fb66404ff2f7716b3e2bec4972fc9b40cf subjects=calls users="4b155e071af5a0e31d4aaf4beeccfaa4faf3e5b3403535c9e0c3326287c67c38 e2cd0e25acc68a4f2a947e316acb50570b8c6f5fdcbbf12cd5217c7a9d9d2bfb 516482591b722192cd339f6e2e473a31f870c50afa51bdde7bc74832ae0eb700 d867297d5a0d75a9bcd41a0e372f51aa9f9655af3f80626bc2215c5ec7cc08db 8f3597fa292b773f34c97a863158c7a4a9f75fcecdfacffe7968f1837752e443" taste=9054656948252626496 role=member release=6 device=yes views=7.983s times="8.813s 10.198s 10.528s 11.941s 14.734s 14.735s 16.842s" searchable=yes
  script 3 focus identity=fa91faeb28bb638fd750070b5fcb559b5551c6a98b4807cd45d8724af9dbf97c space=d87cc390ae43d346fa12458fc32dd6fb66404ff2f7716b3e2bec4972fc9b40cf subjects=calls users="4b155e071af5a0e31d4aaf4beeccfaa4faf3e5b3403535c9e0c3326287c67c38 e2cd0e25acc68a4f2a947e316acb50570b8c6f5fdcbbf12cd5217c7a9d9d2bfb 516482591b722192cd339f6e2e473a31f870c50afa51bdde7bc74832ae0eb700 d867297d5a0d75a9bcd41a0e372f51aa9f9655af3f80626bc2215c5ec7cc08db 8f3597fa292b773f34c97a863158c7a4a9f75fcecdfacffe7968f1837752e443" taste=9054656948252626496 role=member release=6 device=yes views=9.824s times="2.676s 5.769s 8.139s 10.026s 11.683s 13.887s 14.732s 14.732s" searchable=yes
  script 5 step name=number-1 times=1s space=project do=delegate with="{\"device\":true,\"role\":\"member\",\"who\":\"people-2\"}" reply=any
  script 2 step name=number-2 times=2s space=project do=accept_link with="{\"user\":\"people\"}" reply=any
  fault reorder 5.415s 14.451s hosts=1 reorder=0.37 hold=224ms
  fault reorder 4.779s 15.599s hosts=3-4 reorder=0.65 hold=791ms
  fault offline 6.958s 10.487s from=1,3-4 to=1-5
  fault one-way-cut 10.487s 14.016s from=1-2 to=3-5
  fault partition 14.016s 17.545s from=1,4 to=2-3,5
