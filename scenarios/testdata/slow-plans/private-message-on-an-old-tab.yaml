# A tab of release 4 subscribes to a channel, and stores a private message of it. Its release cannot read that, so it owes no new
# view (convergence/view-freshness).
lgos-sim-plan: 1
seed: 2968917265724096
nodes: 14
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 14
  duration: 20s
  sample: 5s
  network:
    kind: lognormal
    jitter: 0.36
  spaces:
    - project
  groups:
    - name: owners
      count: 1
      all: true
      role: owner
      device: laptop
    - name: people
      kernel: 5
      all: true
      role: member
      device: laptop
      index: true
    - name: shared
      count: 2
      kernel: 4
      all: true
      role: member
      device: laptop
    - name: movers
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
        kind: equivocator
        every: 2
        late: 2s
    - name: beacons
      count: 3
      all: true
      beacon: true
    - name: deployed
      count: 3
      kernel: 4
      all: true
      role: member
      device: laptop
  work:
    - kind: graph
      groups:
        - owners
        - people
        - liars
        - deployed
      operations: 79
      drafts: 0.15
      canaries: true
    - kind: collisions
      groups:
        - owners
        - people
        - liars
        - deployed
      apps:
        - session
        - remote
        - chat
      operations: 111
      shared:
        - shared
    - kind: turnover
      groups:
        - owners
        - people
      of:
        - movers
      operations: 125
  faults:
    - kind: tab-crash
      groups:
        - deployed
      begin: 6.27s
      end: 20s
      times: 1
      restart:
        least: 50ms
        most: 400ms
    - kind: partition
      groups:
        - people
      begin: 9.854s
      end: 13.817s
      count: 2
      length: 1.94s
    - kind: offline
      groups:
        - movers
      begin: 5.378s
      end: 8.764s
    - kind: torn-step
      groups:
        - beacons
      begin: 3.422s
      end: 14.377s
      restart:
        least: 50ms
        most: 695ms
    - kind: tab-crash
      groups:
        - shared
      begin: 10.964s
      end: 20s
      times: 1
      restart:
        least: 50ms
        most: 400ms
    - kind: tab-crash
      groups:
        - people
      begin: 8.828s
      end: 20s
      times: 2
      restart:
        least: 50ms
        most: 400ms
  node:
    kernel: 6
    strategy: gossipsub
    receipts: 1
    page: 64
    limits:
      snapshot_threshold: 4
      compaction_threshold: 4
    membership:
      passive: 7
      cycle: 4.641s
  disk:
    strict: 27ms
  durable: 1e-12
  waive:
    - checker: compatibility
      why: a generated scenario need not give it anything to check
    - checker: policy
      why: a generated scenario need not give it anything to check
    - checker: agreement
      why: a generated scenario need not give it anything to check
    - checker: no-framing
      why: a generated scenario need not give it anything to check
    - checker: evidence
      why: a generated scenario need not give it anything to check
    - checker: confidentiality
      why: a generated scenario need not give it anything to check
    - checker: compute
      why: a generated scenario need not give it anything to check
    - checker: linearizability
      why: a generated scenario need not give it anything to check
    - checker: availability
      why: a generated scenario need not give it anything to check
    - checker: finality
      why: a generated scenario need not give it anything to check
    - checker: overlay
      why: a generated scenario need not give it anything to check
    - checker: eclipse
      why: a generated scenario need not give it anything to check
    - checker: conservation
      why: a generated scenario need not give it anything to check
    - checker: reconciliation
      why: a generated scenario need not give it anything to check
    - checker: bounds
      why: a generated scenario need not give it anything to check
    - checker: signaling
      why: a generated scenario need not give it anything to check
    - checker: rollout
      why: a generated scenario need not give it anything to check
    - checker: agents
      why: a generated scenario need not give it anything to check
    - checker: intent
      why: a generated scenario need not give it anything to check
    - checker: kept
      why: a generated scenario need not give it anything to check
    - checker: secret
      why: a generated scenario need not give it anything to check
    - checker: gone
      why: a generated scenario need not give it anything to check
    - checker: migration
      why: a generated scenario need not give it anything to check
    - checker: upgrade
      why: a generated scenario need not give it anything to check
    - checker: history
      why: a generated scenario need not give it anything to check
  durable_why: in so small a run, one restart of an author can cost most of the replies
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
      beacons: 3
  charters:
    - space: project
      resolver: strong-removal
      delegation: true
      sealed: shared
  rollout:
    groups:
      - deployed
      - shared
    check: 1.764s
    publish:
      - at: 3.16s
        release: "6"
        percent: 100
