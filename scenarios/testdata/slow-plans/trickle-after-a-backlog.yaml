# After a burst, a host sends its writes to one beacon first, and leaves the others to a later round. A new write every few seconds must not
# postpone that round again and again (availability/quorum-serves).
lgos-sim-plan: 1
seed: 2512143168335847
nodes: 8
device: ""
scenario:
  name: generated
  about: A trickle of writes follows a burst.
  nodes: 8
  duration: 3m40s
  sample: 55s
  network:
    kind: regions
    jitter: 0.12
    loss: 0.02
    congestion: true
    transport: webrtc
    tab_timeout: 3s
  spaces:
    - project
    - lobby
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
    - name: rival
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
        kind: equivocator
        every: 1
        late: 3s
    - name: beacons
      count: 2
      all: true
      beacon: true
    - name: beacon-with-wrong-clock
      count: 1
      all: true
      beacon: true
  node:
    kernel: 6
    broadcast:
      timeout: 1.958s
      batch: 256ms
      threshold: 3
    limits:
      journal_refused: 1
      reconcile_wanted: 2
      replica_debts: 2
    membership:
      passive: 15
      cycle: 4.807s
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes availability fail
    - checker: linearizability
      why: shrunk to what makes availability fail
    - checker: availability
      why: shrunk to what makes availability fail
    - checker: gone
      why: shrunk to what makes availability fail
  durable_why: the plan was shrunk for another failure
  searchable: true
  placements:
    - space: project
      "on":
        - beacon-with-wrong-clock
        - beacons
      beacons: 3
  charters:
    - space: project
      retention: 1m0s
    - space: lobby
      retention: 1m0s
