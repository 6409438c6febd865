//go:build !lean

package modelstore

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
)

// maxPlainFile limits a file for which the hub states no SHA-256. It does so for every large file.
const maxPlainFile = 64 << 20

// describe asks the hub for the size and the SHA-256 of a file, and for the commit of the revision, which may be "".
func (s *Store) describe(ctx context.Context, m Model, path string) (f File, commit string, _ error) {
	hub, err := newHubClient(s.Endpoint, s.token)
	if err != nil {
		return f, "", err
	}
	noProgress := func() int64 { return 0 }
	err = s.retry(ctx, path, noProgress, func() error {
		f, commit, err = s.describeOnce(ctx, hub, m, path)
		return err
	})
	return f, commit, err
}

func (s *Store) describeOnce(ctx context.Context, hub *hubClient, m Model, path string) (f File, commit string, _ error) {
	ctx, cancel := context.WithTimeout(ctx, 4*s.Timeout)
	defer cancel()
	f.Path = path
	source := hub.locate(m, f)
	response, err := hub.head(ctx, source)
	if err != nil {
		return f, "", err
	}
	h := response.Header
	if isHex(h.Get("X-Repo-Commit"), 20) {
		commit = h.Get("X-Repo-Commit")
	}
	tag, size := h.Get("X-Linked-Etag"), h.Get("X-Linked-Size")
	if response.StatusCode == http.StatusOK {
		tag = cmp.Or(tag, h.Get("Etag"))
		size = cmp.Or(size, h.Get("Content-Length"))
	}
	f.SHA256 = strings.Trim(strings.TrimPrefix(tag, "W/"), `"`)
	f.Size, err = strconv.ParseInt(size, 10, 64)
	if err == nil && f.Size >= 0 && isHex(f.SHA256, sha256.Size) {
		if f.Size > MaxNamedFile {
			return f, "", errors.New("it has over 2 GiB")
		}
		return f, commit, nil
	}
	body, err := hub.get(ctx, source, 0, s.notice)
	if err != nil {
		return f, "", err
	}
	defer body.Close()
	hash := sha256.New()
	f.Size, err = io.Copy(hash, io.LimitReader(body, maxPlainFile+1))
	if f.Size > maxPlainFile {
		return f, "", fmt.Errorf("it has over %d MiB, and the hub states no SHA-256; download the model into a folder, and name that", maxPlainFile>>20)
	}
	f.SHA256 = hex.EncodeToString(hash.Sum(nil))
	return f, commit, err
}

func isHex(text string, size int) bool {
	b, err := hex.DecodeString(text)
	return err == nil && len(b) == size && text == strings.ToLower(text)
}
