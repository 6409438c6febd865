lgos-sim-plan: 1
seed: 1115191223892251
nodes: 15
device: ""
scenario:
  name: generated
  about: A tab crashes right after a commit, and later rewrites that operation on a full disk.
  nodes: 15
  duration: 30s
  sample: 7.5s
  network:
    kind: regions
    jitter: 0.27
    loss: 0.01
    bandwidth: true
    congestion: true
    transport: webrtc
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
      index: true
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
        kind: hoarder
        orphans: 241
        refused: 200
    - name: beacons
      count: 3
      all: true
      role: member
      beacon: true
      service: true
    - name: reserve
      count: 1
      all: true
      beacon: true
    - name: failing
      count: 1
      all: true
      beacon: true
    - name: deployed
      count: 3
      kernel: 4
      all: true
      role: member
      device: laptop
  work:
    - kind: collisions
      groups:
        - owners
        - people
        - deployed
      apps:
        - hub
        - remote
        - chat
      operations: 108
      shared:
        - shared
    - kind: graph
      groups:
        - owners
        - people
        - deployed
      operations: 85
  faults:
    - kind: power-loss
      groups:
        - failing
      begin: 9.854s
      end: 30s
      restart:
        least: 20.146s
    - kind: tab-crash
      groups:
        - deployed
      begin: 4s
      end: 30s
      times: 1
      restart:
        least: 50ms
        most: 400ms
    - kind: bad-hosting
      groups:
        - deployed
      begin: 2s
      end: 8.485s
      serves: retired-key
    - kind: full-disk
      groups:
        - deployed
      begin: 7.5s
      end: 27.171s
    - kind: tab-crash
      groups:
        - deployed
      begin: 9.03s
      end: 28.91s
      trigger:
        after: committed
        nth: 1
      times: 1
      restart:
        least: 50ms
        most: 302ms
    - kind: full-disk
      groups:
        - deployed
      begin: 9.216s
      end: 26.173s
    - kind: bad-disk
      groups:
        - beacons
      begin: 12.48s
      end: 19.118s
      records: 0.4
      are: vanished
      restart:
        least: 50ms
        most: 996ms
  node:
    kernel: 5
    limits:
      journal_waiting: 1
      journal_refused: 4
      broadcast_announcements: 4
      broadcast_leaders: 2
      quorum_writes: 1
    rollback_window: 2.958s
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
    - checker: migration
      why: a generated scenario need not give it anything to check
    - checker: history
      why: a generated scenario need not give it anything to check
  durable_why: in so small a run, one restart of an author can cost most of the replies
  placements:
    - space: project
      "on":
        - beacons
        - failing
      beacons: 4
      spares:
        - reserve
      silence: 9.843s
  charters:
    - space: project
      resolver: power
      delegation: true
  rollout:
    groups:
      - deployed
    check: 1s
    expiry: 7.858s
    publish:
      - at: 1s
        rotate_key: true
      - at: 2.013s
        release: "5"
        percent: 100
      - at: 11.081s
        rollback: "4"
    offline_key: true
