# After its links were held, a host sends a peer only announcements for a minute. conservation/flood-cost must allow for that.
lgos-sim-plan: 1
seed: 4017419730235494
nodes: 7
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 7
  duration: 11s
  sample: 2.75s
  network:
    kind: regions
    jitter: 0.17
    congestion: true
    transport: webrtc
    tab_timeout: 3s
  spaces:
    - project
  groups:
    - name: owners
      count: 2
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
  work:
    - kind: collisions
      groups:
        - owners
        - people
      apps:
        - agents
        - chat
      operations: 118
      shared:
        - shared
    - kind: outline
      groups:
        - owners
        - people
      operations: 57
      canaries: true
    - kind: apps
      groups:
        - owners
        - people
      apps:
        - messenger
      operations: 40
      canaries: true
      trash: 0.2
      tokens: true
  faults:
    - kind: reorder
      share: 0.46
      begin: 1.506s
      end: 9.179s
      reorder: 0.64
      hold: 897ms
    - kind: hold
      groups:
        - people
      begin: 7.067s
      end: 10.177s
  node:
    kernel: 6
    fanout: 3
    strategy: flood
    limits:
      journal_waiting: 4
      broadcast_announcements: 2
      reconcile_wanted: 1
      replica_debts: 1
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
  charters:
    - space: project
      resolver: seniority
      delegation: true
      sealed: shared
      retention: 1m0s
