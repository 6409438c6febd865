# A leaf with a fast link asks for a receipt. It must serve that peer's pull of the write's ancestors, although another peer has a pull
# open (durability/durable-latency).
lgos-sim-plan: 1
seed: 62
nodes: 5
hosts: 2-5
device: ""
scenario:
  name: generated
  about: A shrunk run of the generator.
  nodes: 5
  duration: 16.945s
  sample: 8.4725s
  network:
    kind: regions
    jitter: 0.19
    loss: 0.02
    duplicate: 0.01
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    unreliable: shared
  spaces:
    - project
  groups:
    - name: owners
      count: 1
      all: true
      role: owner
      device: laptop
      site: EU
      leaf: true
    - name: people
      count: 1
      all: true
      role: member
      device: phone
      site: EU
      leaf: true
    - name: people-2
      count: 1
      all: true
      role: member
      device: phone
      site: EU
      leaf: true
    - name: people-3
      count: 1
      all: true
      role: member
      device: phone
      site: EU
    - name: people-4
      count: 1
      all: true
      role: member
      device: phone
      site: EU
      leaf: true
  node:
    kernel: 6
    receipts: 1
  durable: 1.0
  waive:
    - checker: compute
      why: shrunk to what makes durability fail
    - checker: durability
      why: shrunk to what makes durability fail
    - checker: conservation
      why: shrunk to what makes durability fail
    - checker: gone
      why: shrunk to what makes durability fail
  enforce:
    - none
  searchable: true
  charters:
    - space: project
      retention: 2m0s
plan: |
  calm 16.945s
  end 1m36.33716s
  sample 8.4725s
  sample 16.945s
  sample 25.4175s
  sample 33.89s
  sample 42.3625s
  sample 50.835s
  sample 59.3075s
  sample 1m7.78s
  sample 1m16.2525s
  sample 1m24.725s
  sample 1m33.1975s
  script 3 focus identity=bccbd95bfe293775e972ee494c17d1cf771c5bcc8dc59a15f731713e9ffc6f9f space=38f1d9a61f90f74452961f255185924b1afb82a0959eeae29802602e66827a73 subjects=messages users="4898732c30a5f17bfe3e6cb3ca349465272cfe3b6cf9ba69f80494b57342f620 27625665d9eac4aed2763edeb909828803b457b1311dc798e89a0b7079927bd3 03124faece20fc39ba26c52a4e4f3bc6c6d1ef0fc5be93f15e8682c51c83d83d e137811d75607d0dba0fd63902664c20acd75a4292f7b266c463d21808ee02da bafe7ed4790997c3c64f00e7a8fe915ae7d5d6a4359ac1f86bbb1c2a78abe847" taste=6189406960043437554 role=owner release=6 first=yes device=yes views=9.976s times="300ms 11.506s 11.507s 12.516s" searchable=yes
  script 2 focus identity=62ca1050dc1505ad554b31e952259da6832561c7bcccd0092a236776c232e7d7 space=38f1d9a61f90f74452961f255185924b1afb82a0959eeae29802602e66827a73 subjects=messages users="4898732c30a5f17bfe3e6cb3ca349465272cfe3b6cf9ba69f80494b57342f620 27625665d9eac4aed2763edeb909828803b457b1311dc798e89a0b7079927bd3 03124faece20fc39ba26c52a4e4f3bc6c6d1ef0fc5be93f15e8682c51c83d83d e137811d75607d0dba0fd63902664c20acd75a4292f7b266c463d21808ee02da bafe7ed4790997c3c64f00e7a8fe915ae7d5d6a4359ac1f86bbb1c2a78abe847" taste=6189406960043437554 role=member release=6 device=yes views=9.399s times="11.506s 11.507s" searchable=yes
  script 5 focus identity=2374bed9816e3d7e024a7abb675665ef84e00741f6e2b4297b5dfd89f13c39d4 space=38f1d9a61f90f74452961f255185924b1afb82a0959eeae29802602e66827a73 subjects=messages users="4898732c30a5f17bfe3e6cb3ca349465272cfe3b6cf9ba69f80494b57342f620 27625665d9eac4aed2763edeb909828803b457b1311dc798e89a0b7079927bd3 03124faece20fc39ba26c52a4e4f3bc6c6d1ef0fc5be93f15e8682c51c83d83d e137811d75607d0dba0fd63902664c20acd75a4292f7b266c463d21808ee02da bafe7ed4790997c3c64f00e7a8fe915ae7d5d6a4359ac1f86bbb1c2a78abe847" taste=6189406960043437554 role=member release=6 device=yes views=9.501s times="11.505s 11.506s 13.779s 16.093s" searchable=yes
  script 4 focus identity=7c675bbf5fceb91352c385df2edf8e9f9543a0960390376a79c0fdb31ff089c6 space=38f1d9a61f90f74452961f255185924b1afb82a0959eeae29802602e66827a73 subjects=messages users="4898732c30a5f17bfe3e6cb3ca349465272cfe3b6cf9ba69f80494b57342f620 27625665d9eac4aed2763edeb909828803b457b1311dc798e89a0b7079927bd3 03124faece20fc39ba26c52a4e4f3bc6c6d1ef0fc5be93f15e8682c51c83d83d e137811d75607d0dba0fd63902664c20acd75a4292f7b266c463d21808ee02da bafe7ed4790997c3c64f00e7a8fe915ae7d5d6a4359ac1f86bbb1c2a78abe847" taste=6189406960043437554 role=member release=6 device=yes views=9.688s times="9.813s 10.187s 11.505s 11.507s 11.823s 14.774s" searchable=yes
  script 3 races identity=bccbd95bfe293775e972ee494c17d1cf771c5bcc8dc59a15f731713e9ffc6f9f space=38f1d9a61f90f74452961f255185924b1afb82a0959eeae29802602e66827a73 release=6 within=5ms spare=13.556s peers="2 1 5 4" devices="" times="8.588s 10.629s 15.941s" same=yes searchable=yes
  script 2 races identity=62ca1050dc1505ad554b31e952259da6832561c7bcccd0092a236776c232e7d7 space=38f1d9a61f90f74452961f255185924b1afb82a0959eeae29802602e66827a73 release=6 within=5ms spare=13.556s peers="1 5 4 3" devices="" times="6.468s 6.853s 8.714s" same=yes searchable=yes
  script 5 races identity=2374bed9816e3d7e024a7abb675665ef84e00741f6e2b4297b5dfd89f13c39d4 space=38f1d9a61f90f74452961f255185924b1afb82a0959eeae29802602e66827a73 release=6 within=5ms spare=13.556s peers="4 3 2 1" devices="" times="2.471s 2.991s 5.868s 6.818s 7.421s 8.2s 14.523s" same=yes searchable=yes
  script 4 races identity=7c675bbf5fceb91352c385df2edf8e9f9543a0960390376a79c0fdb31ff089c6 space=38f1d9a61f90f74452961f255185924b1afb82a0959eeae29802602e66827a73 release=6 within=5ms spare=13.556s peers="3 2 1 5" devices="" times=16.04s same=yes searchable=yes
