# secret: the short title of a room that the quota cuts off occurs in its public operation by chance.
lgos-sim-plan: 1
seed: 1560780289410212
luck: 852518340502230
nodes: 7
hosts: 1-4,7
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with secret/not-readable: \"a\", the title of create_room by host 1, is for its room alone, but host 2 can read it in operation e401217c05d9 (create_room), where it is not encrypted"
  nodes: 7
  duration: 3m40s
  sample: 55s
  network:
    kind: lognormal
    jitter: 0.19
    loss: 0.02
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
    - name: validators
      count: 1
      all: true
      role: admin
      device: laptop
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: cheater
        rate: 0.82
    - name: beacons
      count: 1
      all: true
      beacon: true
  node:
    kernel: 6
    page: 16
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes secret fail
    - checker: linearizability
      why: shrunk to what makes secret fail
    - checker: secret
      why: shrunk to what makes secret fail
  durable_why: the plan was shrunk for another failure
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      quota: 15360
      retention: 1m0s
plan: |
  calm 3m40s
  end 7m56.558958476s
  sample 55s
  sample 1m50s
  sample 2m45s
  sample 3m40s
  sample 4m35s
  sample 5m30s
  sample 6m25s
  sample 7m20s
  script 3 apps identity=963bf0f7d65bd5d7e9c1df18979ad51e1fb9a126d7def0517c8186c62bc7e96a space=e11a9971ceadaf2acaad7d55892cef65c382256c5b9f30ab0932e4edb05d71e2 apps="goals hub links" role=owner others="04cf0b64c0ce629f42a18ebed58c7bf3010f1e2c824c66c43d888a2c27b7189d 10eb1a4a8ad9b0e38d5be51b101404c4d4a1234e4e6b067982fbf64ef8802fec d02572c4a187f92bbc94b46578af97ca2fe0e6602853dee237fbc03a828ab860" first=true agents=false byzantine=false canaries=no times="6.203s 6.621s 7.206s 10.045s 3m39.61s" final=1 trash=0.21 erases=0.17 curates=0.15 assigns=0.15 tokens=yes
  script 1 apps identity=b4817326422f3cb9076647b102ea6634f8b7dfc707c527b45c5858b81faec69a space=e11a9971ceadaf2acaad7d55892cef65c382256c5b9f30ab0932e4edb05d71e2 apps="goals hub links" role=member others="10eb1a4a8ad9b0e38d5be51b101404c4d4a1234e4e6b067982fbf64ef8802fec d02572c4a187f92bbc94b46578af97ca2fe0e6602853dee237fbc03a828ab860 219a563fee052be9baffb68ebced5ced381fc72dcd0df5d68ac132eb3995d8f7" first=false agents=false byzantine=false canaries=no times="5.3s 6.387s 6.915s 23.766s 32.655s 45.504s 53.556s 1m3.686s 1m4.983s 1m4.985s 1m8.364s 1m11.072s" final=1 trash=0.21 erases=0.17 curates=0.15 assigns=0.15 tokens=yes
  script 2 apps identity=7dad06cbc301b3f61152ee3b3527c523eb6725ddb7ccbe7ce6e08f5d83eb469d space=e11a9971ceadaf2acaad7d55892cef65c382256c5b9f30ab0932e4edb05d71e2 apps="goals hub links" role=member others="d02572c4a187f92bbc94b46578af97ca2fe0e6602853dee237fbc03a828ab860 219a563fee052be9baffb68ebced5ced381fc72dcd0df5d68ac132eb3995d8f7 04cf0b64c0ce629f42a18ebed58c7bf3010f1e2c824c66c43d888a2c27b7189d" first=false agents=false byzantine=false canaries=no times="" final=1 trash=0.21 erases=0.17 curates=0.15 assigns=0.15 tokens=yes
  script 7 apps identity=f08ead98dc4bfb8bff336b247225b478b38c07608ad21fbfaef5ef0045eed3a2 space=e11a9971ceadaf2acaad7d55892cef65c382256c5b9f30ab0932e4edb05d71e2 apps="goals hub links" role=member others="219a563fee052be9baffb68ebced5ced381fc72dcd0df5d68ac132eb3995d8f7 04cf0b64c0ce629f42a18ebed58c7bf3010f1e2c824c66c43d888a2c27b7189d 10eb1a4a8ad9b0e38d5be51b101404c4d4a1234e4e6b067982fbf64ef8802fec" first=false agents=false byzantine=false canaries=no times="2.467s 7.703s 8.014s 8.473s 1m17.388s" final=1 trash=0.21 erases=0.17 curates=0.15 assigns=0.15 tokens=yes
  script 1 collisions identity=b4817326422f3cb9076647b102ea6634f8b7dfc707c527b45c5858b81faec69a space=e11a9971ceadaf2acaad7d55892cef65c382256c5b9f30ab0932e4edb05d71e2 apps="storage messenger editor" users="219a563fee052be9baffb68ebced5ced381fc72dcd0df5d68ac132eb3995d8f7 04cf0b64c0ce629f42a18ebed58c7bf3010f1e2c824c66c43d888a2c27b7189d 10eb1a4a8ad9b0e38d5be51b101404c4d4a1234e4e6b067982fbf64ef8802fec d02572c4a187f92bbc94b46578af97ca2fe0e6602853dee237fbc03a828ab860" common=9549385094241881232 together="10.402s 58.825s 1m0.459s 2m7.352s 2m51.098s" times="15.024s 18.633s 32.116s 35.143s 46.687s 51.123s 58.825s 59.963s 1m0.459s 1m5.426s 1m8.477s 1m29.808s 1m54.304s 3m15.459s 3m15.691s" release=6 final=1
  script 2 collisions identity=7dad06cbc301b3f61152ee3b3527c523eb6725ddb7ccbe7ce6e08f5d83eb469d space=e11a9971ceadaf2acaad7d55892cef65c382256c5b9f30ab0932e4edb05d71e2 apps="storage messenger editor" users="219a563fee052be9baffb68ebced5ced381fc72dcd0df5d68ac132eb3995d8f7 04cf0b64c0ce629f42a18ebed58c7bf3010f1e2c824c66c43d888a2c27b7189d 10eb1a4a8ad9b0e38d5be51b101404c4d4a1234e4e6b067982fbf64ef8802fec d02572c4a187f92bbc94b46578af97ca2fe0e6602853dee237fbc03a828ab860" common=9549385094241881232 together="10.402s 58.825s 1m0.459s 2m7.352s 2m51.098s" times="5.58s 5.918s" release=6 final=1
  script 7 collisions identity=f08ead98dc4bfb8bff336b247225b478b38c07608ad21fbfaef5ef0045eed3a2 space=e11a9971ceadaf2acaad7d55892cef65c382256c5b9f30ab0932e4edb05d71e2 apps="storage messenger editor" users="219a563fee052be9baffb68ebced5ced381fc72dcd0df5d68ac132eb3995d8f7 04cf0b64c0ce629f42a18ebed58c7bf3010f1e2c824c66c43d888a2c27b7189d 10eb1a4a8ad9b0e38d5be51b101404c4d4a1234e4e6b067982fbf64ef8802fec d02572c4a187f92bbc94b46578af97ca2fe0e6602853dee237fbc03a828ab860" common=9549385094241881232 together="10.402s 58.825s 1m0.459s 2m7.352s 2m51.098s" times="20.424s 23.589s 40.047s 48.156s" release=6 final=1
  script 3 races identity=963bf0f7d65bd5d7e9c1df18979ad51e1fb9a126d7def0517c8186c62bc7e96a space=e11a9971ceadaf2acaad7d55892cef65c382256c5b9f30ab0932e4edb05d71e2 release=6 within=5ms spare=2m56s peers="1 2 7" devices="" times=""
  script 1 races identity=b4817326422f3cb9076647b102ea6634f8b7dfc707c527b45c5858b81faec69a space=e11a9971ceadaf2acaad7d55892cef65c382256c5b9f30ab0932e4edb05d71e2 release=6 within=5ms spare=2m56s peers="2 7 3" devices="" times="24.222s 33.474s 50.346s 1m20.661s 3m15.781s 3m36.129s"
  script 7 races identity=f08ead98dc4bfb8bff336b247225b478b38c07608ad21fbfaef5ef0045eed3a2 space=e11a9971ceadaf2acaad7d55892cef65c382256c5b9f30ab0932e4edb05d71e2 release=6 within=5ms spare=2m56s peers="3 1 2" devices="" times="22.048s 2m21.689s 3m37.542s"
  fault slow 3.224s 13.163s hosts=3,6 factor=2 extra=252ms bandwidth=0
