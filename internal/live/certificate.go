//go:build !wasm

package live

import (
	"bytes"
	"cmp"
	"crypto/tls"
	"errors"
	"fmt"
	"os"
	"sync"
	"time"
)

// certificate is a TLS certificate that is read again when its files change, so that a renewal needs no restart.
type certificate struct {
	options *Options

	mu       sync.Mutex
	pair     *tls.Certificate
	modified [2]time.Time // of the files, when they were last read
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
	c.modified = c.modificationTimes()
	return c, c.read()
}

func (c *certificate) modificationTimes() (times [2]time.Time) {
	for i, path := range []string{c.options.TLSCert, c.options.TLSKey} {
		info, err := os.Stat(path)
		if err == nil {
			times[i] = info.ModTime()
		}
	}
	return times
}

func (c *certificate) read() error {
	o := c.options
	pair, err := loadKeyPair(o.TLSCert, o.TLSKey)
	if err != nil {
		return fmt.Errorf("--tls-cert %s and --tls-key %s are not a certificate chain and its key in PEM: %w", o.TLSCert, o.TLSKey, err)
	}
	if time.Now().After(pair.Leaf.NotAfter) {
		o.log(fmt.Sprintf("the certificate in %s expired on %s, and browsers will refuse it", o.TLSCert, pair.Leaf.NotAfter.Format(time.DateOnly)))
	}
	c.pair = &pair
	return nil
}

// loadKeyPair is tls.LoadX509KeyPair for files that may begin with a byte order mark, which would hide their first block.
func loadKeyPair(certFile, keyFile string) (tls.Certificate, error) {
	chain, chainErr := os.ReadFile(certFile)
	key, keyErr := os.ReadFile(keyFile)
	if chainErr != nil || keyErr != nil {
		return tls.Certificate{}, cmp.Or(chainErr, keyErr)
	}
	mark := []byte("\ufeff")
	return tls.X509KeyPair(bytes.TrimPrefix(chain, mark), bytes.TrimPrefix(key, mark))
}

// current returns the newest certificate that could be read. During a renewal the two files may not match for a moment.
func (c *certificate) current(*tls.ClientHelloInfo) (*tls.Certificate, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	modified := c.modificationTimes()
	if modified == c.modified {
		return c.pair, nil
	}
	c.modified = modified
	err := c.read()
	if err != nil {
		c.options.log(err.Error() + "; the earlier certificate stays in use")
	}
	return c.pair, nil
}