plan: |
  calm 30s
  end 2m4.9645s
  sample 7.5s
  sample 15s
  sample 22.5s
  sample 30s
  sample 37.5s
  sample 45s
  sample 52.5s
  sample 1m0s
  sample 1m7.5s
  sample 1m15s
  sample 1m22.5s
  sample 1m30s
  sample 1m37.5s
  sample 1m45s
  sample 1m52.5s
  sample 2m0s
  script 4 collisions identity=08e793424f98aeae328f360e75d74089fd5370f493cbfd2e7327041ede30824e space=3813cfe6f6e0c223b51aaf293856b0a12f6419a2c4238b9987947a1f3859523a apps="hub remote chat" users="334c7b6de2e226b81c47c70b7da9421266e91125789e5b1b50973d6a67b2228e c52df52e9b240b774ab0ffa07f81305663f5324e70bba325125182d7d4e4dcd6 1a2abba5ea34a308ef009fab9deb09d6d02f16c2e301e723098dcb1f12c44e61 6fe82a30f1049ba8409742dd37e5fda6b1a2c006546dfdbe1ba6a75164bd66a4 22d80e35df55f7fd4e8560834eb61af501e913de4beea78bbd8758fe41d386f1 26c644a107ac1f073c8942cd897500d7bc3126923e9941ba00ac45d04566b680 86ce9ad019c5e54de44282fe524d296599ff2ce6af6c300769a7ffa25a9c5513 a2338e080973f23fa8dc5c696e15d0b064e16c955bfd37ec2b61da1e0b6a4415" common=8910265289703913667 together="8.263s 14.264s 20.606s" times="8.263s 12.619s 13.306s 14.264s 20.606s 20.871s 21.412s 28.859s"
  script 12 collisions identity=9084c48f2ac49863288389c4cbd90996492cfb96a5b8129f7f35fda125612122 space=3813cfe6f6e0c223b51aaf293856b0a12f6419a2c4238b9987947a1f3859523a apps="hub remote chat" users="334c7b6de2e226b81c47c70b7da9421266e91125789e5b1b50973d6a67b2228e c52df52e9b240b774ab0ffa07f81305663f5324e70bba325125182d7d4e4dcd6 1a2abba5ea34a308ef009fab9deb09d6d02f16c2e301e723098dcb1f12c44e61 6fe82a30f1049ba8409742dd37e5fda6b1a2c006546dfdbe1ba6a75164bd66a4 22d80e35df55f7fd4e8560834eb61af501e913de4beea78bbd8758fe41d386f1 26c644a107ac1f073c8942cd897500d7bc3126923e9941ba00ac45d04566b680 86ce9ad019c5e54de44282fe524d296599ff2ce6af6c300769a7ffa25a9c5513 a2338e080973f23fa8dc5c696e15d0b064e16c955bfd37ec2b61da1e0b6a4415" common=8910265289703913667 together="8.263s 14.264s 20.606s" times="3.153s 3.512s 6.337s 6.413s 7.054s 8.263s 8.642s 13.828s 14.264s 18.379s 20.606s 21.74s 22.318s 23.275s 23.43s"
  script 1 collisions identity=db1d7b8a649203b6a36a8f7ee7cea433939696f74f460621abffc8061b8cb3b0 space=3813cfe6f6e0c223b51aaf293856b0a12f6419a2c4238b9987947a1f3859523a apps="hub remote chat" users="334c7b6de2e226b81c47c70b7da9421266e91125789e5b1b50973d6a67b2228e c52df52e9b240b774ab0ffa07f81305663f5324e70bba325125182d7d4e4dcd6 1a2abba5ea34a308ef009fab9deb09d6d02f16c2e301e723098dcb1f12c44e61 6fe82a30f1049ba8409742dd37e5fda6b1a2c006546dfdbe1ba6a75164bd66a4 22d80e35df55f7fd4e8560834eb61af501e913de4beea78bbd8758fe41d386f1 26c644a107ac1f073c8942cd897500d7bc3126923e9941ba00ac45d04566b680 86ce9ad019c5e54de44282fe524d296599ff2ce6af6c300769a7ffa25a9c5513 a2338e080973f23fa8dc5c696e15d0b064e16c955bfd37ec2b61da1e0b6a4415" common=8910265289703913667 together="8.263s 14.264s 20.606s" times="8.263s 8.892s 11.951s 14.264s 14.997s 17.287s 20.606s 25.094s 26.08s"
  script 7 collisions identity=d49b881cc16fffc7b3bc099855490772c77df341d2d9dc378290e9ba3ce61100 space=3813cfe6f6e0c223b51aaf293856b0a12f6419a2c4238b9987947a1f3859523a apps="hub remote chat" users="334c7b6de2e226b81c47c70b7da9421266e91125789e5b1b50973d6a67b2228e c52df52e9b240b774ab0ffa07f81305663f5324e70bba325125182d7d4e4dcd6 1a2abba5ea34a308ef009fab9deb09d6d02f16c2e301e723098dcb1f12c44e61 6fe82a30f1049ba8409742dd37e5fda6b1a2c006546dfdbe1ba6a75164bd66a4 22d80e35df55f7fd4e8560834eb61af501e913de4beea78bbd8758fe41d386f1 26c644a107ac1f073c8942cd897500d7bc3126923e9941ba00ac45d04566b680 86ce9ad019c5e54de44282fe524d296599ff2ce6af6c300769a7ffa25a9c5513 a2338e080973f23fa8dc5c696e15d0b064e16c955bfd37ec2b61da1e0b6a4415" common=8910265289703913667 together="8.263s 14.264s 20.606s" times="2.155s 6.979s 8.263s 8.283s 14.264s 14.888s 15.111s 18.163s 18.627s 18.828s 18.883s 20.606s 27.631s"
  script 2 collisions identity=576e91e1724b9c60a7d3631ca1b29891a540f653811981b95449a6753fcca03c space=3813cfe6f6e0c223b51aaf293856b0a12f6419a2c4238b9987947a1f3859523a apps="hub remote chat" users="334c7b6de2e226b81c47c70b7da9421266e91125789e5b1b50973d6a67b2228e c52df52e9b240b774ab0ffa07f81305663f5324e70bba325125182d7d4e4dcd6 1a2abba5ea34a308ef009fab9deb09d6d02f16c2e301e723098dcb1f12c44e61 6fe82a30f1049ba8409742dd37e5fda6b1a2c006546dfdbe1ba6a75164bd66a4 22d80e35df55f7fd4e8560834eb61af501e913de4beea78bbd8758fe41d386f1 26c644a107ac1f073c8942cd897500d7bc3126923e9941ba00ac45d04566b680 86ce9ad019c5e54de44282fe524d296599ff2ce6af6c300769a7ffa25a9c5513 a2338e080973f23fa8dc5c696e15d0b064e16c955bfd37ec2b61da1e0b6a4415" common=8910265289703913667 together="8.263s 14.264s 20.606s" times="7.308s 8.263s 8.737s 10.191s 10.934s 12.659s 14.264s 18.416s 18.542s 20.186s 20.606s 20.956s 21.834s 21.908s 23.71s 28.201s"
  script 3 collisions identity=a278923d6a1ac9cd9f3586107b4f9ef5beb112368a89a3babb43bc5bf4223c81 space=3813cfe6f6e0c223b51aaf293856b0a12f6419a2c4238b9987947a1f3859523a apps="hub remote chat" users="334c7b6de2e226b81c47c70b7da9421266e91125789e5b1b50973d6a67b2228e c52df52e9b240b774ab0ffa07f81305663f5324e70bba325125182d7d4e4dcd6 1a2abba5ea34a308ef009fab9deb09d6d02f16c2e301e723098dcb1f12c44e61 6fe82a30f1049ba8409742dd37e5fda6b1a2c006546dfdbe1ba6a75164bd66a4 22d80e35df55f7fd4e8560834eb61af501e913de4beea78bbd8758fe41d386f1 26c644a107ac1f073c8942cd897500d7bc3126923e9941ba00ac45d04566b680 86ce9ad019c5e54de44282fe524d296599ff2ce6af6c300769a7ffa25a9c5513 a2338e080973f23fa8dc5c696e15d0b064e16c955bfd37ec2b61da1e0b6a4415" common=8910265289703913667 together="8.263s 14.264s 20.606s" times="2.964s 4.728s 8.263s 14.264s 20.606s 21.537s 22.426s 22.583s"
  script 9 collisions identity=f09ed84f54637912ffd1f0200429389d3f695cb92766f25330d1980c2be803df space=3813cfe6f6e0c223b51aaf293856b0a12f6419a2c4238b9987947a1f3859523a apps="hub remote chat" users="334c7b6de2e226b81c47c70b7da9421266e91125789e5b1b50973d6a67b2228e c52df52e9b240b774ab0ffa07f81305663f5324e70bba325125182d7d4e4dcd6 1a2abba5ea34a308ef009fab9deb09d6d02f16c2e301e723098dcb1f12c44e61 6fe82a30f1049ba8409742dd37e5fda6b1a2c006546dfdbe1ba6a75164bd66a4 22d80e35df55f7fd4e8560834eb61af501e913de4beea78bbd8758fe41d386f1 26c644a107ac1f073c8942cd897500d7bc3126923e9941ba00ac45d04566b680 86ce9ad019c5e54de44282fe524d296599ff2ce6af6c300769a7ffa25a9c5513 a2338e080973f23fa8dc5c696e15d0b064e16c955bfd37ec2b61da1e0b6a4415" common=8910265289703913667 together="8.263s 14.264s 20.606s" times="4.091s 4.152s 5.067s 8.117s 8.263s 14.264s 18.016s 19.463s 19.556s 20.606s 21.129s 26.83s 28.147s"
  script 10 collisions identity=16894e70571e0dff82fc18b1fa6ec5f1019f561edafdfde5f29c94bbe7c32022 space=3813cfe6f6e0c223b51aaf293856b0a12f6419a2c4238b9987947a1f3859523a apps="hub remote chat" users="334c7b6de2e226b81c47c70b7da9421266e91125789e5b1b50973d6a67b2228e c52df52e9b240b774ab0ffa07f81305663f5324e70bba325125182d7d4e4dcd6 1a2abba5ea34a308ef009fab9deb09d6d02f16c2e301e723098dcb1f12c44e61 6fe82a30f1049ba8409742dd37e5fda6b1a2c006546dfdbe1ba6a75164bd66a4 22d80e35df55f7fd4e8560834eb61af501e913de4beea78bbd8758fe41d386f1 26c644a107ac1f073c8942cd897500d7bc3126923e9941ba00ac45d04566b680 86ce9ad019c5e54de44282fe524d296599ff2ce6af6c300769a7ffa25a9c5513 a2338e080973f23fa8dc5c696e15d0b064e16c955bfd37ec2b61da1e0b6a4415" common=8910265289703913667 together="8.263s 14.264s 20.606s" times="8.263s 10.427s 13.979s 14.264s 15.708s 17.417s 18.425s 18.814s 20.606s 23.506s 25.373s 26.623s 28.2s 29.554s" visitors="08e793424f98aeae328f360e75d74089fd5370f493cbfd2e7327041ede30824e 9084c48f2ac49863288389c4cbd90996492cfb96a5b8129f7f35fda125612122 db1d7b8a649203b6a36a8f7ee7cea433939696f74f460621abffc8061b8cb3b0 d49b881cc16fffc7b3bc099855490772c77df341d2d9dc378290e9ba3ce61100 576e91e1724b9c60a7d3631ca1b29891a540f653811981b95449a6753fcca03c a278923d6a1ac9cd9f3586107b4f9ef5beb112368a89a3babb43bc5bf4223c81 f09ed84f54637912ffd1f0200429389d3f695cb92766f25330d1980c2be803df"
  script 14 collisions identity=13b60be3ad1eee83fdfe43b73cb11f14cce585d38fa2656cfc62db7a464e80a8 space=3813cfe6f6e0c223b51aaf293856b0a12f6419a2c4238b9987947a1f3859523a apps="hub remote chat" users="334c7b6de2e226b81c47c70b7da9421266e91125789e5b1b50973d6a67b2228e c52df52e9b240b774ab0ffa07f81305663f5324e70bba325125182d7d4e4dcd6 1a2abba5ea34a308ef009fab9deb09d6d02f16c2e301e723098dcb1f12c44e61 6fe82a30f1049ba8409742dd37e5fda6b1a2c006546dfdbe1ba6a75164bd66a4 22d80e35df55f7fd4e8560834eb61af501e913de4beea78bbd8758fe41d386f1 26c644a107ac1f073c8942cd897500d7bc3126923e9941ba00ac45d04566b680 86ce9ad019c5e54de44282fe524d296599ff2ce6af6c300769a7ffa25a9c5513 a2338e080973f23fa8dc5c696e15d0b064e16c955bfd37ec2b61da1e0b6a4415" common=8910265289703913667 together="8.263s 14.264s 20.606s" times="3.891s 8.263s 9.496s 10.405s 14.264s 15.777s 16.937s 18.005s 19.546s 19.92s 20.606s 21.044s" visitors="08e793424f98aeae328f360e75d74089fd5370f493cbfd2e7327041ede30824e 9084c48f2ac49863288389c4cbd90996492cfb96a5b8129f7f35fda125612122 db1d7b8a649203b6a36a8f7ee7cea433939696f74f460621abffc8061b8cb3b0 d49b881cc16fffc7b3bc099855490772c77df341d2d9dc378290e9ba3ce61100 576e91e1724b9c60a7d3631ca1b29891a540f653811981b95449a6753fcca03c a278923d6a1ac9cd9f3586107b4f9ef5beb112368a89a3babb43bc5bf4223c81 f09ed84f54637912ffd1f0200429389d3f695cb92766f25330d1980c2be803df"
  script 4 graph identity=08e793424f98aeae328f360e75d74089fd5370f493cbfd2e7327041ede30824e space=3813cfe6f6e0c223b51aaf293856b0a12f6419a2c4238b9987947a1f3859523a times="2.462s 3.419s 3.787s 4.214s 5.017s 5.05s 9.294s 9.846s 12.277s 16.934s 20.715s 29.739s 29.748s 29.908s"
  script 12 graph identity=9084c48f2ac49863288389c4cbd90996492cfb96a5b8129f7f35fda125612122 space=3813cfe6f6e0c223b51aaf293856b0a12f6419a2c4238b9987947a1f3859523a times="2.641s 3.069s 3.954s 7.269s 10.457s 16.511s 16.774s 28.606s"
  script 1 graph identity=db1d7b8a649203b6a36a8f7ee7cea433939696f74f460621abffc8061b8cb3b0 space=3813cfe6f6e0c223b51aaf293856b0a12f6419a2c4238b9987947a1f3859523a times="8.278s 12.509s 12.549s 14.795s 14.833s 15.127s 17.465s 22.128s 22.399s 22.627s 23.004s 23.385s 25.098s 27.56s 29.519s"
  script 7 graph identity=d49b881cc16fffc7b3bc099855490772c77df341d2d9dc378290e9ba3ce61100 space=3813cfe6f6e0c223b51aaf293856b0a12f6419a2c4238b9987947a1f3859523a times="3.698s 4.028s 6.164s 8.775s 8.851s 9.329s 11.016s 11.798s 12.055s 12.224s 14.983s 25.228s"
  script 2 graph identity=576e91e1724b9c60a7d3631ca1b29891a540f653811981b95449a6753fcca03c space=3813cfe6f6e0c223b51aaf293856b0a12f6419a2c4238b9987947a1f3859523a times="2.2s 3.099s 6.32s 11.783s 15.742s 17.128s 18.937s 23.617s 26.344s 27.261s 28.267s"
  script 3 graph identity=a278923d6a1ac9cd9f3586107b4f9ef5beb112368a89a3babb43bc5bf4223c81 space=3813cfe6f6e0c223b51aaf293856b0a12f6419a2c4238b9987947a1f3859523a times="3.406s 5.808s 8.675s 9.108s 11.334s 12.044s 13.193s 14.34s 16.231s 22.765s 24.348s 27.668s"
  script 9 graph identity=f09ed84f54637912ffd1f0200429389d3f695cb92766f25330d1980c2be803df space=3813cfe6f6e0c223b51aaf293856b0a12f6419a2c4238b9987947a1f3859523a times="2.097s 2.283s 3.904s 4.866s 10.244s 10.874s 17.192s 19.174s 20.688s 20.91s 21.802s 24.738s 25.047s"
  fault power-loss 9.854s 30s hosts=8
  fault tab-crash 25.632268982s 25.965765727s hosts=2
  fault tab-crash 24.093326615s 24.439183901s hosts=3
  fault tab-crash 21.10643159s 21.332275982s hosts=9
  fault bad-hosting 2s 8.485s hosts=2-3,9 serves=retired-key
  fault full-disk 7.5s 27.171s hosts=2-3,9
  fault tab-crash 9.03s 28.91s hosts=2 after committed nth=1 on=2 for=130.997393ms
  fault tab-crash 9.03s 28.91s hosts=3 after committed nth=1 on=3 for=144.059041ms
  fault tab-crash 9.03s 28.91s hosts=9 after committed nth=1 on=9 for=100.392561ms
  fault full-disk 9.216s 26.173s hosts=2-3,9
  fault bad-disk 12.635237769s 12.777594403s hosts=5 records=0.4 are=vanished
  fault bad-disk 13.144658101s 13.765029854s hosts=11 records=0.4 are=vanished
  fault bad-disk 13.740546425s 13.868074015s hosts=15 records=0.4 are=vanished
