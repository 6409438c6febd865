# A phone keeps few neighbours while its link is saturated, which overlay/active-views-fill must allow. The fast hosts lose
# packets on every connection, and must not take that for a slow link.
lgos-sim-plan: 1
seed: 3515364483629387
nodes: 9
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  enforce: [overlay/active-views-fill]
  nodes: 9
  duration: 20s
  sample: 5s
  network:
    kind: fixed
    latency: 190ms
    jitter: 0.28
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
      device: laptop
    - name: travellers
      count: 1
      all: true
      role: member
      device: laptop
      up: 128 kbit/s
      down: 1 Mbit/s
    - name: beacons
      count: 4
      all: true
      role: member
      beacon: true
      service: true
    - name: beacon-with-wrong-clock
      count: 1
      all: true
      role: member
      beacon: true
      service: true
  work:
    - kind: collisions
      groups:
        - owners
        - people
        - travellers
      apps:
        - storage
        - graph
      operations: 56
      final: 1.0
    - kind: apps
      groups:
        - owners
        - people
        - travellers
      apps:
        - messenger
      operations: 58
      trash: 0.16
      erases: 0.08
      closes: 0.2
      tokens: true
      final: 0.5
    - kind: broadcasts
      groups:
        - travellers
      operations: 41
      begin: 13.922s
      every: 114ms
      bytes: 5853
    - kind: apps
      groups:
        - owners
        - travellers
      apps:
        - chat
      operations: 29
      trash: 0.28
      erases: 0.22
      photos: 0.5
      tokens: true
      final: 0.1
  faults:
    - kind: offline
      groups:
        - people
      begin: 4.89s
      end: 15.944s
    - kind: tab-crash
      groups:
        - beacons
      begin: 12.528s
      end: 15.411s
      times: 1
      restart:
        least: 50ms
        most: 398ms
    - kind: full-disk
      groups:
        - beacons
      begin: 485ms
      end: 19.28s
      reported: true
    - kind: offline
      groups:
        - travellers
      begin: 13.922s
      end: 18.625s
    - kind: clock-jump
      groups:
        - beacon-with-wrong-clock
      begin: 5.019s
      end: 6.019s
      least: 1000h0m0s
      most: 10000h0m0s
      back: 0.5
  node:
    kernel: 6
    strategy: gossipsub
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
        - beacon-with-wrong-clock
      beacons: 5
  charters:
    - space: project
      resolver: strong-removal
      delegation: true
      retention: 10m0s
