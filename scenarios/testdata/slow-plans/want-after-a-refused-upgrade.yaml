lgos-sim-plan: 1
seed: 3734619649596275
nodes: 11
device: ""
scenario:
  name: generated
  about: An old host asks again for an upgrade that it has refused, and for what follows it.
  nodes: 11
  duration: 16s
  sample: 4s
  network:
    kind: lognormal
    jitter: 0.33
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
      device: phone
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: liars
      count: 2
      all: true
      role: guest
      device: laptop
      liar:
        kind: trespasser
        gap: 1s
        placement: true
        no_majority: true
    - name: beacons
      count: 1
      all: true
      role: member
      beacon: true
      service: true
    - name: deployed
      count: 3
      kernel: 3
      all: true
      role: member
      device: laptop
  work:
    - kind: visits
      groups:
        - shared
      operations: 15
    - kind: graph
      groups:
        - owners
        - people
        - deployed
      operations: 74
      drafts: 0.43
    - kind: upgrade
      groups:
        - owners
      at: 6.822s
  faults:
    - kind: tab-crash
      groups:
        - deployed
      begin: 4s
      end: 16s
      times: 3
      restart:
        least: 50ms
        most: 400ms
    - kind: tab-crash
      groups:
        - shared
        - owners
      begin: 1.426s
      end: 5.939s
      times: 2
      restart:
        least: 50ms
        most: 362ms
    - kind: bad-hosting
      groups:
        - deployed
      begin: 2s
      end: 8.804s
      serves: hijacked-rotation
    - kind: full-disk
      groups:
        - deployed
      begin: 3.81s
      end: 14.052s
      room: 13
      reported: true
  node:
    kernel: 6
    limits:
      journal_refused: 2
      reconcile_wanted: 1
      quorum_writes: 1
    rollback_window: 1.4s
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
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
  rollout:
    groups:
      - deployed
    check: 1s
    expiry: 6.847s
    publish:
      - at: 1s
        rotate_key: true
      - at: 2.332s
        release: "6"
        percent: 100
      - at: 12.206s
        withdraw: "6"
    offline_key: true
