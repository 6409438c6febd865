//go:build !wasm

package server

import (
	"cmp"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"path"
	"path/filepath"
	"strconv"
	"strings"
)

const indexFile = "index.html"

// contentTypes does not depend on the system's table, which may lack WebAssembly or modules.
var contentTypes = map[string]string{
	".html": "text/html; charset=utf-8", ".css": "text/css; charset=utf-8", ".txt": "text/plain; charset=utf-8",
	".js": "text/javascript; charset=utf-8", ".mjs": "text/javascript; charset=utf-8", ".json": "application/json",
	".map": "application/json", ".wasm": "application/wasm", ".svg": "image/svg+xml", ".png": "image/png", ".woff2": "font/woff2",
}

// Assets serves the page's files. It lists no folder, and serves no hidden file and nothing outside its folder.
type Assets struct{ dir string }

// OpenAssets checks that a folder holds a built page.
func OpenAssets(dir string) (*Assets, error) {
	a := &Assets{dir}
	for _, name := range []string{indexFile, "node.wasm"} {
		f, _, err := a.open(name)
		if err != nil {
			return nil, fmt.Errorf("the page is not built: there is no %s. Run `make web`, or name its folder with --assets", filepath.Join(dir, name))
		}
		f.Close()
	}
	return a, nil
}

// open looks the folder up each time, so that a rebuild may replace it.
func (a *Assets) open(name string) (*os.File, fs.FileInfo, error) {
	f, err := os.OpenInRoot(a.dir, name)
	if err != nil {
		return nil, nil, err
	}
	info, err := f.Stat()
	if err != nil || !info.Mode().IsRegular() {
		f.Close()
		return nil, nil, cmp.Or(err, fs.ErrNotExist)
	}
	return f, info, nil
}

// codings are the compressed copies that a file may have, from the largest to the smallest.
var codings = []struct{ name, suffix string }{{"gzip", ".gz"}, {"br", ".br"}}

// ServeHTTP sends a file, or its copy NAME.br or NAME.gz if the client takes that coding and the copy is not older.
func (a *Assets) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.Method != http.MethodGet && r.Method != http.MethodHead {
		w.Header().Set("Allow", "GET, HEAD")
		refuse(w, http.StatusMethodNotAllowed, "files are read with GET")
		return
	}
	name := cmp.Or(strings.TrimPrefix(r.URL.Path, "/"), indexFile)
	if strings.Contains("/"+name, "/.") {
		http.NotFound(w, r)
		return
	}
	f, info, err := a.open(name)
	if err != nil {
		http.NotFound(w, r)
		return
	}
	defer f.Close()
	h := w.Header()
	built := info.ModTime().Unix()
	for _, coding := range codings {
		packed, packedInfo, err := a.open(name + coding.suffix)
		if err != nil {
			continue
		}
		defer packed.Close()
		if accepts(r, coding.name) && packedInfo.ModTime().Unix() >= built {
			f, info = packed, packedInfo
			h.Set("Content-Encoding", coding.name)
		}
	}
	h.Set("Content-Type", cmp.Or(contentTypes[path.Ext(name)], "application/octet-stream"))
	h.Set("Vary", "Accept-Encoding")
	h.Set("Cache-Control", "no-cache")
	h.Set("ETag", fmt.Sprintf(`"%x-%x"`, info.ModTime().UnixNano(), info.Size()))
	http.ServeContent(w, r, "", info.ModTime(), f)
}

func accepts(r *http.Request, wanted string) bool {
	for coding := range strings.SplitSeq(r.Header.Get("Accept-Encoding"), ",") {
		name, weight, _ := strings.Cut(strings.ReplaceAll(coding, " ", ""), ";q=")
		if strings.EqualFold(name, wanted) {
			q, _ := strconv.ParseFloat(cmp.Or(weight, "1"), 64)
			return q > 0
		}
	}
	return false
}
