# durability: an operation that a full disk refused must be written again even if no other operation arrives.
lgos-sim-plan: 1
seed: 1
nodes: 60
hosts: 2-5
device: cpu
scenario:
  name: full-disk
  about: "Shrunk from a run that failed with durability: a host never wrote an operation that it has to its disk"
  nodes: 60
  duration: 30s
  sample: 5s
  network:
    kind: fixed
    latency: 40ms
  spaces:
    - project
  groups:
    - name: owners
      count: 2
      all: true
      role: owner
    - name: people
      role: member
      device: laptop
  durable: 0.8
  waive:
    - checker: compute
      why: shrunk to what makes durability fail
    - checker: durability
      why: shrunk to what makes durability fail
plan: |
  calm 3.5s
  end 52.2s
  script 2 compute identity=fb1677d442c91066c576175a14379c9ccdb7162c2ad59bba1a652f4a6ba89b27 space=293bd01ffc0a7478a3fff779bd81942c3d20b126f2798d6b14d43ada3e76b476 kernel=prefixsum.u32 input=400000007049c2650cd7ce9af83faaf3d6b6cc4c35528d57d159deb0cfdffe1dd3c1b0262ca353d8845bd1efbcd059c6b55cb58349365a24710eaa30ba92b03902d963dc2a2c997a7d5199648b61450bc475d35bbc7b9b9eb8694ce807922afa025c633d803fc8a27eb74eb24d2f1a83db6ff7bcbe2d31fdf5a84c7d2a0da525bfb7e3297387c89eb83afe4545828f569aa53b88e9f4a105a31dea426b69556c0f479b7e9902b5ebaca7d452aecec94cd36346c3028934cf280595775af306d2c3583d9eed545c95357f2eb04ce9a015f1aba610eb1cfc7bd527b86e101b3f015184249096d2f47b25892f3fab21ea3e91e1565177069eb174b8d5552757c09ae33c1b00 quorum=2 workers=3 times=2s
  fault full-disk 2s 2.75s hosts=4
