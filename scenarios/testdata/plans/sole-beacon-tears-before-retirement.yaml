# The only beacon loses its last checkpoints to a torn disk before it is retired.
lgos-sim-plan: 1
seed: 1990944316865735
nodes: 15
device: ""
set:
  checks: invariants
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 15
  duration: 24s
  sample: 6s
  network:
    kind: regions
    jitter: 0.29
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    nat:
      full_cone: 0.2
      restricted: 0.2
      port_restricted: 0.3
      symmetric: 0.2
      udp_blocked: 0.1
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
      index: true
    - name: movers
      count: 2
      all: true
      role: member
      device: laptop
    - name: phones
      count: 1
      all: true
      device: laptop
    - name: rival
      count: 1
      all: true
      role: member
      device: laptop
    - name: liars
      count: 3
      all: true
      role: admin
      device: laptop
      liar:
        kind: mutineer
    - name: beacons
      count: 1
      all: true
      beacon: true
    - name: signaling
      count: 1
      signaling: true
    - name: relays
      count: 1
      relay: {}
    - name: operator
      count: 1
      all: true
      role: owner
    - name: refuge
      count: 1
      all: true
      beacon: true
  work:
    - kind: turnover
      groups:
        - owners
        - people
      of:
        - movers
      devices:
        - phones
      operations: 109
      final: 0.5
      leave_final: true
    - kind: graph
      groups:
        - owners
        - people
      operations: 76
      canaries: true
    - kind: contests
      groups:
        - owners
        - people
      of:
        - rival
      by:
        - owners
      at: 14.445s
  faults:
    - kind: clock-jump
      groups:
        - relays
        - owners
      begin: 9.09s
      end: 18.829s
      most: 1s
      back: 0.5
    - kind: hidden-tab
      share: 0.48
      begin: 4.645s
      end: 16.755s
      least: 10.899s
    - kind: partition
      groups:
        - movers
      begin: 6.922s
      end: 13.8s
    - kind: bad-disk
      groups:
        - beacons
      begin: 10.163s
      end: 17.839s
      records: 0.47
      are: torn
      restart:
        least: 50ms
        most: 327ms
    - kind: partition
      groups:
        - people
        - rival
      begin: 14.445s
      end: 17.445s
  node:
    kernel: 6
    limits:
      journal_waiting: 1
      broadcast_announcements: 1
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
    - {at: 6.32s, by: operator, do: force_checkpoint, reply: [any]}
    - {at: 6.438s, by: operator, do: place_space, with: {acks: 1, beacons: [refuge]}, reply: [any]}
    - {at: 8.299s, by: operator, do: force_checkpoint, reply: [any]}
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      resolver: strong-removal
      delegation: true
      sealed: shared
      retention: 10m0s
