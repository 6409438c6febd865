# A member restores a lesson while an owner deletes its module. Their nodes restore the module unasked, so its title need not go
# (gone/not-shown).
lgos-sim-plan: 1
seed: 4304249074117627
nodes: 6
hosts: 1-4,6
device: ""
scenario:
  name: generated
  about: "Shrunk from a run that failed with gone/not-shown: host 4 has \"Basics #POVGSFPXOS\", the title of create_module, in view_course (unencoded), although delete_module deleted it at 2m36.85207274s (want gone by 6m47.801s, got there at 7m40s) (and 1 more; also violated: liveness property gone/not-stored)"
  nodes: 6
  duration: 3m40s
  sample: 55s
  network:
    kind: lognormal
    jitter: 0.4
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
      device: phone
      index: true
    - name: movers
      count: 1
      all: true
      role: member
      device: laptop
    - name: absentees
      count: 1
      all: true
      role: member
      device: laptop
    - name: beacons
      count: 1
      all: true
      beacon: true
  node:
    kernel: 6
    limits:
      journal_waiting: 2
      broadcast_leaders: 1
      reconcile_wanted: 2
      snapshot_threshold: 1
      compaction_threshold: 4
  durable: 1e-12
  waive:
    - checker: compute
      why: shrunk to what makes gone fail
    - checker: linearizability
      why: shrunk to what makes gone fail
    - checker: agents
      why: shrunk to what makes gone fail
    - checker: gone
      why: shrunk to what makes gone fail
  tail: 4m0s
  durable_why: the plan was shrunk for another failure
  searchable: true
  placements:
    - space: project
      "on":
        - beacons
      beacons: 1
  charters:
    - space: project
      retention: 15s
