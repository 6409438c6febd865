# Four hosts form the line 3-1-2-4, and loss limits each connection to 10 to 15 kB a second. Host 3 lacks 720 kB, whose time on its
# one connection must count towards the deadline (delivery/timely-delivery). Pulls and the broadcast meet on every connection.
lgos-sim-plan: 1
seed: 3012922393595950
nodes: 4
device: ""
set:
  checks: invariants
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 4
  duration: 20s
  sample: 10s
  network:
    kind: regions
    jitter: 0.36
    loss: 0.02
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    downlinks: strict
    granularity: packets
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
    - name: travellers
      count: 1
      all: true
      role: member
      device: laptop
      up: 512 kbit/s
      down: 512 kbit/s
    - name: latecomers
      count: 1
      all: true
      role: member
      device: laptop
  work:
    - kind: broadcasts
      groups:
        - owners
        - travellers
        - latecomers
        - people
      operations: 19
      begin: 4.486s
      every: 138.517857ms
      bytes: 24576
    - kind: focus
      groups:
        - owners
        - people
        - travellers
        - latecomers
      subjects:
        - messages
      operations: 22
      phases:
        - begin: 8.456s
          end: 8.46s
          groups:
            - owners
            - people
            - travellers
            - latecomers
          moves: 1
        - begin: 2.617s
          end: 5.563s
          groups:
            - people
            - travellers
          moves: 4
        - begin: 2.617s
          end: 5.563s
          groups:
            - latecomers
          moves: 8
    - kind: races
      groups:
        - owners
        - people
        - travellers
        - latecomers
      operations: 13
    - kind: broadcasts
      groups:
        - people
      operations: 86
      begin: 8.892s
      every: 108ms
      bytes: 3720
    - kind: apps
      groups:
        - owners
        - travellers
      apps:
        - chat
      operations: 22
      photos: 0.5
      tokens: true
  faults:
    - kind: late-tab
      groups:
        - latecomers
      begin: 16.86s
      end: 18.588s
    - kind: newer-disk
      groups:
        - owners
      begin: 15.224s
      end: 18.393s
    - kind: partition
      groups:
        - people
        - travellers
        - latecomers
      begin: 2.617s
      end: 5.563s
    - kind: offline
      groups:
        - travellers
      begin: 8.892s
      end: 18.239s
  node:
    kernel: 6
    broadcast:
      timeout: 611ms
      unbatched: true
      threshold: 1
    receipts: 1
    page: 64
    limits:
      journal_waiting: 4
      broadcast_announcements: 1
      replica_debts: 1
    membership:
      active: 5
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
    - {at: 2.717s, by: owners, do: demote, with: {role: guest, who: latecomers}, reply: [any]}
    - {at: 14.758s, by: owners, do: grant, with: {role: member, who: latecomers}, reply: [any]}
  charters:
    - space: project
      retention: 10m0s
  topology: line