plan: |
  calm 11s
  end 1m24.55992s
  sample 2.75s
  sample 5.5s
  sample 8.25s
  sample 11s
  sample 13.75s
  sample 16.5s
  sample 19.25s
  sample 22s
  sample 24.75s
  sample 27.5s
  sample 30.25s
  sample 33s
  sample 35.75s
  sample 38.5s
  sample 41.25s
  sample 44s
  sample 46.75s
  sample 49.5s
  sample 52.25s
  sample 55s
  sample 57.75s
  sample 1m0.5s
  sample 1m3.25s
  sample 1m6s
  sample 1m8.75s
  sample 1m11.5s
  sample 1m14.25s
  sample 1m17s
  sample 1m19.75s
  sample 1m22.5s
  script 2 collisions identity=7d0fd59a5675cf35a248805b8d453b1b8aa9ecc6214af0d4963052cbdd734486 space=ee3b02f1588ca46286e4baa04f75a7c2a96869c3088dc8cc1728f9d3768e3b49 apps="agents chat" users="4b50acca043ec509c03aa72965bb6a07d6b2e638d76dcb27deb239b565eb20c4 a7c533cc2c6d00c193c65cd7b07465ca5b526b8064d502cb65ad947e86242e15 38aa237bf92a5ede2d5626c99630341b3bf3915d50a67bda8460404bf17435e3 f16d6393f40e591f09c866f28eeb1fc1defc1167db9339ece24c00446d6d4a0d f74e9d18f2d77d6d1fd203135058ad1967fd864de151542e16a0b2abfe5c93b4 ea976dbc31b004f93475bca8c48dceaa3c5318d986249525ac23e24d0d78626b f272dd2ced0ecc9387e3a06f72e03ac6fe43654268f72ec3ca9af3672b444626" common=17248086374091458769 together="4.617s 7.577s 8.892s 8.952s" times="2.197s 3.232s 4.617s 5.027s 5.059s 5.931s 6.288s 7.577s 7.62s 8.184s 8.88s 8.892s 8.952s 9.142s 9.362s 9.977s 10.221s" release=6 searchable=yes
  script 3 collisions identity=a97a4316709e89f5c903deb99cab07ffa1ec9ca527e203428781f204ac486596 space=ee3b02f1588ca46286e4baa04f75a7c2a96869c3088dc8cc1728f9d3768e3b49 apps="agents chat" users="4b50acca043ec509c03aa72965bb6a07d6b2e638d76dcb27deb239b565eb20c4 a7c533cc2c6d00c193c65cd7b07465ca5b526b8064d502cb65ad947e86242e15 38aa237bf92a5ede2d5626c99630341b3bf3915d50a67bda8460404bf17435e3 f16d6393f40e591f09c866f28eeb1fc1defc1167db9339ece24c00446d6d4a0d f74e9d18f2d77d6d1fd203135058ad1967fd864de151542e16a0b2abfe5c93b4 ea976dbc31b004f93475bca8c48dceaa3c5318d986249525ac23e24d0d78626b f272dd2ced0ecc9387e3a06f72e03ac6fe43654268f72ec3ca9af3672b444626" common=17248086374091458769 together="4.617s 7.577s 8.892s 8.952s" times="2.292s 3.221s 3.398s 4.617s 6.474s 6.592s 7.577s 7.651s 8.302s 8.892s 8.952s 9.045s 9.443s 9.456s 9.815s 9.966s 10.502s" release=6 searchable=yes
  script 1 collisions identity=7b03ba89d159c5f5a6c6f53e4ee095e4fa5f4f339f59c1f4787374e974bbc1b2 space=ee3b02f1588ca46286e4baa04f75a7c2a96869c3088dc8cc1728f9d3768e3b49 apps="agents chat" users="4b50acca043ec509c03aa72965bb6a07d6b2e638d76dcb27deb239b565eb20c4 a7c533cc2c6d00c193c65cd7b07465ca5b526b8064d502cb65ad947e86242e15 38aa237bf92a5ede2d5626c99630341b3bf3915d50a67bda8460404bf17435e3 f16d6393f40e591f09c866f28eeb1fc1defc1167db9339ece24c00446d6d4a0d f74e9d18f2d77d6d1fd203135058ad1967fd864de151542e16a0b2abfe5c93b4 ea976dbc31b004f93475bca8c48dceaa3c5318d986249525ac23e24d0d78626b f272dd2ced0ecc9387e3a06f72e03ac6fe43654268f72ec3ca9af3672b444626" common=17248086374091458769 together="4.617s 7.577s 8.892s 8.952s" times="3.198s 4.383s 4.617s 5.135s 6.409s 7.273s 7.577s 8.13s 8.246s 8.795s 8.892s 8.952s 9.405s 9.439s 9.906s 9.947s" release=6 searchable=yes
  script 5 collisions identity=f48ee2f0ed1388245bee54191d9fd78311f441836270df8c3c7742b675555f75 space=ee3b02f1588ca46286e4baa04f75a7c2a96869c3088dc8cc1728f9d3768e3b49 apps="agents chat" users="4b50acca043ec509c03aa72965bb6a07d6b2e638d76dcb27deb239b565eb20c4 a7c533cc2c6d00c193c65cd7b07465ca5b526b8064d502cb65ad947e86242e15 38aa237bf92a5ede2d5626c99630341b3bf3915d50a67bda8460404bf17435e3 f16d6393f40e591f09c866f28eeb1fc1defc1167db9339ece24c00446d6d4a0d f74e9d18f2d77d6d1fd203135058ad1967fd864de151542e16a0b2abfe5c93b4 ea976dbc31b004f93475bca8c48dceaa3c5318d986249525ac23e24d0d78626b f272dd2ced0ecc9387e3a06f72e03ac6fe43654268f72ec3ca9af3672b444626" common=17248086374091458769 together="4.617s 7.577s 8.892s 8.952s" times="2.053s 3.221s 3.632s 3.71s 3.855s 4.617s 5.029s 5.377s 5.49s 6.192s 6.38s 7.577s 8.24s 8.281s 8.393s 8.892s 8.952s 8.997s 9.406s 9.445s" release=6 searchable=yes
  script 7 collisions identity=1b752c3695a5f07fc272c7168c907360ee01fae065e92080cea7bdbab7fce56f space=ee3b02f1588ca46286e4baa04f75a7c2a96869c3088dc8cc1728f9d3768e3b49 apps="agents chat" users="4b50acca043ec509c03aa72965bb6a07d6b2e638d76dcb27deb239b565eb20c4 a7c533cc2c6d00c193c65cd7b07465ca5b526b8064d502cb65ad947e86242e15 38aa237bf92a5ede2d5626c99630341b3bf3915d50a67bda8460404bf17435e3 f16d6393f40e591f09c866f28eeb1fc1defc1167db9339ece24c00446d6d4a0d f74e9d18f2d77d6d1fd203135058ad1967fd864de151542e16a0b2abfe5c93b4 ea976dbc31b004f93475bca8c48dceaa3c5318d986249525ac23e24d0d78626b f272dd2ced0ecc9387e3a06f72e03ac6fe43654268f72ec3ca9af3672b444626" common=17248086374091458769 together="4.617s 7.577s 8.892s 8.952s" times="3.29s 4.617s 5.07s 5.112s 7.306s 7.399s 7.449s 7.577s 7.999s 8.892s 8.952s 8.972s 8.992s" release=6 searchable=yes
  script 4 collisions identity=2433bf815fdcd6dc0ab925db73ea5f8b0e98135aa616acdac3c8f7ac4a663474 space=ee3b02f1588ca46286e4baa04f75a7c2a96869c3088dc8cc1728f9d3768e3b49 apps="agents chat" users="4b50acca043ec509c03aa72965bb6a07d6b2e638d76dcb27deb239b565eb20c4 a7c533cc2c6d00c193c65cd7b07465ca5b526b8064d502cb65ad947e86242e15 38aa237bf92a5ede2d5626c99630341b3bf3915d50a67bda8460404bf17435e3 f16d6393f40e591f09c866f28eeb1fc1defc1167db9339ece24c00446d6d4a0d f74e9d18f2d77d6d1fd203135058ad1967fd864de151542e16a0b2abfe5c93b4 ea976dbc31b004f93475bca8c48dceaa3c5318d986249525ac23e24d0d78626b f272dd2ced0ecc9387e3a06f72e03ac6fe43654268f72ec3ca9af3672b444626" common=17248086374091458769 together="4.617s 7.577s 8.892s 8.952s" times="2.142s 2.26s 2.51s 3.727s 4.523s 4.617s 5.202s 5.864s 7.27s 7.577s 8.047s 8.581s 8.744s 8.892s 8.952s 10.166s" release=6 visitors="7d0fd59a5675cf35a248805b8d453b1b8aa9ecc6214af0d4963052cbdd734486 a97a4316709e89f5c903deb99cab07ffa1ec9ca527e203428781f204ac486596 7b03ba89d159c5f5a6c6f53e4ee095e4fa5f4f339f59c1f4787374e974bbc1b2 f48ee2f0ed1388245bee54191d9fd78311f441836270df8c3c7742b675555f75 1b752c3695a5f07fc272c7168c907360ee01fae065e92080cea7bdbab7fce56f" searchable=yes
  script 6 collisions identity=3841d08b9d265d4ca7bd7f1a2c98c5948337d1ebe315da01dceb464b9555e20c space=ee3b02f1588ca46286e4baa04f75a7c2a96869c3088dc8cc1728f9d3768e3b49 apps="agents chat" users="4b50acca043ec509c03aa72965bb6a07d6b2e638d76dcb27deb239b565eb20c4 a7c533cc2c6d00c193c65cd7b07465ca5b526b8064d502cb65ad947e86242e15 38aa237bf92a5ede2d5626c99630341b3bf3915d50a67bda8460404bf17435e3 f16d6393f40e591f09c866f28eeb1fc1defc1167db9339ece24c00446d6d4a0d f74e9d18f2d77d6d1fd203135058ad1967fd864de151542e16a0b2abfe5c93b4 ea976dbc31b004f93475bca8c48dceaa3c5318d986249525ac23e24d0d78626b f272dd2ced0ecc9387e3a06f72e03ac6fe43654268f72ec3ca9af3672b444626" common=17248086374091458769 together="4.617s 7.577s 8.892s 8.952s" times="2.407s 2.698s 3.197s 3.687s 4.617s 5.716s 6.674s 6.874s 7.577s 7.698s 7.928s 8.892s 8.952s 9.668s 10.543s 10.593s 10.893s 10.978s" release=6 visitors="7d0fd59a5675cf35a248805b8d453b1b8aa9ecc6214af0d4963052cbdd734486 a97a4316709e89f5c903deb99cab07ffa1ec9ca527e203428781f204ac486596 7b03ba89d159c5f5a6c6f53e4ee095e4fa5f4f339f59c1f4787374e974bbc1b2 f48ee2f0ed1388245bee54191d9fd78311f441836270df8c3c7742b675555f75 1b752c3695a5f07fc272c7168c907360ee01fae065e92080cea7bdbab7fce56f" searchable=yes
  script 2 outline identity=7d0fd59a5675cf35a248805b8d453b1b8aa9ecc6214af0d4963052cbdd734486 space=ee3b02f1588ca46286e4baa04f75a7c2a96869c3088dc8cc1728f9d3768e3b49 times="2.689s 3.862s 4.296s 5.504s 6.254s 6.571s 6.773s 8.277s 8.319s 10.257s 10.42s" canaries=yes searchable=yes
  script 3 outline identity=a97a4316709e89f5c903deb99cab07ffa1ec9ca527e203428781f204ac486596 space=ee3b02f1588ca46286e4baa04f75a7c2a96869c3088dc8cc1728f9d3768e3b49 times="2.363s 2.38s 3.572s 3.692s 4.612s 4.969s 6.153s 6.429s 8.735s 8.87s 9.896s 10.875s" canaries=yes searchable=yes
  script 1 outline identity=7b03ba89d159c5f5a6c6f53e4ee095e4fa5f4f339f59c1f4787374e974bbc1b2 space=ee3b02f1588ca46286e4baa04f75a7c2a96869c3088dc8cc1728f9d3768e3b49 times="2.251s 2.352s 4.139s 5.204s 5.457s 6.428s 6.743s 7.24s 8.209s 9.615s 10.485s" canaries=yes searchable=yes
  script 5 outline identity=f48ee2f0ed1388245bee54191d9fd78311f441836270df8c3c7742b675555f75 space=ee3b02f1588ca46286e4baa04f75a7c2a96869c3088dc8cc1728f9d3768e3b49 times="2.29s 2.475s 2.645s 5.374s 7.382s 7.617s 8.169s 8.378s 10.783s" canaries=yes searchable=yes
  script 7 outline identity=1b752c3695a5f07fc272c7168c907360ee01fae065e92080cea7bdbab7fce56f space=ee3b02f1588ca46286e4baa04f75a7c2a96869c3088dc8cc1728f9d3768e3b49 times="2.576s 2.821s 2.842s 3.401s 4.377s 4.758s 5.14s 5.955s 8.119s 8.44s 9.292s 9.841s 9.892s 10.295s" canaries=yes searchable=yes
  script 2 apps identity=7d0fd59a5675cf35a248805b8d453b1b8aa9ecc6214af0d4963052cbdd734486 space=ee3b02f1588ca46286e4baa04f75a7c2a96869c3088dc8cc1728f9d3768e3b49 apps=messenger role=owner others="a7c533cc2c6d00c193c65cd7b07465ca5b526b8064d502cb65ad947e86242e15 38aa237bf92a5ede2d5626c99630341b3bf3915d50a67bda8460404bf17435e3 f16d6393f40e591f09c866f28eeb1fc1defc1167db9339ece24c00446d6d4a0d f74e9d18f2d77d6d1fd203135058ad1967fd864de151542e16a0b2abfe5c93b4" first=true agents=false byzantine=false canaries=yes times="3.102s 3.219s 3.382s 3.931s 4.372s 5.844s 6.799s 6.933s 10.017s 10.312s 10.739s" trash=0.2 tokens=yes searchable=yes
  script 3 apps identity=a97a4316709e89f5c903deb99cab07ffa1ec9ca527e203428781f204ac486596 space=ee3b02f1588ca46286e4baa04f75a7c2a96869c3088dc8cc1728f9d3768e3b49 apps=messenger role=owner others="38aa237bf92a5ede2d5626c99630341b3bf3915d50a67bda8460404bf17435e3 f16d6393f40e591f09c866f28eeb1fc1defc1167db9339ece24c00446d6d4a0d f74e9d18f2d77d6d1fd203135058ad1967fd864de151542e16a0b2abfe5c93b4 4b50acca043ec509c03aa72965bb6a07d6b2e638d76dcb27deb239b565eb20c4" first=false agents=false byzantine=false canaries=yes times="2.38s 3.682s 5.256s 5.769s 9.167s" trash=0.2 tokens=yes searchable=yes
  script 1 apps identity=7b03ba89d159c5f5a6c6f53e4ee095e4fa5f4f339f59c1f4787374e974bbc1b2 space=ee3b02f1588ca46286e4baa04f75a7c2a96869c3088dc8cc1728f9d3768e3b49 apps=messenger role=member others="f16d6393f40e591f09c866f28eeb1fc1defc1167db9339ece24c00446d6d4a0d f74e9d18f2d77d6d1fd203135058ad1967fd864de151542e16a0b2abfe5c93b4 4b50acca043ec509c03aa72965bb6a07d6b2e638d76dcb27deb239b565eb20c4 a7c533cc2c6d00c193c65cd7b07465ca5b526b8064d502cb65ad947e86242e15" first=false agents=false byzantine=false canaries=yes times="2.406s 2.838s 3.071s 6.381s 6.856s 8.721s 9.263s" trash=0.2 tokens=yes searchable=yes
  script 5 apps identity=f48ee2f0ed1388245bee54191d9fd78311f441836270df8c3c7742b675555f75 space=ee3b02f1588ca46286e4baa04f75a7c2a96869c3088dc8cc1728f9d3768e3b49 apps=messenger role=member others="f74e9d18f2d77d6d1fd203135058ad1967fd864de151542e16a0b2abfe5c93b4 4b50acca043ec509c03aa72965bb6a07d6b2e638d76dcb27deb239b565eb20c4 a7c533cc2c6d00c193c65cd7b07465ca5b526b8064d502cb65ad947e86242e15 38aa237bf92a5ede2d5626c99630341b3bf3915d50a67bda8460404bf17435e3" first=false agents=false byzantine=false canaries=yes times="3.008s 3.794s 4.569s 5.47s 5.989s 6.216s 7.92s 9.258s" trash=0.2 tokens=yes searchable=yes
  script 7 apps identity=1b752c3695a5f07fc272c7168c907360ee01fae065e92080cea7bdbab7fce56f space=ee3b02f1588ca46286e4baa04f75a7c2a96869c3088dc8cc1728f9d3768e3b49 apps=messenger role=member others="4b50acca043ec509c03aa72965bb6a07d6b2e638d76dcb27deb239b565eb20c4 a7c533cc2c6d00c193c65cd7b07465ca5b526b8064d502cb65ad947e86242e15 38aa237bf92a5ede2d5626c99630341b3bf3915d50a67bda8460404bf17435e3 f16d6393f40e591f09c866f28eeb1fc1defc1167db9339ece24c00446d6d4a0d" first=false agents=false byzantine=false canaries=yes times="2.474s 2.532s 2.549s 4.521s 4.969s 5.867s 7.172s 9.625s 9.741s" trash=0.2 tokens=yes searchable=yes
  fault reorder 1.506s 9.179s hosts=2-3,7 reorder=0.64 hold=897ms
  fault hold 7.067s 10.177s hosts=1,5,7
