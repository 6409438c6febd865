# durability: content on a host that an upgrade left behind counts as a copy.
lgos-sim-plan: 1
seed: 3360909157882619
nodes: 19
device: ""
builds:
  v0.3: 8163ca4e5c90ba4a398a4f26cb7e0905572c55c88608c829f070870c72515196
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 19
  duration: 15s
  sample: 3.75s
  network:
    kind: lognormal
    jitter: 0.07
    loss: 0.01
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
    - name: liars
      count: 1
      all: true
      role: member
      device: laptop
      liar:
        kind: rule-breaker
        app: messenger
    - name: old
      count: 1
      build: v0.3
      all: true
      role: member
      device: laptop
  work:
    - kind: apps
      groups:
        - owners
        - people
        - liars
        - old
      apps:
        - messenger
        - editor
      operations: 96
      agents: true
      closes: 0.2
      tokens: true
    - kind: upgrade
      groups:
        - owners
      at: 5.411s
    - kind: races
      groups:
        - owners
        - people
        - liars
        - old
      operations: 38
  faults:
    - kind: slow
      groups:
        - old
      begin: 5.036s
      end: 10.422s
      factor: 4.0
      extra: 190ms
    - kind: power-loss
      groups:
        - old
      begin: 5.708s
      end: 10.691s
      times: 1
      restart:
        least: 50ms
        most: 985ms
  node:
    kernel: 6
    strategy: flood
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
  charters:
    - space: project
