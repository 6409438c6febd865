# compute must raise no false alarm: a requester that loses its right to accept a result, and regains it, may accept late.
lgos-sim-plan: 1
seed: 4388061888274338
nodes: 26
hosts: 14-26
device: cpu
scenario:
  name: drawn
  about: A quorum that stands while its requester has no right to accept it is accepted once she has it back.
  nodes: 16
  duration: 21s
  sample: 5s
  network:
    kind: regions
  spaces:
    - project
  groups:
    - name: owners
      count: 2
      all: true
      role: owner
    - name: people
      all: true
      role: member
      device: laptop
    - name: guests
      share: 0.12
      all: true
      role: guest
    - name: old
      share: 0.26
      all: true
      role: member
  durable: 0.6
  waive:
    - checker: compute
      why: shrunk to what makes compute fail
plan: |
  calm 21s
  end 1m12.298s
  script 23 roles identity=3365f0021d43e1d3c398ff4a6b00afb818ddba4fe7e10c61c06b383c071a6e0b space=73009dbbe734a3c30e35d61105cc5ab54db9c6412d22d67f27c70c806a406a81 do=revoke whom=b5c90af340db422554430d0ab55a6d231508a5d94e2430880d226e23e3af9345 was=member times=3.546s
  script 23 roles identity=3365f0021d43e1d3c398ff4a6b00afb818ddba4fe7e10c61c06b383c071a6e0b space=73009dbbe734a3c30e35d61105cc5ab54db9c6412d22d67f27c70c806a406a81 do=grant whom=b5c90af340db422554430d0ab55a6d231508a5d94e2430880d226e23e3af9345 was=member times=6.376s back=2
  script 23 roles identity=3365f0021d43e1d3c398ff4a6b00afb818ddba4fe7e10c61c06b383c071a6e0b space=73009dbbe734a3c30e35d61105cc5ab54db9c6412d22d67f27c70c806a406a81 do=grant whom=35fe009a4d3b45740ea3261bfc6a831b6e9b3e03fca455586a18bfff4b0d9d3b was=member times=2.882s
  script 23 roles identity=3365f0021d43e1d3c398ff4a6b00afb818ddba4fe7e10c61c06b383c071a6e0b space=73009dbbe734a3c30e35d61105cc5ab54db9c6412d22d67f27c70c806a406a81 do=revoke whom=b5c90af340db422554430d0ab55a6d231508a5d94e2430880d226e23e3af9345 was=member times=17.276s
  script 23 roles identity=3365f0021d43e1d3c398ff4a6b00afb818ddba4fe7e10c61c06b383c071a6e0b space=73009dbbe734a3c30e35d61105cc5ab54db9c6412d22d67f27c70c806a406a81 do=grant whom=b5c90af340db422554430d0ab55a6d231508a5d94e2430880d226e23e3af9345 was=member times=18.287s back=2
  script 23 roles identity=3365f0021d43e1d3c398ff4a6b00afb818ddba4fe7e10c61c06b383c071a6e0b space=73009dbbe734a3c30e35d61105cc5ab54db9c6412d22d67f27c70c806a406a81 do=grant whom=dbe72d492779075e2cba5e163fb9aa9ac055a426c7cfc943554b31efac5ff55d was=member times=4.443s
  script 23 roles identity=3365f0021d43e1d3c398ff4a6b00afb818ddba4fe7e10c61c06b383c071a6e0b space=73009dbbe734a3c30e35d61105cc5ab54db9c6412d22d67f27c70c806a406a81 do=grant whom=f164deb3083c390c009c77019bd82d9b62410e54e3626021328094a82d4b85b7 was=member times=20.156s
  script 23 roles identity=3365f0021d43e1d3c398ff4a6b00afb818ddba4fe7e10c61c06b383c071a6e0b space=73009dbbe734a3c30e35d61105cc5ab54db9c6412d22d67f27c70c806a406a81 do=grant whom=39725b4f3d35d52e6e0f0f1d8331a99f7beab06fcbfe0312ddc076c3a57d92af was=guest times=6.308s
  script 23 roles identity=3365f0021d43e1d3c398ff4a6b00afb818ddba4fe7e10c61c06b383c071a6e0b space=73009dbbe734a3c30e35d61105cc5ab54db9c6412d22d67f27c70c806a406a81 do=revoke whom=8b61775f7213a0772582e517a7b54652552e83069b8b2e4fdba86484851b54c5 was=member times=6.302s
  script 23 roles identity=3365f0021d43e1d3c398ff4a6b00afb818ddba4fe7e10c61c06b383c071a6e0b space=73009dbbe734a3c30e35d61105cc5ab54db9c6412d22d67f27c70c806a406a81 do=grant whom=8b61775f7213a0772582e517a7b54652552e83069b8b2e4fdba86484851b54c5 was=member times=10.242s back=1
  script 23 roles identity=3365f0021d43e1d3c398ff4a6b00afb818ddba4fe7e10c61c06b383c071a6e0b space=73009dbbe734a3c30e35d61105cc5ab54db9c6412d22d67f27c70c806a406a81 do=grant whom=85ad5d1753cc46906385c998db5967284b927ee0e254c0192a7162763b5542cc was=guest times=9.554s
  script 23 roles identity=3365f0021d43e1d3c398ff4a6b00afb818ddba4fe7e10c61c06b383c071a6e0b space=73009dbbe734a3c30e35d61105cc5ab54db9c6412d22d67f27c70c806a406a81 do=grant whom=85ad5d1753cc46906385c998db5967284b927ee0e254c0192a7162763b5542cc was=guest times=19.047s
  script 23 roles identity=3365f0021d43e1d3c398ff4a6b00afb818ddba4fe7e10c61c06b383c071a6e0b space=73009dbbe734a3c30e35d61105cc5ab54db9c6412d22d67f27c70c806a406a81 do=grant whom=8b61775f7213a0772582e517a7b54652552e83069b8b2e4fdba86484851b54c5 was=member times=20.835s
  script 14 compute identity=c8dec163f079983363e1efc5992a8af66b624a249d16681c00a4182eae58061d space=73009dbbe734a3c30e35d61105cc5ab54db9c6412d22d67f27c70c806a406a81 most=0 times=1.364s
  script 15 compute identity=f85606faca45f93e73401890f0af99ba93719eba908d3d63c3d61e39a27a226e space=73009dbbe734a3c30e35d61105cc5ab54db9c6412d22d67f27c70c806a406a81 most=1 times=1.472s
  script 16 compute identity=fdbc3f0b251f4970b88ba30b33a2c2136180d365986fa02b189f84fa316c1f46 space=73009dbbe734a3c30e35d61105cc5ab54db9c6412d22d67f27c70c806a406a81 most=0 times=1.526s
  script 17 compute identity=3842a53238791e9fce9c7db7045f4754114b1884681a35e0753e0a027c3101be space=73009dbbe734a3c30e35d61105cc5ab54db9c6412d22d67f27c70c806a406a81 most=1 times=2.401s
  script 18 compute identity=bac94717d8dd2e78c0a9b94fb64b34a680b6e93c84c500859855f3ac0d2a4422 space=73009dbbe734a3c30e35d61105cc5ab54db9c6412d22d67f27c70c806a406a81 most=0 times=2.151s
  script 21 compute identity=160b64ff0940bf71f37f44a5cc792fd198c7ea4d82fd48d283d1817c313ffa8e space=73009dbbe734a3c30e35d61105cc5ab54db9c6412d22d67f27c70c806a406a81 most=1 times=1.435s
  script 22 compute identity=ccc0b3bc830469805ae70c27ff3779bba20d3ceb4d53b51e38be8889cb1a32e3 space=73009dbbe734a3c30e35d61105cc5ab54db9c6412d22d67f27c70c806a406a81 most=0 times=2.753s
  script 24 compute identity=dc0213f9965cc802c06e719c8c1df0ce614741653cef767cc3c9bac1cb86ac1a space=73009dbbe734a3c30e35d61105cc5ab54db9c6412d22d67f27c70c806a406a81 most=1 times=2.97s
  script 25 compute identity=23f29e3b1ab1155b697a41d992a76c8ea569b00791cc8fd5817ef4c5cc564215 space=73009dbbe734a3c30e35d61105cc5ab54db9c6412d22d67f27c70c806a406a81 most=0 times=2.942s
  script 26 compute identity=25554ea57b7cd70ba27eb55cf30ba24bfc8fff9fe2b60fd71bae822ba8a5e7ee space=73009dbbe734a3c30e35d61105cc5ab54db9c6412d22d67f27c70c806a406a81 most=1 times=2.259s
  script 15 compute identity=f85606faca45f93e73401890f0af99ba93719eba908d3d63c3d61e39a27a226e space=73009dbbe734a3c30e35d61105cc5ab54db9c6412d22d67f27c70c806a406a81 kernel=histogram.u32 input=ea010000100000003ff4592ba2020000326403006027e7096f0000002f000000973b01000d0000001b000000f6030000120000006e07000075630000c3d274034e0000002e681300 quorum=2 workers=3 times=17.023s
  script 15 compute identity=f85606faca45f93e73401890f0af99ba93719eba908d3d63c3d61e39a27a226e space=73009dbbe734a3c30e35d61105cc5ab54db9c6412d22d67f27c70c806a406a81 kernel=prefixsum.u32 input=10000000bd5e98540ecb65c5e858ddaf63487260f828848d4b6dc034f2146096f4c8496874915e961c3a391d7b8ae923717fef21059d646b68ba9334683fce5b20b8f14b quorum=2 workers=3 times=17.023s