plan: |
  calm 3m40s
  end 5m4.828s
  sample 55s
  sample 1m50s
  sample 2m45s
  sample 3m40s
  sample 4m35s
  script 1 graph identity=b6ba8d6824724c4a4f0cabc295535503f2023d5153c57ee0f197eea67cb1c700 space=b81f8d04c7c322792759f588c1eee7432ce76084e54a9a86668b002e0f1aea57 times="22.127s 28.943s 44.231s 45.801s 48.067s 48.474s 48.754s 48.944s 52.873s 1m12.509s 1m27.691s 1m33.591s 1m35.979s 1m45.838s 1m51.358s 1m53.604s 1m57.572s 2m2.915s 2m3.173s 2m8.192s 2m30.649s 2m44.886s 2m53.245s 3m25.122s" searchable=yes
  script 4 graph identity=f3537c7774375904150a6dfa39300277269ad33c81a72b1379334ac49aabdd75 space=b81f8d04c7c322792759f588c1eee7432ce76084e54a9a86668b002e0f1aea57 times="17.48s 1m6.1s 1m9.78s 1m13.849s 1m15.638s 1m33.826s 1m36.763s 1m39.984s 1m49.383s 1m59.655s 2m6.103s 2m21.904s 2m23.138s 3m10.894s 3m16.996s 3m17.188s 3m36.523s" searchable=yes
  script 5 graph identity=ba72efd908b5df16db1a197594485fee2982d27d9e16c7649688b974ee0745aa space=76a218c54c9c68a7b045383b70cbce902b5306b58943c41cd0bc40b7872b099c times="3.647s 20.093s 1m2.066s 1m9.362s 1m10.387s 1m11.075s 1m35.796s 1m37.166s 1m43.415s 1m48.761s 2m7.746s 2m14.242s 2m26.114s 2m36.148s 2m36.587s 2m45.66s 2m53.806s 2m55.906s 3m4.123s 3m14.09s 3m16.232s 3m35.504s" searchable=yes
  script 2 graph identity=da3b3dd527eb1696b6e07a8c00ff84a0d7021a0b170d025496ee0921abc8db60 space=b81f8d04c7c322792759f588c1eee7432ce76084e54a9a86668b002e0f1aea57 times="6.332s 30.798s 36.487s 39.356s 52.022s 54.111s 1m3.975s 1m18.201s 1m23.463s 1m26.693s 1m27.482s 1m28.394s 1m37.973s 1m39.649s 1m44.06s 1m58.088s 2m27.168s 2m59.288s 3m11.602s 3m17.833s 3m38.394s" searchable=yes
  script 1 collisions identity=b6ba8d6824724c4a4f0cabc295535503f2023d5153c57ee0f197eea67cb1c700 space=b81f8d04c7c322792759f588c1eee7432ce76084e54a9a86668b002e0f1aea57 apps="trash links agents" users="06fa2da1cd136352b9587c5533d4cbd2c781dc6b83ca1be57b3ad867a46000db 4e71ca37e7de118dff57ec33864b43531605fdad8deb19197b2ae493f52a61b2 852a099410d125bb2126abcbdd81a567fb84daab3b2a2409b9d7c9ef3708de6a 0ebf8f4ec91c48568c12d4ccfaa929f60ef07fbe2fa2e8c9467216d36abe8bc9" common=1875655133842933574 together="1m29.058s 1m37.582s 2m32.492s" times="13.78s 1m10.572s 1m20.281s 1m29.058s 1m35.297s 1m37.582s 1m39.997s 1m41.522s 1m52.964s 2m13.679s 2m22.199s 2m25.623s 2m32.492s 2m45.971s 2m55.587s 3m0.425s 3m20.717s" release=6 final=0.5 searchable=yes
  script 4 collisions identity=f3537c7774375904150a6dfa39300277269ad33c81a72b1379334ac49aabdd75 space=b81f8d04c7c322792759f588c1eee7432ce76084e54a9a86668b002e0f1aea57 apps="trash links agents" users="06fa2da1cd136352b9587c5533d4cbd2c781dc6b83ca1be57b3ad867a46000db 4e71ca37e7de118dff57ec33864b43531605fdad8deb19197b2ae493f52a61b2 852a099410d125bb2126abcbdd81a567fb84daab3b2a2409b9d7c9ef3708de6a 0ebf8f4ec91c48568c12d4ccfaa929f60ef07fbe2fa2e8c9467216d36abe8bc9" common=1875655133842933574 together="1m29.058s 1m37.582s 2m32.492s" times="31.303s 32.489s 51.641s 1m9.882s 1m12.2s 1m29.058s 1m37.582s 1m55.223s 2m0.035s 2m10.3s 2m20.716s 2m32.492s 2m53.057s 3m0.375s 3m26.941s" release=6 final=0.5 searchable=yes
  script 5 collisions identity=ba72efd908b5df16db1a197594485fee2982d27d9e16c7649688b974ee0745aa space=b81f8d04c7c322792759f588c1eee7432ce76084e54a9a86668b002e0f1aea57 apps="trash links agents" users="06fa2da1cd136352b9587c5533d4cbd2c781dc6b83ca1be57b3ad867a46000db 4e71ca37e7de118dff57ec33864b43531605fdad8deb19197b2ae493f52a61b2 852a099410d125bb2126abcbdd81a567fb84daab3b2a2409b9d7c9ef3708de6a 0ebf8f4ec91c48568c12d4ccfaa929f60ef07fbe2fa2e8c9467216d36abe8bc9" common=1875655133842933574 together="1m29.058s 1m37.582s 2m32.492s" times="4.892s 26.022s 1m16.13s 1m29.058s 1m37.582s 1m49.105s 2m4.345s 2m8.313s 2m32.492s 2m36.584s 2m41.394s 2m59.37s 3m31.699s 3m33.998s" release=6 final=0.5 searchable=yes
  script 2 collisions identity=da3b3dd527eb1696b6e07a8c00ff84a0d7021a0b170d025496ee0921abc8db60 space=b81f8d04c7c322792759f588c1eee7432ce76084e54a9a86668b002e0f1aea57 apps="trash links agents" users="06fa2da1cd136352b9587c5533d4cbd2c781dc6b83ca1be57b3ad867a46000db 4e71ca37e7de118dff57ec33864b43531605fdad8deb19197b2ae493f52a61b2 852a099410d125bb2126abcbdd81a567fb84daab3b2a2409b9d7c9ef3708de6a 0ebf8f4ec91c48568c12d4ccfaa929f60ef07fbe2fa2e8c9467216d36abe8bc9" common=1875655133842933574 together="1m29.058s 1m37.582s 2m32.492s" times="27.791s 1m0.252s 1m18.369s 1m29.058s 1m37.582s 2m3.557s 2m32.492s 3m23.293s 3m32.148s" release=6 final=0.5 searchable=yes
  script 1 apps identity=b6ba8d6824724c4a4f0cabc295535503f2023d5153c57ee0f197eea67cb1c700 space=b81f8d04c7c322792759f588c1eee7432ce76084e54a9a86668b002e0f1aea57 apps=editor role=owner others="4e71ca37e7de118dff57ec33864b43531605fdad8deb19197b2ae493f52a61b2 852a099410d125bb2126abcbdd81a567fb84daab3b2a2409b9d7c9ef3708de6a 0ebf8f4ec91c48568c12d4ccfaa929f60ef07fbe2fa2e8c9467216d36abe8bc9" first=true agents=true byzantine=false canaries=no times="6.146s 19.423s 20.964s 54.315s 1m4.768s 1m5.968s 1m14.047s 1m21.066s 1m36.498s 1m36.784s 2m24.377s 2m30.973s 2m34.844s 3m1.637s 3m21.253s" final=0.5 trash=0.26 erases=0.05 curates=0.15 tokens=yes searchable=yes
  script 4 apps identity=f3537c7774375904150a6dfa39300277269ad33c81a72b1379334ac49aabdd75 space=b81f8d04c7c322792759f588c1eee7432ce76084e54a9a86668b002e0f1aea57 apps=editor role=member others="852a099410d125bb2126abcbdd81a567fb84daab3b2a2409b9d7c9ef3708de6a 0ebf8f4ec91c48568c12d4ccfaa929f60ef07fbe2fa2e8c9467216d36abe8bc9 06fa2da1cd136352b9587c5533d4cbd2c781dc6b83ca1be57b3ad867a46000db" first=false agents=true byzantine=false canaries=no times="33.365s 44.853s 51.299s 1m9.568s 1m20.203s 1m33.351s 1m41.22s 1m50.146s 1m50.449s 2m8.396s 2m9.664s 2m37s 2m38.721s 2m44.842s 2m59.538s 3m24.935s 3m25.041s 3m28.449s" final=0.5 trash=0.26 erases=0.05 curates=0.15 tokens=yes searchable=yes
  script 5 apps identity=ba72efd908b5df16db1a197594485fee2982d27d9e16c7649688b974ee0745aa space=b81f8d04c7c322792759f588c1eee7432ce76084e54a9a86668b002e0f1aea57 apps=editor role=member others="0ebf8f4ec91c48568c12d4ccfaa929f60ef07fbe2fa2e8c9467216d36abe8bc9 06fa2da1cd136352b9587c5533d4cbd2c781dc6b83ca1be57b3ad867a46000db 4e71ca37e7de118dff57ec33864b43531605fdad8deb19197b2ae493f52a61b2" first=false agents=true byzantine=false canaries=no times="18.706s 19.141s 28.038s 33.674s 1m19.651s 1m34.5s 1m47.813s 2m55.127s 3m38.208s" final=0.5 trash=0.26 erases=0.05 curates=0.15 tokens=yes searchable=yes
  script 2 apps identity=da3b3dd527eb1696b6e07a8c00ff84a0d7021a0b170d025496ee0921abc8db60 space=b81f8d04c7c322792759f588c1eee7432ce76084e54a9a86668b002e0f1aea57 apps=editor role=member others="06fa2da1cd136352b9587c5533d4cbd2c781dc6b83ca1be57b3ad867a46000db 4e71ca37e7de118dff57ec33864b43531605fdad8deb19197b2ae493f52a61b2 852a099410d125bb2126abcbdd81a567fb84daab3b2a2409b9d7c9ef3708de6a" first=false agents=false byzantine=true canaries=no times="4.762s 23.229s 27.673s 39.594s 1m2.728s 1m3.853s 1m11.861s 2m15.881s 2m42.379s 2m48.833s 2m54.399s 3m19.367s" final=0.5 trash=0.26 erases=0.05 curates=0.15 tokens=yes searchable=yes
  script 1 contests identity=b6ba8d6824724c4a4f0cabc295535503f2023d5153c57ee0f197eea67cb1c700 space=b81f8d04c7c322792759f588c1eee7432ce76084e54a9a86668b002e0f1aea57 value=setup times="47.95s 1m35.899s" searchable=yes
  script 1 contests identity=b6ba8d6824724c4a4f0cabc295535503f2023d5153c57ee0f197eea67cb1c700 space=b81f8d04c7c322792759f588c1eee7432ce76084e54a9a86668b002e0f1aea57 value=register times=2m24.852s searchable=yes
  script 4 contests identity=f3537c7774375904150a6dfa39300277269ad33c81a72b1379334ac49aabdd75 space=b81f8d04c7c322792759f588c1eee7432ce76084e54a9a86668b002e0f1aea57 value=register times=2m24.851s searchable=yes
  script 5 contests identity=ba72efd908b5df16db1a197594485fee2982d27d9e16c7649688b974ee0745aa space=b81f8d04c7c322792759f588c1eee7432ce76084e54a9a86668b002e0f1aea57 value=register times=2m24.852s searchable=yes
  script 8 contests identity=c344c2f7e0cc429d56ff60cb48744506d618aa279b0ba02da9f7a6d5a9abd21a space=b81f8d04c7c322792759f588c1eee7432ce76084e54a9a86668b002e0f1aea57 value=register times=2m24.853s searchable=yes
  script 1 contests identity=b6ba8d6824724c4a4f0cabc295535503f2023d5153c57ee0f197eea67cb1c700 space=b81f8d04c7c322792759f588c1eee7432ce76084e54a9a86668b002e0f1aea57 value=values times=2m25.001s searchable=yes
  script 5 contests identity=ba72efd908b5df16db1a197594485fee2982d27d9e16c7649688b974ee0745aa space=b81f8d04c7c322792759f588c1eee7432ce76084e54a9a86668b002e0f1aea57 value=set times=2m25.301s searchable=yes
  script 8 contests identity=c344c2f7e0cc429d56ff60cb48744506d618aa279b0ba02da9f7a6d5a9abd21a space=b81f8d04c7c322792759f588c1eee7432ce76084e54a9a86668b002e0f1aea57 value=set times=2m25.299s searchable=yes
  script 1 contests identity=b6ba8d6824724c4a4f0cabc295535503f2023d5153c57ee0f197eea67cb1c700 space=b81f8d04c7c322792759f588c1eee7432ce76084e54a9a86668b002e0f1aea57 value=map times=2m25.451s searchable=yes
  script 4 contests identity=f3537c7774375904150a6dfa39300277269ad33c81a72b1379334ac49aabdd75 space=b81f8d04c7c322792759f588c1eee7432ce76084e54a9a86668b002e0f1aea57 value=map times=2m25.452s searchable=yes
  script 5 contests identity=ba72efd908b5df16db1a197594485fee2982d27d9e16c7649688b974ee0745aa space=b81f8d04c7c322792759f588c1eee7432ce76084e54a9a86668b002e0f1aea57 value=map times=2m25.45s searchable=yes
  script 8 contests identity=c344c2f7e0cc429d56ff60cb48744506d618aa279b0ba02da9f7a6d5a9abd21a space=b81f8d04c7c322792759f588c1eee7432ce76084e54a9a86668b002e0f1aea57 value=map times=2m25.453s searchable=yes
  script 1 contests identity=b6ba8d6824724c4a4f0cabc295535503f2023d5153c57ee0f197eea67cb1c700 space=b81f8d04c7c322792759f588c1eee7432ce76084e54a9a86668b002e0f1aea57 value=text times=2m25.602s searchable=yes
  script 4 contests identity=f3537c7774375904150a6dfa39300277269ad33c81a72b1379334ac49aabdd75 space=b81f8d04c7c322792759f588c1eee7432ce76084e54a9a86668b002e0f1aea57 value=text times=2m25.6s searchable=yes
  script 5 contests identity=ba72efd908b5df16db1a197594485fee2982d27d9e16c7649688b974ee0745aa space=b81f8d04c7c322792759f588c1eee7432ce76084e54a9a86668b002e0f1aea57 value=text times=2m25.602s searchable=yes
  script 8 contests identity=c344c2f7e0cc429d56ff60cb48744506d618aa279b0ba02da9f7a6d5a9abd21a space=b81f8d04c7c322792759f588c1eee7432ce76084e54a9a86668b002e0f1aea57 value=text times=2m24.599s searchable=yes
  script 1 contests identity=b6ba8d6824724c4a4f0cabc295535503f2023d5153c57ee0f197eea67cb1c700 space=b81f8d04c7c322792759f588c1eee7432ce76084e54a9a86668b002e0f1aea57 value=tree times=2m25.75s searchable=yes
  script 4 contests identity=f3537c7774375904150a6dfa39300277269ad33c81a72b1379334ac49aabdd75 space=b81f8d04c7c322792759f588c1eee7432ce76084e54a9a86668b002e0f1aea57 value=tree times=2m25.751s searchable=yes
  script 5 contests identity=ba72efd908b5df16db1a197594485fee2982d27d9e16c7649688b974ee0745aa space=b81f8d04c7c322792759f588c1eee7432ce76084e54a9a86668b002e0f1aea57 value=tree times=2m25.75s searchable=yes
  script 8 contests identity=c344c2f7e0cc429d56ff60cb48744506d618aa279b0ba02da9f7a6d5a9abd21a space=b81f8d04c7c322792759f588c1eee7432ce76084e54a9a86668b002e0f1aea57 value=tree times=2m25.749s searchable=yes
  script 1 contests identity=b6ba8d6824724c4a4f0cabc295535503f2023d5153c57ee0f197eea67cb1c700 space=b81f8d04c7c322792759f588c1eee7432ce76084e54a9a86668b002e0f1aea57 value=list times=2m25.901s searchable=yes
  script 4 contests identity=f3537c7774375904150a6dfa39300277269ad33c81a72b1379334ac49aabdd75 space=b81f8d04c7c322792759f588c1eee7432ce76084e54a9a86668b002e0f1aea57 value=list times=2m25.901s searchable=yes
  script 5 contests identity=ba72efd908b5df16db1a197594485fee2982d27d9e16c7649688b974ee0745aa space=b81f8d04c7c322792759f588c1eee7432ce76084e54a9a86668b002e0f1aea57 value=list times=2m25.9s searchable=yes
  script 8 contests identity=c344c2f7e0cc429d56ff60cb48744506d618aa279b0ba02da9f7a6d5a9abd21a space=b81f8d04c7c322792759f588c1eee7432ce76084e54a9a86668b002e0f1aea57 value=list times=2m25.899s searchable=yes
  script 1 roles identity=b6ba8d6824724c4a4f0cabc295535503f2023d5153c57ee0f197eea67cb1c700 space=b81f8d04c7c322792759f588c1eee7432ce76084e54a9a86668b002e0f1aea57 do=revoke whom=ce91cb1756ec10c407e5944b1758beaca08d434002e70976b7d61797c94cee76 was=member times=2m26.199s searchable=yes
  script 1 races identity=b6ba8d6824724c4a4f0cabc295535503f2023d5153c57ee0f197eea67cb1c700 space=b81f8d04c7c322792759f588c1eee7432ce76084e54a9a86668b002e0f1aea57 release=6 within=5ms spare=2m56s peers="4 5" devices="" times="15.431s 25.167s 27.407s 48.934s 2m3.98s 2m33.849s 2m58.42s" searchable=yes
  script 1 races identity=b6ba8d6824724c4a4f0cabc295535503f2023d5153c57ee0f197eea67cb1c700 space=76a218c54c9c68a7b045383b70cbce902b5306b58943c41cd0bc40b7872b099c release=6 within=5ms spare=2m56s peers="4 5" devices="" times="15.431s 25.167s 27.407s 48.934s 2m3.98s 2m33.849s 2m58.42s" searchable=yes
  script 4 races identity=f3537c7774375904150a6dfa39300277269ad33c81a72b1379334ac49aabdd75 space=b81f8d04c7c322792759f588c1eee7432ce76084e54a9a86668b002e0f1aea57 release=6 within=5ms spare=2m56s peers="5 1" devices="" times="18.348s 25.185s 47.466s 51.785s 1m33.104s 2m25.095s 2m29.142s 2m42.403s 2m58.953s 3m2.07s 3m20.418s 3m22.194s" searchable=yes
  script 4 races identity=f3537c7774375904150a6dfa39300277269ad33c81a72b1379334ac49aabdd75 space=76a218c54c9c68a7b045383b70cbce902b5306b58943c41cd0bc40b7872b099c release=6 within=5ms spare=2m56s peers="5 1" devices="" times="18.348s 25.185s 47.466s 51.785s 1m33.104s 2m25.095s 2m29.142s 2m42.403s 2m58.953s 3m2.07s 3m20.418s 3m22.194s" searchable=yes
  script 5 races identity=ba72efd908b5df16db1a197594485fee2982d27d9e16c7649688b974ee0745aa space=b81f8d04c7c322792759f588c1eee7432ce76084e54a9a86668b002e0f1aea57 release=6 within=5ms spare=2m56s peers="1 4" devices="" times="9.947s 13.496s 42.33s 1m0.88s 1m10.221s 1m17.02s 1m50.824s 3m30.528s 3m37.195s" searchable=yes
  script 5 races identity=ba72efd908b5df16db1a197594485fee2982d27d9e16c7649688b974ee0745aa space=76a218c54c9c68a7b045383b70cbce902b5306b58943c41cd0bc40b7872b099c release=6 within=5ms spare=2m56s peers="1 4" devices="" times="9.947s 13.496s 42.33s 1m0.88s 1m10.221s 1m17.02s 1m50.824s 3m30.528s 3m37.195s" searchable=yes
  script 1 apps identity=b6ba8d6824724c4a4f0cabc295535503f2023d5153c57ee0f197eea67cb1c700 space=b81f8d04c7c322792759f588c1eee7432ce76084e54a9a86668b002e0f1aea57 apps=invitations role=owner others="" first=true agents=false byzantine=false canaries=no times="3.379s 16.137s 17.161s 19.823s 21.053s 30.824s 36.766s 55.441s 1m3.873s 1m18.89s 1m24.858s 1m26.872s 1m47.876s 1m50.734s 1m55.015s 1m57.159s 1m58.914s 2m21.254s 2m23.111s 2m29.221s 2m35.729s 2m45.962s 2m53.347s 3m6.938s 3m11.032s 3m15.35s 3m17.261s 3m18.257s" final=0.5 trash=0.21 erases=0.09 searchable=yes
  fault lost-disk 7.109524574s 7.193012494s hosts=1
  fault closed-tab 2.58790111s 2.980416777s hosts=4
  fault closed-tab 2.000728835s 2.59978901s hosts=6
  fault closed-tab 2.701787857s 3.021076499s hosts=6
  fault closed-tab 3.353637739s 4.346854342s hosts=6
  fault closed-tab 4.81695812s 5.566496997s hosts=6
  fault closed-tab 5.842398503s 6.549763463s hosts=6
  fault closed-tab 6.61111001s 6.691413021s hosts=6
  fault closed-tab 2.426625901s 2.903317298s hosts=8
  fault closed-tab 3.491250274s 3.993372412s hosts=8
  fault closed-tab 4.720226416s 4.790583873s hosts=8
  fault closed-tab 4.793281808s 5.026416491s hosts=8
  fault closed-tab 5.044572591s 5.788164437s hosts=8
  fault power-loss 3.706481908s 3.834089994s hosts=4-5
  fault partition 5.082224019s 6.641224019s from=1-2,4,8 to=3,5-7
  fault partition 6.69591696s 8.25491696s from=2-4,8 to=1,5-7
  fault power-loss 31.236839368s 32.912694676s hosts=6-7
  fault power-loss 25.092915311s 26.897496604s hosts=6-7
  fault partition 2m23.849s 2m26.849s from=4-5,8 to=1-3,6-7
  fault clock-jump 1m20.470725058s 1m20.470725058s hosts=3 jump=-1451h37m42.207206063s
