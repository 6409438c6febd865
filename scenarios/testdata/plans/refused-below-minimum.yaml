lgos-sim-plan: 1
seed: 3359291111924020
nodes: 10
device: ""
scenario:
  name: generated
  about: A host of release 2 closes its link to a peer that requires a later release.
  nodes: 10
  duration: 14s
  sample: 3.5s
  network:
    kind: lognormal
    jitter: 0.02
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
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: boaster
        trickle: true
    - name: old
      count: 2
      kernel: 2
      all: true
      role: member
      device: laptop
    - name: deployed
      count: 3
      kernel: 4
      all: true
      role: member
      device: laptop
  work:
    - kind: chat
      groups:
        - owners
        - people
        - old
        - deployed
      operations: 45
      channels: 1
      twice: 0.2
  faults:
    - kind: tab-crash
      groups:
        - deployed
      begin: 4s
      end: 14s
      times: 3
      restart:
        least: 50ms
        most: 400ms
    - kind: stalled-disk
      share: 0.59
      begin: 4.585s
      end: 12.164s
    - kind: power-loss
      groups:
        - deployed
      begin: 9.993s
      end: 13.78s
      times: 3
      restart:
        least: 50ms
        most: 596ms
  node:
    kernel: 5
    gone: 2
    rollback_window: 1.392s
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
    - checker: migration
      why: a generated scenario need not give it anything to check
    - checker: history
      why: a generated scenario need not give it anything to check
  durable_why: in so small a run, one restart of an author can cost most of the replies
  charters:
    - space: project
  rollout:
    groups:
      - deployed
    check: 1s
    expiry: 6.558s
    publish:
      - at: 2.009s
        release: "5"
        percent: 100
      - at: 4.423s
        minimum: 5
        grace: 1.399s
    offline_key: true
plan: |
  calm 14s
  end 1m39.7270362s
  sample 3.5s
  sample 7s
  sample 10.5s
  sample 14s
  sample 17.5s
  sample 21s
  sample 24.5s
  sample 28s
  sample 31.5s
  sample 35s
  sample 38.5s
  sample 42s
  sample 45.5s
  sample 49s
  sample 52.5s
  sample 56s
  sample 59.5s
  sample 1m3s
  sample 1m6.5s
  sample 1m10s
  sample 1m13.5s
  sample 1m17s
  sample 1m20.5s
  sample 1m24s
  sample 1m27.5s
  sample 1m31s
  sample 1m34.5s
  sample 1m38s
  script 4 chat identity=1cd79cd19325df13e6da1b9dd6753bf09113e48d5787b025c2c425eecc0f8ddd space=49be9823d97f93f26aabd684bc278b2ee469a123985505005cb2b6ed39858439 opens=1 reacts=true watch=no times="9.234s 9.405s 11.439s 11.917s 13.695s" twice=0.2
  script 5 chat identity=81bfc4b69aca1daa97ef9be7c3479ad8fb1916a1d299eaba82e5b2bd4f45c28e space=49be9823d97f93f26aabd684bc278b2ee469a123985505005cb2b6ed39858439 opens=0 reacts=true watch=no times="7.164s 8.583s 9.318s 10.932s 11.492s" twice=0.2
  script 8 chat identity=e80b38b14c7609f845d6e0ddde80e37db0b6417f37bd309bc28a1947675bfd27 space=49be9823d97f93f26aabd684bc278b2ee469a123985505005cb2b6ed39858439 opens=0 reacts=true watch=no times="2.92s 4.327s" twice=0.2
  script 10 chat identity=d4f7bc24d787ab58c97559192ff1b44607c957a1b96e12bce0f2a58e91484a4b space=49be9823d97f93f26aabd684bc278b2ee469a123985505005cb2b6ed39858439 opens=0 reacts=true watch=no times="2.8s 6.742s 8.187s 9.697s 9.94s 9.974s 10.603s" twice=0.2
  script 7 chat identity=16baf7abdf6ed0182264b42c1ed5bd3078b6e92c17603db09c8fe4d82411d6a9 space=49be9823d97f93f26aabd684bc278b2ee469a123985505005cb2b6ed39858439 opens=0 reacts=true watch=no times="2.542s 3.03s 3.986s 7.76s 8.539s 8.726s 10.125s 13.83s" twice=0.2
  script 9 chat identity=60d10750889c2789d2cb0caf922ce317024a8fde9a9319735f7d3e6589a86b00 space=49be9823d97f93f26aabd684bc278b2ee469a123985505005cb2b6ed39858439 opens=0 reacts=true watch=no times="5.307s 7.902s 12.352s" twice=0.2
  script 2 chat identity=e8ebb5b770002bdaf78d0be2decf0d1f7ce8380058087a8e0789a642ef608f8f space=49be9823d97f93f26aabd684bc278b2ee469a123985505005cb2b6ed39858439 opens=0 reacts=true watch=no times="2.455s 2.57s 3.136s 4.249s 5.91s 6.206s 9.9s 10.548s 10.739s" twice=0.2
  script 3 chat identity=e553927e5721e5c5c637c57e65e96b3cb4bc664f962c9b2c9baafecb6bb7a6ae space=49be9823d97f93f26aabd684bc278b2ee469a123985505005cb2b6ed39858439 opens=0 reacts=true watch=no times="3.564s 11.02s" twice=0.2
  script 6 chat identity=8fc84cf2e50ddc9ec19c26a7f8a3cb20f9c9dc7177911d146726424a79e7adc2 space=49be9823d97f93f26aabd684bc278b2ee469a123985505005cb2b6ed39858439 opens=0 reacts=true watch=no times="2.662s 6.183s 9.403s 9.446s" twice=0.2
  fault tab-crash 6.075571779s 6.322742743s hosts=2
  fault tab-crash 9.186780305s 9.258993435s hosts=2
  fault tab-crash 12.151382903s 12.361837646s hosts=2
  fault tab-crash 4.065842967s 4.306127669s hosts=3
  fault tab-crash 9.364791097s 9.572431462s hosts=3
  fault tab-crash 13.459787459s 13.620008958s hosts=3
  fault tab-crash 4.605186305s 4.859535552s hosts=6
  fault tab-crash 10.170586614s 10.434145744s hosts=6
  fault tab-crash 10.960380824s 11.040578333s hosts=6
  fault stalled-disk 4.585s 12.164s hosts=1-2,4,6-8
  fault power-loss 12.383327475s 12.723332654s hosts=2-3,6
  fault power-loss 11.223929521s 11.4543128s hosts=2-3,6
  fault power-loss 11.692203518s 12.133056175s hosts=2-3,6