plan: |
  calm 16s
  end 2m54.760567138s
  sample 4s
  sample 8s
  sample 12s
  sample 16s
  sample 20s
  sample 24s
  sample 28s
  sample 32s
  sample 36s
  sample 40s
  sample 44s
  sample 48s
  sample 52s
  sample 56s
  sample 1m0s
  sample 1m4s
  sample 1m8s
  sample 1m12s
  sample 1m16s
  sample 1m20s
  sample 1m24s
  sample 1m28s
  sample 1m32s
  sample 1m36s
  sample 1m40s
  sample 1m44s
  sample 1m48s
  sample 1m52s
  sample 1m56s
  sample 2m0s
  sample 2m4s
  sample 2m8s
  sample 2m12s
  sample 2m16s
  sample 2m20s
  sample 2m24s
  sample 2m28s
  sample 2m32s
  sample 2m36s
  sample 2m40s
  sample 2m44s
  sample 2m48s
  sample 2m52s
  script 5 visits identity=7d059a2c20c479c6bf3608ff80249c76b6429f018b04337b38d8b40b30c5b67c space=4666c723bbc92ef6a1e7e8e3d43608a85205768158ba0e813f3a77238052b842 visitor=ad90d229765450eb447c9d1d8464a3fbcd8961deed0d5f02e55314a4dee04ebb times="3.251s 4.009s 4.372s 7.486s 11.857s 12.837s 13.77s 14.658s 14.984s 15.051s"
  script 8 visits identity=ad90d229765450eb447c9d1d8464a3fbcd8961deed0d5f02e55314a4dee04ebb space=4666c723bbc92ef6a1e7e8e3d43608a85205768158ba0e813f3a77238052b842 visitor=7d059a2c20c479c6bf3608ff80249c76b6429f018b04337b38d8b40b30c5b67c times="4.885s 6.536s 8.589s 13.384s 13.616s"
  script 3 graph identity=1a6e8eb1785ccdb590eece574056a31ee94a44528b8b145ae1008a6f90e3c78a space=4666c723bbc92ef6a1e7e8e3d43608a85205768158ba0e813f3a77238052b842 times="2.838s 2.998s 3.343s 3.565s 8.002s 10.139s 10.892s 11.075s 11.8s 15.339s 15.653s" drafts=0.43
  script 1 graph identity=8da59de561c33119d18e590d849b7630dc46183f6ec70ae882fc39ab069bba2e space=4666c723bbc92ef6a1e7e8e3d43608a85205768158ba0e813f3a77238052b842 times="2.295s 2.904s 3.129s 3.157s 4.136s 4.954s 7.626s 7.681s 7.715s 8.319s 8.869s 12.883s 13.801s 14.087s" drafts=0.43
  script 11 graph identity=c30da907717d433b87bea72af2a369afafefb629e7833d6031680b709e55f991 space=4666c723bbc92ef6a1e7e8e3d43608a85205768158ba0e813f3a77238052b842 times="4.145s 4.338s 8.063s 11.797s 12.764s 12.774s 14.155s" drafts=0.43
  script 4 graph identity=6abc1e4d61b8f7dd0557b6f063975b68394e9debb90477e0b2df22566e1a910d space=4666c723bbc92ef6a1e7e8e3d43608a85205768158ba0e813f3a77238052b842 times="3.091s 6.401s 6.899s 6.899s 8.206s 9.704s 9.892s 12.029s 13.587s 14.756s" drafts=0.43
  script 6 graph identity=c6411961db6cacf0d13421f6c409bb5c73f5c9d0e4ce080424acf26be5d2eae0 space=4666c723bbc92ef6a1e7e8e3d43608a85205768158ba0e813f3a77238052b842 times="2.24s 3.438s 3.644s 4.414s 5.202s 6.04s 11.251s 12.456s 12.607s 12.87s 12.937s 13.91s 14.495s 15.436s" drafts=0.43
  script 7 graph identity=347fdc9e633fdf05576ae359c136c770e0c9cf20264bee67b477ee0a69467f40 space=4666c723bbc92ef6a1e7e8e3d43608a85205768158ba0e813f3a77238052b842 times="3.14s 3.828s 3.86s 4.341s 4.77s 4.847s 5.757s 5.791s 6.382s 6.396s 7.942s 8.433s 8.615s 10.38s 10.95s 11.427s 13.335s 15.781s" drafts=0.43
  script 3 upgrade identity=1a6e8eb1785ccdb590eece574056a31ee94a44528b8b145ae1008a6f90e3c78a space=4666c723bbc92ef6a1e7e8e3d43608a85205768158ba0e813f3a77238052b842 times="6.822s 7.822s 8.822s 9.822s 10.822s 11.822s 12.822s 13.822s 14.822s 15.822s" retention_ms=0
  fault tab-crash 6.735410451s 6.901552417s hosts=4
  fault tab-crash 8.644006048s 8.710038021s hosts=4
  fault tab-crash 15.161823637s 15.232326432s hosts=4
  fault tab-crash 6.026361879s 6.147820359s hosts=6
  fault tab-crash 8.684943909s 9.028490012s hosts=6
  fault tab-crash 14.790197919s 15.134010233s hosts=6
  fault tab-crash 4.431875438s 4.600576561s hosts=7
  fault tab-crash 10.822144027s 10.952136648s hosts=7
  fault tab-crash 14.025646021s 14.236847951s hosts=7
  fault tab-crash 2.719054449s 2.922468035s hosts=3
  fault tab-crash 4.999777188s 5.16414346s hosts=3
  fault tab-crash 1.893613306s 2.210854112s hosts=5
  fault tab-crash 5.377771338s 5.671320085s hosts=5
  fault tab-crash 1.47551167s 1.643919102s hosts=8
  fault tab-crash 4.526165759s 4.660682777s hosts=8
  fault bad-hosting 2s 8.804s hosts=4,6-7 serves=hijacked-rotation
  fault full-disk 3.81s 14.052s hosts=4,6-7 room=13 reported=true