plan: |
  calm 20s
  end 2m3.86765665s
  sample 5s
  sample 10s
  sample 15s
  sample 20s
  sample 25s
  sample 30s
  sample 35s
  sample 40s
  sample 45s
  sample 50s
  sample 55s
  sample 1m0s
  sample 1m5s
  sample 1m10s
  sample 1m15s
  sample 1m20s
  sample 1m25s
  sample 1m30s
  sample 1m35s
  sample 1m40s
  sample 1m45s
  sample 1m50s
  sample 1m55s
  sample 2m0s
  script 2 graph identity=56b5b864956ad1dde60f0dac47f22c64045c08cb20f0aaf94253aad4087fcdc5 space=fdcf4e3201150b2f2be2d15a7065a298cb58fb7bed97280e585b834766ab2147 times="2.993s 4.236s 6.208s 6.839s 7.566s 8.976s 10.06s 10.816s 13.72s 15.078s 15.603s 15.961s 16.961s 17.764s 19.855s" drafts=0.15 canaries=yes searchable=yes
  script 5 graph identity=92f5ddcdc2a98bf3a64d07d810f4062f4a560fc684a98dbd3e658d5915a57d1f space=fdcf4e3201150b2f2be2d15a7065a298cb58fb7bed97280e585b834766ab2147 times="3.669s 4.241s 9.792s 13.187s 13.946s 18.492s" drafts=0.15 canaries=yes searchable=yes
  script 12 graph identity=6f3aa3ded5abc2f5384b7b2455a3eb698175309a199e30a286dbae8ef0b30e0c space=fdcf4e3201150b2f2be2d15a7065a298cb58fb7bed97280e585b834766ab2147 times="5.171s 5.931s 6.713s 8.257s 9.22s 9.932s 10.483s 13.726s 16.609s 16.885s 16.966s 19.701s" drafts=0.15 canaries=yes searchable=yes
  script 3 graph identity=02be1c3ac7d52d36729bdf85d070cdc5690191b99f289eb9617a9c28510238ad space=fdcf4e3201150b2f2be2d15a7065a298cb58fb7bed97280e585b834766ab2147 times="3.467s 3.603s 7.359s 8.292s 11.311s 12.474s 14.039s 14.068s 14.957s 14.99s 16.373s 19.669s" drafts=0.15 canaries=yes searchable=yes
  script 6 graph identity=4011a3f22e74ec08a7cdacaf720dc03892d81ce27d3a5da4d37d13bc52594e68 space=fdcf4e3201150b2f2be2d15a7065a298cb58fb7bed97280e585b834766ab2147 times="2.381s 3.791s 9.925s 10.964s 13.166s 14.061s 14.578s 14.6s 15.825s 16.245s 16.664s 18s 19.243s 19.299s 19.839s" drafts=0.15 canaries=yes searchable=yes
  script 7 graph identity=8d10ae456423a3245670b999cf2f70f4c69af5f3a50666d5dcf2dc25145589d1 space=fdcf4e3201150b2f2be2d15a7065a298cb58fb7bed97280e585b834766ab2147 times="4.376s 4.846s 4.938s 9.837s 10.902s 12.644s 14.967s 16.741s 18.826s 19.265s" drafts=0.15 canaries=yes searchable=yes
  script 8 graph identity=066fb63a56cd1f8502c708328ee6db47dced81b1508591ebfa6ffc176b2b6975 space=fdcf4e3201150b2f2be2d15a7065a298cb58fb7bed97280e585b834766ab2147 times="3.011s 8.594s 9.15s 10.597s 10.616s 11.527s 14.377s 14.957s 18.472s" drafts=0.15 canaries=yes searchable=yes
  script 2 collisions identity=56b5b864956ad1dde60f0dac47f22c64045c08cb20f0aaf94253aad4087fcdc5 space=fdcf4e3201150b2f2be2d15a7065a298cb58fb7bed97280e585b834766ab2147 apps="session remote chat" users="0d3664f8b605c7abf62f406d2ec6f068afcef19747f449d304b0eaabe73c59af 3eb5cda868c2854a4e3c0921606691731c652890862cb0c8d717c080c41649ad b7382232256fe443437cd63111c125bdd7217eb90c833e1948f8ceae3bad0bb2 263140480e94a322d21270d1fa7b7e45a597ff1b867444e81431f65869b9fec6 4199833cb1c7b84ff305246e5b262dd1c0804a885a8dc5e2f6d8593bb92f0963 6442b62eabab9b6f73c7b61caa9ce0048a9e31008c2e0d1fd1b6d839440a04af 80d00d0afa0480f76d81d60bb984c267758af1e5d9f9a15e0e5d499ada0d45b9 0836a2fcbfc23d3e41231f4b5d7de8ca21b380a2802ce008382267e440f7b226" common=15484883638809715668 together="4.561s 9.498s 15.857s" times="4.561s 5.54s 9.498s 13.893s 14.112s 14.738s 15.857s 18.281s" release=6 searchable=yes
  script 5 collisions identity=92f5ddcdc2a98bf3a64d07d810f4062f4a560fc684a98dbd3e658d5915a57d1f space=fdcf4e3201150b2f2be2d15a7065a298cb58fb7bed97280e585b834766ab2147 apps="session remote chat" users="0d3664f8b605c7abf62f406d2ec6f068afcef19747f449d304b0eaabe73c59af 3eb5cda868c2854a4e3c0921606691731c652890862cb0c8d717c080c41649ad b7382232256fe443437cd63111c125bdd7217eb90c833e1948f8ceae3bad0bb2 263140480e94a322d21270d1fa7b7e45a597ff1b867444e81431f65869b9fec6 4199833cb1c7b84ff305246e5b262dd1c0804a885a8dc5e2f6d8593bb92f0963 6442b62eabab9b6f73c7b61caa9ce0048a9e31008c2e0d1fd1b6d839440a04af 80d00d0afa0480f76d81d60bb984c267758af1e5d9f9a15e0e5d499ada0d45b9 0836a2fcbfc23d3e41231f4b5d7de8ca21b380a2802ce008382267e440f7b226" common=15484883638809715668 together="4.561s 9.498s 15.857s" times="2.397s 2.939s 4.561s 6.091s 7.157s 7.362s 7.429s 9.498s 13.541s 15.52s 15.62s 15.857s 17.181s 17.905s 18.915s 19.842s" searchable=yes
  script 12 collisions identity=6f3aa3ded5abc2f5384b7b2455a3eb698175309a199e30a286dbae8ef0b30e0c space=fdcf4e3201150b2f2be2d15a7065a298cb58fb7bed97280e585b834766ab2147 apps="session remote chat" users="0d3664f8b605c7abf62f406d2ec6f068afcef19747f449d304b0eaabe73c59af 3eb5cda868c2854a4e3c0921606691731c652890862cb0c8d717c080c41649ad b7382232256fe443437cd63111c125bdd7217eb90c833e1948f8ceae3bad0bb2 263140480e94a322d21270d1fa7b7e45a597ff1b867444e81431f65869b9fec6 4199833cb1c7b84ff305246e5b262dd1c0804a885a8dc5e2f6d8593bb92f0963 6442b62eabab9b6f73c7b61caa9ce0048a9e31008c2e0d1fd1b6d839440a04af 80d00d0afa0480f76d81d60bb984c267758af1e5d9f9a15e0e5d499ada0d45b9 0836a2fcbfc23d3e41231f4b5d7de8ca21b380a2802ce008382267e440f7b226" common=15484883638809715668 together="4.561s 9.498s 15.857s" times="4.561s 5.981s 9.498s 10.805s 11.458s 13.598s 15.745s 15.857s 16.236s 16.245s 18.565s" searchable=yes
  script 3 collisions identity=02be1c3ac7d52d36729bdf85d070cdc5690191b99f289eb9617a9c28510238ad space=fdcf4e3201150b2f2be2d15a7065a298cb58fb7bed97280e585b834766ab2147 apps="session remote chat" users="0d3664f8b605c7abf62f406d2ec6f068afcef19747f449d304b0eaabe73c59af 3eb5cda868c2854a4e3c0921606691731c652890862cb0c8d717c080c41649ad b7382232256fe443437cd63111c125bdd7217eb90c833e1948f8ceae3bad0bb2 263140480e94a322d21270d1fa7b7e45a597ff1b867444e81431f65869b9fec6 4199833cb1c7b84ff305246e5b262dd1c0804a885a8dc5e2f6d8593bb92f0963 6442b62eabab9b6f73c7b61caa9ce0048a9e31008c2e0d1fd1b6d839440a04af 80d00d0afa0480f76d81d60bb984c267758af1e5d9f9a15e0e5d499ada0d45b9 0836a2fcbfc23d3e41231f4b5d7de8ca21b380a2802ce008382267e440f7b226" common=15484883638809715668 together="4.561s 9.498s 15.857s" times="2.362s 3.758s 3.978s 4.045s 4.457s 4.561s 7.146s 9.171s 9.498s 13.565s 14.206s 15.857s 16.361s 18.119s 18.205s 18.993s" release=6 searchable=yes
  script 6 collisions identity=4011a3f22e74ec08a7cdacaf720dc03892d81ce27d3a5da4d37d13bc52594e68 space=fdcf4e3201150b2f2be2d15a7065a298cb58fb7bed97280e585b834766ab2147 apps="session remote chat" users="0d3664f8b605c7abf62f406d2ec6f068afcef19747f449d304b0eaabe73c59af 3eb5cda868c2854a4e3c0921606691731c652890862cb0c8d717c080c41649ad b7382232256fe443437cd63111c125bdd7217eb90c833e1948f8ceae3bad0bb2 263140480e94a322d21270d1fa7b7e45a597ff1b867444e81431f65869b9fec6 4199833cb1c7b84ff305246e5b262dd1c0804a885a8dc5e2f6d8593bb92f0963 6442b62eabab9b6f73c7b61caa9ce0048a9e31008c2e0d1fd1b6d839440a04af 80d00d0afa0480f76d81d60bb984c267758af1e5d9f9a15e0e5d499ada0d45b9 0836a2fcbfc23d3e41231f4b5d7de8ca21b380a2802ce008382267e440f7b226" common=15484883638809715668 together="4.561s 9.498s 15.857s" times="3.425s 4.561s 4.747s 6.158s 9.498s 10.806s 14.041s 14.94s 15.07s 15.857s" searchable=yes
  script 7 collisions identity=8d10ae456423a3245670b999cf2f70f4c69af5f3a50666d5dcf2dc25145589d1 space=fdcf4e3201150b2f2be2d15a7065a298cb58fb7bed97280e585b834766ab2147 apps="session remote chat" users="0d3664f8b605c7abf62f406d2ec6f068afcef19747f449d304b0eaabe73c59af 3eb5cda868c2854a4e3c0921606691731c652890862cb0c8d717c080c41649ad b7382232256fe443437cd63111c125bdd7217eb90c833e1948f8ceae3bad0bb2 263140480e94a322d21270d1fa7b7e45a597ff1b867444e81431f65869b9fec6 4199833cb1c7b84ff305246e5b262dd1c0804a885a8dc5e2f6d8593bb92f0963 6442b62eabab9b6f73c7b61caa9ce0048a9e31008c2e0d1fd1b6d839440a04af 80d00d0afa0480f76d81d60bb984c267758af1e5d9f9a15e0e5d499ada0d45b9 0836a2fcbfc23d3e41231f4b5d7de8ca21b380a2802ce008382267e440f7b226" common=15484883638809715668 together="4.561s 9.498s 15.857s" times="4.099s 4.561s 9.064s 9.498s 11.482s 11.834s 11.853s 14.534s 15.095s 15.857s 18.158s" searchable=yes
  script 8 collisions identity=066fb63a56cd1f8502c708328ee6db47dced81b1508591ebfa6ffc176b2b6975 space=fdcf4e3201150b2f2be2d15a7065a298cb58fb7bed97280e585b834766ab2147 apps="session remote chat" users="0d3664f8b605c7abf62f406d2ec6f068afcef19747f449d304b0eaabe73c59af 3eb5cda868c2854a4e3c0921606691731c652890862cb0c8d717c080c41649ad b7382232256fe443437cd63111c125bdd7217eb90c833e1948f8ceae3bad0bb2 263140480e94a322d21270d1fa7b7e45a597ff1b867444e81431f65869b9fec6 4199833cb1c7b84ff305246e5b262dd1c0804a885a8dc5e2f6d8593bb92f0963 6442b62eabab9b6f73c7b61caa9ce0048a9e31008c2e0d1fd1b6d839440a04af 80d00d0afa0480f76d81d60bb984c267758af1e5d9f9a15e0e5d499ada0d45b9 0836a2fcbfc23d3e41231f4b5d7de8ca21b380a2802ce008382267e440f7b226" common=15484883638809715668 together="4.561s 9.498s 15.857s" times="2.252s 4.561s 4.839s 5.266s 7.421s 7.764s 9.498s 11.901s 14.761s 15.857s" searchable=yes
  script 1 collisions identity=f92d767ff1886dbbf29190691e91f88aceca4ed20aac33b675afc33d5f131b98 space=fdcf4e3201150b2f2be2d15a7065a298cb58fb7bed97280e585b834766ab2147 apps="session remote chat" users="0d3664f8b605c7abf62f406d2ec6f068afcef19747f449d304b0eaabe73c59af 3eb5cda868c2854a4e3c0921606691731c652890862cb0c8d717c080c41649ad b7382232256fe443437cd63111c125bdd7217eb90c833e1948f8ceae3bad0bb2 263140480e94a322d21270d1fa7b7e45a597ff1b867444e81431f65869b9fec6 4199833cb1c7b84ff305246e5b262dd1c0804a885a8dc5e2f6d8593bb92f0963 6442b62eabab9b6f73c7b61caa9ce0048a9e31008c2e0d1fd1b6d839440a04af 80d00d0afa0480f76d81d60bb984c267758af1e5d9f9a15e0e5d499ada0d45b9 0836a2fcbfc23d3e41231f4b5d7de8ca21b380a2802ce008382267e440f7b226" common=15484883638809715668 together="4.561s 9.498s 15.857s" times="2.029s 2.842s 4.561s 6.024s 6.118s 9.498s 14.9s 15.073s 15.535s 15.857s 16.68s 17.402s" visitors="56b5b864956ad1dde60f0dac47f22c64045c08cb20f0aaf94253aad4087fcdc5 92f5ddcdc2a98bf3a64d07d810f4062f4a560fc684a98dbd3e658d5915a57d1f 6f3aa3ded5abc2f5384b7b2455a3eb698175309a199e30a286dbae8ef0b30e0c 4011a3f22e74ec08a7cdacaf720dc03892d81ce27d3a5da4d37d13bc52594e68 8d10ae456423a3245670b999cf2f70f4c69af5f3a50666d5dcf2dc25145589d1 066fb63a56cd1f8502c708328ee6db47dced81b1508591ebfa6ffc176b2b6975" searchable=yes
  script 11 collisions identity=a3ef041706ff90af7c3f394099aab502eddca8449ba6e7caa66852091648b820 space=fdcf4e3201150b2f2be2d15a7065a298cb58fb7bed97280e585b834766ab2147 apps="session remote chat" users="0d3664f8b605c7abf62f406d2ec6f068afcef19747f449d304b0eaabe73c59af 3eb5cda868c2854a4e3c0921606691731c652890862cb0c8d717c080c41649ad b7382232256fe443437cd63111c125bdd7217eb90c833e1948f8ceae3bad0bb2 263140480e94a322d21270d1fa7b7e45a597ff1b867444e81431f65869b9fec6 4199833cb1c7b84ff305246e5b262dd1c0804a885a8dc5e2f6d8593bb92f0963 6442b62eabab9b6f73c7b61caa9ce0048a9e31008c2e0d1fd1b6d839440a04af 80d00d0afa0480f76d81d60bb984c267758af1e5d9f9a15e0e5d499ada0d45b9 0836a2fcbfc23d3e41231f4b5d7de8ca21b380a2802ce008382267e440f7b226" common=15484883638809715668 together="4.561s 9.498s 15.857s" times="2.822s 3.234s 4.561s 4.824s 4.913s 5.016s 5.388s 5.788s 7.535s 9.498s 10.607s 11.028s 12.146s 14.808s 15.643s 15.857s 16.311s" visitors="56b5b864956ad1dde60f0dac47f22c64045c08cb20f0aaf94253aad4087fcdc5 92f5ddcdc2a98bf3a64d07d810f4062f4a560fc684a98dbd3e658d5915a57d1f 6f3aa3ded5abc2f5384b7b2455a3eb698175309a199e30a286dbae8ef0b30e0c 4011a3f22e74ec08a7cdacaf720dc03892d81ce27d3a5da4d37d13bc52594e68 8d10ae456423a3245670b999cf2f70f4c69af5f3a50666d5dcf2dc25145589d1 066fb63a56cd1f8502c708328ee6db47dced81b1508591ebfa6ffc176b2b6975" searchable=yes
  script 2 turnover identity=56b5b864956ad1dde60f0dac47f22c64045c08cb20f0aaf94253aad4087fcdc5 space=fdcf4e3201150b2f2be2d15a7065a298cb58fb7bed97280e585b834766ab2147 role=owner others="3eb5cda868c2854a4e3c0921606691731c652890862cb0c8d717c080c41649ad b7382232256fe443437cd63111c125bdd7217eb90c833e1948f8ceae3bad0bb2 eab97ff03eaaa4c74d62c1beb3cb56b9658e8d4572e3b113f31962c587612ed4 ee89c65d90f5321f2b094d9a037b9f548cc9cab05e423c712a3fcede9933dbf6" moving="eab97ff03eaaa4c74d62c1beb3cb56b9658e8d4572e3b113f31962c587612ed4 ee89c65d90f5321f2b094d9a037b9f548cc9cab05e423c712a3fcede9933dbf6" links="" device=false agents=false tokens=yes times="2.185s 3.231s 5.404s 5.858s 5.862s 8.039s 8.421s 9.405s 10.466s 10.51s 11.361s 11.548s 11.819s 12.211s 12.544s 12.585s 15.25s 15.491s 15.839s 16.353s 17.168s 17.974s 18.379s 18.381s 19.864s" searchable=yes
  script 5 turnover identity=92f5ddcdc2a98bf3a64d07d810f4062f4a560fc684a98dbd3e658d5915a57d1f space=fdcf4e3201150b2f2be2d15a7065a298cb58fb7bed97280e585b834766ab2147 role=member others="0d3664f8b605c7abf62f406d2ec6f068afcef19747f449d304b0eaabe73c59af b7382232256fe443437cd63111c125bdd7217eb90c833e1948f8ceae3bad0bb2 eab97ff03eaaa4c74d62c1beb3cb56b9658e8d4572e3b113f31962c587612ed4 ee89c65d90f5321f2b094d9a037b9f548cc9cab05e423c712a3fcede9933dbf6" moving="eab97ff03eaaa4c74d62c1beb3cb56b9658e8d4572e3b113f31962c587612ed4 ee89c65d90f5321f2b094d9a037b9f548cc9cab05e423c712a3fcede9933dbf6" links="" device=false agents=false tokens=yes times="2.105s 3.568s 3.969s 4.057s 4.099s 4.649s 5.963s 6.006s 11.811s 11.929s 14.212s 14.703s" searchable=yes
  script 12 turnover identity=6f3aa3ded5abc2f5384b7b2455a3eb698175309a199e30a286dbae8ef0b30e0c space=fdcf4e3201150b2f2be2d15a7065a298cb58fb7bed97280e585b834766ab2147 role=member others="0d3664f8b605c7abf62f406d2ec6f068afcef19747f449d304b0eaabe73c59af 3eb5cda868c2854a4e3c0921606691731c652890862cb0c8d717c080c41649ad eab97ff03eaaa4c74d62c1beb3cb56b9658e8d4572e3b113f31962c587612ed4 ee89c65d90f5321f2b094d9a037b9f548cc9cab05e423c712a3fcede9933dbf6" moving="eab97ff03eaaa4c74d62c1beb3cb56b9658e8d4572e3b113f31962c587612ed4 ee89c65d90f5321f2b094d9a037b9f548cc9cab05e423c712a3fcede9933dbf6" links="" device=false agents=false tokens=yes times="2.391s 2.616s 2.664s 2.953s 3.695s 4.635s 4.879s 4.908s 6.074s 6.197s 6.219s 6.637s 6.664s 6.807s 9.048s 9.741s 9.747s 10.562s 11.326s 11.543s 12.214s 12.359s 13.091s 14.032s 15.093s 15.604s 16.84s 17.609s 18.029s 19.046s" searchable=yes
  script 13 turnover identity=c45f87314aa7293d74e821c76bf837fbac1524966cfa80e0c8ad1f4828695f48 space=fdcf4e3201150b2f2be2d15a7065a298cb58fb7bed97280e585b834766ab2147 role=member others="0d3664f8b605c7abf62f406d2ec6f068afcef19747f449d304b0eaabe73c59af 3eb5cda868c2854a4e3c0921606691731c652890862cb0c8d717c080c41649ad b7382232256fe443437cd63111c125bdd7217eb90c833e1948f8ceae3bad0bb2 ee89c65d90f5321f2b094d9a037b9f548cc9cab05e423c712a3fcede9933dbf6" moving="eab97ff03eaaa4c74d62c1beb3cb56b9658e8d4572e3b113f31962c587612ed4 ee89c65d90f5321f2b094d9a037b9f548cc9cab05e423c712a3fcede9933dbf6" links="" device=false agents=false tokens=yes times="2.011s 2.226s 2.768s 3.208s 3.305s 3.731s 5.448s 5.926s 6.31s 6.36s 6.994s 7.09s 7.864s 7.903s 8.785s 8.801s 9.607s 9.89s 12.175s 12.41s 13.714s 14.496s 14.738s 15.291s 15.725s 15.91s 16.043s 16.05s 16.063s 18.001s 18.433s 19.445s 19.622s 19.709s" searchable=yes
  script 14 turnover identity=21fce66aceaa17d57e1b0828b0b5b57a200c6eba83374cae2b1bb5455fb82fcf space=fdcf4e3201150b2f2be2d15a7065a298cb58fb7bed97280e585b834766ab2147 role=member others="0d3664f8b605c7abf62f406d2ec6f068afcef19747f449d304b0eaabe73c59af 3eb5cda868c2854a4e3c0921606691731c652890862cb0c8d717c080c41649ad b7382232256fe443437cd63111c125bdd7217eb90c833e1948f8ceae3bad0bb2 eab97ff03eaaa4c74d62c1beb3cb56b9658e8d4572e3b113f31962c587612ed4" moving="eab97ff03eaaa4c74d62c1beb3cb56b9658e8d4572e3b113f31962c587612ed4 ee89c65d90f5321f2b094d9a037b9f548cc9cab05e423c712a3fcede9933dbf6" links="" device=false agents=false tokens=yes times="3.01s 5.182s 5.348s 5.552s 5.732s 6.318s 7.283s 8.429s 8.689s 8.809s 9.014s 10.25s 10.461s 10.702s 12.345s 13.99s 14.917s 16.598s 16.818s 18.423s 18.73s 18.924s 19.795s 19.841s" searchable=yes
  fault tab-crash 8.430928646s 8.687862001s hosts=6
  fault tab-crash 15.163162117s 15.314131515s hosts=7
  fault tab-crash 14.06151222s 14.185915846s hosts=8
  fault partition 9.869645984s 11.809645984s from=5,12 to=1-4,6-11,13-14
  fault partition 11.839985001s 13.779985001s from=5,12 to=1-4,6-11,13-14
  fault offline 5.378s 8.764s from=13-14 to=1-14
  fault torn-step 6.752969183s 12.230469183s hosts=4 restart=183.917703ms
  fault torn-step 6.174855712s 11.652355712s hosts=9 restart=205.850973ms
  fault torn-step 6.684770552s 12.162270552s hosts=10 restart=411.72456ms
  fault tab-crash 15.527572487s 15.705067889s hosts=1
  fault tab-crash 19.437245164s 19.508951964s hosts=11
  fault tab-crash 13.967020792s 14.06257879s hosts=5
  fault tab-crash 15.623848305s 15.86400196s hosts=5
  fault tab-crash 11.456352941s 11.576109014s hosts=12
  fault tab-crash 16.641648348s 16.778917899s hosts=12
