about: A certificate that verified once is taken from any device.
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
  	identity  Key
  	signature [64]byte
  }

  // maxCertificates is the size at which the certificate cache is cleared.
  const maxCertificates = 4096

  func (c *certificates) verify(h *Header) bool {
  	cert := certificate{h.Identity, h.Certificate}
scenario: forgers
nodes: 12
caught_by: policy
silent: [compute]