plan: |
  calm 24s
  end 2m31.795s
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
  sample 2m0s
  sample 2m6s
  sample 2m12s
  sample 2m18s
  sample 2m24s
  sample 2m30s
  script 11 turnover identity=1fa195bf3b3a69adb6a803bcf2f538257e3fb1cdfe5da8f084d8e874c3df2fa6 space=f55bc42d24042c9e330f3396644e672a6b1befff9bdd9df58085161c7908fda4 role=owner others="5e18671ecc4108946d32f614c34155609590cd1e80b0b3cd6bbac260ed3b17ef d762731cc2fbea992898a01b95dcca79e06cfb1a098e4e1d336b27a1b1ab7fc5 517d5a1e9d4c6bb6a73b86e97329959ab0f23441f8a7405014463a7edadcd438 62a77ce0efdcf5b67bfd30d8dc74ad90718ae7f6ce3b8afd2887d3e6c04cfe3c" moving="517d5a1e9d4c6bb6a73b86e97329959ab0f23441f8a7405014463a7edadcd438 62a77ce0efdcf5b67bfd30d8dc74ad90718ae7f6ce3b8afd2887d3e6c04cfe3c" links="" device=false agents=false tokens=yes times="2.672s 5.182s 8.432s 8.589s 10.434s 10.49s 10.769s 10.898s 13.093s 13.566s 16.198s 16.641s 16.846s 17.184s 18.846s 19.02s 19.443s" final=0.5 leave=final searchable=yes
  script 3 turnover identity=b46f5e63132cc30e5e0d7184b26e522eb02fd5b42fe4074545f5711cc61f0bd5 space=f55bc42d24042c9e330f3396644e672a6b1befff9bdd9df58085161c7908fda4 role=member others="d86bd51e71ca9d1c8b50dd45658d151c14e53ef904ba951b84a63f16dab1ba0e d762731cc2fbea992898a01b95dcca79e06cfb1a098e4e1d336b27a1b1ab7fc5 517d5a1e9d4c6bb6a73b86e97329959ab0f23441f8a7405014463a7edadcd438 62a77ce0efdcf5b67bfd30d8dc74ad90718ae7f6ce3b8afd2887d3e6c04cfe3c" moving="517d5a1e9d4c6bb6a73b86e97329959ab0f23441f8a7405014463a7edadcd438 62a77ce0efdcf5b67bfd30d8dc74ad90718ae7f6ce3b8afd2887d3e6c04cfe3c" links="" device=false agents=false tokens=yes times="8.732s 8.817s 10.624s 11.158s 12.226s 12.501s 14.987s 15.794s 17.743s 17.913s 18.492s 19.041s 21.668s 23.872s" final=0.5 leave=final searchable=yes
  script 10 turnover identity=f6b40cb9beabb1f37b9f9f276163cd41f56492aa125846265e27b2954db24336 space=f55bc42d24042c9e330f3396644e672a6b1befff9bdd9df58085161c7908fda4 role=member others="d86bd51e71ca9d1c8b50dd45658d151c14e53ef904ba951b84a63f16dab1ba0e 5e18671ecc4108946d32f614c34155609590cd1e80b0b3cd6bbac260ed3b17ef 517d5a1e9d4c6bb6a73b86e97329959ab0f23441f8a7405014463a7edadcd438 62a77ce0efdcf5b67bfd30d8dc74ad90718ae7f6ce3b8afd2887d3e6c04cfe3c" moving="517d5a1e9d4c6bb6a73b86e97329959ab0f23441f8a7405014463a7edadcd438 62a77ce0efdcf5b67bfd30d8dc74ad90718ae7f6ce3b8afd2887d3e6c04cfe3c" links=af86f313cc6a8b5be7be2fddbbe9774e36cfc7e117159a7d001ba31fc8aa4b93 device=false agents=false tokens=yes times="2.204s 2.911s 5.138s 8.758s 9.696s 11.711s 13.739s 16.08s 17.826s 18.893s 19.382s 21.336s 21.382s 22.558s 22.752s" final=0.5 leave=final searchable=yes
  script 2 turnover identity=f8fcf05d564fa11ac0185cfb3ace20da9375a0f4f8631b34e2b755ebc3bb811a space=f55bc42d24042c9e330f3396644e672a6b1befff9bdd9df58085161c7908fda4 role=member others="d86bd51e71ca9d1c8b50dd45658d151c14e53ef904ba951b84a63f16dab1ba0e 5e18671ecc4108946d32f614c34155609590cd1e80b0b3cd6bbac260ed3b17ef d762731cc2fbea992898a01b95dcca79e06cfb1a098e4e1d336b27a1b1ab7fc5 62a77ce0efdcf5b67bfd30d8dc74ad90718ae7f6ce3b8afd2887d3e6c04cfe3c" moving="517d5a1e9d4c6bb6a73b86e97329959ab0f23441f8a7405014463a7edadcd438 62a77ce0efdcf5b67bfd30d8dc74ad90718ae7f6ce3b8afd2887d3e6c04cfe3c" links="" device=false agents=false tokens=yes times="6.594s 9.403s 9.66s 10.136s 12.496s 14.869s 18.46s 19.298s 19.582s 20.054s" final=0.5 leave=final searchable=yes
  script 4 turnover identity=b088d68e4a86528a905283151236f1c2395e98ee6a84652959910ec1ab9e6447 space=f55bc42d24042c9e330f3396644e672a6b1befff9bdd9df58085161c7908fda4 role=member others="d86bd51e71ca9d1c8b50dd45658d151c14e53ef904ba951b84a63f16dab1ba0e 5e18671ecc4108946d32f614c34155609590cd1e80b0b3cd6bbac260ed3b17ef d762731cc2fbea992898a01b95dcca79e06cfb1a098e4e1d336b27a1b1ab7fc5 517d5a1e9d4c6bb6a73b86e97329959ab0f23441f8a7405014463a7edadcd438" moving="517d5a1e9d4c6bb6a73b86e97329959ab0f23441f8a7405014463a7edadcd438 62a77ce0efdcf5b67bfd30d8dc74ad90718ae7f6ce3b8afd2887d3e6c04cfe3c" links="" device=false agents=false tokens=yes times="2.029s 2.896s 3.881s 4.47s 5.161s 5.905s 8.204s 8.882s 9.7s 10.497s 10.744s 11.423s 12.223s 12.341s 12.737s 13.452s 15.906s 16.409s 17.216s 17.793s 18.042s 18.183s 18.326s 18.873s 19.542s 19.835s 20.478s 20.582s 20.839s 21.155s 22.374s 23.905s" final=0.5 leave=final searchable=yes
  script 8 turnover identity=b70e8076d1a17f6adabdfed6e4616dbcb0bad6aecedbfbaf652cee23d4203bc4 space=f55bc42d24042c9e330f3396644e672a6b1befff9bdd9df58085161c7908fda4 role="" others="d86bd51e71ca9d1c8b50dd45658d151c14e53ef904ba951b84a63f16dab1ba0e 5e18671ecc4108946d32f614c34155609590cd1e80b0b3cd6bbac260ed3b17ef d762731cc2fbea992898a01b95dcca79e06cfb1a098e4e1d336b27a1b1ab7fc5 517d5a1e9d4c6bb6a73b86e97329959ab0f23441f8a7405014463a7edadcd438 62a77ce0efdcf5b67bfd30d8dc74ad90718ae7f6ce3b8afd2887d3e6c04cfe3c" moving="517d5a1e9d4c6bb6a73b86e97329959ab0f23441f8a7405014463a7edadcd438 62a77ce0efdcf5b67bfd30d8dc74ad90718ae7f6ce3b8afd2887d3e6c04cfe3c" links=d762731cc2fbea992898a01b95dcca79e06cfb1a098e4e1d336b27a1b1ab7fc5 device=true agents=false tokens=yes times="3.068s 3.905s 4.258s 4.334s 4.36s 6.227s 6.96s 7.683s 9.908s 10.761s 13.093s 13.485s 15.339s 16.206s 16.539s 16.719s 17.784s 19.384s 21.685s 23.664s 23.708s" final=0.5 leave=final searchable=yes
  script 11 graph identity=1fa195bf3b3a69adb6a803bcf2f538257e3fb1cdfe5da8f084d8e874c3df2fa6 space=f55bc42d24042c9e330f3396644e672a6b1befff9bdd9df58085161c7908fda4 times="2.955s 3.866s 4.711s 6.027s 6.098s 6.148s 6.237s 6.554s 8.448s 9.434s 11.128s 11.604s 11.719s 11.932s 12.536s 12.587s 14.37s 16.476s 18.356s 19.075s 19.494s 20.424s 21.437s 22.251s 22.429s 23.086s 23.476s 23.865s" canaries=yes searchable=yes
  script 3 graph identity=b46f5e63132cc30e5e0d7184b26e522eb02fd5b42fe4074545f5711cc61f0bd5 space=f55bc42d24042c9e330f3396644e672a6b1befff9bdd9df58085161c7908fda4 times="3.621s 3.905s 6.29s 10.362s 10.44s 10.863s 12.433s 12.866s 13.143s 14.494s 14.505s 15.675s 15.947s 16.05s 16.218s 16.332s 16.841s 18.16s 18.202s 19.959s 20.786s 21.309s 21.731s 22.838s" canaries=yes searchable=yes
  script 10 graph identity=f6b40cb9beabb1f37b9f9f276163cd41f56492aa125846265e27b2954db24336 space=f55bc42d24042c9e330f3396644e672a6b1befff9bdd9df58085161c7908fda4 times="4.116s 5.651s 6.244s 7.048s 7.503s 8.814s 9.788s 9.851s 12.078s 12.169s 12.277s 12.599s 13.067s 15.286s 16.013s 16.907s 19.548s 20.149s 21.765s 21.803s 21.818s 22.11s 22.96s 23.458s" canaries=yes searchable=yes
  script 11 contests identity=1fa195bf3b3a69adb6a803bcf2f538257e3fb1cdfe5da8f084d8e874c3df2fa6 space=f55bc42d24042c9e330f3396644e672a6b1befff9bdd9df58085161c7908fda4 value=setup times="4.815s 9.63s" searchable=yes
  script 11 contests identity=1fa195bf3b3a69adb6a803bcf2f538257e3fb1cdfe5da8f084d8e874c3df2fa6 space=f55bc42d24042c9e330f3396644e672a6b1befff9bdd9df58085161c7908fda4 value=register times=15.448s searchable=yes
  script 3 contests identity=b46f5e63132cc30e5e0d7184b26e522eb02fd5b42fe4074545f5711cc61f0bd5 space=f55bc42d24042c9e330f3396644e672a6b1befff9bdd9df58085161c7908fda4 value=register times=15.446s searchable=yes
  script 10 contests identity=f6b40cb9beabb1f37b9f9f276163cd41f56492aa125846265e27b2954db24336 space=f55bc42d24042c9e330f3396644e672a6b1befff9bdd9df58085161c7908fda4 value=register times=15.448s searchable=yes
  script 5 contests identity=ebd7043527629183bb3cfc6a751440a6402ea38ff8fab0e069fc7f25411287c1 space=f55bc42d24042c9e330f3396644e672a6b1befff9bdd9df58085161c7908fda4 value=register times=15.445s searchable=yes
  script 11 contests identity=1fa195bf3b3a69adb6a803bcf2f538257e3fb1cdfe5da8f084d8e874c3df2fa6 space=f55bc42d24042c9e330f3396644e672a6b1befff9bdd9df58085161c7908fda4 value=values times=15.598s searchable=yes
  script 3 contests identity=b46f5e63132cc30e5e0d7184b26e522eb02fd5b42fe4074545f5711cc61f0bd5 space=f55bc42d24042c9e330f3396644e672a6b1befff9bdd9df58085161c7908fda4 value=values times=15.597s searchable=yes
  script 10 contests identity=f6b40cb9beabb1f37b9f9f276163cd41f56492aa125846265e27b2954db24336 space=f55bc42d24042c9e330f3396644e672a6b1befff9bdd9df58085161c7908fda4 value=values times=15.596s searchable=yes
  script 5 contests identity=ebd7043527629183bb3cfc6a751440a6402ea38ff8fab0e069fc7f25411287c1 space=f55bc42d24042c9e330f3396644e672a6b1befff9bdd9df58085161c7908fda4 value=values times=15.599s searchable=yes
  script 11 contests identity=1fa195bf3b3a69adb6a803bcf2f538257e3fb1cdfe5da8f084d8e874c3df2fa6 space=f55bc42d24042c9e330f3396644e672a6b1befff9bdd9df58085161c7908fda4 value=counter times=15.747s searchable=yes
  script 3 contests identity=b46f5e63132cc30e5e0d7184b26e522eb02fd5b42fe4074545f5711cc61f0bd5 space=f55bc42d24042c9e330f3396644e672a6b1befff9bdd9df58085161c7908fda4 value=counter times=15.746s searchable=yes
  script 10 contests identity=f6b40cb9beabb1f37b9f9f276163cd41f56492aa125846265e27b2954db24336 space=f55bc42d24042c9e330f3396644e672a6b1befff9bdd9df58085161c7908fda4 value=counter times=15.746s searchable=yes
  script 5 contests identity=ebd7043527629183bb3cfc6a751440a6402ea38ff8fab0e069fc7f25411287c1 space=f55bc42d24042c9e330f3396644e672a6b1befff9bdd9df58085161c7908fda4 value=counter times=15.745s searchable=yes
  script 11 contests identity=1fa195bf3b3a69adb6a803bcf2f538257e3fb1cdfe5da8f084d8e874c3df2fa6 space=f55bc42d24042c9e330f3396644e672a6b1befff9bdd9df58085161c7908fda4 value=set times=15.898s searchable=yes
  script 3 contests identity=b46f5e63132cc30e5e0d7184b26e522eb02fd5b42fe4074545f5711cc61f0bd5 space=f55bc42d24042c9e330f3396644e672a6b1befff9bdd9df58085161c7908fda4 value=set times=15.897s searchable=yes
  script 10 contests identity=f6b40cb9beabb1f37b9f9f276163cd41f56492aa125846265e27b2954db24336 space=f55bc42d24042c9e330f3396644e672a6b1befff9bdd9df58085161c7908fda4 value=set times=15.897s searchable=yes
  script 5 contests identity=ebd7043527629183bb3cfc6a751440a6402ea38ff8fab0e069fc7f25411287c1 space=f55bc42d24042c9e330f3396644e672a6b1befff9bdd9df58085161c7908fda4 value=set times=14.895s searchable=yes
  script 11 contests identity=1fa195bf3b3a69adb6a803bcf2f538257e3fb1cdfe5da8f084d8e874c3df2fa6 space=f55bc42d24042c9e330f3396644e672a6b1befff9bdd9df58085161c7908fda4 value=map times=16.046s searchable=yes
  script 3 contests identity=b46f5e63132cc30e5e0d7184b26e522eb02fd5b42fe4074545f5711cc61f0bd5 space=f55bc42d24042c9e330f3396644e672a6b1befff9bdd9df58085161c7908fda4 value=map times=16.048s searchable=yes
  script 10 contests identity=f6b40cb9beabb1f37b9f9f276163cd41f56492aa125846265e27b2954db24336 space=f55bc42d24042c9e330f3396644e672a6b1befff9bdd9df58085161c7908fda4 value=map times=16.046s searchable=yes
  script 5 contests identity=ebd7043527629183bb3cfc6a751440a6402ea38ff8fab0e069fc7f25411287c1 space=f55bc42d24042c9e330f3396644e672a6b1befff9bdd9df58085161c7908fda4 value=map times=15.045s searchable=yes
  script 11 contests identity=1fa195bf3b3a69adb6a803bcf2f538257e3fb1cdfe5da8f084d8e874c3df2fa6 space=f55bc42d24042c9e330f3396644e672a6b1befff9bdd9df58085161c7908fda4 value=text times=16.198s searchable=yes
  script 3 contests identity=b46f5e63132cc30e5e0d7184b26e522eb02fd5b42fe4074545f5711cc61f0bd5 space=f55bc42d24042c9e330f3396644e672a6b1befff9bdd9df58085161c7908fda4 value=text times=16.196s searchable=yes
  script 10 contests identity=f6b40cb9beabb1f37b9f9f276163cd41f56492aa125846265e27b2954db24336 space=f55bc42d24042c9e330f3396644e672a6b1befff9bdd9df58085161c7908fda4 value=text times=16.197s searchable=yes
  script 5 contests identity=ebd7043527629183bb3cfc6a751440a6402ea38ff8fab0e069fc7f25411287c1 space=f55bc42d24042c9e330f3396644e672a6b1befff9bdd9df58085161c7908fda4 value=text times=16.199s searchable=yes
  script 11 contests identity=1fa195bf3b3a69adb6a803bcf2f538257e3fb1cdfe5da8f084d8e874c3df2fa6 space=f55bc42d24042c9e330f3396644e672a6b1befff9bdd9df58085161c7908fda4 value=tree times=16.346s searchable=yes
  script 3 contests identity=b46f5e63132cc30e5e0d7184b26e522eb02fd5b42fe4074545f5711cc61f0bd5 space=f55bc42d24042c9e330f3396644e672a6b1befff9bdd9df58085161c7908fda4 value=tree times=16.347s searchable=yes
  script 10 contests identity=f6b40cb9beabb1f37b9f9f276163cd41f56492aa125846265e27b2954db24336 space=f55bc42d24042c9e330f3396644e672a6b1befff9bdd9df58085161c7908fda4 value=tree times=16.347s searchable=yes
  script 5 contests identity=ebd7043527629183bb3cfc6a751440a6402ea38ff8fab0e069fc7f25411287c1 space=f55bc42d24042c9e330f3396644e672a6b1befff9bdd9df58085161c7908fda4 value=tree times=16.349s searchable=yes
  script 11 contests identity=1fa195bf3b3a69adb6a803bcf2f538257e3fb1cdfe5da8f084d8e874c3df2fa6 space=f55bc42d24042c9e330f3396644e672a6b1befff9bdd9df58085161c7908fda4 value=list times=16.498s searchable=yes
  script 3 contests identity=b46f5e63132cc30e5e0d7184b26e522eb02fd5b42fe4074545f5711cc61f0bd5 space=f55bc42d24042c9e330f3396644e672a6b1befff9bdd9df58085161c7908fda4 value=list times=16.498s searchable=yes
  script 10 contests identity=f6b40cb9beabb1f37b9f9f276163cd41f56492aa125846265e27b2954db24336 space=f55bc42d24042c9e330f3396644e672a6b1befff9bdd9df58085161c7908fda4 value=list times=16.497s searchable=yes
  script 5 contests identity=ebd7043527629183bb3cfc6a751440a6402ea38ff8fab0e069fc7f25411287c1 space=f55bc42d24042c9e330f3396644e672a6b1befff9bdd9df58085161c7908fda4 value=list times=16.495s searchable=yes
  script 11 roles identity=1fa195bf3b3a69adb6a803bcf2f538257e3fb1cdfe5da8f084d8e874c3df2fa6 space=f55bc42d24042c9e330f3396644e672a6b1befff9bdd9df58085161c7908fda4 do=revoke whom=74eec44af00fa20293b4b3e35d09b25a34b0c7b2710953c8191a855eaa14ee63 was=member times=16.795s searchable=yes
  script 2 session
  script 3 session
  script 4 session
  script 5 session
  script 10 session
  script 11 session
  script 14 session
  script 14 step name=number-1 times=6.32s space=project do=force_checkpoint reply=any
  script 14 step name=number-2 times=6.438s space=project do=place_space with="{\"acks\":1,\"beacons\":[\"refuge\"]}" reply=any
  script 14 step name=number-3 times=8.299s space=project do=force_checkpoint reply=any
  fault clock-jump 14.200721647s 14.200721647s hosts=9 jump=321.311542ms
  fault clock-jump 17.873347023s 17.873347023s hosts=11 jump=517.222924ms
  fault hidden-tab 4.929756089s 15.828756089s hosts=1
  fault hidden-tab 4.741857776s 15.640857776s hosts=2
  fault hidden-tab 4.735456535s 15.634456535s hosts=3
  fault hidden-tab 5.370420381s 16.269420381s hosts=7
  fault hidden-tab 5.819833013s 16.718833013s hosts=8
  fault hidden-tab 5.63223187s 16.53123187s hosts=11
  fault hidden-tab 5.747377009s 16.646377009s hosts=14
  fault partition 6.922s 13.8s from=2,4 to=1,3,5-15
  fault bad-disk 11.490544386s 11.59262665s hosts=7 records=0.47 are=torn
  fault partition 14.445s 17.445s from=3,5,10 to=1-2,4,6-9,11-15
