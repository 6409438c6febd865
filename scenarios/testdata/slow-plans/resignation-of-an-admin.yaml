# policy: an admin whose appointment was lost may be denied a resignation.
lgos-sim-plan: 1
seed: 152314915913773
nodes: 6
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 6
  duration: 20s
  sample: 5s
  network:
    kind: regions
    jitter: 0.36
    loss: 0.02
    bandwidth: true
    congestion: true
    transport: webrtc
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
    - name: movers
      count: 1
      all: true
      role: member
      device: laptop
    - name: heirs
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
        kind: flooder
        catch_ups: true
  work:
    - kind: turnover
      groups:
        - owners
        - people
      of:
        - movers
      operations: 178
    - kind: apps
      groups:
        - owners
        - people
        - heirs
      apps:
        - learn
        - invitations
      operations: 94
      canaries: true
      deletes: 0.21
      tokens: true
    - kind: membership
      owners:
        - owners
      heirs:
        - heirs
      resign: true
  faults:
    - kind: offline
      share: 0.59
      begin: 3.295s
      end: 9.679s
    - kind: bad-disk
      groups:
        - movers
        - owners
      begin: 8.467s
      end: 11.637s
      records: 0.37
      are: torn
      restart:
        least: 50ms
        most: 990ms
    - kind: partition
      groups:
        - movers
      begin: 5.673s
      end: 11.406s
  node:
    kernel: 6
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
  tail: 10m0s
  durable_why: in so small a run, one restart of an author can cost most of the replies
  charters:
    - space: project
      resolver: power
      delegation: true
      sealed: shared
      retention: 1m0s
