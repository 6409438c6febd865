# A false alarm of reconciliation/minimal-supply: a host wants an operation twice while it also pulls it.
lgos-sim-plan: 1
seed: 779392185587201
nodes: 9
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with reconciliation/minimal-supply: host 4 supplied host 6 with operation ea947beb9ccd (send_message), which that host had or did not request (and 1 more)"
  nodes: 6
  duration: 22s
  sample: 5.5s
  network:
    kind: regions
    jitter: 0.28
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
    - name: liars
      count: 1
      all: true
      role: admin
      device: laptop
      liar:
        kind: misfit
        gap: 236ms
    - name: signaling
      count: 1
      signaling: true
    - name: relays
      count: 1
      relay: {}
  node:
    kernel: 6
    fanout: 2
    strategy: flood
    limits:
      journal_waiting: 2
      broadcast_announcements: 1
      replica_debts: 1
      snapshot_threshold: 1
      compaction_threshold: 4
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes reconciliation fail
    - checker: reconciliation
      why: shrunk to what makes reconciliation fail
    - checker: gone
      why: shrunk to what makes reconciliation fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  charters:
    - space: project
      retention: 1m0s
plan: |
  calm 22s
  end 2m20.06024s
  sample 5.5s
  sample 11s
  sample 16.5s
  sample 22s
  sample 27.5s
  sample 33s
  sample 38.5s
  sample 44s
  sample 49.5s
  sample 55s
  sample 1m0.5s
  sample 1m6s
  sample 1m11.5s
  sample 1m17s
  sample 1m22.5s
  sample 1m28s
  sample 1m33.5s
  sample 1m39s
  sample 1m44.5s
  sample 1m50s
  sample 1m55.5s
  sample 2m1s
  sample 2m6.5s
  sample 2m12s
  sample 2m17.5s
  script 3 chat identity=5b6b41ddf78b3b3302bfdb79872f7ab321727e06d2e22e7454734cb8b92525ac space=018d790b65925e4be5b69635665221a968bb624d71222010222f73106fda3542 opens=1 reacts=true watch=yes times="2.024s 3.948s 3.951s 4.76s 7.509s 12.339s 17.363s 18.311s 19.345s 19.402s 21.406s" rename=0.07 twice=0.11 searchable=yes
  script 2 chat identity=4d2452b50af6250e5fc134780e6124f6f117f83f7d24e1d58f58a1705e87c1e3 space=018d790b65925e4be5b69635665221a968bb624d71222010222f73106fda3542 opens=1 reacts=true watch=yes times="2.144s 9.248s 10.851s 11.25s 11.46s 12.791s 18.711s 20.666s 21.269s" rename=0.07 twice=0.11 searchable=yes
  script 4 chat identity=7dfaaae1e4a6e448a5e2581910324a99f7664fb0f8e80f2ca33b02fe473a7688 space=018d790b65925e4be5b69635665221a968bb624d71222010222f73106fda3542 opens=0 reacts=true watch=yes times="4.576s 5.797s 9.617s 10.908s 12.769s 13.623s 14.378s 14.872s 15.404s 18.159s 18.357s 21.098s" rename=0.07 twice=0.11 searchable=yes
  script 5 chat identity=eb6f31f0a3c095c55472792fc6573e93a49b91a74506c5e0617a9cdf52390b67 space=018d790b65925e4be5b69635665221a968bb624d71222010222f73106fda3542 opens=0 reacts=true watch=yes times="7.753s 8.187s 9.187s" rename=0.07 twice=0.11 searchable=yes
  script 6 chat identity=c9ca8f611b8ac54738212f2fb3bf09d04dd64507172f671180641647661b5424 space=018d790b65925e4be5b69635665221a968bb624d71222010222f73106fda3542 opens=0 reacts=true watch=yes times="13.668s 13.771s 18.42s" rename=0.07 twice=0.11 searchable=yes
  script 9 chat identity=5ae72ae17c0e55f6ed4dada4ca81a760fe5bc7693e617a9f8a8920d99a64558d space=018d790b65925e4be5b69635665221a968bb624d71222010222f73106fda3542 opens=0 reacts=true watch=yes times="4.177s 5.513s 5.681s 10.213s 14.162s 15.59s 17.715s 17.845s 19.035s 19.291s 19.345s 20.452s" rename=0.07 twice=0.11 searchable=yes
  script 3 races identity=5b6b41ddf78b3b3302bfdb79872f7ab321727e06d2e22e7454734cb8b92525ac space=018d790b65925e4be5b69635665221a968bb624d71222010222f73106fda3542 release=6 within=5ms spare=17.6s peers="2 4 5 6 9" devices="" times="7.156s 9.048s 11.25s 12.058s 20.577s 21.973s" searchable=yes
  script 2 races identity=4d2452b50af6250e5fc134780e6124f6f117f83f7d24e1d58f58a1705e87c1e3 space=018d790b65925e4be5b69635665221a968bb624d71222010222f73106fda3542 release=6 within=5ms spare=17.6s peers="4 5 6 9 3" devices="" times="9.883s 10.031s" searchable=yes
  script 4 races identity=7dfaaae1e4a6e448a5e2581910324a99f7664fb0f8e80f2ca33b02fe473a7688 space=018d790b65925e4be5b69635665221a968bb624d71222010222f73106fda3542 release=6 within=5ms spare=17.6s peers="5 6 9 3 2" devices="" times="4.442s 5.985s 6.104s 6.415s 11.115s 14.616s 16.607s 16.978s 17.457s 18.421s 18.452s 18.575s 20.667s" searchable=yes
  script 5 races identity=eb6f31f0a3c095c55472792fc6573e93a49b91a74506c5e0617a9cdf52390b67 space=018d790b65925e4be5b69635665221a968bb624d71222010222f73106fda3542 release=6 within=5ms spare=17.6s peers="6 9 3 2 4" devices="" times=5.396s searchable=yes
  script 6 races identity=c9ca8f611b8ac54738212f2fb3bf09d04dd64507172f671180641647661b5424 space=018d790b65925e4be5b69635665221a968bb624d71222010222f73106fda3542 release=6 within=5ms spare=17.6s peers="9 3 2 4 5" devices="" times="4.876s 9.803s 17.988s 19.048s 21.818s" searchable=yes
  script 9 races identity=5ae72ae17c0e55f6ed4dada4ca81a760fe5bc7693e617a9f8a8920d99a64558d space=018d790b65925e4be5b69635665221a968bb624d71222010222f73106fda3542 release=6 within=5ms spare=17.6s peers="3 2 4 5 6" devices="" times="2.062s 4.454s 4.794s 8.506s 11.504s 12.625s 16.016s" searchable=yes
  fault nat-rebinding 6.924048453s 11.924048453s hosts=1
  fault nat-rebinding 9.746509923s 14.746509923s hosts=2
  fault nat-rebinding 9.983611654s 14.983611654s hosts=3
  fault nat-rebinding 15.045421224s 20.045421224s hosts=4
  fault nat-rebinding 3.661929409s 8.661929409s hosts=5
  fault nat-rebinding 11.855459684s 16.855459684s hosts=6
  fault nat-rebinding 12.927974475s 17.927974475s hosts=7
  fault nat-rebinding 9.897700261s 14.897700261s hosts=9
  fault tab-crash 16.36796732s 16.645771964s hosts=2
  fault tab-crash 21.068799568s 21.154321084s hosts=2
  fault tab-crash 17.188489349s 17.486709402s hosts=4
  fault tab-crash 18.615994572s 18.928721526s hosts=4
  fault tab-crash 15.82571347s 16.213426317s hosts=5
  fault tab-crash 20.277755992s 20.665380643s hosts=5
  fault tab-crash 17.597252019s 17.984341353s hosts=6
  fault tab-crash 18.845099261s 19.153885373s hosts=6
  fault tab-crash 14.825329795s 14.996634871s hosts=9
  fault tab-crash 19.723165153s 19.867626677s hosts=9
