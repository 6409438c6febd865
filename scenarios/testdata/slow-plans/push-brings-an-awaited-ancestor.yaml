# One push brings a beacon the ancestor for which over 64 writes of another host have waited. Their receipts are no answer to that push
# (bounds/receipts-per-push).
lgos-sim-plan: 1
seed: 2200058817737702
nodes: 13
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with bounds/receipts-per-push: host 11 answered one push of host 5 with more than 64 receipts"
  nodes: 13
  duration: 16s
  sample: 4s
  network:
    kind: lognormal
    jitter: 0.1
    loss: 0.01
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
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: rule-breaker
        app: learn
    - name: beacons
      count: 3
      kernel: 5
      all: true
      beacon: true
    - name: deployed
      count: 3
      kernel: 5
      all: true
      role: member
      device: laptop
  node:
    kernel: 6
    fanout: 2
  disk:
    strict: 39ms
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes bounds fail
    - checker: linearizability
      why: shrunk to what makes bounds fail
    - checker: bounds
      why: shrunk to what makes bounds fail
  durable_why: the plan was shrunk for another failure
  enforce:
    - none
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
      beacons: 3
      acks: 3
  charters:
    - space: project
      resolver: power
      delegation: true
      sealed: shared
  rollout:
    groups:
      - deployed
      - beacons
    check: 1.517s
    publish:
      - at: 2.463s
        rotate_key: true
      - at: 5.701s
        release: "6"
        percent: 100
      - at: 9.271s
        rollback: "5"
