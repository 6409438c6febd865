# A leaf stores a backlog over 128 kbit/s, at peers that may hold only one operation that lacks its ancestors. If it sends far ahead of
# its receipts, they drop those writes, and it must send them again (delivery/timely-delivery).
lgos-sim-plan: 1
seed: 4047501993227031
nodes: 6
hosts: 1,4-6
device: ""
scenario:
  name: generated
  about: A shrunk run of a sweep.
  nodes: 6
  duration: 30s
  sample: 7.5s
  network:
    kind: fixed
    latency: 143ms
    jitter: 0.08
    loss: 0.01
    congestion: true
    transport: webrtc
    tab_timeout: 3s
    downlinks: strict
    granularity: packets
    unreliable: shared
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
    - name: travellers
      count: 1
      all: true
      role: member
      device: laptop
      up: 128 kbit/s
      down: 256 kbit/s
  node:
    kernel: 6
    limits:
      journal_waiting: 1
      reconcile_wanted: 1
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes delivery fail
    - checker: delivery
      why: shrunk to what makes delivery fail
  durable_why: the plan was shrunk for another failure
  enforce:
    - none
  searchable: true
  charters:
    - space: project
      version: 2
plan: |
  calm 30s
  end 3m29.08856s
  sample 7.5s
  sample 15s
  sample 22.5s
  sample 30s
  sample 37.5s
  sample 45s
  sample 52.5s
  sample 1m0s
  sample 1m7.5s
  sample 1m15s
  sample 1m22.5s
  sample 1m30s
  sample 1m37.5s
  sample 1m45s
  sample 1m52.5s
  sample 2m0s
  sample 2m7.5s
  sample 2m15s
  sample 2m22.5s
  sample 2m30s
  sample 2m37.5s
  sample 2m45s
  sample 2m52.5s
  sample 3m0s
  sample 3m7.5s
  sample 3m15s
  sample 3m22.5s
  script 1 apps identity=0907aefe84f69dfc1d95f4b06b9efedb2d4075b3a0fda6fc5f4c2c554f3cbe0a space=324708d01d708755620c06de9c9690f7844f44bbfdc8c2f4eb52c4da2a9f1937 apps="editor learn" role=member others="8eadf1a4a4a10f8014fc19763bc9f6bee73fae9c61b2420516a36453bb40822f bbde229a8da68f46b1b61d3bea8711f99cd328dfab31cafebe3c2f4cc23621a5 d25cd35880ac9faf3ec30d08c8a7e75d512b56b16eade3dffc3ebf1ad866af56 d0b603fc8c7f1926c9c964553306ed06a015ce3e75acb7b0cb49ce4c94fcb6b0 74b358843c18fbb5c44191eea0ce87ec225fbbcf71381b4e7134af0fde50fbee" first=false agents=false byzantine=false canaries=no times="2.908s 4.116s 4.33s 7.278s 8.207s 9.508s 10.513s 13.586s 14.496s 15.989s 19.525s 20.454s 20.676s 22.012s 24.962s 25.546s 28.581s 28.655s 29.538s" tokens=yes searchable=yes
  script 4 apps identity=be2da46739b40e41abd19c9a5105d0b2329eb8843167bc9c4364811bc6108760 space=324708d01d708755620c06de9c9690f7844f44bbfdc8c2f4eb52c4da2a9f1937 apps="editor learn" role=member others="d25cd35880ac9faf3ec30d08c8a7e75d512b56b16eade3dffc3ebf1ad866af56 d0b603fc8c7f1926c9c964553306ed06a015ce3e75acb7b0cb49ce4c94fcb6b0 74b358843c18fbb5c44191eea0ce87ec225fbbcf71381b4e7134af0fde50fbee 06141d058b1aa7ab86174445e4beec7624978b0f25a027439fb8c28962500eb5 8eadf1a4a4a10f8014fc19763bc9f6bee73fae9c61b2420516a36453bb40822f" first=false agents=false byzantine=false canaries=no times="9.13s 10.093s 11.371s 12.132s 13.651s 17.674s 19.206s 21.434s 27.338s" tokens=yes searchable=yes
  script 6 apps identity=67f06de9b943dec7ea551b5a85daa3a52a8238b9f3fbfe34aab2e100439876e7 space=324708d01d708755620c06de9c9690f7844f44bbfdc8c2f4eb52c4da2a9f1937 apps="editor learn" role=member others="d0b603fc8c7f1926c9c964553306ed06a015ce3e75acb7b0cb49ce4c94fcb6b0 74b358843c18fbb5c44191eea0ce87ec225fbbcf71381b4e7134af0fde50fbee 06141d058b1aa7ab86174445e4beec7624978b0f25a027439fb8c28962500eb5 8eadf1a4a4a10f8014fc19763bc9f6bee73fae9c61b2420516a36453bb40822f bbde229a8da68f46b1b61d3bea8711f99cd328dfab31cafebe3c2f4cc23621a5" first=false agents=false byzantine=false canaries=no times="2.198s 3.299s 3.309s 6.589s 7.021s 9.234s 9.458s 9.649s 15.473s 16.986s 17.017s 19.156s 22.891s 23.172s" tokens=yes searchable=yes
  script 5 apps identity=92b1ec8d3cc27049b40f974796b880c141ce216fb6fc22ae38c4cdcbbcebfb0a space=324708d01d708755620c06de9c9690f7844f44bbfdc8c2f4eb52c4da2a9f1937 apps="editor learn" role=member others="74b358843c18fbb5c44191eea0ce87ec225fbbcf71381b4e7134af0fde50fbee 06141d058b1aa7ab86174445e4beec7624978b0f25a027439fb8c28962500eb5 8eadf1a4a4a10f8014fc19763bc9f6bee73fae9c61b2420516a36453bb40822f bbde229a8da68f46b1b61d3bea8711f99cd328dfab31cafebe3c2f4cc23621a5 d25cd35880ac9faf3ec30d08c8a7e75d512b56b16eade3dffc3ebf1ad866af56" first=false agents=false byzantine=false canaries=no times="3.075s 3.655s 4.144s 4.47s 4.533s 6.226s 7.333s 10.454s 10.483s 10.734s 11.019s 11.755s 11.836s 12.857s 13.474s 13.617s 13.703s 14.594s 15.596s 16.504s 17.179s 17.666s 19.83s 22.56s 25.171s 27.549s 28.525s 28.726s" tokens=yes searchable=yes
  script 6 agents identity=67f06de9b943dec7ea551b5a85daa3a52a8238b9f3fbfe34aab2e100439876e7 space=324708d01d708755620c06de9c9690f7844f44bbfdc8c2f4eb52c4da2a9f1937 messages=1 fuel=0 deadline=1m0s agent=summary turn=0 times=25.441s other-space=324708d01d708755620c06de9c9690f7844f44bbfdc8c2f4eb52c4da2a9f1937 searchable=yes
  script 4 races identity=be2da46739b40e41abd19c9a5105d0b2329eb8843167bc9c4364811bc6108760 space=324708d01d708755620c06de9c9690f7844f44bbfdc8c2f4eb52c4da2a9f1937 release=6 within=5ms spare=24s peers="6 5 2 1 3" devices="" times="" searchable=yes
  script 6 races identity=67f06de9b943dec7ea551b5a85daa3a52a8238b9f3fbfe34aab2e100439876e7 space=324708d01d708755620c06de9c9690f7844f44bbfdc8c2f4eb52c4da2a9f1937 release=6 within=5ms spare=24s peers="5 2 1 3 4" devices="" times="" searchable=yes
  script 5 races identity=92b1ec8d3cc27049b40f974796b880c141ce216fb6fc22ae38c4cdcbbcebfb0a space=324708d01d708755620c06de9c9690f7844f44bbfdc8c2f4eb52c4da2a9f1937 release=6 within=5ms spare=24s peers="2 1 3 4 6" devices="" times="" searchable=yes
  script 5 broadcasts identity=92b1ec8d3cc27049b40f974796b880c141ce216fb6fc22ae38c4cdcbbcebfb0a space=324708d01d708755620c06de9c9690f7844f44bbfdc8c2f4eb52c4da2a9f1937 times="21.034s 21.121s 21.208s 21.295s 21.382s 21.469s 21.556s 21.643s 21.73s 21.817s 21.904s 21.991s 23.035s 23.122s 23.209s 23.296s 23.383s 23.47s 23.557s 23.644s 23.731s 23.818s 23.905s 23.992s 24.079s 24.166s 24.253s 24.34s 24.427s 24.514s 24.601s 24.688s 24.775s 24.862s 24.949s 25.036s 26.08s 26.167s 26.254s 26.341s 26.428s 26.515s 26.602s 26.689s 26.776s 26.863s 26.95s 27.037s 27.124s 27.211s 27.298s 27.385s 27.472s 27.559s 27.646s 27.733s 27.82s 27.907s 27.994s 28.081s 28.168s" bytes=2070 searchable=yes
  script 6 broadcasts identity=67f06de9b943dec7ea551b5a85daa3a52a8238b9f3fbfe34aab2e100439876e7 space=324708d01d708755620c06de9c9690f7844f44bbfdc8c2f4eb52c4da2a9f1937 times="21.456s 22.052s 22.35s 22.648s 22.946s 23.84s 24.138s 25.181s 26.224s 26.522s 27.267s 27.416s 27.565s 27.714s 28.012s 28.161s" bytes=8320 searchable=yes
  script 5 apps identity=92b1ec8d3cc27049b40f974796b880c141ce216fb6fc22ae38c4cdcbbcebfb0a space=324708d01d708755620c06de9c9690f7844f44bbfdc8c2f4eb52c4da2a9f1937 apps=chat role=member others=74b358843c18fbb5c44191eea0ce87ec225fbbcf71381b4e7134af0fde50fbee first=false agents=false byzantine=false canaries=no times="3.805s 4.577s 12.235s 14.617s 16.815s 17.285s 22.321s" trash=0.12 photos=0.5 tokens=yes searchable=yes
