# convergence: text replaces the end of a mark that does not grow, and the rest of the text, which has an equal mark that grows.
# It must get no mark.
lgos-sim-plan: 1
seed: 553518559193078
nodes: 3
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with convergence/mark-boundaries: host 1 signed operation 565cb6c987b1 (text.edit), whose text \"𢪉\" got the wrong mark \"a\" between neighbours with true and none (want none, got true)"
  nodes: 3
  duration: 13.734s
  sample: 6.867s
  network:
    kind: fixed
    latency: 40ms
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
      kernel: 5
      all: true
      role: member
      device: phone
    - name: old
      count: 1
      kernel: 3
      all: true
      role: member
      device: laptop
  node:
    kernel: 6
  durable: 1e-12
  waive:
    - checker: convergence
      why: shrunk to what makes convergence fail
    - checker: compute
      why: shrunk to what makes convergence fail
    - checker: kept
      why: shrunk to what makes convergence fail
    - checker: secret
      why: shrunk to what makes convergence fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  charters:
    - space: project
      sealed: joined
plan: |
  calm 11.5s
  end 1m20.178s
  script 1 focus identity=ffb37b06527b901889aee5d8826cdf79b3d16248ee79da07a20210686afe5350 space=bddc4cf5d7a5c2a78e0728ca1d2582b58578f14ee53bac184fbf43fee04bc346 subjects=text users="169805cf20b6662156dafb7434086698eb681ac9ad741ad5bee6aee0072b1670 73017e36a2e29a226cf877ec1c8b2e45fb816445a5fda347087a97afbc2db183 2b9804626235912379ce4f10e928619fc568ad1df537d3a38c5bc5d9cffa3838" taste=12612859758252487615 role=owner release=6 first=yes device=yes canaries=yes views=7.541s times="300ms 3.221s 6.248s 10.883s 10.924s 10.981s" searchable=yes
  script 3 focus identity=4d1e2890dc5bb0155048a40894a126dac6fe370fb5a7276bbe2e1eb68c78c1d9 space=bddc4cf5d7a5c2a78e0728ca1d2582b58578f14ee53bac184fbf43fee04bc346 subjects=text users="169805cf20b6662156dafb7434086698eb681ac9ad741ad5bee6aee0072b1670 73017e36a2e29a226cf877ec1c8b2e45fb816445a5fda347087a97afbc2db183 2b9804626235912379ce4f10e928619fc568ad1df537d3a38c5bc5d9cffa3838" taste=12612859758252487615 role=member release=5 device=yes canaries=yes views=6.896s times="3.535s 3.965s 4.523s 5.129s" searchable=yes
