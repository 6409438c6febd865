//go:build !wasm

package live

import (
	"bytes"
	"cmp"
	"crypto/tls"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/bounded"
)

// certificate is a TLS certificate whose files are read at every handshake, so that a renewal needs no restart. Their
// modification times would show neither a new owner nor a copy that keeps them.
type certificate struct {
	options *Options

	mu         sync.Mutex
	pair       *tls.Certificate
	chain, key []byte // the contents from which pair was parsed
	problem    string // the last one logged; empty while the files are usable
}

// openCertificate returns nil if the options name none.
func openCertificate(o *Options) (*certificate, error) {
	switch {
	case o.TLSCert == "" && o.TLSKey == "":
		return nil, nil
	case o.TLSCert == "" || o.TLSKey == "":
		return nil, errors.New("--tls-cert and --tls-key need each other")
	}
	c := &certificate{options: o}
	return c, c.read()
}

func (c *certificate) read() error {
	o := c.options
	limit := bounded.Limit{Bytes: 1 << 20, Of: "a certificate or a key"}
	chain, chainErr := bounded.ReadFile(o.TLSCert, limit)
	key, keyErr := bounded.ReadFile(o.TLSKey, limit)
	err := cmp.Or(chainErr, keyErr)
	if err != nil {
		return fmt.Errorf("%w: --tls-cert and --tls-key must name a certificate chain and its key in PEM, which the server's user can read", err)
	}
	if c.pair != nil && bytes.Equal(chain, c.chain) && bytes.Equal(key, c.key) {
		return nil
	}
	mark := []byte("\ufeff") // a byte order mark would hide a file's first block
	pair, err := tls.X509KeyPair(bytes.TrimPrefix(chain, mark), bytes.TrimPrefix(key, mark))
	if err != nil {
		return fmt.Errorf("--tls-cert %s and --tls-key %s are not a certificate chain and its key in PEM: %w", o.TLSCert, o.TLSKey, err)
	}
	if time.Now().After(pair.Leaf.NotAfter) {
		o.log(fmt.Sprintf("the certificate in %s expired on %s, and browsers will refuse it", o.TLSCert, pair.Leaf.NotAfter.Format(time.DateOnly)))
	}
	c.pair = &pair
	c.chain = chain
	c.key = key
	return nil
}

// current returns the newest certificate that could be read. During a renewal the two files may not match for a moment.
func (c *certificate) current(*tls.ClientHelloInfo) (*tls.Certificate, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	err := c.read()
	switch {
	case err == nil && c.problem != "":
		c.problem = ""
		c.options.log(fmt.Sprintf("the certificate in %s is now in use", c.options.TLSCert))
	case err != nil && err.Error() != c.problem:
		c.problem = err.Error()
		c.options.log(c.problem + "; the earlier certificate stays in use")
	}
	return c.pair, nil
}