plan: |
  calm 20s
  end 2m1.27768s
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
  script 4 broadcasts identity=f99d5e2502dcdf4eceabe0b58432bf528ea7cba2c115df94421fc7378c81a980 space=0e5b1b2bb910ba4944891a74b17a88d6130d7a49f70de80cf6fc7a4af067b3f6 times="4.486s 4.902s 5.871s 6.01s" bytes=24576 searchable=yes
  script 1 broadcasts identity=18c6d27595a51da526da4edc8c1fa39a6f7868eb54f19349ec39178ab48bcc47 space=0e5b1b2bb910ba4944891a74b17a88d6130d7a49f70de80cf6fc7a4af067b3f6 times="4.625s 5.456s 5.594s 6.425s 6.702s" bytes=24576 searchable=yes
  script 3 broadcasts identity=587e526930a5874e9ce3b691f42780d7405c7acadcc06ba99e715ca9c2104cb9 space=0e5b1b2bb910ba4944891a74b17a88d6130d7a49f70de80cf6fc7a4af067b3f6 times="5.179s 5.317s 5.733s 6.148s 6.841s 6.979s" bytes=24576 searchable=yes
  script 2 broadcasts identity=66014ef676c82e33d2ad9ce167f91ea6bb528385bdb9c7fa9441b36fe33fdec5 space=0e5b1b2bb910ba4944891a74b17a88d6130d7a49f70de80cf6fc7a4af067b3f6 times="4.763s 5.04s 6.287s 6.564s" bytes=24576 searchable=yes
  script 4 focus identity=f99d5e2502dcdf4eceabe0b58432bf528ea7cba2c115df94421fc7378c81a980 space=0e5b1b2bb910ba4944891a74b17a88d6130d7a49f70de80cf6fc7a4af067b3f6 subjects=messages users="a928deb759cbb3a6aa9fcbca5194379327a92079d10962c11991852bb87303dd 745d2d67413a6fdc83a0cc9ec764a748f2bd442868072fcd90466be30bf030cd 2b081ef105ae014a2c8bc6dc572e0f4083b2df4611dc4300116d6d3e82799a6c 89fe6cb035a30e46977953e3ac1ae4c41e9a7e3fe5df3707719992465fae56fa" taste=2788169581991201928 role=owner release=6 first=yes device=yes views=9.448s times="300ms 3.749s 4.284s 4.788s 5.792s 8.459s 11.318s 15.485s 15.571s 18.357s" searchable=yes
  script 2 focus identity=66014ef676c82e33d2ad9ce167f91ea6bb528385bdb9c7fa9441b36fe33fdec5 space=0e5b1b2bb910ba4944891a74b17a88d6130d7a49f70de80cf6fc7a4af067b3f6 subjects=messages users="a928deb759cbb3a6aa9fcbca5194379327a92079d10962c11991852bb87303dd 745d2d67413a6fdc83a0cc9ec764a748f2bd442868072fcd90466be30bf030cd 2b081ef105ae014a2c8bc6dc572e0f4083b2df4611dc4300116d6d3e82799a6c 89fe6cb035a30e46977953e3ac1ae4c41e9a7e3fe5df3707719992465fae56fa" taste=2788169581991201928 role=member release=6 device=yes views=9.483s times="3.452s 4.063s 4.153s 4.638s 4.929s 5.713s 8.102s 8.458s 11.736s 13.75s 15.748s 16.006s 18.649s" searchable=yes
  script 1 focus identity=18c6d27595a51da526da4edc8c1fa39a6f7868eb54f19349ec39178ab48bcc47 space=0e5b1b2bb910ba4944891a74b17a88d6130d7a49f70de80cf6fc7a4af067b3f6 subjects=messages users="a928deb759cbb3a6aa9fcbca5194379327a92079d10962c11991852bb87303dd 745d2d67413a6fdc83a0cc9ec764a748f2bd442868072fcd90466be30bf030cd 2b081ef105ae014a2c8bc6dc572e0f4083b2df4611dc4300116d6d3e82799a6c 89fe6cb035a30e46977953e3ac1ae4c41e9a7e3fe5df3707719992465fae56fa" taste=2788169581991201928 role=member release=6 device=yes views=9.556s times="2.853s 4.431s 4.873s 5.247s 8.459s 12.945s 13.7s 19.519s" searchable=yes
  script 3 focus identity=587e526930a5874e9ce3b691f42780d7405c7acadcc06ba99e715ca9c2104cb9 space=0e5b1b2bb910ba4944891a74b17a88d6130d7a49f70de80cf6fc7a4af067b3f6 subjects=messages users="a928deb759cbb3a6aa9fcbca5194379327a92079d10962c11991852bb87303dd 745d2d67413a6fdc83a0cc9ec764a748f2bd442868072fcd90466be30bf030cd 2b081ef105ae014a2c8bc6dc572e0f4083b2df4611dc4300116d6d3e82799a6c 89fe6cb035a30e46977953e3ac1ae4c41e9a7e3fe5df3707719992465fae56fa" taste=2788169581991201928 role=member release=6 device=yes views=8.596s times="3.152s 3.33s 3.689s 3.73s 4.176s 4.186s 4.824s 4.964s 8.213s 8.457s 9.72s 14.509s" searchable=yes
  script 4 races identity=f99d5e2502dcdf4eceabe0b58432bf528ea7cba2c115df94421fc7378c81a980 space=0e5b1b2bb910ba4944891a74b17a88d6130d7a49f70de80cf6fc7a4af067b3f6 release=6 within=5ms spare=16s peers="2 1 3" devices="" times="12.089s 19.89s" searchable=yes
  script 2 races identity=66014ef676c82e33d2ad9ce167f91ea6bb528385bdb9c7fa9441b36fe33fdec5 space=0e5b1b2bb910ba4944891a74b17a88d6130d7a49f70de80cf6fc7a4af067b3f6 release=6 within=5ms spare=16s peers="1 3 4" devices="" times="5.98s 10.719s" searchable=yes
  script 1 races identity=18c6d27595a51da526da4edc8c1fa39a6f7868eb54f19349ec39178ab48bcc47 space=0e5b1b2bb910ba4944891a74b17a88d6130d7a49f70de80cf6fc7a4af067b3f6 release=6 within=5ms spare=16s peers="3 4 2" devices="" times="2.908s 6.404s 6.447s 10.918s 14.346s 17.48s 19.359s 19.638s" searchable=yes
  script 3 races identity=587e526930a5874e9ce3b691f42780d7405c7acadcc06ba99e715ca9c2104cb9 space=0e5b1b2bb910ba4944891a74b17a88d6130d7a49f70de80cf6fc7a4af067b3f6 release=6 within=5ms spare=16s peers="4 2 1" devices="" times=3.049s searchable=yes
  script 2 broadcasts identity=66014ef676c82e33d2ad9ce167f91ea6bb528385bdb9c7fa9441b36fe33fdec5 space=0e5b1b2bb910ba4944891a74b17a88d6130d7a49f70de80cf6fc7a4af067b3f6 times="8.892s 9s 9.108s 9.216s 9.324s 9.432s 9.54s 9.648s 9.756s 9.864s 9.972s 10.08s 10.188s 10.296s 10.404s 10.512s 10.62s 10.728s 10.836s 10.944s 11.052s 11.16s 11.268s 11.376s 11.484s 11.592s 11.7s 11.808s 11.916s 12.024s 12.132s 12.24s 12.348s 12.456s 12.564s 12.672s 12.78s 12.888s 12.996s 13.104s 13.212s 13.32s 13.428s 13.536s 13.644s 13.752s 13.86s 13.968s 14.076s 14.184s 14.292s 14.4s 14.508s 14.616s 14.724s 14.832s 14.94s 15.048s 15.156s 15.264s 15.372s 15.48s 15.588s 15.696s 15.804s 15.912s 16.02s 16.128s 16.236s 16.344s 16.452s 16.56s 16.668s 16.776s 16.884s 16.992s 17.1s 17.208s 17.316s 17.424s 17.532s 17.64s 17.748s 17.856s 17.964s 18.072s" bytes=3720 searchable=yes
  script 4 apps identity=f99d5e2502dcdf4eceabe0b58432bf528ea7cba2c115df94421fc7378c81a980 space=0e5b1b2bb910ba4944891a74b17a88d6130d7a49f70de80cf6fc7a4af067b3f6 apps=chat role=owner others=2b081ef105ae014a2c8bc6dc572e0f4083b2df4611dc4300116d6d3e82799a6c first=true agents=false byzantine=false canaries=no times="2.51s 3.106s 7.183s 9.622s 10.092s 12.164s 12.833s 13.409s 13.433s 14.061s 16.011s 16.464s 17.294s 17.704s 18.904s" photos=0.5 tokens=yes searchable=yes
  script 1 apps identity=18c6d27595a51da526da4edc8c1fa39a6f7868eb54f19349ec39178ab48bcc47 space=0e5b1b2bb910ba4944891a74b17a88d6130d7a49f70de80cf6fc7a4af067b3f6 apps=chat role=member others=a928deb759cbb3a6aa9fcbca5194379327a92079d10962c11991852bb87303dd first=false agents=false byzantine=false canaries=no times="3.273s 3.56s 4.062s 8.357s 12.77s 14.827s 15.922s" photos=0.5 tokens=yes searchable=yes
  script 4 step name=number-1 times=2.717s space=project do=demote with="{\"role\":\"guest\",\"who\":\"latecomers\"}" reply=any
  script 4 step name=number-2 times=14.758s space=project do=grant with="{\"role\":\"member\",\"who\":\"latecomers\"}" reply=any
  fault late-tab 1ns 18.269239843s hosts=3
  fault newer-disk 15.224s 18.393s hosts=4
  fault partition 2.617s 5.563s from=1-3 to=4
  fault offline 8.892s 18.239s from=1 to=1-4
