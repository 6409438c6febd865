//go:build !(cgo && !nogpu && (linux || darwin) && (amd64 || arm64))

package bench

// ortLibrary has no operations: this build has no ONNX Runtime.
func ortLibrary(int) library { return library{name: ortName} }
