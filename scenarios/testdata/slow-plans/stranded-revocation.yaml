# kept: a tab whose excerpt applies a stranded revocation is not asked for saved texts.
lgos-sim-plan: 1
seed: 4062267367394574
nodes: 7
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 7
  duration: 20s
  sample: 5s
  network:
    kind: fixed
    latency: 72ms
    jitter: 0.16
    loss: 0.02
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
        kind: hoarder
        orphans: 224
        bytes: 16384
    - name: old
      count: 1
      kernel: 5
      later:
        - "6"
      all: true
      role: member
      device: laptop
  work:
    - kind: turnover
      groups:
        - owners
        - people
      of:
        - movers
      operations: 156
    - kind: chat
      groups:
        - owners
        - people
        - old
      operations: 18
      channels: 2
      rename: 0.17
      ahead: true
      canaries: true
  faults:
    - kind: tab-crash
      groups:
        - old
      begin: 4s
      end: 20s
      times: 1
      restart:
        least: 50ms
        most: 400ms
    - kind: bad-disk
      groups:
        - liars
        - owners
      begin: 9.611s
      end: 15.895s
      records: 0.22
      are: vanished
      restart:
        least: 50ms
        most: 709ms
    - kind: one-way-cut
      groups:
        - liars
        - owners
      begin: 1.865s
      end: 13.622s
    - kind: partition
      groups:
        - movers
      begin: 6.558s
      end: 10.726s
    - kind: full-disk
      groups:
        - old
      begin: 6.285s
      end: 17.088s
      reported: true
  node:
    kernel: 6
    limits:
      broadcast_leaders: 2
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
      sealed: shared
