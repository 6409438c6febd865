# Shrunk from generated-9901-233: convergence/learn-requests: host 1 denied
# request 8589934723 (remove_prerequisite), which its state allows: cannot delete this prerequisite:
# only the creator of the prerequisite can.
# It also fails with each of 3 other network seeds.
lgos-sim-plan: 1
seed: 881324522187464
nodes: 7
hosts: 1-3,7
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with convergence/learn-requests: host 1 denied request 8589934723 (remove_prerequisite), which its state allows: cannot delete this prerequisite: only the creator of the prerequisite can"
  nodes: 7
  duration: 13s
  sample: 3.25s
  network:
    kind: lognormal
    jitter: 0.23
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
    - name: shared
      count: 2
      all: true
      role: member
      device: laptop
    - name: old
      count: 1
      kernel: 3
      all: true
      role: member
      device: laptop
  node:
    kernel: 6
    strategy: gossipsub
  durable: 1e-12
  waive:
    - checker: convergence
      why: shrunk to what makes convergence fail
    - checker: compute
      why: shrunk to what makes convergence fail
    - checker: secret
      why: shrunk to what makes convergence fail
    - checker: gone
      why: shrunk to what makes convergence fail
  durable_why: the plan was shrunk for another failure
  charters:
    - space: project
plan: |
  calm 13s
  end 1m41.067752312s
  sample 3.25s
  sample 6.5s
  sample 9.75s
  sample 13s
  sample 16.25s
  sample 19.5s
  sample 22.75s
  sample 26s
  sample 29.25s
  sample 32.5s
  sample 35.75s
  sample 39s
  sample 42.25s
  sample 45.5s
  sample 48.75s
  sample 52s
  sample 55.25s
  sample 58.5s
  sample 1m1.75s
  sample 1m5s
  sample 1m8.25s
  sample 1m11.5s
  sample 1m14.75s
  sample 1m18s
  sample 1m21.25s
  sample 1m24.5s
  sample 1m27.75s
  sample 1m31s
  sample 1m34.25s
  sample 1m37.5s
  sample 1m40.75s
  script 7 collisions identity=71803f9fdca63cfecdf7752063d67353211903e06e2aacdd531feb28ab466665 space=5b013e77b6eeb3705b4676f40847f834e920959c84968b61c3f10e0b59a0b45f apps="rights learn" users="fbc679eca0d7fc24f4a60ed0864b4474c3928093f5c5b9e72bb02a52287a61b5 1ffdf90deb434fd7420d891700b607cf87d0433c26de462b37880bb5ffc842e8 42c952e05a993ceeac7274ff91efaac51739cd43bd9f587d3ba87b92098d5e64 8229720a2b12bd72983efa64e64898e5240f7d7e4dcecf6f06608c8e45affa36 2ef5116431a8b671a97254fe3972a4db74309a8188233b4609e1ff1216f2621d 35ac9c2b52830710221ecdee5a73f38773bc80646e9bcf235bb2c0f7e4ca161d" common=13814672903056320025 together="3.014s 4.385s 6.574s 6.674s" times="2.266s 3.014s 3.622s 3.945s 4.385s 5.679s 6.154s 6.186s 6.256s 6.482s 6.574s 6.674s 7.311s 7.919s 8.367s 9.848s 9.999s 10.81s 11.111s 11.272s 12.157s" release=6
  script 1 collisions identity=d73663a2f09ea86deb9a53521eb87cc1de9c1369c4e59b2ca0a715a49718c98d space=5b013e77b6eeb3705b4676f40847f834e920959c84968b61c3f10e0b59a0b45f apps="rights learn" users="fbc679eca0d7fc24f4a60ed0864b4474c3928093f5c5b9e72bb02a52287a61b5 1ffdf90deb434fd7420d891700b607cf87d0433c26de462b37880bb5ffc842e8 42c952e05a993ceeac7274ff91efaac51739cd43bd9f587d3ba87b92098d5e64 8229720a2b12bd72983efa64e64898e5240f7d7e4dcecf6f06608c8e45affa36 2ef5116431a8b671a97254fe3972a4db74309a8188233b4609e1ff1216f2621d 35ac9c2b52830710221ecdee5a73f38773bc80646e9bcf235bb2c0f7e4ca161d" common=13814672903056320025 together="3.014s 4.385s 6.574s 6.674s" times="2.192s 2.994s 3.014s 3.068s 3.478s 4.28s 4.385s 5.098s 5.768s 6.574s 6.674s 7.631s 7.704s 8.8s 9.06s 9.386s 9.87s 9.88s 11.014s 11.411s" release=6
  script 2 collisions identity=3d0e0dfc9136b289f74b4d736779fc3c51dc29f0aef2e8fe26c2da6550523942 space=5b013e77b6eeb3705b4676f40847f834e920959c84968b61c3f10e0b59a0b45f apps="rights learn" users="fbc679eca0d7fc24f4a60ed0864b4474c3928093f5c5b9e72bb02a52287a61b5 1ffdf90deb434fd7420d891700b607cf87d0433c26de462b37880bb5ffc842e8 42c952e05a993ceeac7274ff91efaac51739cd43bd9f587d3ba87b92098d5e64 8229720a2b12bd72983efa64e64898e5240f7d7e4dcecf6f06608c8e45affa36 2ef5116431a8b671a97254fe3972a4db74309a8188233b4609e1ff1216f2621d 35ac9c2b52830710221ecdee5a73f38773bc80646e9bcf235bb2c0f7e4ca161d" common=13814672903056320025 together="3.014s 4.385s 6.574s 6.674s" times="2.837s 2.935s 3.014s 4.385s 5.452s 5.631s 6.574s 6.674s 7.693s 7.787s 9.549s 10.023s 10.559s 10.591s 10.831s 12.343s 12.5s" release=6 visitors="71803f9fdca63cfecdf7752063d67353211903e06e2aacdd531feb28ab466665 d73663a2f09ea86deb9a53521eb87cc1de9c1369c4e59b2ca0a715a49718c98d ee75e89058020bc4148c992f917e230d4172ebbf7600320a08e2f8c7ba00ddb1 2e1ec1357261b6bc26bbf105c00c39a24f9ad66d37690f401ab9486d2ef6a935"
  script 3 collisions identity=762b717132fefe59d81a234f8a5385b1ab50bab5b6340d5dca39429394895aba space=5b013e77b6eeb3705b4676f40847f834e920959c84968b61c3f10e0b59a0b45f apps="rights learn" users="fbc679eca0d7fc24f4a60ed0864b4474c3928093f5c5b9e72bb02a52287a61b5 1ffdf90deb434fd7420d891700b607cf87d0433c26de462b37880bb5ffc842e8 42c952e05a993ceeac7274ff91efaac51739cd43bd9f587d3ba87b92098d5e64 8229720a2b12bd72983efa64e64898e5240f7d7e4dcecf6f06608c8e45affa36 2ef5116431a8b671a97254fe3972a4db74309a8188233b4609e1ff1216f2621d 35ac9c2b52830710221ecdee5a73f38773bc80646e9bcf235bb2c0f7e4ca161d" common=13814672903056320025 together="3.014s 4.385s 6.574s 6.674s" times="3.014s 4.385s 4.817s 4.918s 5.989s 6.574s 6.674s 8.141s 8.764s 10.707s 10.899s 11.568s 11.786s 12.889s" release=6 visitors="71803f9fdca63cfecdf7752063d67353211903e06e2aacdd531feb28ab466665 d73663a2f09ea86deb9a53521eb87cc1de9c1369c4e59b2ca0a715a49718c98d ee75e89058020bc4148c992f917e230d4172ebbf7600320a08e2f8c7ba00ddb1 2e1ec1357261b6bc26bbf105c00c39a24f9ad66d37690f401ab9486d2ef6a935"
  script 7 upgrade identity=71803f9fdca63cfecdf7752063d67353211903e06e2aacdd531feb28ab466665 space=5b013e77b6eeb3705b4676f40847f834e920959c84968b61c3f10e0b59a0b45f times="5.707s 6.707s 7.707s 8.707s 9.707s 10.707s 11.707s 12.707s" retention_ms=0