plan: |
  calm 3m40s
  end 7m40s
  sample 55s
  sample 1m50s
  sample 2m45s
  sample 3m40s
  sample 4m35s
  sample 6m22.463382984s
  sample 7m17.463382984s
  script 4 collisions identity=d3e0eb0d0b3993ec88c97aaabd1bcad00c945d144db8e9ee4df6a09f59552e8d space=cc903f516d888e26ca9b09ee69426564399950227ab0f8eaccddec2bf05c6665 apps="agents chat editor" users="5d81ed2da13c8fa2f32a82f40a8d94b3e3809373e1f98beed59a87aca5c77236 26d5cc00a1adbe619b1ff0caada2f77a7225173bf5cd3bcb2ce19ffa5a961741 70d6cadd1e0ccec5f55da22e0b0b2a2eb9c780e2b170b5b4431c327c82db19e3 692e542663fbdfbfece8713f5750c2a14b7040d47fe4c670ebedacab09636b68" common=5551548825617686734 together="55.756s 1m14.602s 2m13.393s 2m19.734s 3m33.161s" times="2.466s 9.763s 15.269s 26.289s 38.228s 44.071s 55.756s 1m14.602s 3m30.764s 3m33.161s" release=6 final=0.1 searchable=yes
  script 1 collisions identity=a0c165540528a4a34120fb8401f158c65e41f8e6e02455b0fe68bb275e01c9ce space=cc903f516d888e26ca9b09ee69426564399950227ab0f8eaccddec2bf05c6665 apps="agents chat editor" users="5d81ed2da13c8fa2f32a82f40a8d94b3e3809373e1f98beed59a87aca5c77236 26d5cc00a1adbe619b1ff0caada2f77a7225173bf5cd3bcb2ce19ffa5a961741 70d6cadd1e0ccec5f55da22e0b0b2a2eb9c780e2b170b5b4431c327c82db19e3 692e542663fbdfbfece8713f5750c2a14b7040d47fe4c670ebedacab09636b68" common=5551548825617686734 together="55.756s 1m14.602s 2m13.393s 2m19.734s 3m33.161s" times="10.482s 11.286s 17.142s 26.067s 39.515s 46.914s 55.756s 57.804s 1m9.455s 1m14.602s 1m36.17s 2m5.067s 2m13.393s 2m19.734s 2m27.16s" release=6 final=0.1 searchable=yes
  script 1 turnover identity=a0c165540528a4a34120fb8401f158c65e41f8e6e02455b0fe68bb275e01c9ce space=cc903f516d888e26ca9b09ee69426564399950227ab0f8eaccddec2bf05c6665 role=member others="5d81ed2da13c8fa2f32a82f40a8d94b3e3809373e1f98beed59a87aca5c77236 70d6cadd1e0ccec5f55da22e0b0b2a2eb9c780e2b170b5b4431c327c82db19e3 40dff217cbd9ee2f331aed1c4a605cd428e5348292539f9f51cf3d0a9eae6a7c" moving=40dff217cbd9ee2f331aed1c4a605cd428e5348292539f9f51cf3d0a9eae6a7c links="" device=false agents=false tokens=yes times="9.56s 11.578s 13.688s 17.875s 24.511s 55.214s 58.299s 58.322s 2m30.573s 3m7.313s 3m7.316s 3m27.379s 3m28.307s 3m34.498s" final=0.1 leave=final searchable=yes
  script 6 turnover identity=0bdbabc9922b06c1c43bee7b195050b04af9f0fbc742c98c0fd115fdaab4caaf space=cc903f516d888e26ca9b09ee69426564399950227ab0f8eaccddec2bf05c6665 role=member others="5d81ed2da13c8fa2f32a82f40a8d94b3e3809373e1f98beed59a87aca5c77236 26d5cc00a1adbe619b1ff0caada2f77a7225173bf5cd3bcb2ce19ffa5a961741 40dff217cbd9ee2f331aed1c4a605cd428e5348292539f9f51cf3d0a9eae6a7c" moving=40dff217cbd9ee2f331aed1c4a605cd428e5348292539f9f51cf3d0a9eae6a7c links="" device=false agents=false tokens=yes times="4.819s 11.513s 25.419s" final=0.1 leave=final searchable=yes
  script 4 apps identity=d3e0eb0d0b3993ec88c97aaabd1bcad00c945d144db8e9ee4df6a09f59552e8d space=cc903f516d888e26ca9b09ee69426564399950227ab0f8eaccddec2bf05c6665 apps=subscription role=owner others="26d5cc00a1adbe619b1ff0caada2f77a7225173bf5cd3bcb2ce19ffa5a961741 70d6cadd1e0ccec5f55da22e0b0b2a2eb9c780e2b170b5b4431c327c82db19e3 692e542663fbdfbfece8713f5750c2a14b7040d47fe4c670ebedacab09636b68" first=true agents=false byzantine=false canaries=no times="5.189s 6.22s 48.844s 1m23.107s 1m54.954s 2m3.623s 2m24.147s 2m36.836s 2m41.339s 3m24.449s" final=0.5 trash=0.14 erases=0.16 tokens=yes searchable=yes
  script 1 apps identity=a0c165540528a4a34120fb8401f158c65e41f8e6e02455b0fe68bb275e01c9ce space=cc903f516d888e26ca9b09ee69426564399950227ab0f8eaccddec2bf05c6665 apps=subscription role=member others="70d6cadd1e0ccec5f55da22e0b0b2a2eb9c780e2b170b5b4431c327c82db19e3 692e542663fbdfbfece8713f5750c2a14b7040d47fe4c670ebedacab09636b68 5d81ed2da13c8fa2f32a82f40a8d94b3e3809373e1f98beed59a87aca5c77236" first=false agents=false byzantine=false canaries=no times="6.919s 1m32.393s 1m55.886s 2m4.62s 2m39.02s 2m47.193s 3m2.048s 3m29.222s" final=0.5 trash=0.14 erases=0.16 tokens=yes searchable=yes
  script 6 apps identity=0bdbabc9922b06c1c43bee7b195050b04af9f0fbc742c98c0fd115fdaab4caaf space=cc903f516d888e26ca9b09ee69426564399950227ab0f8eaccddec2bf05c6665 apps=subscription role=member others="692e542663fbdfbfece8713f5750c2a14b7040d47fe4c670ebedacab09636b68 5d81ed2da13c8fa2f32a82f40a8d94b3e3809373e1f98beed59a87aca5c77236 26d5cc00a1adbe619b1ff0caada2f77a7225173bf5cd3bcb2ce19ffa5a961741" first=false agents=false byzantine=false canaries=no times="5.727s 29.537s 59.072s 1m37.315s 1m42.569s 2m27.916s 2m33.658s 2m36.762s 2m47.301s 2m57.226s 2m59.138s 2m59.321s 3m3.176s 3m8.144s 3m13.112s 3m24.718s" final=0.5 trash=0.14 erases=0.16 tokens=yes searchable=yes
  fault tab-crash 7.178342074s 7.463890154s hosts=4
  fault tab-crash 6.736506768s 7.621082113s hosts=1
  fault tab-crash 6.953947514s 7.637819309s hosts=6
  fault stalled-disk 55s 3m18.598s hosts=3
  fault power-loss 1m28.662405859s 1m29.03843627s hosts=1,4,6
  fault tab-crash 2m14.992064025s 2m15.350723203s hosts=6
# lgos-sim may replace this file unless you edit or rename it. Checksum: c7d29ef394dd
