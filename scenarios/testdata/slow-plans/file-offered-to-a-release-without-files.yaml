# An author that takes its link for slow offers a file to one neighbour, which goes back to a release without files. It must turn to
# another (durability/durable-latency).
lgos-sim-plan: 1
seed: 3958107269866714
nodes: 7
device: cpu
scenario:
  name: generated
  about: "Shrunk from a run that failed with durability/durable-latency: request 21474836563 (add_attachment), which host 4 accepted at 12.02661723s, did not become durable in time (want within 31.267s, got 5m32.13s)"
  nodes: 7
  duration: 12s
  sample: 3s
  network:
    kind: fixed
    latency: 151ms
    jitter: 0.35
    loss: 0.01
    congestion: true
    transport: webrtc
    tab_timeout: 3s
  spaces:
    - project
  groups:
    - name: owners
      count: 1
      all: true
      role: owner
      device: laptop
    - name: people
      kernel: 4
      all: true
      role: member
      device: phone
      index: true
    - name: rival
      count: 1
      all: true
      role: member
      device: laptop
    - name: old
      count: 2
      kernel: 2
      later:
        - "6"
        - "2"
      all: true
      role: member
      device: laptop
  node:
    kernel: 6
    receipts: 1
    page: 16
    rollback_window: 1.528s
  disk:
    strict: 23ms
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes durability fail
    - checker: durability
      why: shrunk to what makes durability fail
  tail: 7m30s
  durable_why: in so small a run, one restart of an author can cost most of the replies
  searchable: true
  charters:
    - space: project
      sealed: joined
