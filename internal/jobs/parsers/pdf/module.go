package pdf

import (
	_ "unsafe" // for go:linkname

	_ "github.com/klippa-app/go-pdfium/webassembly" // for its build of PDFium
)

// go-pdfium runs PDFium without fuel, and does not export the module. Taking only that variable lets the sandbox meter it,
// and lets the linker drop all of go-pdfium's Go code.
//
//go:linkname module github.com/klippa-app/go-pdfium/internal/pdfium_wasm.Module
var module []byte

// Module returns PDFium as WebAssembly.
func Module() []byte { return module }
