# Neighbours' disks are stalled for 25 hours. The requests for receipts must not reach the bound on events.
lgos-sim-plan: 1
seed: 142448190888284
nodes: 4
device: ""
scenario:
  name: generated
  about: A randomly generated scenario.
  nodes: 4
  duration: 25h0m15s
  sample: 15m0s
  network:
    kind: fixed
    latency: 146ms
    jitter: 0.39
    loss: 0.02
    congestion: true
    transport: webrtc
    tab_timeout: 3s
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
      index: true
  work:
    - kind: collisions
      groups:
        - owners
        - people
      apps:
        - agents
        - remote
        - erasure
      operations: 80
    - kind: apps
      groups:
        - owners
        - people
      apps:
        - subscription
        - invitations
      operations: 136
      closes: 0.2
      tokens: true
  faults:
    - kind: stalled-disk
      groups:
        - people
      begin: 4.205s
      end: 13.201s
    - kind: tab-crash
      share: 0.34
      begin: 4.647s
      end: 14.635s
      trigger:
        after: commit
        nth: 2
      times: 1
      restart:
        least: 50ms
        most: 659ms
    - kind: tab-crash
      groups:
        - people
      begin: 12.763s
      end: 15s
      times: 1
      restart:
        least: 50ms
        most: 400ms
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
  searchable: true
  charters:
    - space: project
      retention: 2m0s
