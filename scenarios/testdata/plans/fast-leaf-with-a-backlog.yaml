# A host with a fast link and a backlog becomes a leaf, and turns away every pull while it stores its writes. With a fixed window, they
# took a minute to reach a distant peer (delivery/timely-delivery).
lgos-sim-plan: 1
seed: 63289761619986
nodes: 3
device: ""
scenario:
  name: generated
  about: A shrunk run of a sweep.
  nodes: 3
  duration: 48s
  sample: 24s
  network:
    kind: lognormal
    jitter: 0.03
    duplicate: 0.05
    reorder: 0.06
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
    - name: travellers
      count: 1
      all: true
      role: member
      device: laptop
      up: 1 Mbit/s
      down: 1 Mbit/s
  node:
    kernel: 6
    fanout: 3
    gossip: 2.343s
    limits:
      journal_waiting: 4
      broadcast_announcements: 1
      broadcast_leaders: 2
      reconcile_wanted: 1
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes delivery fail
    - checker: delivery
      why: shrunk to what makes delivery fail
    - checker: gone
      why: shrunk to what makes delivery fail
  durable_why: the plan was shrunk for another failure
  enforce:
    - none
  searchable: true
  charters:
    - space: project
      retention: 2m0s
plan: |
  calm 48s
  end 2m50.17249763s
  sample 24s
  sample 48s
  sample 1m12s
  sample 1m36s
  sample 2m0s
  sample 2m24s
  sample 2m48s
  script 3 broadcasts identity=c918309b52f160931ba7b9450a539cd601f6bd904171813a5c8860303bc81103 space=4e42a1003034d07f196b1d32389b317308ed4373db0886ef49c324f5f721acfe times="38.376s 38.492s 38.608s 38.724s 38.84s 38.956s 39.072s 39.188s 39.304s 39.42s 39.536s 39.652s 39.768s 39.884s 40s 40.116s 40.232s 40.348s 40.464s 40.58s 40.696s 40.812s 40.928s 41.044s 41.16s 41.276s 41.392s 41.508s 41.624s 41.74s 41.856s 41.972s 42.088s 42.204s 42.32s 42.436s 42.552s 42.668s 42.784s 42.9s 43.016s 43.132s 43.248s 43.364s 43.48s 43.596s 43.712s 43.828s 43.944s 44.06s 44.176s 44.292s 44.408s 44.524s 44.64s 44.756s 44.872s 44.988s 45.104s 45.22s 45.336s" bytes=8196 searchable=yes
  script 1 broadcasts identity=f4bcbbd13688aac898fd9b157601bcd9d738952e1a8cc6631671419194644f6e space=4e42a1003034d07f196b1d32389b317308ed4373db0886ef49c324f5f721acfe times="38.376s 38.477s 38.578s 38.679s 38.78s 38.881s 38.982s 39.083s 39.184s 39.285s 39.386s 39.487s 39.588s 39.689s 39.79s 39.891s 39.992s 40.093s 40.194s 40.295s 40.396s 40.497s 40.598s 40.699s 40.8s 40.901s 41.002s 41.103s 41.204s 41.305s 41.406s 41.507s 41.608s 41.709s 41.81s 41.911s 42.012s 42.113s 42.214s 42.315s 42.416s 42.517s 42.618s 42.719s 42.82s 42.921s 43.022s 43.123s 43.224s 43.325s 43.426s 43.527s 43.628s 43.729s 43.83s 43.931s 44.032s 44.133s 44.234s 44.335s 44.436s 44.537s 44.638s 44.739s 44.84s 44.941s 45.042s 45.143s 45.244s 45.345s" bytes=7142 searchable=yes
  script 2 apps identity=28534d7fddd6df6c5db694e7e20a20cd4748ff8ea88a9bccc3d271e3dd66d560 space=4e42a1003034d07f196b1d32389b317308ed4373db0886ef49c324f5f721acfe apps=chat role=owner others=d0c40f0691a1f9ba34ddd9df15e27dda7a3e5e78e8d253e8d7f7474a9a19b850 first=true agents=false byzantine=false canaries=no times="4.024s 4.79s 9.513s 19.777s 23.328s 26.524s 30.986s 31.021s 36.273s 46.866s" photos=0.5 tokens=yes searchable=yes