plan: |
  calm 15s
  end 2m41.279729868s
  sample 3.75s
  sample 7.5s
  sample 11.25s
  sample 15s
  sample 18.75s
  sample 22.5s
  sample 26.25s
  sample 30s
  sample 33.75s
  sample 37.5s
  sample 41.25s
  sample 45s
  sample 48.75s
  sample 52.5s
  sample 56.25s
  sample 1m0s
  sample 1m3.75s
  sample 1m7.5s
  sample 1m11.25s
  sample 1m15s
  sample 1m18.75s
  sample 1m22.5s
  sample 1m26.25s
  sample 1m30s
  sample 1m33.75s
  sample 1m37.5s
  sample 1m41.25s
  sample 1m45s
  sample 1m48.75s
  sample 1m52.5s
  sample 1m56.25s
  sample 2m0s
  sample 2m3.75s
  sample 2m7.5s
  sample 2m11.25s
  sample 2m15s
  sample 2m18.75s
  sample 2m22.5s
  sample 2m26.25s
  sample 2m30s
  sample 2m33.75s
  sample 2m37.5s
  sample 2m41.25s
  script 9 apps identity=53ba9ab8dfc2b0be56f4dfcd89f131078ee30d6650a56319f7b833be8d354045 space=fbcf244fd4cbea1931a013b22953bd133e0aa5f3ef1cc3ea325ac84ce3991b97 apps="messenger editor" role=owner others="b69340a663f93539a40819cce765c974041fd37c7b2a1386352d6963d51a0e1d 0b5250ee93cbc9b5c5fd9bb277687593409672e089109334ed7f4417ceb156c7 17dfc903a3ee25e3c9acda359100e63002b20b8b16ae6907ca12433f0b8f6e6a 18d20060010a590f3158f1ca93be663e225a9e9caa42c29242164cc965046dfb 338eeab636cdb0e5c340489080f99c6e781d93ffa26631c7e95bd9f9f51ea57a 3c4b69ecf1f1e2d28d7ef1302e9e9019b6a7f530ddae6b05a2c5dbb0ae030233 4a0a5d1f450037eeb6a3435962f8ef554ef068dd372287bf84c7bebabab6d507 51870978944dce2ca39aaddb77bad9a954fbd6aa17427db07d0f8ca73a7716cf" first=true agents=true byzantine=false canaries=no times="2.598s 5.853s 6.073s 6.5s 7.916s" closes=0.2 tokens=yes
  script 14 apps identity=607b684b763eb0b17f4635a80e0fae2a285c626f589bde6a977df94318956ed1 space=fbcf244fd4cbea1931a013b22953bd133e0aa5f3ef1cc3ea325ac84ce3991b97 apps="messenger editor" role=owner others="0b5250ee93cbc9b5c5fd9bb277687593409672e089109334ed7f4417ceb156c7 17dfc903a3ee25e3c9acda359100e63002b20b8b16ae6907ca12433f0b8f6e6a 18d20060010a590f3158f1ca93be663e225a9e9caa42c29242164cc965046dfb 338eeab636cdb0e5c340489080f99c6e781d93ffa26631c7e95bd9f9f51ea57a 3c4b69ecf1f1e2d28d7ef1302e9e9019b6a7f530ddae6b05a2c5dbb0ae030233 4a0a5d1f450037eeb6a3435962f8ef554ef068dd372287bf84c7bebabab6d507 51870978944dce2ca39aaddb77bad9a954fbd6aa17427db07d0f8ca73a7716cf 69048ef25e3bcdde2a687090387fb5a7d2a22004db72d0776ed0624fcbe00219" first=false agents=true byzantine=false canaries=no times="10.174s 10.525s 13.074s" closes=0.2 tokens=yes
  script 2 apps identity=5c723bd7f59ca9a9418aee1a7815d05bfbb37da54ead7780665cfaa3d47480b6 space=fbcf244fd4cbea1931a013b22953bd133e0aa5f3ef1cc3ea325ac84ce3991b97 apps="messenger editor" role=member others="17dfc903a3ee25e3c9acda359100e63002b20b8b16ae6907ca12433f0b8f6e6a 18d20060010a590f3158f1ca93be663e225a9e9caa42c29242164cc965046dfb 338eeab636cdb0e5c340489080f99c6e781d93ffa26631c7e95bd9f9f51ea57a 3c4b69ecf1f1e2d28d7ef1302e9e9019b6a7f530ddae6b05a2c5dbb0ae030233 4a0a5d1f450037eeb6a3435962f8ef554ef068dd372287bf84c7bebabab6d507 51870978944dce2ca39aaddb77bad9a954fbd6aa17427db07d0f8ca73a7716cf 69048ef25e3bcdde2a687090387fb5a7d2a22004db72d0776ed0624fcbe00219 7c6d8c5c6f2e8481627685db2f61771dcafb9a1c6abb3426d6376503039be3bd" first=false agents=true byzantine=false canaries=no times="2.018s 3.631s 5.069s 5.613s 10.569s" closes=0.2 tokens=yes
  script 3 apps identity=21263f25cedf445495592cc7ffb462c713903ae33945d501d06f3309a050a15e space=fbcf244fd4cbea1931a013b22953bd133e0aa5f3ef1cc3ea325ac84ce3991b97 apps="messenger editor" role=member others="18d20060010a590f3158f1ca93be663e225a9e9caa42c29242164cc965046dfb 338eeab636cdb0e5c340489080f99c6e781d93ffa26631c7e95bd9f9f51ea57a 3c4b69ecf1f1e2d28d7ef1302e9e9019b6a7f530ddae6b05a2c5dbb0ae030233 4a0a5d1f450037eeb6a3435962f8ef554ef068dd372287bf84c7bebabab6d507 51870978944dce2ca39aaddb77bad9a954fbd6aa17427db07d0f8ca73a7716cf 69048ef25e3bcdde2a687090387fb5a7d2a22004db72d0776ed0624fcbe00219 7c6d8c5c6f2e8481627685db2f61771dcafb9a1c6abb3426d6376503039be3bd 88ed18f5caafad66fcb13ad83c2c8efd3ee8b79e5f851ae57aa2fd9651be2fbf" first=false agents=true byzantine=false canaries=no times="5.768s 5.937s 6.35s 6.873s 7.615s 10.49s" closes=0.2 tokens=yes
  script 4 apps identity=3f2b192b25df256083c79470f461e9b921d7bd3278c54038aa14187b67af7707 space=fbcf244fd4cbea1931a013b22953bd133e0aa5f3ef1cc3ea325ac84ce3991b97 apps="messenger editor" role=member others="338eeab636cdb0e5c340489080f99c6e781d93ffa26631c7e95bd9f9f51ea57a 3c4b69ecf1f1e2d28d7ef1302e9e9019b6a7f530ddae6b05a2c5dbb0ae030233 4a0a5d1f450037eeb6a3435962f8ef554ef068dd372287bf84c7bebabab6d507 51870978944dce2ca39aaddb77bad9a954fbd6aa17427db07d0f8ca73a7716cf 69048ef25e3bcdde2a687090387fb5a7d2a22004db72d0776ed0624fcbe00219 7c6d8c5c6f2e8481627685db2f61771dcafb9a1c6abb3426d6376503039be3bd 88ed18f5caafad66fcb13ad83c2c8efd3ee8b79e5f851ae57aa2fd9651be2fbf ccb4c714e29847f0f9830426ed9f341d47ff5a0d13d3dcc154c9d799fcf13d7c" first=false agents=true byzantine=false canaries=no times="3.904s 13.852s" closes=0.2 tokens=yes
  script 5 apps identity=97c502db277b69523f68f2ed9dc4fe21bcccd499568a78af2cefbd841c8bb7f8 space=fbcf244fd4cbea1931a013b22953bd133e0aa5f3ef1cc3ea325ac84ce3991b97 apps="messenger editor" role=member others="3c4b69ecf1f1e2d28d7ef1302e9e9019b6a7f530ddae6b05a2c5dbb0ae030233 4a0a5d1f450037eeb6a3435962f8ef554ef068dd372287bf84c7bebabab6d507 51870978944dce2ca39aaddb77bad9a954fbd6aa17427db07d0f8ca73a7716cf 69048ef25e3bcdde2a687090387fb5a7d2a22004db72d0776ed0624fcbe00219 7c6d8c5c6f2e8481627685db2f61771dcafb9a1c6abb3426d6376503039be3bd 88ed18f5caafad66fcb13ad83c2c8efd3ee8b79e5f851ae57aa2fd9651be2fbf ccb4c714e29847f0f9830426ed9f341d47ff5a0d13d3dcc154c9d799fcf13d7c d4547da6f29ceacafb8545a1e26c073f1ff8ead889a08a07b2a1627073c48cff" first=false agents=true byzantine=false canaries=no times="2.544s 2.64s 2.986s 6.935s 8.794s 8.796s 12.82s" closes=0.2 tokens=yes
  script 6 apps identity=2857eb34eb7ce9c41fa37123d1eba57e0e5ed4374dc21a8f4ae6d4337f0eeef8 space=fbcf244fd4cbea1931a013b22953bd133e0aa5f3ef1cc3ea325ac84ce3991b97 apps="messenger editor" role=member others="4a0a5d1f450037eeb6a3435962f8ef554ef068dd372287bf84c7bebabab6d507 51870978944dce2ca39aaddb77bad9a954fbd6aa17427db07d0f8ca73a7716cf 69048ef25e3bcdde2a687090387fb5a7d2a22004db72d0776ed0624fcbe00219 7c6d8c5c6f2e8481627685db2f61771dcafb9a1c6abb3426d6376503039be3bd 88ed18f5caafad66fcb13ad83c2c8efd3ee8b79e5f851ae57aa2fd9651be2fbf ccb4c714e29847f0f9830426ed9f341d47ff5a0d13d3dcc154c9d799fcf13d7c d4547da6f29ceacafb8545a1e26c073f1ff8ead889a08a07b2a1627073c48cff dde4d96b10fe220d245630a6137de4c5f5674d293c6e3a36d4e90ac8f23743d6" first=false agents=true byzantine=false canaries=no times="3.276s 3.732s 5.605s 6.463s 6.811s 7.682s 9.123s 14.927s" closes=0.2 tokens=yes
  script 7 apps identity=3c65dd2c0291bb45ead10d171f1adeb4fb4c7202b2a1eefaf86087969bf65011 space=fbcf244fd4cbea1931a013b22953bd133e0aa5f3ef1cc3ea325ac84ce3991b97 apps="messenger editor" role=member others="51870978944dce2ca39aaddb77bad9a954fbd6aa17427db07d0f8ca73a7716cf 69048ef25e3bcdde2a687090387fb5a7d2a22004db72d0776ed0624fcbe00219 7c6d8c5c6f2e8481627685db2f61771dcafb9a1c6abb3426d6376503039be3bd 88ed18f5caafad66fcb13ad83c2c8efd3ee8b79e5f851ae57aa2fd9651be2fbf ccb4c714e29847f0f9830426ed9f341d47ff5a0d13d3dcc154c9d799fcf13d7c d4547da6f29ceacafb8545a1e26c073f1ff8ead889a08a07b2a1627073c48cff dde4d96b10fe220d245630a6137de4c5f5674d293c6e3a36d4e90ac8f23743d6 e21a439e069369c1a822925c3d92ad3602fe11b61b90b9f0ed41af139bb9b4b0" first=false agents=true byzantine=false canaries=no times="3.312s 6.942s 8.471s 11.757s 12.022s 13.7s 14.453s" closes=0.2 tokens=yes
  script 8 apps identity=3c2ac1562718a3a59c117dd03860788699f8b2ce13c9881e23f85cb9681f7b8f space=fbcf244fd4cbea1931a013b22953bd133e0aa5f3ef1cc3ea325ac84ce3991b97 apps="messenger editor" role=member others="69048ef25e3bcdde2a687090387fb5a7d2a22004db72d0776ed0624fcbe00219 7c6d8c5c6f2e8481627685db2f61771dcafb9a1c6abb3426d6376503039be3bd 88ed18f5caafad66fcb13ad83c2c8efd3ee8b79e5f851ae57aa2fd9651be2fbf ccb4c714e29847f0f9830426ed9f341d47ff5a0d13d3dcc154c9d799fcf13d7c d4547da6f29ceacafb8545a1e26c073f1ff8ead889a08a07b2a1627073c48cff dde4d96b10fe220d245630a6137de4c5f5674d293c6e3a36d4e90ac8f23743d6 e21a439e069369c1a822925c3d92ad3602fe11b61b90b9f0ed41af139bb9b4b0 e46d2211218fefbf12c970f4311138c59856ed14217d92f2ff9f5641a223c555" first=false agents=true byzantine=false canaries=no times="3.683s 7.983s 9.697s" closes=0.2 tokens=yes
  script 10 apps identity=d0eb92eea33fd94e9699cc1d39fcece76012bea453583041027111f5f7ec221f space=fbcf244fd4cbea1931a013b22953bd133e0aa5f3ef1cc3ea325ac84ce3991b97 apps="messenger editor" role=member others="7c6d8c5c6f2e8481627685db2f61771dcafb9a1c6abb3426d6376503039be3bd 88ed18f5caafad66fcb13ad83c2c8efd3ee8b79e5f851ae57aa2fd9651be2fbf ccb4c714e29847f0f9830426ed9f341d47ff5a0d13d3dcc154c9d799fcf13d7c d4547da6f29ceacafb8545a1e26c073f1ff8ead889a08a07b2a1627073c48cff dde4d96b10fe220d245630a6137de4c5f5674d293c6e3a36d4e90ac8f23743d6 e21a439e069369c1a822925c3d92ad3602fe11b61b90b9f0ed41af139bb9b4b0 e46d2211218fefbf12c970f4311138c59856ed14217d92f2ff9f5641a223c555 9007571760ff482f84618110669f891cc3e0ba58e107fed2101b1553a389aaee" first=false agents=true byzantine=false canaries=no times="2.74s 5.179s 8.682s 9.472s 11.45s 13.97s" closes=0.2 tokens=yes
  script 11 apps identity=aca417bac510bb3cce3dd5f937be126f292c435c128023126310967f2db99cec space=fbcf244fd4cbea1931a013b22953bd133e0aa5f3ef1cc3ea325ac84ce3991b97 apps="messenger editor" role=member others="88ed18f5caafad66fcb13ad83c2c8efd3ee8b79e5f851ae57aa2fd9651be2fbf ccb4c714e29847f0f9830426ed9f341d47ff5a0d13d3dcc154c9d799fcf13d7c d4547da6f29ceacafb8545a1e26c073f1ff8ead889a08a07b2a1627073c48cff dde4d96b10fe220d245630a6137de4c5f5674d293c6e3a36d4e90ac8f23743d6 e21a439e069369c1a822925c3d92ad3602fe11b61b90b9f0ed41af139bb9b4b0 e46d2211218fefbf12c970f4311138c59856ed14217d92f2ff9f5641a223c555 9007571760ff482f84618110669f891cc3e0ba58e107fed2101b1553a389aaee 006a20c503721d6fae8f852cbf5406667fa25b0ddc8b14b184419ac0eceedc7f" first=false agents=true byzantine=false canaries=no times="8.131s 14.701s" closes=0.2 tokens=yes
  script 12 apps identity=59573560e68cf9d410b6a4298bc46d957efe44b74468a26eb8a6ef36420e68c3 space=fbcf244fd4cbea1931a013b22953bd133e0aa5f3ef1cc3ea325ac84ce3991b97 apps="messenger editor" role=member others="ccb4c714e29847f0f9830426ed9f341d47ff5a0d13d3dcc154c9d799fcf13d7c d4547da6f29ceacafb8545a1e26c073f1ff8ead889a08a07b2a1627073c48cff dde4d96b10fe220d245630a6137de4c5f5674d293c6e3a36d4e90ac8f23743d6 e21a439e069369c1a822925c3d92ad3602fe11b61b90b9f0ed41af139bb9b4b0 e46d2211218fefbf12c970f4311138c59856ed14217d92f2ff9f5641a223c555 9007571760ff482f84618110669f891cc3e0ba58e107fed2101b1553a389aaee 006a20c503721d6fae8f852cbf5406667fa25b0ddc8b14b184419ac0eceedc7f 5e59faabbbd9c59e4595660c6a3d4e2c86e0e5f3fd04774d082e94174a2e2846" first=false agents=true byzantine=false canaries=no times="2.073s 3.316s 6.348s 9.456s 12.495s" closes=0.2 tokens=yes
  script 15 apps identity=becef1490e91e036b0b9903a60b71874440281e08bd9abab7fde8fc6831fa6a5 space=fbcf244fd4cbea1931a013b22953bd133e0aa5f3ef1cc3ea325ac84ce3991b97 apps="messenger editor" role=member others="d4547da6f29ceacafb8545a1e26c073f1ff8ead889a08a07b2a1627073c48cff dde4d96b10fe220d245630a6137de4c5f5674d293c6e3a36d4e90ac8f23743d6 e21a439e069369c1a822925c3d92ad3602fe11b61b90b9f0ed41af139bb9b4b0 e46d2211218fefbf12c970f4311138c59856ed14217d92f2ff9f5641a223c555 9007571760ff482f84618110669f891cc3e0ba58e107fed2101b1553a389aaee 006a20c503721d6fae8f852cbf5406667fa25b0ddc8b14b184419ac0eceedc7f 5e59faabbbd9c59e4595660c6a3d4e2c86e0e5f3fd04774d082e94174a2e2846 b69340a663f93539a40819cce765c974041fd37c7b2a1386352d6963d51a0e1d" first=false agents=true byzantine=false canaries=no times="2.813s 3.118s 3.298s 4.68s 7.065s" closes=0.2 tokens=yes
  script 16 apps identity=678380d58ff601b7454f426f22df6c454784c0bb4d72113eed9dc1db6130b579 space=fbcf244fd4cbea1931a013b22953bd133e0aa5f3ef1cc3ea325ac84ce3991b97 apps="messenger editor" role=member others="dde4d96b10fe220d245630a6137de4c5f5674d293c6e3a36d4e90ac8f23743d6 e21a439e069369c1a822925c3d92ad3602fe11b61b90b9f0ed41af139bb9b4b0 e46d2211218fefbf12c970f4311138c59856ed14217d92f2ff9f5641a223c555 9007571760ff482f84618110669f891cc3e0ba58e107fed2101b1553a389aaee 006a20c503721d6fae8f852cbf5406667fa25b0ddc8b14b184419ac0eceedc7f 5e59faabbbd9c59e4595660c6a3d4e2c86e0e5f3fd04774d082e94174a2e2846 b69340a663f93539a40819cce765c974041fd37c7b2a1386352d6963d51a0e1d 0b5250ee93cbc9b5c5fd9bb277687593409672e089109334ed7f4417ceb156c7" first=false agents=true byzantine=false canaries=no times="5.115s 5.568s 6.079s 6.438s 8.255s 10.151s 11.807s" closes=0.2 tokens=yes
  script 17 apps identity=8f88970d1be4dcb545b5a9fb72c37053a5320322e6b835ca457177004c9a80ef space=fbcf244fd4cbea1931a013b22953bd133e0aa5f3ef1cc3ea325ac84ce3991b97 apps="messenger editor" role=member others="e21a439e069369c1a822925c3d92ad3602fe11b61b90b9f0ed41af139bb9b4b0 e46d2211218fefbf12c970f4311138c59856ed14217d92f2ff9f5641a223c555 9007571760ff482f84618110669f891cc3e0ba58e107fed2101b1553a389aaee 006a20c503721d6fae8f852cbf5406667fa25b0ddc8b14b184419ac0eceedc7f 5e59faabbbd9c59e4595660c6a3d4e2c86e0e5f3fd04774d082e94174a2e2846 b69340a663f93539a40819cce765c974041fd37c7b2a1386352d6963d51a0e1d 0b5250ee93cbc9b5c5fd9bb277687593409672e089109334ed7f4417ceb156c7 17dfc903a3ee25e3c9acda359100e63002b20b8b16ae6907ca12433f0b8f6e6a" first=false agents=true byzantine=false canaries=no times="2.102s 3.994s 7.229s 10.28s 13.809s 14.15s 14.633s" closes=0.2 tokens=yes
  script 18 apps identity=34fea15d40793192d12f4560eced72050674aba7f3360b16bd265078f79dd03e space=fbcf244fd4cbea1931a013b22953bd133e0aa5f3ef1cc3ea325ac84ce3991b97 apps="messenger editor" role=member others="e46d2211218fefbf12c970f4311138c59856ed14217d92f2ff9f5641a223c555 9007571760ff482f84618110669f891cc3e0ba58e107fed2101b1553a389aaee 006a20c503721d6fae8f852cbf5406667fa25b0ddc8b14b184419ac0eceedc7f 5e59faabbbd9c59e4595660c6a3d4e2c86e0e5f3fd04774d082e94174a2e2846 b69340a663f93539a40819cce765c974041fd37c7b2a1386352d6963d51a0e1d 0b5250ee93cbc9b5c5fd9bb277687593409672e089109334ed7f4417ceb156c7 17dfc903a3ee25e3c9acda359100e63002b20b8b16ae6907ca12433f0b8f6e6a 18d20060010a590f3158f1ca93be663e225a9e9caa42c29242164cc965046dfb" first=false agents=true byzantine=false canaries=no times="2.099s 7.503s 13.853s" closes=0.2 tokens=yes
  script 19 apps identity=37337227748b5dc9e548d7d384ec245a00d4785c201ba741cca5624982e5fd82 space=fbcf244fd4cbea1931a013b22953bd133e0aa5f3ef1cc3ea325ac84ce3991b97 apps="messenger editor" role=member others="9007571760ff482f84618110669f891cc3e0ba58e107fed2101b1553a389aaee 006a20c503721d6fae8f852cbf5406667fa25b0ddc8b14b184419ac0eceedc7f 5e59faabbbd9c59e4595660c6a3d4e2c86e0e5f3fd04774d082e94174a2e2846 b69340a663f93539a40819cce765c974041fd37c7b2a1386352d6963d51a0e1d 0b5250ee93cbc9b5c5fd9bb277687593409672e089109334ed7f4417ceb156c7 17dfc903a3ee25e3c9acda359100e63002b20b8b16ae6907ca12433f0b8f6e6a 18d20060010a590f3158f1ca93be663e225a9e9caa42c29242164cc965046dfb 338eeab636cdb0e5c340489080f99c6e781d93ffa26631c7e95bd9f9f51ea57a" first=false agents=true byzantine=false canaries=no times="2.347s 8.318s 13.929s 13.973s" closes=0.2 tokens=yes
  script 13 apps identity=67e09b2ebe283c6f01f2b314645d84464722525402c51dab5d9a54982c9546e1 space=fbcf244fd4cbea1931a013b22953bd133e0aa5f3ef1cc3ea325ac84ce3991b97 apps="messenger editor" role=member others="006a20c503721d6fae8f852cbf5406667fa25b0ddc8b14b184419ac0eceedc7f 5e59faabbbd9c59e4595660c6a3d4e2c86e0e5f3fd04774d082e94174a2e2846 b69340a663f93539a40819cce765c974041fd37c7b2a1386352d6963d51a0e1d 0b5250ee93cbc9b5c5fd9bb277687593409672e089109334ed7f4417ceb156c7 17dfc903a3ee25e3c9acda359100e63002b20b8b16ae6907ca12433f0b8f6e6a 18d20060010a590f3158f1ca93be663e225a9e9caa42c29242164cc965046dfb 338eeab636cdb0e5c340489080f99c6e781d93ffa26631c7e95bd9f9f51ea57a 3c4b69ecf1f1e2d28d7ef1302e9e9019b6a7f530ddae6b05a2c5dbb0ae030233" first=false agents=false byzantine=true canaries=no times="3.781s 6.059s 7.951s 14.501s" closes=0.2 tokens=yes
  script 1 apps identity=3e1ea90c55f77eb229b29e7c506935c3e73da670eeb9fbf67f90c4689054831a space=fbcf244fd4cbea1931a013b22953bd133e0aa5f3ef1cc3ea325ac84ce3991b97 apps="messenger editor" role=member others="5e59faabbbd9c59e4595660c6a3d4e2c86e0e5f3fd04774d082e94174a2e2846 b69340a663f93539a40819cce765c974041fd37c7b2a1386352d6963d51a0e1d 0b5250ee93cbc9b5c5fd9bb277687593409672e089109334ed7f4417ceb156c7 17dfc903a3ee25e3c9acda359100e63002b20b8b16ae6907ca12433f0b8f6e6a 18d20060010a590f3158f1ca93be663e225a9e9caa42c29242164cc965046dfb 338eeab636cdb0e5c340489080f99c6e781d93ffa26631c7e95bd9f9f51ea57a 3c4b69ecf1f1e2d28d7ef1302e9e9019b6a7f530ddae6b05a2c5dbb0ae030233 4a0a5d1f450037eeb6a3435962f8ef554ef068dd372287bf84c7bebabab6d507" first=false agents=true byzantine=false canaries=no times="2.119s 3.284s 3.801s 8.78s 11.603s 11.622s 14.117s" tokens=yes
  script 9 upgrade identity=53ba9ab8dfc2b0be56f4dfcd89f131078ee30d6650a56319f7b833be8d354045 space=fbcf244fd4cbea1931a013b22953bd133e0aa5f3ef1cc3ea325ac84ce3991b97 times="5.411s 6.411s 7.411s 8.411s 9.411s 10.411s 11.411s 12.411s 13.411s 14.411s" retention_ms=0
  script 14 upgrade identity=607b684b763eb0b17f4635a80e0fae2a285c626f589bde6a977df94318956ed1 space=fbcf244fd4cbea1931a013b22953bd133e0aa5f3ef1cc3ea325ac84ce3991b97 times="5.411s 6.411s 7.411s 8.411s 9.411s 10.411s 11.411s 12.411s 13.411s 14.411s" retention_ms=0
  script 9 races identity=53ba9ab8dfc2b0be56f4dfcd89f131078ee30d6650a56319f7b833be8d354045 space=fbcf244fd4cbea1931a013b22953bd133e0aa5f3ef1cc3ea325ac84ce3991b97 release=6 within=5ms spare=12s peers="14 2 3 4 5 6 7 8" devices="" times=7.057s
  script 14 races identity=607b684b763eb0b17f4635a80e0fae2a285c626f589bde6a977df94318956ed1 space=fbcf244fd4cbea1931a013b22953bd133e0aa5f3ef1cc3ea325ac84ce3991b97 release=6 within=5ms spare=12s peers="2 3 4 5 6 7 8 10" devices="" times=13.544s
  script 2 races identity=5c723bd7f59ca9a9418aee1a7815d05bfbb37da54ead7780665cfaa3d47480b6 space=fbcf244fd4cbea1931a013b22953bd133e0aa5f3ef1cc3ea325ac84ce3991b97 release=6 within=5ms spare=12s peers="3 4 5 6 7 8 10 11" devices="" times="2.158s 13.396s"
  script 3 races identity=21263f25cedf445495592cc7ffb462c713903ae33945d501d06f3309a050a15e space=fbcf244fd4cbea1931a013b22953bd133e0aa5f3ef1cc3ea325ac84ce3991b97 release=6 within=5ms spare=12s peers="4 5 6 7 8 10 11 12" devices="" times=7.585s
  script 4 races identity=3f2b192b25df256083c79470f461e9b921d7bd3278c54038aa14187b67af7707 space=fbcf244fd4cbea1931a013b22953bd133e0aa5f3ef1cc3ea325ac84ce3991b97 release=6 within=5ms spare=12s peers="5 6 7 8 10 11 12 15" devices="" times="3.419s 5.288s 10.188s 14.027s"
  script 5 races identity=97c502db277b69523f68f2ed9dc4fe21bcccd499568a78af2cefbd841c8bb7f8 space=fbcf244fd4cbea1931a013b22953bd133e0aa5f3ef1cc3ea325ac84ce3991b97 release=6 within=5ms spare=12s peers="6 7 8 10 11 12 15 16" devices="" times=""
  script 6 races identity=2857eb34eb7ce9c41fa37123d1eba57e0e5ed4374dc21a8f4ae6d4337f0eeef8 space=fbcf244fd4cbea1931a013b22953bd133e0aa5f3ef1cc3ea325ac84ce3991b97 release=6 within=5ms spare=12s peers="7 8 10 11 12 15 16 17" devices="" times="10.365s 11.028s 13.114s"
  script 7 races identity=3c65dd2c0291bb45ead10d171f1adeb4fb4c7202b2a1eefaf86087969bf65011 space=fbcf244fd4cbea1931a013b22953bd133e0aa5f3ef1cc3ea325ac84ce3991b97 release=6 within=5ms spare=12s peers="8 10 11 12 15 16 17 18" devices="" times="7.637s 10.143s 10.811s"
  script 8 races identity=3c2ac1562718a3a59c117dd03860788699f8b2ce13c9881e23f85cb9681f7b8f space=fbcf244fd4cbea1931a013b22953bd133e0aa5f3ef1cc3ea325ac84ce3991b97 release=6 within=5ms spare=12s peers="10 11 12 15 16 17 18 19" devices="" times="2.033s 4.697s"
  script 10 races identity=d0eb92eea33fd94e9699cc1d39fcece76012bea453583041027111f5f7ec221f space=fbcf244fd4cbea1931a013b22953bd133e0aa5f3ef1cc3ea325ac84ce3991b97 release=6 within=5ms spare=12s peers="11 12 15 16 17 18 19 1" devices="" times="12.839s 13.365s 14.826s"
  script 11 races identity=aca417bac510bb3cce3dd5f937be126f292c435c128023126310967f2db99cec space=fbcf244fd4cbea1931a013b22953bd133e0aa5f3ef1cc3ea325ac84ce3991b97 release=6 within=5ms spare=12s peers="12 15 16 17 18 19 1 9" devices="" times="4.682s 7.522s"
  script 12 races identity=59573560e68cf9d410b6a4298bc46d957efe44b74468a26eb8a6ef36420e68c3 space=fbcf244fd4cbea1931a013b22953bd133e0aa5f3ef1cc3ea325ac84ce3991b97 release=6 within=5ms spare=12s peers="15 16 17 18 19 1 9 14" devices="" times="6.454s 13.557s"
  script 15 races identity=becef1490e91e036b0b9903a60b71874440281e08bd9abab7fde8fc6831fa6a5 space=fbcf244fd4cbea1931a013b22953bd133e0aa5f3ef1cc3ea325ac84ce3991b97 release=6 within=5ms spare=12s peers="16 17 18 19 1 9 14 2" devices="" times="2.345s 3.268s 9.046s 14.278s"
  script 16 races identity=678380d58ff601b7454f426f22df6c454784c0bb4d72113eed9dc1db6130b579 space=fbcf244fd4cbea1931a013b22953bd133e0aa5f3ef1cc3ea325ac84ce3991b97 release=6 within=5ms spare=12s peers="17 18 19 1 9 14 2 3" devices="" times=3.178s
  script 17 races identity=8f88970d1be4dcb545b5a9fb72c37053a5320322e6b835ca457177004c9a80ef space=fbcf244fd4cbea1931a013b22953bd133e0aa5f3ef1cc3ea325ac84ce3991b97 release=6 within=5ms spare=12s peers="18 19 1 9 14 2 3 4" devices="" times="3.026s 4.815s 8.447s 13.018s"
  script 18 races identity=34fea15d40793192d12f4560eced72050674aba7f3360b16bd265078f79dd03e space=fbcf244fd4cbea1931a013b22953bd133e0aa5f3ef1cc3ea325ac84ce3991b97 release=6 within=5ms spare=12s peers="19 1 9 14 2 3 4 5" devices="" times=""
  script 19 races identity=37337227748b5dc9e548d7d384ec245a00d4785c201ba741cca5624982e5fd82 space=fbcf244fd4cbea1931a013b22953bd133e0aa5f3ef1cc3ea325ac84ce3991b97 release=6 within=5ms spare=12s peers="1 9 14 2 3 4 5 6" devices="" times=12.295s
  script 1 races identity=3e1ea90c55f77eb229b29e7c506935c3e73da670eeb9fbf67f90c4689054831a space=fbcf244fd4cbea1931a013b22953bd133e0aa5f3ef1cc3ea325ac84ce3991b97 release=5 within=5ms spare=12s peers="9 14 2 3 4 5 6 7" devices="" times="3.533s 12.253s 14.212s 14.36s"
  fault slow 5.036s 10.422s hosts=1 factor=4 extra=190ms bandwidth=0
  fault power-loss 8.992533323s 9.172962983s hosts=1
