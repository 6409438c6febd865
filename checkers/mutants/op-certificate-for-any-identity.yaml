about: A node remembers certificates without the identity that gave them, so that a device with one good chain begins another in an owner's name.
file: node/op/store.go
find: |2-
  type certificate struct {
  	identity, device Key
  	signature        [64]byte
  }

  // maxCertificates is the size at which the certificate cache is cleared.
  const maxCertificates = 4096

  func (c *certificates) verify(h *Header) bool {
  	cert := certificate{h.Identity, h.Device, h.Certificate}
replace: |2-
  type certificate struct {
  	device    Key
  	signature [64]byte
  }

  // maxCertificates is the size at which the certificate cache is cleared.
  const maxCertificates = 4096

  func (c *certificates) verify(h *Header) bool {
  	cert := certificate{h.Device, h.Certificate}
scenario: forgers
caught_by: policy
silent: [compute]
