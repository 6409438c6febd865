# A Byzantine member writes twice into a deleted block, and only the text that follows the deletion is shown. A split inside that
# text must not reveal the other (convergence/editor-requests).
lgos-sim-plan: 1
seed: 1580752865494385
nodes: 4
hosts: 1,3-4
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with convergence/editor-requests: host 3 signed operation e2ba43cf945d for request 12884901901 (apply_block_op), but that leaves the heading \"dforged\" at depth 0 instead of the heading \"d\" at depth 0"
  nodes: 4
  duration: 14.873s
  sample: 7.4365s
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
      all: true
      role: member
      device: laptop
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: rule-breaker
        app: editor
    - name: people-2
      count: 1
      all: true
      role: admin
      build: v0.6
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
  searchable: true
  charters:
    - space: project
      version: 2
plan: |
  calm 14.5s
  end 1m25.538s
  script 1 focus identity=a95e618407d1d80e6ead50eda5562a9a0c1183567b4f085cc983f72d07976245 space=69fd40a9cb070551335ae3336bc8e86b33df5d5fe47a0247d7ff51142c69ef7e subjects=editor users="06d6d5fb086db57fc8d585a8840fecb4f54ca74e239f9026f96156d7ae1d7d73 706b741e38d0a7d86ccdac873afd7523a777b6f5b813a65e3aaa6dc9eec21e18 aa1f4323cb9077f7d10f3870bc90c5d2533a21e994c0bf3844297051ada9d872 760f6c1a58862c53d753c2acd7b4ad69d1b5bb5d07a9afdb2b7acc72ace27ab0" taste=4482513444734155429 role=owner release=6 first=yes device=yes views=7.929s times=300ms searchable=yes
  script 4 focus identity=bac4151724a6a41c55d63aa4c5d36b190421d501d9f5146fe8caf380fd4c8e35 space=69fd40a9cb070551335ae3336bc8e86b33df5d5fe47a0247d7ff51142c69ef7e subjects=editor users="06d6d5fb086db57fc8d585a8840fecb4f54ca74e239f9026f96156d7ae1d7d73 706b741e38d0a7d86ccdac873afd7523a777b6f5b813a65e3aaa6dc9eec21e18 aa1f4323cb9077f7d10f3870bc90c5d2533a21e994c0bf3844297051ada9d872 760f6c1a58862c53d753c2acd7b4ad69d1b5bb5d07a9afdb2b7acc72ace27ab0" taste=4482513444734155429 role=member release=6 byzantine=yes views=8.759s times=3.214s searchable=yes
  script 3 focus identity=3f04f3e72c486896ca7d98a4549fbf351044255ffaa38cc4587c4f7ad4f4e7cf space=69fd40a9cb070551335ae3336bc8e86b33df5d5fe47a0247d7ff51142c69ef7e subjects=editor users="06d6d5fb086db57fc8d585a8840fecb4f54ca74e239f9026f96156d7ae1d7d73 706b741e38d0a7d86ccdac873afd7523a777b6f5b813a65e3aaa6dc9eec21e18 aa1f4323cb9077f7d10f3870bc90c5d2533a21e994c0bf3844297051ada9d872 760f6c1a58862c53d753c2acd7b4ad69d1b5bb5d07a9afdb2b7acc72ace27ab0" taste=4482513444734155429 role=admin release=6 device=yes views=7.343s times=13.652s searchable=yes