plan: |
  calm 25h0m15s
  end 25h1m38.94856s
  sample 3.75s
  sample 7.5s
  sample 11.25s
  sample 16.513s
  sample 20.263s
  sample 27.763s
  sample 42.763s
  sample 1m12.763s
  sample 2m12.763s
  sample 4m12.763s
  sample 8m12.763s
  sample 16m12.763s
  sample 32m12.763s
  sample 1h4m12.763s
  sample 2h8m12.763s
  sample 4h16m12.763s
  sample 8h32m12.763s
  sample 17h4m12.763s
  sample 25h0m12.763s
  sample 25h0m15s
  sample 25h0m18.75s
  sample 25h0m22.5s
  sample 25h0m26.25s
  sample 25h0m30s
  sample 25h0m33.75s
  sample 25h0m37.5s
  sample 25h0m41.25s
  sample 25h0m45s
  sample 25h0m48.75s
  sample 25h0m52.5s
  sample 25h0m56.25s
  sample 25h1m0s
  sample 25h1m3.75s
  sample 25h1m7.5s
  sample 25h1m11.25s
  sample 25h1m15s
  sample 25h1m18.75s
  sample 25h1m22.5s
  sample 25h1m26.25s
  sample 25h1m30s
  sample 25h1m33.75s
  sample 25h1m37.5s
  script 1 collisions identity=d424ea66e19086b8101ab01b52f3e894867410bc640112ed1d27d8c4803d6dd1 space=6f7df689150a45f7783901f27cb730a12515dcb7b29e5b0741bf878b45c8ffe6 apps="agents remote erasure" users="35671e949d411a668ef9e372230278fd4cf95ef523d2ce507280d18159627189 392a623dd3b2dce3fbd207453c689847031d90b845a9e15309063b8fb74c242d 49ca6cc68644e68ee1a159261282f0e7714b2fae7e257c7e0392408788a4b959 81729877e90f89207e334c6ef5f555580f0dfc4b74e8b7550ff7b2cc1aa3f4c2" common=16542160812424589540 together="3.659s 3.902s 7.926s 9.429s 25h0m14.736s" times="2.212s 2.297s 2.42s 3.205s 3.659s 3.902s 4.896s 5.049s 6.252s 6.446s 7.43s 7.926s 9.42s 9.429s 11.359s 11.847s 25h0m13.823s 25h0m13.897s 25h0m14.427s 25h0m14.579s 25h0m14.736s" release=6 searchable=yes
  script 2 collisions identity=8f8f7cdccdea4aaa6613617d2c11d02b5f620a103936437c63699bcdb18851bc space=6f7df689150a45f7783901f27cb730a12515dcb7b29e5b0741bf878b45c8ffe6 apps="agents remote erasure" users="35671e949d411a668ef9e372230278fd4cf95ef523d2ce507280d18159627189 392a623dd3b2dce3fbd207453c689847031d90b845a9e15309063b8fb74c242d 49ca6cc68644e68ee1a159261282f0e7714b2fae7e257c7e0392408788a4b959 81729877e90f89207e334c6ef5f555580f0dfc4b74e8b7550ff7b2cc1aa3f4c2" common=16542160812424589540 together="3.659s 3.902s 7.926s 9.429s 25h0m14.736s" times="2.454s 2.824s 2.91s 3.659s 3.68s 3.902s 6.5s 7.79s 7.926s 9.166s 9.21s 9.429s 10.287s 10.376s 12.564s 25h0m13.29s 25h0m13.318s 25h0m13.506s 25h0m13.573s 25h0m13.862s 25h0m14.267s 25h0m14.736s" release=6 searchable=yes
  script 3 collisions identity=98593d68731ed7c9c0178f6431c6ad666afa2bbfc26e607c97e3eb24de89fb75 space=6f7df689150a45f7783901f27cb730a12515dcb7b29e5b0741bf878b45c8ffe6 apps="agents remote erasure" users="35671e949d411a668ef9e372230278fd4cf95ef523d2ce507280d18159627189 392a623dd3b2dce3fbd207453c689847031d90b845a9e15309063b8fb74c242d 49ca6cc68644e68ee1a159261282f0e7714b2fae7e257c7e0392408788a4b959 81729877e90f89207e334c6ef5f555580f0dfc4b74e8b7550ff7b2cc1aa3f4c2" common=16542160812424589540 together="3.659s 3.902s 7.926s 9.429s 25h0m14.736s" times="2.725s 2.847s 3.446s 3.659s 3.902s 4.5s 4.865s 5.487s 6.118s 7.034s 7.926s 8.142s 9.312s 9.429s 10.881s 12.429s 12.539s 25h0m13.077s 25h0m14.736s" release=6 searchable=yes
  script 4 collisions identity=e6ee6faeba2c50327542f055716aa2ea5aaff5106abc591d4a64e42291f907fe space=6f7df689150a45f7783901f27cb730a12515dcb7b29e5b0741bf878b45c8ffe6 apps="agents remote erasure" users="35671e949d411a668ef9e372230278fd4cf95ef523d2ce507280d18159627189 392a623dd3b2dce3fbd207453c689847031d90b845a9e15309063b8fb74c242d 49ca6cc68644e68ee1a159261282f0e7714b2fae7e257c7e0392408788a4b959 81729877e90f89207e334c6ef5f555580f0dfc4b74e8b7550ff7b2cc1aa3f4c2" common=16542160812424589540 together="3.659s 3.902s 7.926s 9.429s 25h0m14.736s" times="2.22s 2.57s 3.013s 3.659s 3.902s 6.662s 6.754s 7.174s 7.244s 7.926s 8.294s 8.642s 9.082s 9.331s 9.429s 9.976s 25h0m13.022s 25h0m14.736s" release=6 searchable=yes
  script 1 apps identity=d424ea66e19086b8101ab01b52f3e894867410bc640112ed1d27d8c4803d6dd1 space=6f7df689150a45f7783901f27cb730a12515dcb7b29e5b0741bf878b45c8ffe6 apps="subscription invitations" role=owner others="392a623dd3b2dce3fbd207453c689847031d90b845a9e15309063b8fb74c242d 49ca6cc68644e68ee1a159261282f0e7714b2fae7e257c7e0392408788a4b959 81729877e90f89207e334c6ef5f555580f0dfc4b74e8b7550ff7b2cc1aa3f4c2" first=true agents=false byzantine=false canaries=no times="2.526s 2.629s 2.828s 3.013s 3.614s 4.168s 4.196s 4.249s 4.25s 4.348s 4.564s 4.671s 5.603s 6.735s 6.882s 7.065s 7.246s 7.788s 7.902s 7.974s 8.552s 8.951s 8.979s 9.396s 9.92s 10.327s 11.414s 11.7s 25h0m12.912s 25h0m13.607s 25h0m13.632s 25h0m13.959s 25h0m14.003s 25h0m14.127s 25h0m14.53s 25h0m14.868s" closes=0.2 tokens=yes searchable=yes
  script 2 apps identity=8f8f7cdccdea4aaa6613617d2c11d02b5f620a103936437c63699bcdb18851bc space=6f7df689150a45f7783901f27cb730a12515dcb7b29e5b0741bf878b45c8ffe6 apps="subscription invitations" role=member others="49ca6cc68644e68ee1a159261282f0e7714b2fae7e257c7e0392408788a4b959 81729877e90f89207e334c6ef5f555580f0dfc4b74e8b7550ff7b2cc1aa3f4c2 35671e949d411a668ef9e372230278fd4cf95ef523d2ce507280d18159627189" first=false agents=false byzantine=false canaries=no times="2.144s 2.505s 2.552s 2.734s 2.757s 2.832s 3.534s 3.723s 3.811s 4.099s 4.354s 5.105s 5.238s 5.295s 6.107s 6.79s 7.446s 7.573s 7.865s 8.759s 9.339s 10.236s 10.61s 10.778s 10.976s 11.069s 11.234s 11.24s 12.136s 12.354s 12.726s 25h0m12.942s 25h0m13.073s 25h0m13.316s 25h0m13.355s 25h0m13.372s 25h0m13.387s 25h0m13.621s 25h0m14.15s 25h0m14.379s" closes=0.2 tokens=yes searchable=yes
  script 3 apps identity=98593d68731ed7c9c0178f6431c6ad666afa2bbfc26e607c97e3eb24de89fb75 space=6f7df689150a45f7783901f27cb730a12515dcb7b29e5b0741bf878b45c8ffe6 apps="subscription invitations" role=member others="81729877e90f89207e334c6ef5f555580f0dfc4b74e8b7550ff7b2cc1aa3f4c2 35671e949d411a668ef9e372230278fd4cf95ef523d2ce507280d18159627189 392a623dd3b2dce3fbd207453c689847031d90b845a9e15309063b8fb74c242d" first=false agents=false byzantine=false canaries=no times="2.305s 2.677s 2.775s 3.776s 4.722s 5.612s 6.005s 6.642s 6.768s 6.975s 7.145s 7.825s 8.273s 8.439s 8.46s 8.515s 9.211s 9.557s 10.183s 10.51s 10.543s 10.805s 11.189s 11.776s 11.983s 11.992s 12.343s 12.622s 25h0m13.505s 25h0m13.685s 25h0m14.117s 25h0m14.503s 25h0m14.529s 25h0m14.81s" closes=0.2 tokens=yes searchable=yes
  script 4 apps identity=e6ee6faeba2c50327542f055716aa2ea5aaff5106abc591d4a64e42291f907fe space=6f7df689150a45f7783901f27cb730a12515dcb7b29e5b0741bf878b45c8ffe6 apps="subscription invitations" role=member others="35671e949d411a668ef9e372230278fd4cf95ef523d2ce507280d18159627189 392a623dd3b2dce3fbd207453c689847031d90b845a9e15309063b8fb74c242d 49ca6cc68644e68ee1a159261282f0e7714b2fae7e257c7e0392408788a4b959" first=false agents=false byzantine=false canaries=no times="2.345s 2.962s 3.43s 3.861s 4.059s 5.501s 5.531s 6.094s 6.133s 8.187s 8.697s 9.009s 9.166s 10.41s 10.431s 11.136s 11.284s 12.223s 12.485s 12.726s 25h0m13.431s 25h0m13.719s 25h0m14.004s 25h0m14.428s 25h0m14.589s 25h0m14.859s" closes=0.2 tokens=yes searchable=yes
  fault stalled-disk 4.205s 25h0m13.201s hosts=2-4
  fault tab-crash 4.647s 25h0m14.635s hosts=4 after commit nth=2 on=4 for=451.632662ms
  fault tab-crash 25h0m13.056927069s 25h0m13.301718776s hosts=2
  fault tab-crash 25h0m13.733644928s 25h0m14.102707687s hosts=3
  fault tab-crash 25h0m13.141236835s 25h0m13.310806054s hosts=4