plan: |
  calm 12s
  end 7m42s
  sample 3s
  sample 6s
  sample 9s
  sample 12s
  sample 15s
  sample 18s
  sample 21s
  sample 24s
  sample 27s
  sample 30s
  sample 33s
  sample 36s
  sample 39s
  sample 42s
  sample 45s
  sample 48s
  sample 51s
  sample 54s
  sample 57s
  sample 1m0s
  sample 1m3s
  sample 1m6s
  sample 1m9s
  sample 1m12s
  sample 1m15s
  sample 1m18s
  sample 1m21s
  sample 1m24s
  sample 1m27s
  sample 1m30s
  sample 1m33s
  sample 1m37.0604s
  sample 1m40.0604s
  sample 1m46.0604s
  sample 1m58.0604s
  sample 2m22.0604s
  sample 3m10.0604s
  sample 4m46.0604s
  script 4 collisions identity=58028567e783e2abaedb4842c75c3992e6fbb0cebc6f669a950f52dc4da3bfe7 space=76282356aa164249b8b96bcdec0ffea83b126a3e86c0e00d18caeb3db9c73761 apps="files editor" users="cead5839f98d58986fe801072b74c3c1b459c0efd1a1e4dd3fdc128e8cf417f8 e727632ef74cab6e4cfbb5df3f55738e09e8b9f7f67fbc1af121404126317652 e8c68356f729b1fbbae065a929ea5d0b6538d63a105cc2f6c8f7f676dc8f922a e9d36dee8080da96be0b193192242ad10337dbf0a067268c84634d1eb6567b1d" common=16783918014548722643 together="6.39s 7.125s 10.394s" times="2.541s 3.011s 3.09s 3.925s 5.073s 5.425s 6.213s 6.39s 6.574s 6.581s 6.832s 7.125s 9.686s 10.39s 10.394s 10.739s 11.33s" release=6 searchable=yes
  script 5 collisions identity=473f2e3efd51f8af5682005ecc601c71c36354d87efc7338c1f88dcd5397fab6 space=76282356aa164249b8b96bcdec0ffea83b126a3e86c0e00d18caeb3db9c73761 apps="files editor" users="cead5839f98d58986fe801072b74c3c1b459c0efd1a1e4dd3fdc128e8cf417f8 e727632ef74cab6e4cfbb5df3f55738e09e8b9f7f67fbc1af121404126317652 e8c68356f729b1fbbae065a929ea5d0b6538d63a105cc2f6c8f7f676dc8f922a e9d36dee8080da96be0b193192242ad10337dbf0a067268c84634d1eb6567b1d" common=16783918014548722643 together="6.39s 7.125s 10.394s" times="4.362s 4.369s 4.617s 6.39s 7.125s 8.271s 8.351s 8.915s 10.006s 10.394s 10.582s 11.62s 11.734s" searchable=yes
  script 6 collisions identity=218f38905b3b6756f4def54242090de92c274229b7698e6e593b010f3ad54946 space=76282356aa164249b8b96bcdec0ffea83b126a3e86c0e00d18caeb3db9c73761 apps="files editor" users="cead5839f98d58986fe801072b74c3c1b459c0efd1a1e4dd3fdc128e8cf417f8 e727632ef74cab6e4cfbb5df3f55738e09e8b9f7f67fbc1af121404126317652 e8c68356f729b1fbbae065a929ea5d0b6538d63a105cc2f6c8f7f676dc8f922a e9d36dee8080da96be0b193192242ad10337dbf0a067268c84634d1eb6567b1d" common=16783918014548722643 together="6.39s 7.125s 10.394s" times="3.187s 6.333s 6.39s 7.125s 7.644s 7.694s 7.935s 7.942s 8.586s 8.836s 9.306s 10.394s 10.792s 11.937s" searchable=yes
  script 7 collisions identity=0c1a13515a90fb546094fd19ef2643d508e6133085dcbb62b144036919662697 space=76282356aa164249b8b96bcdec0ffea83b126a3e86c0e00d18caeb3db9c73761 apps="files editor" users="cead5839f98d58986fe801072b74c3c1b459c0efd1a1e4dd3fdc128e8cf417f8 e727632ef74cab6e4cfbb5df3f55738e09e8b9f7f67fbc1af121404126317652 e8c68356f729b1fbbae065a929ea5d0b6538d63a105cc2f6c8f7f676dc8f922a e9d36dee8080da96be0b193192242ad10337dbf0a067268c84634d1eb6567b1d" common=16783918014548722643 together="6.39s 7.125s 10.394s" times="3.162s 3.309s 4.29s 5.89s 6.39s 6.427s 7.125s 7.832s 9.891s 10.394s" searchable=yes
  script 4 apps identity=58028567e783e2abaedb4842c75c3992e6fbb0cebc6f669a950f52dc4da3bfe7 space=76282356aa164249b8b96bcdec0ffea83b126a3e86c0e00d18caeb3db9c73761 apps=chat role=owner others="e727632ef74cab6e4cfbb5df3f55738e09e8b9f7f67fbc1af121404126317652 e8c68356f729b1fbbae065a929ea5d0b6538d63a105cc2f6c8f7f676dc8f922a e9d36dee8080da96be0b193192242ad10337dbf0a067268c84634d1eb6567b1d" first=true agents=false byzantine=false canaries=yes times="2.578s 2.916s 4.185s 6.127s 6.561s 6.798s 7.06s 7.28s 7.405s 7.837s 7.889s 9.272s 9.758s 9.804s 9.953s 10.474s 11.293s 11.888s 11.894s" deletes=0.28 photos=0.1 tokens=yes searchable=yes
  script 5 apps identity=473f2e3efd51f8af5682005ecc601c71c36354d87efc7338c1f88dcd5397fab6 space=76282356aa164249b8b96bcdec0ffea83b126a3e86c0e00d18caeb3db9c73761 apps=chat role=member others="e8c68356f729b1fbbae065a929ea5d0b6538d63a105cc2f6c8f7f676dc8f922a e9d36dee8080da96be0b193192242ad10337dbf0a067268c84634d1eb6567b1d cead5839f98d58986fe801072b74c3c1b459c0efd1a1e4dd3fdc128e8cf417f8" first=false agents=false byzantine=false canaries=yes times="2.17s 3.132s 4.839s 5.094s 5.203s 5.63s 6.521s 6.763s 6.768s 6.81s 6.938s 8.226s 8.281s 8.609s 10.484s 10.564s" deletes=0.28 tokens=yes searchable=yes
  script 6 apps identity=218f38905b3b6756f4def54242090de92c274229b7698e6e593b010f3ad54946 space=76282356aa164249b8b96bcdec0ffea83b126a3e86c0e00d18caeb3db9c73761 apps=chat role=member others="e9d36dee8080da96be0b193192242ad10337dbf0a067268c84634d1eb6567b1d cead5839f98d58986fe801072b74c3c1b459c0efd1a1e4dd3fdc128e8cf417f8 e727632ef74cab6e4cfbb5df3f55738e09e8b9f7f67fbc1af121404126317652" first=false agents=false byzantine=false canaries=yes times="2.971s 3.053s 3.079s 3.136s 3.315s 4.556s 5.381s 5.829s 6.796s 7.955s 7.981s 8.142s 8.787s 8.811s 9.715s 9.741s 10.112s 10.792s" deletes=0.28 tokens=yes searchable=yes
  script 7 apps identity=0c1a13515a90fb546094fd19ef2643d508e6133085dcbb62b144036919662697 space=76282356aa164249b8b96bcdec0ffea83b126a3e86c0e00d18caeb3db9c73761 apps=chat role=member others="cead5839f98d58986fe801072b74c3c1b459c0efd1a1e4dd3fdc128e8cf417f8 e727632ef74cab6e4cfbb5df3f55738e09e8b9f7f67fbc1af121404126317652 e8c68356f729b1fbbae065a929ea5d0b6538d63a105cc2f6c8f7f676dc8f922a" first=false agents=false byzantine=false canaries=yes times="2.328s 5.106s 5.242s 5.628s 5.644s 5.692s 5.747s 6.217s 7.062s 9.644s 11.089s 11.754s" deletes=0.28 tokens=yes searchable=yes
  script 4 contests identity=58028567e783e2abaedb4842c75c3992e6fbb0cebc6f669a950f52dc4da3bfe7 space=76282356aa164249b8b96bcdec0ffea83b126a3e86c0e00d18caeb3db9c73761 value=setup times="2.633s 5.267s" searchable=yes
  script 4 contests identity=58028567e783e2abaedb4842c75c3992e6fbb0cebc6f669a950f52dc4da3bfe7 space=76282356aa164249b8b96bcdec0ffea83b126a3e86c0e00d18caeb3db9c73761 value=register times=8.902s searchable=yes
  script 5 contests identity=473f2e3efd51f8af5682005ecc601c71c36354d87efc7338c1f88dcd5397fab6 space=76282356aa164249b8b96bcdec0ffea83b126a3e86c0e00d18caeb3db9c73761 value=register times=8.903s searchable=yes
  script 6 contests identity=218f38905b3b6756f4def54242090de92c274229b7698e6e593b010f3ad54946 space=76282356aa164249b8b96bcdec0ffea83b126a3e86c0e00d18caeb3db9c73761 value=register times=8.903s searchable=yes
  script 1 contests identity=89c04fdac49fc4f3c3b338968673bb6da83a32110e91e1714a05c67d6eefe1e7 space=76282356aa164249b8b96bcdec0ffea83b126a3e86c0e00d18caeb3db9c73761 value=register times=8.904s searchable=yes
  script 4 contests identity=58028567e783e2abaedb4842c75c3992e6fbb0cebc6f669a950f52dc4da3bfe7 space=76282356aa164249b8b96bcdec0ffea83b126a3e86c0e00d18caeb3db9c73761 value=values times=9.051s searchable=yes
  script 5 contests identity=473f2e3efd51f8af5682005ecc601c71c36354d87efc7338c1f88dcd5397fab6 space=76282356aa164249b8b96bcdec0ffea83b126a3e86c0e00d18caeb3db9c73761 value=values times=9.051s searchable=yes
  script 6 contests identity=218f38905b3b6756f4def54242090de92c274229b7698e6e593b010f3ad54946 space=76282356aa164249b8b96bcdec0ffea83b126a3e86c0e00d18caeb3db9c73761 value=values times=9.053s searchable=yes
  script 1 contests identity=89c04fdac49fc4f3c3b338968673bb6da83a32110e91e1714a05c67d6eefe1e7 space=76282356aa164249b8b96bcdec0ffea83b126a3e86c0e00d18caeb3db9c73761 value=values times=9.054s searchable=yes
  script 4 contests identity=58028567e783e2abaedb4842c75c3992e6fbb0cebc6f669a950f52dc4da3bfe7 space=76282356aa164249b8b96bcdec0ffea83b126a3e86c0e00d18caeb3db9c73761 value=counter times=9.202s searchable=yes
  script 5 contests identity=473f2e3efd51f8af5682005ecc601c71c36354d87efc7338c1f88dcd5397fab6 space=76282356aa164249b8b96bcdec0ffea83b126a3e86c0e00d18caeb3db9c73761 value=counter times=9.202s searchable=yes
  script 6 contests identity=218f38905b3b6756f4def54242090de92c274229b7698e6e593b010f3ad54946 space=76282356aa164249b8b96bcdec0ffea83b126a3e86c0e00d18caeb3db9c73761 value=counter times=9.201s searchable=yes
  script 1 contests identity=89c04fdac49fc4f3c3b338968673bb6da83a32110e91e1714a05c67d6eefe1e7 space=76282356aa164249b8b96bcdec0ffea83b126a3e86c0e00d18caeb3db9c73761 value=counter times=8.2s searchable=yes
  script 4 contests identity=58028567e783e2abaedb4842c75c3992e6fbb0cebc6f669a950f52dc4da3bfe7 space=76282356aa164249b8b96bcdec0ffea83b126a3e86c0e00d18caeb3db9c73761 value=set times=9.353s searchable=yes
  script 5 contests identity=473f2e3efd51f8af5682005ecc601c71c36354d87efc7338c1f88dcd5397fab6 space=76282356aa164249b8b96bcdec0ffea83b126a3e86c0e00d18caeb3db9c73761 value=set times=9.351s searchable=yes
  script 6 contests identity=218f38905b3b6756f4def54242090de92c274229b7698e6e593b010f3ad54946 space=76282356aa164249b8b96bcdec0ffea83b126a3e86c0e00d18caeb3db9c73761 value=set times=9.351s searchable=yes
  script 1 contests identity=89c04fdac49fc4f3c3b338968673bb6da83a32110e91e1714a05c67d6eefe1e7 space=76282356aa164249b8b96bcdec0ffea83b126a3e86c0e00d18caeb3db9c73761 value=set times=9.354s searchable=yes
  script 4 contests identity=58028567e783e2abaedb4842c75c3992e6fbb0cebc6f669a950f52dc4da3bfe7 space=76282356aa164249b8b96bcdec0ffea83b126a3e86c0e00d18caeb3db9c73761 value=map times=9.501s searchable=yes
  script 5 contests identity=473f2e3efd51f8af5682005ecc601c71c36354d87efc7338c1f88dcd5397fab6 space=76282356aa164249b8b96bcdec0ffea83b126a3e86c0e00d18caeb3db9c73761 value=map times=9.502s searchable=yes
  script 6 contests identity=218f38905b3b6756f4def54242090de92c274229b7698e6e593b010f3ad54946 space=76282356aa164249b8b96bcdec0ffea83b126a3e86c0e00d18caeb3db9c73761 value=map times=9.501s searchable=yes
  script 1 contests identity=89c04fdac49fc4f3c3b338968673bb6da83a32110e91e1714a05c67d6eefe1e7 space=76282356aa164249b8b96bcdec0ffea83b126a3e86c0e00d18caeb3db9c73761 value=map times=8.5s searchable=yes
  script 4 contests identity=58028567e783e2abaedb4842c75c3992e6fbb0cebc6f669a950f52dc4da3bfe7 space=76282356aa164249b8b96bcdec0ffea83b126a3e86c0e00d18caeb3db9c73761 value=text times=9.653s searchable=yes
  script 5 contests identity=473f2e3efd51f8af5682005ecc601c71c36354d87efc7338c1f88dcd5397fab6 space=76282356aa164249b8b96bcdec0ffea83b126a3e86c0e00d18caeb3db9c73761 value=text times=9.652s searchable=yes
  script 6 contests identity=218f38905b3b6756f4def54242090de92c274229b7698e6e593b010f3ad54946 space=76282356aa164249b8b96bcdec0ffea83b126a3e86c0e00d18caeb3db9c73761 value=text times=9.653s searchable=yes
  script 1 contests identity=89c04fdac49fc4f3c3b338968673bb6da83a32110e91e1714a05c67d6eefe1e7 space=76282356aa164249b8b96bcdec0ffea83b126a3e86c0e00d18caeb3db9c73761 value=text times=9.65s searchable=yes
  script 4 contests identity=58028567e783e2abaedb4842c75c3992e6fbb0cebc6f669a950f52dc4da3bfe7 space=76282356aa164249b8b96bcdec0ffea83b126a3e86c0e00d18caeb3db9c73761 value=tree times=9.801s searchable=yes
  script 5 contests identity=473f2e3efd51f8af5682005ecc601c71c36354d87efc7338c1f88dcd5397fab6 space=76282356aa164249b8b96bcdec0ffea83b126a3e86c0e00d18caeb3db9c73761 value=tree times=9.801s searchable=yes
  script 6 contests identity=218f38905b3b6756f4def54242090de92c274229b7698e6e593b010f3ad54946 space=76282356aa164249b8b96bcdec0ffea83b126a3e86c0e00d18caeb3db9c73761 value=tree times=9.803s searchable=yes
  script 1 contests identity=89c04fdac49fc4f3c3b338968673bb6da83a32110e91e1714a05c67d6eefe1e7 space=76282356aa164249b8b96bcdec0ffea83b126a3e86c0e00d18caeb3db9c73761 value=tree times=9.804s searchable=yes
  script 4 contests identity=58028567e783e2abaedb4842c75c3992e6fbb0cebc6f669a950f52dc4da3bfe7 space=76282356aa164249b8b96bcdec0ffea83b126a3e86c0e00d18caeb3db9c73761 value=list times=9.952s searchable=yes
  script 5 contests identity=473f2e3efd51f8af5682005ecc601c71c36354d87efc7338c1f88dcd5397fab6 space=76282356aa164249b8b96bcdec0ffea83b126a3e86c0e00d18caeb3db9c73761 value=list times=9.952s searchable=yes
  script 6 contests identity=218f38905b3b6756f4def54242090de92c274229b7698e6e593b010f3ad54946 space=76282356aa164249b8b96bcdec0ffea83b126a3e86c0e00d18caeb3db9c73761 value=list times=9.951s searchable=yes
  script 1 contests identity=89c04fdac49fc4f3c3b338968673bb6da83a32110e91e1714a05c67d6eefe1e7 space=76282356aa164249b8b96bcdec0ffea83b126a3e86c0e00d18caeb3db9c73761 value=list times=9.95s searchable=yes
  script 4 roles identity=58028567e783e2abaedb4842c75c3992e6fbb0cebc6f669a950f52dc4da3bfe7 space=76282356aa164249b8b96bcdec0ffea83b126a3e86c0e00d18caeb3db9c73761 do=revoke whom=2c929c4d239ef6f7ef293a1d0d87ba23195926d02bc6c884c377b9255311454e was=member times=10.25s searchable=yes
  fault tab-crash 4.305745537s 4.656908659s hosts=2
  fault tab-crash 7.480483967s 7.808929181s hosts=2
  fault tab-crash 1.729948071s 2.129629276s hosts=3
  fault tab-crash 9.54249963s 9.887025542s hosts=3
  fault stalled-disk 3s 8.032s hosts=2-3,5
  fault partition 7.9s 10.9s from=1,5-7 to=2-4
# lgos-sim may replace this file unless you edit or rename it. Checksum: f4bf6fde43f3
