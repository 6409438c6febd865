# convergence: a mention in a comment counts whichever device of a user wrote it.
lgos-sim-plan: 1
seed: 3313377676742698
nodes: 6
hosts: 1-2,5
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with convergence/hub-views: host 1 showed view_hub.priorities[0].score for request 4294967318, which does not follow from its 47 operations (want 160, got 192)"
  nodes: 6
  duration: 9s
  sample: 2.25s
  network:
    kind: fixed
    latency: 150ms
    jitter: 0.23
    loss: 0.02
    congestion: true
    transport: webrtc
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
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: phones
      count: 1
      all: true
      device: laptop
  node:
    kernel: 6
  durable: 1e-12
  waive:
    - checker: convergence
      why: shrunk to what makes convergence fail
    - checker: compute
      why: shrunk to what makes convergence fail
    - checker: gone
      why: shrunk to what makes convergence fail
  durable_why: the plan was shrunk for another failure
  charters:
    - space: project
      retention: 1m0s
plan: |
  calm 9s
  end 1m35.506s
  sample 2.25s
  sample 4.5s
  sample 6.75s
  sample 9s
  sample 11.25s
  sample 13.5s
  sample 15.75s
  sample 18s
  sample 20.25s
  sample 22.5s
  sample 24.75s
  sample 27s
  sample 29.25s
  sample 31.5s
  sample 33.75s
  sample 36s
  sample 38.25s
  sample 40.5s
  sample 42.75s
  sample 45s
  sample 47.25s
  sample 49.5s
  sample 51.75s
  sample 54s
  sample 56.25s
  sample 58.5s
  sample 1m0.75s
  sample 1m3s
  sample 1m5.25s
  sample 1m7.5s
  sample 1m9.75s
  sample 1m12s
  sample 1m14.25s
  sample 1m16.5s
  sample 1m18.75s
  sample 1m21s
  sample 1m23.25s
  sample 1m25.5s
  sample 1m27.75s
  sample 1m30s
  sample 1m32.25s
  sample 1m34.5s
  script 1 apps identity=c0cc9eb66009ec6eb2e6ddc5f02090412ab5ed07e13a64dce436c62e6aa6551b space=67594e8c2151ede0dee965a87bdaf9b43e036beacf0b2e6b9927ab76ad6e24de apps="subscription editor" role=owner others="351fe1a02badc91d8076ed8255d0493bab4539fab8db2022bfe92ba6babe2921 e2477d68affb3e1bc6cec91964d870ac9caac7031dff8540e8d777062ef5f392 c0b0033e4b1d138c73412632fd24f7a505a56ada0866a20d1130725dd1d1ca51" first=true agents=false byzantine=false canaries=no times="2.075s 2.104s 2.195s 2.271s 2.454s 2.719s 2.834s 2.956s 3.013s 3.672s 4.003s 4.51s 4.546s 4.799s 4.801s 5.028s 5.461s 5.937s 6.831s 7.365s 7.444s 7.568s 7.831s 7.864s 8.011s 8.171s 8.214s 8.258s 8.573s 8.642s 8.775s" closes=0.2 curates=0.15 tokens=yes
  script 5 apps identity=2f4b9d26e7cb6b149c7e185b3c7b629a69d3da730c115cf7e9b148b9f006a88d space=67594e8c2151ede0dee965a87bdaf9b43e036beacf0b2e6b9927ab76ad6e24de apps="subscription editor" role="" others="1f5b5c2f507ba4b2272612ce1c9897ab51980a50d4af0b5b5b3d0a311a818a54 351fe1a02badc91d8076ed8255d0493bab4539fab8db2022bfe92ba6babe2921 e2477d68affb3e1bc6cec91964d870ac9caac7031dff8540e8d777062ef5f392" first=false agents=false byzantine=false canaries=no times="2.41s 2.852s 2.891s 2.958s 3.162s 3.455s 3.503s 3.804s 3.93s 4.654s 4.804s 5.357s 5.575s 5.602s 5.617s 6.238s 6.395s 6.699s 7.153s 7.506s 7.533s 7.674s 7.893s 7.962s 8.978s" closes=0.2 curates=0.15 tokens=yes
  script 1 membership identity=c0cc9eb66009ec6eb2e6ddc5f02090412ab5ed07e13a64dce436c62e6aa6551b space=67594e8c2151ede0dee965a87bdaf9b43e036beacf0b2e6b9927ab76ad6e24de do=offer whom=c0b0033e4b1d138c73412632fd24f7a505a56ada0866a20d1130725dd1d1ca51 times="2.644s 3.344s 4.044s 4.744s 5.444s 6.144s"
  script 5 membership identity=2f4b9d26e7cb6b149c7e185b3c7b629a69d3da730c115cf7e9b148b9f006a88d space=67594e8c2151ede0dee965a87bdaf9b43e036beacf0b2e6b9927ab76ad6e24de do=accept whom=1f5b5c2f507ba4b2272612ce1c9897ab51980a50d4af0b5b5b3d0a311a818a54 times="2.994s 3.694s 4.394s 5.094s 5.794s 6.494s"