plan: |
  calm 16s
  end 3m9.505331192s
  sample 4s
  sample 8s
  sample 12s
  sample 16s
  sample 20s
  sample 24s
  sample 28s
  sample 32s
  sample 36s
  sample 40s
  sample 44s
  sample 48s
  sample 52s
  sample 56s
  sample 1m0s
  sample 1m4s
  sample 1m8s
  sample 1m12s
  sample 1m16s
  sample 1m20s
  sample 1m24s
  sample 1m28s
  sample 1m32s
  sample 1m36s
  sample 1m40s
  sample 1m44s
  sample 1m48s
  sample 1m52s
  sample 1m56s
  sample 2m0s
  sample 2m4s
  sample 2m8s
  sample 2m12s
  sample 2m16s
  sample 2m20s
  sample 2m24s
  sample 2m28s
  sample 2m32s
  sample 2m36s
  sample 2m40s
  sample 2m44s
  sample 2m48s
  sample 2m52s
  sample 2m56s
  sample 3m0s
  sample 3m4s
  sample 3m8s
  script 8 apps identity=c1b6db5f316d32e8f2a9d27a7b8c4ce36a35a25bd84b2e138bf8720c60aaba35 space=8540dfa4c7f6fddee0eb5c7e1efa5d62549ecc73849173dccdbc41c5e8b7dee1 apps="learn hub" role=owner others="291ed5ef732bae8d7c321655471c8a12c36a0226abaf8622667e51ac7e289d26 38793e9dcf5e75e928c3a68cfe8cbc683d14882fe1f14a4a22300307785d4c57 bae4c22ba521fa3e3c4087070cf51c1fd99804b36e1484a61ebb4ff85a37b625 052b79bbe8b71c85065dbeaa3849dea7ea881ea5e85ba3b2ba8e4da7079d6305 22043280476eaad0ce716cb0e3cf4072cefea977a952fedf82738e3313153e6c 6764847b857aa22a73d37d1b716badab19a9c5d5682da0188af0d87d3422695d f7551a319bf08f9a11295757f87cadb456dfdfa398a226b1ea7e00837bb7094d" first=true agents=false byzantine=false canaries=yes times="3.493s 3.924s 4.147s 5.053s 5.444s 5.839s 5.982s 6.811s 7.126s 8.599s 8.952s 9.94s 10.115s 10.524s 11.556s 11.734s 12.713s 13.044s 13.608s 14.507s" tokens=yes searchable=yes
  script 4 apps identity=30e61ac4e8c8ae74eb1b3c43bc0f43965a43793d85066fd7af43a9fa2a0b9e9c space=8540dfa4c7f6fddee0eb5c7e1efa5d62549ecc73849173dccdbc41c5e8b7dee1 apps="learn hub" role=member others="38793e9dcf5e75e928c3a68cfe8cbc683d14882fe1f14a4a22300307785d4c57 bae4c22ba521fa3e3c4087070cf51c1fd99804b36e1484a61ebb4ff85a37b625 052b79bbe8b71c85065dbeaa3849dea7ea881ea5e85ba3b2ba8e4da7079d6305 22043280476eaad0ce716cb0e3cf4072cefea977a952fedf82738e3313153e6c 6764847b857aa22a73d37d1b716badab19a9c5d5682da0188af0d87d3422695d f7551a319bf08f9a11295757f87cadb456dfdfa398a226b1ea7e00837bb7094d 631a571fd138e26cf40bdbaf0f84568ed721a4c79d01c3146e6993231270839e" first=false agents=false byzantine=false canaries=yes times="3.299s 3.312s 5.58s 7.181s 7.751s 11.768s 11.799s 12.395s 13.965s 15.235s" tokens=yes searchable=yes
  script 6 apps identity=875f2cf0933aa9382d54b0bf62de80279bf4fa7e06bbe5afd49a9afe4d1928bc space=8540dfa4c7f6fddee0eb5c7e1efa5d62549ecc73849173dccdbc41c5e8b7dee1 apps="learn hub" role=member others="bae4c22ba521fa3e3c4087070cf51c1fd99804b36e1484a61ebb4ff85a37b625 052b79bbe8b71c85065dbeaa3849dea7ea881ea5e85ba3b2ba8e4da7079d6305 22043280476eaad0ce716cb0e3cf4072cefea977a952fedf82738e3313153e6c 6764847b857aa22a73d37d1b716badab19a9c5d5682da0188af0d87d3422695d f7551a319bf08f9a11295757f87cadb456dfdfa398a226b1ea7e00837bb7094d 631a571fd138e26cf40bdbaf0f84568ed721a4c79d01c3146e6993231270839e 291ed5ef732bae8d7c321655471c8a12c36a0226abaf8622667e51ac7e289d26" first=false agents=false byzantine=false canaries=yes times="4.265s 7.55s 7.747s 8.84s 9.286s 10.386s 12.84s 14.21s 14.23s 14.933s 15.498s 15.512s" tokens=yes searchable=yes
  script 10 apps identity=85d556cd2ab2fcf11ae17522a72735818ec7ad63451b5222de59c51b0eb3f6e4 space=8540dfa4c7f6fddee0eb5c7e1efa5d62549ecc73849173dccdbc41c5e8b7dee1 apps="learn hub" role=member others="052b79bbe8b71c85065dbeaa3849dea7ea881ea5e85ba3b2ba8e4da7079d6305 22043280476eaad0ce716cb0e3cf4072cefea977a952fedf82738e3313153e6c 6764847b857aa22a73d37d1b716badab19a9c5d5682da0188af0d87d3422695d f7551a319bf08f9a11295757f87cadb456dfdfa398a226b1ea7e00837bb7094d 631a571fd138e26cf40bdbaf0f84568ed721a4c79d01c3146e6993231270839e 291ed5ef732bae8d7c321655471c8a12c36a0226abaf8622667e51ac7e289d26 38793e9dcf5e75e928c3a68cfe8cbc683d14882fe1f14a4a22300307785d4c57" first=false agents=false byzantine=false canaries=yes times="2.039s 2.166s 3.062s 5.249s 5.378s 6.761s 7.833s 8.902s 10.909s 11.242s 11.47s 15.058s 15.941s" tokens=yes searchable=yes
  script 1 apps identity=bf179c942aea1bfbe391eeafe6e54095dc295d98d51ede76d5f96695b5879669 space=8540dfa4c7f6fddee0eb5c7e1efa5d62549ecc73849173dccdbc41c5e8b7dee1 apps="learn hub" role=member others="22043280476eaad0ce716cb0e3cf4072cefea977a952fedf82738e3313153e6c 6764847b857aa22a73d37d1b716badab19a9c5d5682da0188af0d87d3422695d f7551a319bf08f9a11295757f87cadb456dfdfa398a226b1ea7e00837bb7094d 631a571fd138e26cf40bdbaf0f84568ed721a4c79d01c3146e6993231270839e 291ed5ef732bae8d7c321655471c8a12c36a0226abaf8622667e51ac7e289d26 38793e9dcf5e75e928c3a68cfe8cbc683d14882fe1f14a4a22300307785d4c57 bae4c22ba521fa3e3c4087070cf51c1fd99804b36e1484a61ebb4ff85a37b625" first=false agents=false byzantine=true canaries=yes times="2.352s 2.434s 2.588s 2.715s 2.95s 3.164s 3.902s 4.031s 5.106s 6.321s 7.606s 8.092s 9.24s 9.403s 10.451s 11.83s 12.332s 12.949s 13.676s 15.154s" tokens=yes searchable=yes
  script 2 apps identity=d176413a9192bc9004944bc0897467725535757aff9d7e5ee14b3aa19f7cc8f2 space=8540dfa4c7f6fddee0eb5c7e1efa5d62549ecc73849173dccdbc41c5e8b7dee1 apps="learn hub" role=member others="6764847b857aa22a73d37d1b716badab19a9c5d5682da0188af0d87d3422695d f7551a319bf08f9a11295757f87cadb456dfdfa398a226b1ea7e00837bb7094d 631a571fd138e26cf40bdbaf0f84568ed721a4c79d01c3146e6993231270839e 291ed5ef732bae8d7c321655471c8a12c36a0226abaf8622667e51ac7e289d26 38793e9dcf5e75e928c3a68cfe8cbc683d14882fe1f14a4a22300307785d4c57 bae4c22ba521fa3e3c4087070cf51c1fd99804b36e1484a61ebb4ff85a37b625 052b79bbe8b71c85065dbeaa3849dea7ea881ea5e85ba3b2ba8e4da7079d6305" first=false agents=false byzantine=false canaries=yes times="2.609s 2.84s 3.37s 4.707s 5.322s 6.447s 7.953s 8.976s 9.031s 9.825s 10.103s 10.124s 10.482s 10.515s 11.001s 11.067s 11.352s 11.804s 12.005s 12.479s 13.495s 13.573s 13.7s 14.533s 14.798s" tokens=yes searchable=yes
  script 9 apps identity=411fd19b4404cf3c3f18c45693db25bf11e4f4f999b821315d9af2c55bbf7184 space=8540dfa4c7f6fddee0eb5c7e1efa5d62549ecc73849173dccdbc41c5e8b7dee1 apps="learn hub" role=member others="f7551a319bf08f9a11295757f87cadb456dfdfa398a226b1ea7e00837bb7094d 631a571fd138e26cf40bdbaf0f84568ed721a4c79d01c3146e6993231270839e 291ed5ef732bae8d7c321655471c8a12c36a0226abaf8622667e51ac7e289d26 38793e9dcf5e75e928c3a68cfe8cbc683d14882fe1f14a4a22300307785d4c57 bae4c22ba521fa3e3c4087070cf51c1fd99804b36e1484a61ebb4ff85a37b625 052b79bbe8b71c85065dbeaa3849dea7ea881ea5e85ba3b2ba8e4da7079d6305 22043280476eaad0ce716cb0e3cf4072cefea977a952fedf82738e3313153e6c" first=false agents=false byzantine=false canaries=yes times="2.35s 2.56s 4.613s 8.843s 10.299s 10.566s 11.272s 12.282s 12.467s 14.321s 14.681s 14.806s 15.135s" tokens=yes searchable=yes
  script 13 apps identity=ce4dfccf755ddd0ee8f80096129c8128b45846a83d83ee759add179394f12edc space=8540dfa4c7f6fddee0eb5c7e1efa5d62549ecc73849173dccdbc41c5e8b7dee1 apps="learn hub" role=member others="631a571fd138e26cf40bdbaf0f84568ed721a4c79d01c3146e6993231270839e 291ed5ef732bae8d7c321655471c8a12c36a0226abaf8622667e51ac7e289d26 38793e9dcf5e75e928c3a68cfe8cbc683d14882fe1f14a4a22300307785d4c57 bae4c22ba521fa3e3c4087070cf51c1fd99804b36e1484a61ebb4ff85a37b625 052b79bbe8b71c85065dbeaa3849dea7ea881ea5e85ba3b2ba8e4da7079d6305 22043280476eaad0ce716cb0e3cf4072cefea977a952fedf82738e3313153e6c 6764847b857aa22a73d37d1b716badab19a9c5d5682da0188af0d87d3422695d" first=false agents=false byzantine=false canaries=yes times="3.009s 3.646s 4.686s 5.608s 6.363s 7.203s 8.443s 8.902s 11.263s 13.585s 14.388s" tokens=yes searchable=yes
  script 5 visits identity=58141f2a54633aec4c54e4e9b146d67d53b7ab34878f2d171841d21d32758d19 space=8540dfa4c7f6fddee0eb5c7e1efa5d62549ecc73849173dccdbc41c5e8b7dee1 visitor=261e933dd83ba9f60998be4ffc6b465ee6851a283f44bf84a97b54332b21e8db times="2.888s 3.159s 3.431s 3.75s 4.678s 5.356s 5.698s 5.849s 7.222s 8.797s 9.776s 13.145s 14.029s 14.626s 15.198s 15.562s 15.874s" searchable=yes
  script 12 visits identity=261e933dd83ba9f60998be4ffc6b465ee6851a283f44bf84a97b54332b21e8db space=8540dfa4c7f6fddee0eb5c7e1efa5d62549ecc73849173dccdbc41c5e8b7dee1 visitor=58141f2a54633aec4c54e4e9b146d67d53b7ab34878f2d171841d21d32758d19 times="2.811s 4.062s 5.102s 7.295s 8.626s 8.84s 9.247s 9.433s 10.363s 10.563s 10.821s 11.494s 12.342s 12.96s 13.413s 15.37s" searchable=yes
  fault tab-crash 11.469740306s 11.810607647s hosts=2
  fault tab-crash 13.429369404s 13.523665882s hosts=2
  fault tab-crash 14.633115674s 14.873434908s hosts=2
  fault tab-crash 12.18320717s 12.532081732s hosts=9
  fault tab-crash 13.054851923s 13.230850875s hosts=9
  fault tab-crash 15.065763311s 15.444106665s hosts=9
  fault tab-crash 12.51291494s 12.715341073s hosts=13
  fault tab-crash 12.978879087s 13.196589183s hosts=13
  fault tab-crash 15.056732514s 15.18274889s hosts=13
  fault partial-partition 4.116s 10.769s from=6,8,12 to=1,4,11,13
  fault bad-hosting 1.689s 12.293s hosts=2,9,13 serves=retired-key
  fault offline 3.81s 13.499s from=4-5,9 to=1-13
  fault full-disk 2.572s 12.051s hosts=2,9,13 reported=true
  fault stalled-disk 5.266s 15.276s hosts=3,7,11
  fault tab-crash 14.942602565s 15.244877656s hosts=3
  fault tab-crash 7.218442364s 7.409892431s hosts=7
  fault tab-crash 14.14888852s 14.488433771s hosts=11
# lgos-sim may replace this file unless you edit or rename it. Checksum: 0e9b86452f7f
