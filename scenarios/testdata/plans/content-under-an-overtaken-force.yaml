# An image becomes durable on the old beacon while the checkers do not know yet that a forced move was overtaken.
lgos-sim-plan: 1
seed: 3219485409197225
nodes: 8
device: ""
set:
  checks: invariants
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 8
  duration: 24s
  sample: 6s
  network:
    kind: lognormal
    jitter: 0.08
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
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: rule-breaker
        app: subscription
    - name: beacons
      count: 1
      all: true
      role: member
      beacon: true
      service: true
    - name: operator
      count: 1
      all: true
      role: owner
    - name: refuge
      count: 1
      all: true
      beacon: true
    - name: old-tab
      count: 1
      all: true
  work:
    - kind: apps
      groups:
        - owners
        - people
        - liars
      apps:
        - subscription
        - editor
        - hub
      operations: 126
      trash: 0.31
      erases: 0.14
      closes: 0.2
      tokens: true
      final: 0.1
    - kind: finality
      groups:
        - owners
        - people
        - liars
      operations: 15
    - kind: races
      groups:
        - owners
        - people
        - liars
      operations: 20
  faults:
    - kind: torn-step
      share: 0.22
      begin: 3.143s
      end: 15.541s
      restart:
        least: 50ms
        most: 298ms
    - kind: partition
      groups:
        - owners
      begin: 13.52s
      end: 15.247s
    - kind: full-disk
      groups:
        - beacons
      begin: 1.305s
      end: 14.192s
      reclaim: 2.055s
      reported: true
    - kind: partition
      groups:
        - old-tab
        - refuge
      begin: 4.108s
      end: 13.501s
    - kind: clock-jump
      groups:
        - beacons
      begin: 5.746s
      end: 6.746s
      least: 1000h0m0s
      most: 10000h0m0s
      back: 0.5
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
  tail: 4m0s
  durable_why: in so small a run, one restart of an author can cost most of the replies
  searchable: true
  steps:
    - {at: 4.108s, by: old-tab, do: sign_in, with: {seed: operator}, reply: [any]}
    - {at: 4.307s, by: operator, do: demote, with: {role: admin, who: operator}, reply: [any]}
    - {at: 7.299s, by: old-tab, do: begin_epoch, with: {epoch: 1}, reply: [any]}
    - {at: 7.519s, by: old-tab, do: force_checkpoint, with: {acks: 1, beacons: [refuge]}, reply: [any]}
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      retention: 15s
plan: |
  calm 24s
  end 4m24s
  sample 6s
  sample 12s
  sample 18s
  sample 24s
  sample 30s
  sample 36s
  sample 42s
  sample 48s
  sample 54s
  sample 1m0s
  sample 1m6s
  sample 1m12s
  sample 1m18s
  sample 1m24s
  sample 1m30s
  sample 1m36s
  sample 1m42s
  sample 1m48s
  sample 1m54s
  sample 2m0.34462435s
  sample 2m6.34462435s
  sample 2m18.34462435s
  sample 2m42.34462435s
  sample 3m30.34462435s
  script 4 apps identity=03bed9f511103d0e83add7d5e107f47a6d88c8a62b28f215dfdb92986b19b6cb space=a6a68ced7639d5a154394a57b9c67654fba94cf7006507b5a5e0165a9e8b9bb4 apps="subscription editor hub" role=owner others="51da12bcd09e2e92e59e561b2812a13ae262783138be2d590c0338788abc5896 d34140edfc3ac1d91321b525df46468c95dab15b20b2a0d20113be39f68811df 4712515c56ff4b5a9bd9a1b9639a1feb3501b657938cfc23f4625ace024ae692" first=true agents=false byzantine=false canaries=no times="3.602s 3.695s 3.764s 6.222s 7.083s 7.153s 7.682s 8.734s 9.045s 9.194s 9.351s 10.735s 11.084s 11.499s 12.676s 13.285s 13.56s 13.969s 14.129s 14.264s 16.051s 16.317s 17.172s 17.322s 18.654s 20.12s 20.763s 21.461s 21.838s 22.276s 23.034s 23.603s 23.665s" final=0.1 trash=0.31 erases=0.14 closes=0.2 tokens=yes searchable=yes
  script 2 apps identity=3cf201a75d081b80d3b5ebf8e181e8738709adfe6941966b8b408e16174c35c1 space=a6a68ced7639d5a154394a57b9c67654fba94cf7006507b5a5e0165a9e8b9bb4 apps="subscription editor hub" role=member others="d34140edfc3ac1d91321b525df46468c95dab15b20b2a0d20113be39f68811df 4712515c56ff4b5a9bd9a1b9639a1feb3501b657938cfc23f4625ace024ae692 721752fda4f53ec93f55c94cad5bf0007e4fcb7e7eedee24240ca9e86a4bafe4" first=false agents=false byzantine=false canaries=no times="2.45s 2.461s 2.566s 2.902s 3.486s 4.227s 5.551s 6.521s 6.644s 7.387s 9.514s 9.61s 10.991s 11.544s 12.163s 14.451s 14.512s 14.86s 15.02s 15.447s 16.595s 16.598s 16.81s 17.655s 17.914s 19.273s 19.998s 20.361s 20.527s 21.347s 22.24s 23.886s" final=0.1 trash=0.31 erases=0.14 closes=0.2 tokens=yes searchable=yes
  script 6 apps identity=d671f53d6277951ab2b394329380dbc960c5401f427d2216d67aa8bbf3c26d21 space=a6a68ced7639d5a154394a57b9c67654fba94cf7006507b5a5e0165a9e8b9bb4 apps="subscription editor hub" role=member others="4712515c56ff4b5a9bd9a1b9639a1feb3501b657938cfc23f4625ace024ae692 721752fda4f53ec93f55c94cad5bf0007e4fcb7e7eedee24240ca9e86a4bafe4 51da12bcd09e2e92e59e561b2812a13ae262783138be2d590c0338788abc5896" first=false agents=false byzantine=false canaries=no times="2.602s 2.746s 2.828s 2.868s 4.292s 4.518s 4.619s 5.584s 5.816s 7.437s 9.152s 9.217s 9.762s 9.894s 10.943s 12.263s 12.916s 12.924s 14.716s 16.148s 16.235s 16.77s 17.868s 18.427s 18.782s 18.785s 19.682s 19.784s 19.975s 20.312s 21.266s 22.987s 23.756s 23.946s" final=0.1 trash=0.31 erases=0.14 closes=0.2 tokens=yes searchable=yes
  script 1 apps identity=78cd8f73acf4ceacfc61b83946afa6d4b273ae2d919c79cfa9059ec19c218b98 space=a6a68ced7639d5a154394a57b9c67654fba94cf7006507b5a5e0165a9e8b9bb4 apps="subscription editor hub" role=member others="721752fda4f53ec93f55c94cad5bf0007e4fcb7e7eedee24240ca9e86a4bafe4 51da12bcd09e2e92e59e561b2812a13ae262783138be2d590c0338788abc5896 d34140edfc3ac1d91321b525df46468c95dab15b20b2a0d20113be39f68811df" first=false agents=false byzantine=true canaries=no times="2.347s 2.454s 2.973s 4.115s 6.23s 6.769s 7.603s 7.774s 10.133s 10.423s 10.449s 12.501s 15.44s 15.494s 15.956s 16.411s 16.446s 17.27s 18.988s 19.177s 19.249s 20.417s 20.861s 21.341s 22.823s 23.28s 23.811s" final=0.1 trash=0.31 erases=0.14 closes=0.2 tokens=yes searchable=yes
  script 4 finality identity=03bed9f511103d0e83add7d5e107f47a6d88c8a62b28f215dfdb92986b19b6cb space=a6a68ced7639d5a154394a57b9c67654fba94cf7006507b5a5e0165a9e8b9bb4 times="3.384s 12.31s" searchable=yes
  script 2 finality identity=3cf201a75d081b80d3b5ebf8e181e8738709adfe6941966b8b408e16174c35c1 space=a6a68ced7639d5a154394a57b9c67654fba94cf7006507b5a5e0165a9e8b9bb4 times="6.03s 8.961s 9.138s 11.63s" searchable=yes
  script 6 finality identity=d671f53d6277951ab2b394329380dbc960c5401f427d2216d67aa8bbf3c26d21 space=a6a68ced7639d5a154394a57b9c67654fba94cf7006507b5a5e0165a9e8b9bb4 times="5.668s 16.521s 16.703s 19.358s 19.386s" searchable=yes
  script 1 finality identity=78cd8f73acf4ceacfc61b83946afa6d4b273ae2d919c79cfa9059ec19c218b98 space=a6a68ced7639d5a154394a57b9c67654fba94cf7006507b5a5e0165a9e8b9bb4 times="2.58s 3.785s 4.206s 6.189s" searchable=yes
  script 4 races identity=03bed9f511103d0e83add7d5e107f47a6d88c8a62b28f215dfdb92986b19b6cb space=a6a68ced7639d5a154394a57b9c67654fba94cf7006507b5a5e0165a9e8b9bb4 release=6 within=5ms spare=19.2s peers="2 6" devices="" times="5.582s 5.785s 10.121s 10.502s 16.283s 18.422s 19.511s" searchable=yes
  script 2 races identity=3cf201a75d081b80d3b5ebf8e181e8738709adfe6941966b8b408e16174c35c1 space=a6a68ced7639d5a154394a57b9c67654fba94cf7006507b5a5e0165a9e8b9bb4 release=6 within=5ms spare=19.2s peers="6 4" devices="" times="4.606s 5.724s 6.017s 9.363s 11.541s 12.909s 13.362s" searchable=yes
  script 6 races identity=d671f53d6277951ab2b394329380dbc960c5401f427d2216d67aa8bbf3c26d21 space=a6a68ced7639d5a154394a57b9c67654fba94cf7006507b5a5e0165a9e8b9bb4 release=6 within=5ms spare=19.2s peers="4 2" devices="" times="4.472s 5.904s 8.952s 9.335s 19.594s 21.734s" searchable=yes
  script 5 step name=number-1 times=4.108s space=project do=sign_in with="{\"seed\":\"operator\"}" reply=any
  script 3 step name=number-2 times=4.307s space=project do=demote with="{\"role\":\"admin\",\"who\":\"operator\"}" reply=any
  script 5 step name=number-3 times=7.299s space=project do=begin_epoch with="{\"epoch\":1}" reply=any
  script 5 step name=number-4 times=7.519s space=project do=force_checkpoint with="{\"acks\":1,\"beacons\":[\"refuge\"]}" reply=any
  fault torn-step 6.532056758s 12.731056758s hosts=1 restart=223.258392ms
  fault torn-step 8.024369895s 14.223369895s hosts=4 restart=181.785445ms
  fault partition 13.52s 15.247s from=4 to=1-3,5-8
  fault full-disk 1.305s 14.192s hosts=8 reclaim=2.055s reported=true
  fault partition 4.108s 13.501s from=5,7 to=1-4,6,8
  fault clock-jump 5.892382386s 5.892382386s hosts=8 jump=-7801h28m41.55827063s