plan: |
  calm 20s
  end 3m29.878s
  sample 5s
  sample 10s
  sample 15s
  sample 20s
  sample 25s
  sample 30s
  sample 35s
  sample 40s
  sample 45s
  sample 50s
  sample 55s
  sample 1m0s
  sample 1m5s
  sample 1m10s
  sample 1m15s
  sample 1m20s
  sample 1m25s
  sample 1m30s
  sample 1m35s
  sample 1m40s
  sample 1m45s
  sample 1m50s
  sample 1m55s
  sample 2m0s
  sample 2m5s
  sample 2m10s
  sample 2m15s
  sample 2m20s
  sample 2m25s
  sample 2m30s
  sample 2m35s
  sample 2m40s
  sample 2m45s
  sample 2m50s
  sample 2m55s
  sample 3m0s
  sample 3m5s
  sample 3m10s
  sample 3m15s
  sample 3m20s
  sample 3m25s
  script 6 collisions identity=85463b0d003274a163f84e8f34a6e4c27278f56c6c1aa418dcd855891b51708e space=fda4a924a5899169e89a56581cc8813ddde72efd243d295837428c3416f47c5e apps="storage graph" users="b4eb20af192b1a057c30aca0c1efc5aad8e17cb988364491a0820cf7fac60ea9 18794106ca5fb779f2f0c6525b7c853bc61ebc36c99f95b5229c7c06a73ad80f ade08efc03576c5a49916effb1cd53c4335709f34be55fdf7edd761acb5c72b0 9750e293f290ea2227525ea9f3b37709ee46dfe7dd923533caa8ce1f503d7929" common=9091843737940945444 together="7.87s 10.366s 14.503s" times="2.121s 3.328s 3.612s 3.766s 7.768s 7.784s 7.87s 10.155s 10.164s 10.366s 12.293s 14.503s 14.672s 15.868s 17.44s 17.828s 18.291s" release=6 final=1 searchable=yes
  script 2 collisions identity=ed3cd271475de682d4f5ed76df789563bfee4a4b973f29bff4d03a8ddc27f93c space=fda4a924a5899169e89a56581cc8813ddde72efd243d295837428c3416f47c5e apps="storage graph" users="b4eb20af192b1a057c30aca0c1efc5aad8e17cb988364491a0820cf7fac60ea9 18794106ca5fb779f2f0c6525b7c853bc61ebc36c99f95b5229c7c06a73ad80f ade08efc03576c5a49916effb1cd53c4335709f34be55fdf7edd761acb5c72b0 9750e293f290ea2227525ea9f3b37709ee46dfe7dd923533caa8ce1f503d7929" common=9091843737940945444 together="7.87s 10.366s 14.503s" times="2.067s 2.51s 3.823s 7.87s 10.258s 10.366s 12.851s 14.503s 14.708s 15.298s 15.929s 17.631s" release=6 final=1 searchable=yes
  script 5 collisions identity=bc395e56b5ef5b5162535b3a9c5bf57ee6662424738cf8aa7f86188fe9657b3e space=fda4a924a5899169e89a56581cc8813ddde72efd243d295837428c3416f47c5e apps="storage graph" users="b4eb20af192b1a057c30aca0c1efc5aad8e17cb988364491a0820cf7fac60ea9 18794106ca5fb779f2f0c6525b7c853bc61ebc36c99f95b5229c7c06a73ad80f ade08efc03576c5a49916effb1cd53c4335709f34be55fdf7edd761acb5c72b0 9750e293f290ea2227525ea9f3b37709ee46dfe7dd923533caa8ce1f503d7929" common=9091843737940945444 together="7.87s 10.366s 14.503s" times="3.687s 5.588s 6.086s 6.563s 7.87s 9.38s 10.366s 11.516s 14.503s 16.173s 17.394s" release=6 final=1 searchable=yes
  script 4 collisions identity=40a0a99c6bcc4d1a2a3cd042c243499c0f7bc085f10745f688dd079b97c3729b space=fda4a924a5899169e89a56581cc8813ddde72efd243d295837428c3416f47c5e apps="storage graph" users="b4eb20af192b1a057c30aca0c1efc5aad8e17cb988364491a0820cf7fac60ea9 18794106ca5fb779f2f0c6525b7c853bc61ebc36c99f95b5229c7c06a73ad80f ade08efc03576c5a49916effb1cd53c4335709f34be55fdf7edd761acb5c72b0 9750e293f290ea2227525ea9f3b37709ee46dfe7dd923533caa8ce1f503d7929" common=9091843737940945444 together="7.87s 10.366s 14.503s" times="2.548s 3.907s 4.014s 6.294s 7.87s 10.366s 11.404s 11.715s 12.687s 14.503s 15.022s 15.992s 18.559s 18.793s" release=6 final=1 searchable=yes
  script 6 apps identity=85463b0d003274a163f84e8f34a6e4c27278f56c6c1aa418dcd855891b51708e space=fda4a924a5899169e89a56581cc8813ddde72efd243d295837428c3416f47c5e apps=messenger role=owner others="18794106ca5fb779f2f0c6525b7c853bc61ebc36c99f95b5229c7c06a73ad80f ade08efc03576c5a49916effb1cd53c4335709f34be55fdf7edd761acb5c72b0 9750e293f290ea2227525ea9f3b37709ee46dfe7dd923533caa8ce1f503d7929" first=true agents=false byzantine=false canaries=no times="3.19s 3.49s 4.636s 4.753s 5.053s 6.782s 7.482s 8.181s 11.341s 12.473s 12.474s 13.419s 13.523s 13.853s 14.242s 14.932s" final=0.5 trash=0.16 erases=0.08 closes=0.2 tokens=yes searchable=yes
  script 2 apps identity=ed3cd271475de682d4f5ed76df789563bfee4a4b973f29bff4d03a8ddc27f93c space=fda4a924a5899169e89a56581cc8813ddde72efd243d295837428c3416f47c5e apps=messenger role=member others="ade08efc03576c5a49916effb1cd53c4335709f34be55fdf7edd761acb5c72b0 9750e293f290ea2227525ea9f3b37709ee46dfe7dd923533caa8ce1f503d7929 b4eb20af192b1a057c30aca0c1efc5aad8e17cb988364491a0820cf7fac60ea9" first=false agents=false byzantine=false canaries=no times="2.085s 3.37s 6.181s 6.522s 7.188s 7.544s 9.337s 9.729s 11.04s 11.868s 12.309s 12.35s 13.508s 13.98s 14.386s 15.822s 16.542s 19.027s 19.538s" final=0.5 trash=0.16 erases=0.08 closes=0.2 tokens=yes searchable=yes
  script 5 apps identity=bc395e56b5ef5b5162535b3a9c5bf57ee6662424738cf8aa7f86188fe9657b3e space=fda4a924a5899169e89a56581cc8813ddde72efd243d295837428c3416f47c5e apps=messenger role=member others="9750e293f290ea2227525ea9f3b37709ee46dfe7dd923533caa8ce1f503d7929 b4eb20af192b1a057c30aca0c1efc5aad8e17cb988364491a0820cf7fac60ea9 18794106ca5fb779f2f0c6525b7c853bc61ebc36c99f95b5229c7c06a73ad80f" first=false agents=false byzantine=false canaries=no times="3.496s 4.15s 4.183s 5.132s 8.718s 10.072s 11.022s 11.512s 13.266s 14.162s 18.272s 19.353s 19.561s" final=0.5 trash=0.16 erases=0.08 closes=0.2 tokens=yes searchable=yes
  script 4 apps identity=40a0a99c6bcc4d1a2a3cd042c243499c0f7bc085f10745f688dd079b97c3729b space=fda4a924a5899169e89a56581cc8813ddde72efd243d295837428c3416f47c5e apps=messenger role=member others="b4eb20af192b1a057c30aca0c1efc5aad8e17cb988364491a0820cf7fac60ea9 18794106ca5fb779f2f0c6525b7c853bc61ebc36c99f95b5229c7c06a73ad80f ade08efc03576c5a49916effb1cd53c4335709f34be55fdf7edd761acb5c72b0" first=false agents=false byzantine=false canaries=no times="2.639s 6.347s 7.023s 11.991s 12.35s 12.804s 14.136s 15.749s 16.366s 19.518s" final=0.5 trash=0.16 erases=0.08 closes=0.2 tokens=yes searchable=yes
  script 4 broadcasts identity=40a0a99c6bcc4d1a2a3cd042c243499c0f7bc085f10745f688dd079b97c3729b space=fda4a924a5899169e89a56581cc8813ddde72efd243d295837428c3416f47c5e times="13.922s 14.036s 14.15s 14.264s 14.378s 14.492s 14.606s 14.72s 14.834s 14.948s 15.062s 15.176s 15.29s 15.404s 15.518s 15.632s 15.746s 15.86s 15.974s 16.088s 16.202s 16.316s 16.43s 16.544s 16.658s 16.772s 16.886s 17s 17.114s 17.228s 17.342s 17.456s 17.57s 17.684s 17.798s 17.912s 18.026s 18.14s 18.254s 18.368s 18.482s" bytes=5853 searchable=yes
  script 6 apps identity=85463b0d003274a163f84e8f34a6e4c27278f56c6c1aa418dcd855891b51708e space=fda4a924a5899169e89a56581cc8813ddde72efd243d295837428c3416f47c5e apps=chat role=owner others=9750e293f290ea2227525ea9f3b37709ee46dfe7dd923533caa8ce1f503d7929 first=true agents=false byzantine=false canaries=no times="2.873s 3.29s 7.807s 8.696s 10.785s 12.199s 12.437s 13.33s 13.895s 14.015s 15.497s 15.745s 17.243s" final=0.1 trash=0.28 erases=0.22 photos=0.5 tokens=yes searchable=yes
  script 4 apps identity=40a0a99c6bcc4d1a2a3cd042c243499c0f7bc085f10745f688dd079b97c3729b space=fda4a924a5899169e89a56581cc8813ddde72efd243d295837428c3416f47c5e apps=chat role=member others=b4eb20af192b1a057c30aca0c1efc5aad8e17cb988364491a0820cf7fac60ea9 first=false agents=false byzantine=false canaries=no times="2.455s 11.187s 11.319s 12.09s 12.142s 13.456s 13.544s 13.847s 14.423s 15.771s 16.181s 17.199s 19.089s 19.636s 19.743s 19.907s" final=0.1 trash=0.28 erases=0.22 photos=0.5 tokens=yes searchable=yes
  fault offline 4.89s 15.944s from=2,5 to=1-9
  fault tab-crash 13.568077244s 13.94449876s hosts=1
  fault tab-crash 14.71205257s 15.012653847s hosts=3
  fault tab-crash 13.650816042s 13.807458416s hosts=7
  fault tab-crash 14.385263311s 14.68036725s hosts=9
  fault full-disk 485ms 19.28s hosts=1,3,7,9 reported=true
  fault offline 13.922s 18.625s from=4 to=1-9
  fault clock-jump 5.518047852s 5.518047852s hosts=8 jump=6530h42m43.408119029s