plan: |
  calm 20s
  end 10m20s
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
  sample 1m52.92536s
  sample 1m57.92536s
  sample 2m7.92536s
  sample 2m27.92536s
  sample 3m7.92536s
  sample 4m27.92536s
  sample 7m7.92536s
  script 1 turnover identity=6ed9c055848e014b53181bec82384cfdcbe97f4d41ee2166795f6112baccd4a7 space=f4e35f2c0e86e5e4da09257061bab3495d6a4102213da1db4a853c1fadbcfbad role=owner others="9308b4138814b3c54788bcf60d39a63bda40d24be608a0671946f3eff57c2a81 e2e7322bc87d91e3783e1df89b153c79672e56f013d85a5fc8dba30eb8e40918 a697d3cfdd7e0dc474632c9dcb97d3f134a7958cdf7f629cbe6161b4c81f7895" moving=a697d3cfdd7e0dc474632c9dcb97d3f134a7958cdf7f629cbe6161b4c81f7895 links="" device=false agents=false tokens=yes times="2.1s 2.185s 2.732s 2.763s 2.794s 2.877s 3.129s 5.12s 5.196s 5.802s 7.202s 7.38s 7.588s 7.752s 8.196s 8.312s 8.45s 9.25s 11.703s 12.442s 12.547s 12.625s 12.824s 12.852s 14.496s 14.508s 14.763s 15.036s 15.258s 15.522s 15.902s 16.116s 16.278s 16.399s 16.739s 17.398s 18.233s 18.694s 19.555s"
  script 3 turnover identity=ed32c2785e1d430c0d71123fcd3da88a98767b7ce580422ac4e80365f83b87ed space=f4e35f2c0e86e5e4da09257061bab3495d6a4102213da1db4a853c1fadbcfbad role=member others="5b1c4bd135e54022b5b50b90095bf23f9f63a491a8a4ae630b52cc1b943eedf6 e2e7322bc87d91e3783e1df89b153c79672e56f013d85a5fc8dba30eb8e40918 a697d3cfdd7e0dc474632c9dcb97d3f134a7958cdf7f629cbe6161b4c81f7895" moving=a697d3cfdd7e0dc474632c9dcb97d3f134a7958cdf7f629cbe6161b4c81f7895 links="" device=false agents=false tokens=yes times="2.341s 3.234s 4.027s 4.198s 4.432s 4.846s 5.016s 5.327s 5.598s 5.623s 5.736s 5.928s 5.961s 6.037s 6.696s 7.257s 7.476s 7.774s 7.934s 8.008s 8.057s 8.174s 9.059s 9.377s 9.393s 9.492s 9.906s 10.086s 10.54s 11.587s 11.619s 12.554s 12.702s 13.429s 13.597s 13.762s 14.216s 14.385s 15.773s 15.913s 16.056s 16.558s 16.601s 16.686s 18.124s 18.336s 18.472s 18.543s 18.713s 18.812s 18.82s 19.052s 19.061s 19.228s 19.658s 19.788s"
  script 6 turnover identity=be47bfe484c5d5af822a9e3e09e52de1af5627a1af60c7a9c1ebf59b432cf721 space=f4e35f2c0e86e5e4da09257061bab3495d6a4102213da1db4a853c1fadbcfbad role=member others="5b1c4bd135e54022b5b50b90095bf23f9f63a491a8a4ae630b52cc1b943eedf6 9308b4138814b3c54788bcf60d39a63bda40d24be608a0671946f3eff57c2a81 a697d3cfdd7e0dc474632c9dcb97d3f134a7958cdf7f629cbe6161b4c81f7895" moving=a697d3cfdd7e0dc474632c9dcb97d3f134a7958cdf7f629cbe6161b4c81f7895 links="" device=false agents=false tokens=yes times="2.136s 2.159s 2.201s 2.575s 3.866s 4.608s 4.815s 4.839s 5.151s 5.459s 6.282s 6.866s 6.961s 7.376s 7.608s 7.635s 7.689s 8.395s 9.708s 10.089s 10.229s 10.366s 10.419s 10.562s 11.273s 11.511s 11.948s 12.075s 12.13s 12.222s 12.435s 13.021s 13.47s 13.574s 13.693s 13.921s 14.036s 15.243s 15.471s 16.001s 16.028s 16.238s 17.071s 17.578s 18.468s 18.495s 18.68s 19.129s 19.802s"
  script 4 turnover identity=4f3679fb165fc802a0d2314b26bfc94e3b256eef06d179147a17f9e6ae1d7f4f space=f4e35f2c0e86e5e4da09257061bab3495d6a4102213da1db4a853c1fadbcfbad role=member others="5b1c4bd135e54022b5b50b90095bf23f9f63a491a8a4ae630b52cc1b943eedf6 9308b4138814b3c54788bcf60d39a63bda40d24be608a0671946f3eff57c2a81 e2e7322bc87d91e3783e1df89b153c79672e56f013d85a5fc8dba30eb8e40918" moving=a697d3cfdd7e0dc474632c9dcb97d3f134a7958cdf7f629cbe6161b4c81f7895 links="" device=false agents=false tokens=yes times="2.19s 2.404s 3.152s 3.407s 3.556s 3.695s 4.179s 4.784s 5.246s 5.248s 5.703s 5.806s 5.912s 6.099s 6.582s 7.231s 9.078s 9.097s 9.778s 10.75s 11.411s 13.01s 14.443s 14.664s 15.095s 15.566s 16.217s 17.198s 17.727s 18.813s 19.251s 19.267s 19.335s 19.37s"
  script 1 apps identity=6ed9c055848e014b53181bec82384cfdcbe97f4d41ee2166795f6112baccd4a7 space=f4e35f2c0e86e5e4da09257061bab3495d6a4102213da1db4a853c1fadbcfbad apps="learn invitations" role=owner others="9308b4138814b3c54788bcf60d39a63bda40d24be608a0671946f3eff57c2a81 e2e7322bc87d91e3783e1df89b153c79672e56f013d85a5fc8dba30eb8e40918 7220eaaeff7abef9e9e0d80592e2a798d9b266708d75c833c9bf013136261a97" first=true agents=false byzantine=false canaries=yes times="2.547s 4.56s 5.952s 6.146s 6.477s 8.689s 9.517s 9.711s 9.804s 10.284s 10.765s 13.061s 13.692s 14.568s 15.36s 15.528s 15.74s 16.405s 16.77s 19.136s 19.993s" deletes=0.21 tokens=yes
  script 3 apps identity=ed32c2785e1d430c0d71123fcd3da88a98767b7ce580422ac4e80365f83b87ed space=f4e35f2c0e86e5e4da09257061bab3495d6a4102213da1db4a853c1fadbcfbad apps="learn invitations" role=member others="e2e7322bc87d91e3783e1df89b153c79672e56f013d85a5fc8dba30eb8e40918 7220eaaeff7abef9e9e0d80592e2a798d9b266708d75c833c9bf013136261a97 5b1c4bd135e54022b5b50b90095bf23f9f63a491a8a4ae630b52cc1b943eedf6" first=false agents=false byzantine=false canaries=yes times="2.026s 2.082s 2.188s 2.67s 3.239s 4.259s 4.51s 4.93s 5.687s 6.747s 7.193s 8.476s 8.566s 8.804s 9.458s 9.911s 10.884s 12.582s 12.663s 12.716s 12.9s 12.968s 15.65s 15.727s 15.852s 18.161s 18.338s 18.818s" deletes=0.21 tokens=yes
  script 6 apps identity=be47bfe484c5d5af822a9e3e09e52de1af5627a1af60c7a9c1ebf59b432cf721 space=f4e35f2c0e86e5e4da09257061bab3495d6a4102213da1db4a853c1fadbcfbad apps="learn invitations" role=member others="7220eaaeff7abef9e9e0d80592e2a798d9b266708d75c833c9bf013136261a97 5b1c4bd135e54022b5b50b90095bf23f9f63a491a8a4ae630b52cc1b943eedf6 9308b4138814b3c54788bcf60d39a63bda40d24be608a0671946f3eff57c2a81" first=false agents=false byzantine=false canaries=yes times="2.567s 3.477s 4.378s 4.825s 5.276s 5.368s 5.765s 8.093s 9.487s 9.845s 10.596s 12.364s 13.151s 14.777s 16.151s 17.437s 17.464s 18.632s 18.925s" deletes=0.21 tokens=yes
  script 2 apps identity=689dee424a909b2d1940bdcf9f31203beb6a77fd6fe0c63aad8702f34a87560b space=f4e35f2c0e86e5e4da09257061bab3495d6a4102213da1db4a853c1fadbcfbad apps="learn invitations" role=admin others="5b1c4bd135e54022b5b50b90095bf23f9f63a491a8a4ae630b52cc1b943eedf6 9308b4138814b3c54788bcf60d39a63bda40d24be608a0671946f3eff57c2a81 e2e7322bc87d91e3783e1df89b153c79672e56f013d85a5fc8dba30eb8e40918" first=false agents=false byzantine=false canaries=yes times="2.439s 4.034s 4.196s 4.239s 4.728s 5.065s 6.52s 8.11s 8.115s 8.219s 8.364s 9.829s 11.81s 12.28s 12.282s 12.592s 13.961s 15.213s 15.229s 15.859s 16.825s 17.068s 17.681s 18.203s 18.552s 18.824s" deletes=0.21 tokens=yes
  script 1 membership identity=6ed9c055848e014b53181bec82384cfdcbe97f4d41ee2166795f6112baccd4a7 space=f4e35f2c0e86e5e4da09257061bab3495d6a4102213da1db4a853c1fadbcfbad do=appoint whom=7220eaaeff7abef9e9e0d80592e2a798d9b266708d75c833c9bf013136261a97 times="5.114s 5.814s 6.514s 7.214s 7.914s 8.614s"
  script 1 membership identity=6ed9c055848e014b53181bec82384cfdcbe97f4d41ee2166795f6112baccd4a7 space=f4e35f2c0e86e5e4da09257061bab3495d6a4102213da1db4a853c1fadbcfbad do=resign whom=5b1c4bd135e54022b5b50b90095bf23f9f63a491a8a4ae630b52cc1b943eedf6 times="16.217s 16.917s 17.617s 18.317s 19.017s 19.717s"
  script 2 membership identity=689dee424a909b2d1940bdcf9f31203beb6a77fd6fe0c63aad8702f34a87560b space=f4e35f2c0e86e5e4da09257061bab3495d6a4102213da1db4a853c1fadbcfbad do=resign whom=7220eaaeff7abef9e9e0d80592e2a798d9b266708d75c833c9bf013136261a97 times="16.217s 16.917s 17.617s 18.317s 19.017s 19.717s"
  fault offline 3.295s 9.679s from=1-2,4-5 to=1-6
  fault bad-disk 10.288971361s 10.365335364s hosts=1 records=0.37 are=torn
  fault bad-disk 9.471191397s 9.953381597s hosts=4 records=0.37 are=torn
  fault partition 5.673s 11.406s from=4 to=1-3,5-6