plan: |
  calm 20s
  end 1m41.08248s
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
  script 6 turnover identity=337e0fddc197bbcc21c4b5744757d52ff72b23eb21faaa1ceafa0605c24bfac0 space=eb549985b73ec575058027ec85272e1e4af1933c93919a34e302cd0e936838b2 role=owner others="33ed2ba1a422ae238ac2758c81d904e05f1ef49d09aebc21de631b76f27a9657 ac7648b393674153d66316decc9608c86a211cfd7a0e3e89ebcab13fa0ac4018 1120cfa6699398af846472cdbba96823864bc0134e092ddf28260352bcfe2828 9c1f584cf639c9c4a564222b51d5489c2b90aaaac058cc88756b5ff36b7693de" moving="1120cfa6699398af846472cdbba96823864bc0134e092ddf28260352bcfe2828 9c1f584cf639c9c4a564222b51d5489c2b90aaaac058cc88756b5ff36b7693de" links="" device=false agents=false tokens=yes times="2.097s 2.388s 2.405s 2.989s 3.809s 3.995s 4.166s 4.581s 4.611s 4.714s 4.805s 4.871s 5.328s 5.633s 5.715s 6.883s 7.31s 7.812s 8.347s 8.484s 9.271s 9.565s 9.786s 10.618s 10.717s 10.89s 11.032s 12.579s 12.63s 13.152s 13.485s 15.355s 15.942s 16.76s 17.177s 17.18s 17.294s 17.672s 18.636s"
  script 3 turnover identity=ce2b8994738e4c446d8e0a12dae775f2e323ac47e6ec9dbd58fea650d7349be4 space=eb549985b73ec575058027ec85272e1e4af1933c93919a34e302cd0e936838b2 role=member others="c6232d8a10ef2994456944ba9fefc09632f9d61842222f43fdd5eb9934e57bbf ac7648b393674153d66316decc9608c86a211cfd7a0e3e89ebcab13fa0ac4018 1120cfa6699398af846472cdbba96823864bc0134e092ddf28260352bcfe2828 9c1f584cf639c9c4a564222b51d5489c2b90aaaac058cc88756b5ff36b7693de" moving="1120cfa6699398af846472cdbba96823864bc0134e092ddf28260352bcfe2828 9c1f584cf639c9c4a564222b51d5489c2b90aaaac058cc88756b5ff36b7693de" links="" device=false agents=false tokens=yes times="2.233s 2.713s 3.444s 3.624s 4.198s 4.721s 5.405s 6.039s 6.416s 7.026s 7.699s 7.919s 9.926s 11.983s 11.994s 12.495s 12.611s 12.811s 13.038s 13.318s 14.065s 14.212s 14.264s 14.757s 15.4s 16.126s 16.153s 17.15s 17.25s 17.917s 18.036s 18.268s"
  script 5 turnover identity=2abdd63d53fab5a572e88d6bc88bcbf459c44952246e5a825a8ebea4fd949a88 space=eb549985b73ec575058027ec85272e1e4af1933c93919a34e302cd0e936838b2 role=member others="c6232d8a10ef2994456944ba9fefc09632f9d61842222f43fdd5eb9934e57bbf 33ed2ba1a422ae238ac2758c81d904e05f1ef49d09aebc21de631b76f27a9657 1120cfa6699398af846472cdbba96823864bc0134e092ddf28260352bcfe2828 9c1f584cf639c9c4a564222b51d5489c2b90aaaac058cc88756b5ff36b7693de" moving="1120cfa6699398af846472cdbba96823864bc0134e092ddf28260352bcfe2828 9c1f584cf639c9c4a564222b51d5489c2b90aaaac058cc88756b5ff36b7693de" links="" device=false agents=false tokens=yes times="2.36s 2.447s 3.255s 4s 5.289s 6.498s 6.597s 9.45s 10.006s 10.086s 10.802s 11.05s 12.065s 13.052s 14.112s 15.018s 15.029s 15.601s 16.399s 16.556s 16.643s 16.805s 17.387s 17.539s 18.569s 19.881s"
  script 2 turnover identity=5892c35988b9a8fe8cfd548c5c392cd4ed886bf330f858b98f2ea285052fb8e6 space=eb549985b73ec575058027ec85272e1e4af1933c93919a34e302cd0e936838b2 role=member others="c6232d8a10ef2994456944ba9fefc09632f9d61842222f43fdd5eb9934e57bbf 33ed2ba1a422ae238ac2758c81d904e05f1ef49d09aebc21de631b76f27a9657 ac7648b393674153d66316decc9608c86a211cfd7a0e3e89ebcab13fa0ac4018 9c1f584cf639c9c4a564222b51d5489c2b90aaaac058cc88756b5ff36b7693de" moving="1120cfa6699398af846472cdbba96823864bc0134e092ddf28260352bcfe2828 9c1f584cf639c9c4a564222b51d5489c2b90aaaac058cc88756b5ff36b7693de" links="" device=false agents=false tokens=yes times="2.52s 3.211s 3.576s 3.782s 3.911s 5.326s 5.76s 5.889s 6.639s 6.735s 6.856s 6.911s 7.032s 7.035s 7.306s 7.492s 8.363s 8.714s 9.078s 9.239s 9.346s 12.548s 13.666s 14.254s 16.074s 16.545s 16.626s 17.359s 18.239s 18.685s 19.336s"
  script 4 turnover identity=7dc80f544c6c9a32b310f2e02dde14253d8e98210468957545460f8a7d933ea3 space=eb549985b73ec575058027ec85272e1e4af1933c93919a34e302cd0e936838b2 role=member others="c6232d8a10ef2994456944ba9fefc09632f9d61842222f43fdd5eb9934e57bbf 33ed2ba1a422ae238ac2758c81d904e05f1ef49d09aebc21de631b76f27a9657 ac7648b393674153d66316decc9608c86a211cfd7a0e3e89ebcab13fa0ac4018 1120cfa6699398af846472cdbba96823864bc0134e092ddf28260352bcfe2828" moving="1120cfa6699398af846472cdbba96823864bc0134e092ddf28260352bcfe2828 9c1f584cf639c9c4a564222b51d5489c2b90aaaac058cc88756b5ff36b7693de" links="" device=false agents=false tokens=yes times="2.034s 2.853s 3.006s 3.724s 4.048s 4.193s 4.227s 4.829s 4.95s 6.308s 6.776s 6.925s 7.004s 7.255s 9.347s 9.517s 10.383s 10.503s 10.529s 10.725s 10.979s 14.001s 14.134s 14.161s 16.989s 17.11s 18.392s 18.793s"
  script 6 chat identity=337e0fddc197bbcc21c4b5744757d52ff72b23eb21faaa1ceafa0605c24bfac0 space=eb549985b73ec575058027ec85272e1e4af1933c93919a34e302cd0e936838b2 opens=1 reacts=true watch=no times="2.489s 5.344s 12.917s 14.408s 17.283s" rename=0.17 canaries=yes
  script 3 chat identity=ce2b8994738e4c446d8e0a12dae775f2e323ac47e6ec9dbd58fea650d7349be4 space=eb549985b73ec575058027ec85272e1e4af1933c93919a34e302cd0e936838b2 opens=1 reacts=true watch=no times="3.377s 8.442s 9.168s 12.725s 15.702s 16.203s 16.515s" rename=0.17 canaries=yes
  script 5 chat identity=2abdd63d53fab5a572e88d6bc88bcbf459c44952246e5a825a8ebea4fd949a88 space=eb549985b73ec575058027ec85272e1e4af1933c93919a34e302cd0e936838b2 opens=0 reacts=true watch=no times="2.113s 6.196s 6.398s 9.677s" rename=0.17 canaries=yes
  script 7 chat identity=28e67e11480cb6f01dd60135e6676fbb45fcd3bcdfc2e3e295fc0ec76dd0b65b space=eb549985b73ec575058027ec85272e1e4af1933c93919a34e302cd0e936838b2 opens=0 reacts=true watch=no times="6.41s 19.76s" rename=0.17 canaries=yes
  fault tab-crash 14.276684629s 14.616907327s hosts=7
  fault bad-disk 13.798218414s 14.503851652s hosts=1 records=0.22 are=vanished
  fault bad-disk 13.700760776s 14.237121906s hosts=6 records=0.22 are=vanished
  fault one-way-cut 1.865s 13.622s from=1,6 to=2-5,7
  fault partition 6.558s 10.726s from=2,4 to=1,3,5-7
  fault full-disk 6.285s 17.088s hosts=7 reported=true
