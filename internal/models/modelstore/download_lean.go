//go:build lean

package modelstore

import (
	"context"
	"errors"
)

// download fails in the lean build, which is linked once per mutant and therefore leaves out HTTP and TLS.
func (*Store) download(context.Context, Model, File) error {
	return errors.New("a build with -tags lean has no HTTP client")
}

func (s *Store) describe(ctx context.Context, m Model, _ string) (File, string, error) {
	return File{}, "", s.download(ctx, m, File{})
}
