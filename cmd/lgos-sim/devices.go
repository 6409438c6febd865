package main

import (
	"fmt"
	"runtime"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/gpu/device"
	"github.com/lifegraph-os/lgos-sim/results"
)

func newDevices() *cobra.Command {
	var variant variantFlag
	cmd := &cobra.Command{
		Use:   "devices",
		Short: "Test the compute devices, and show how to install missing ones",
		Long: `Test the devices that can run compute jobs: the CPU, a GPU through WebGPU, and ONNX Runtime. A
device is usable if it reproduces the reference results bit for bit. Only the CPU is required.
WebGPU has a numbered line for each adapter. The first is the default, and --adapter of run and
of bench gpu chooses another.`,
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			newPrinter(cmd.OutOrStdout()).devices(device.List(device.Options{Variant: string(variant)}))
			return nil
		},
	}
	variant.add(cmd)
	return cmd
}

// addAdapterFlag adds the flag --adapter, which chooses among the GPUs.
func addAdapterFlag(cmd *cobra.Command, name *string) {
	cmd.Flags().StringVar(name, "adapter", "", "the GPU to use, by its `NUMBER` in lgos-sim devices or by name")
}

// variantFlag is the flag --variant, which forces a shader variant.
type variantFlag string

func (v *variantFlag) add(cmd *cobra.Command) {
	cmd.Flags().Var(v, "variant", "force a shader: direct, tiled, wide or thin, perhaps with\n-fma or -guarded")
	names := cobra.FixedCompletions(gpu.VariantNames(), cobra.ShellCompDirectiveNoFileComp)
	_ = cmd.RegisterFlagCompletionFunc("variant", names) // it fails only if the flag is missing or has one already
}

func (v *variantFlag) String() string { return string(*v) }

func (*variantFlag) Type() string { return "NAME" }

func (v *variantFlag) Set(name string) error {
	*v = variantFlag(name)
	return device.CheckVariant(name)
}

// deviceWarning prints what the CPU computed in place of the GPU, unless an earlier run has said the same.
func (p *printer) deviceWarning(r *results.Record) {
	if w := r.Device.Fallback; w != "" && !p.warned[w] {
		p.warned[w] = true
		p.row("  warning ", w)
	}
}

func (p *printer) devices(list []device.Info) {
	var hints []string
	adapters := 0
	for _, i := range list {
		state := "usable"
		if !i.Usable {
			state = "unusable"
			hints = append(hints, installHint(i, runtime.GOOS, runtime.GOARCH))
		}
		text := i.Adapter
		if i.Kind == device.WebGPU && i.Adapter != device.NoAdapter {
			adapters++
			text = fmt.Sprintf("%d: %s", adapters, text)
		}
		for _, s := range []string{i.Backend, i.Driver, i.SelfTest} {
			if s != "" {
				text += " · " + s
			}
		}
		p.row(fmt.Sprintf("%-7s %-9s ", i.Kind, state), text)
	}
	for _, hint := range slices.Compact(hints) {
		if hint != "" {
			fmt.Fprintf(p, "\n%s\n", hint)
		}
	}
}

// onnxVersion and onnxBuilds are the builds of ONNX Runtime that scripts/setup.sh installs; a test keeps them equal.
const onnxVersion = "1.24.3"

var onnxBuilds = map[string]struct{ folder, sha256 string }{
	"linux/amd64":  {"linux/x64", "92ba8e44d31b80a34f5e805076a044122c3be1fffe0d88ed790de7267b0b2682"},
	"linux/arm64":  {"linux/arm64", "33032cb5b91c12edbf028d7c69fa40a31848d66c0095448758af237d5e0b07db"},
	"darwin/arm64": {"darwin/arm64", "76831409ce6eded92b4cb343cf422c458a60c1ea1d5f3cfa69692ab7fcc67f0f"},
}

// onnxCommands returns the commands that install a build of onnxBuilds in the user's cache folder.
func onnxCommands(goos, folder, sha256 string) string {
	cache, digest := "${XDG_CACHE_HOME:-$HOME/.cache}", "sha256sum"
	packed, installed := "libonnxruntime.so.1", "libonnxruntime.so.1"
	if goos == "darwin" {
		cache, digest = "$HOME/Library/Caches", "shasum -a 256"
		packed, installed = "libonnxruntime."+onnxVersion+".dylib", "libonnxruntime.dylib"
	}
	return fmt.Sprintf(`  (dir="%s/lgos-sim" && mkdir -p "$dir" && cd "$(mktemp -d)" &&
    npm pack --ignore-scripts --silent onnxruntime-node@%s &&
    tar -xzf *.tgz --strip-components=5 package/bin/napi-v6/%s/%s &&
    %s libonnx* |
      grep -q %s &&
    mv libonnx* "$dir/%s" && rm *.tgz && echo "installed in $dir") ||
    echo "not installed: the download failed or has the wrong checksum"`, cache, onnxVersion, folder, packed, digest, sha256, installed)
}

// installHint explains how to get an unusable device, with commands that need no checkout.
func installHint(i device.Info, goos, goarch string) string {
	build, packaged := onnxBuilds[goos+"/"+goarch]
	switch {
	case i.SelfTest == device.ErrNotBuilt.Error():
		return "To use WebGPU and ONNX Runtime, install a C compiler and build lgos-sim with CGO_ENABLED=1, without the tag nogpu."
	case i.Kind == device.WebGPU && goos == "linux" && i.Backend == "": // an adapter that fails its self-test has a driver
		return "WebGPU needs a Vulkan driver. Mesa's works without a GPU. On Debian or Ubuntu, as root:\n" +
			"  apt-get update && apt-get install -y libvulkan1 mesa-vulkan-drivers"
	case i.Kind == device.ONNX && packaged:
		return "To install ONNX Runtime in your cache folder (needs npm):\n" + onnxCommands(goos, build.folder, build.sha256)
	case i.Kind == device.ONNX:
		return "To use ONNX Runtime, install version " + onnxVersion + " and set LGOS_ORT to its shared library."
	}
	return ""
}

// fallbackNote shortens to one line what device.Open reports about missing devices. The record keeps the whole text.
func fallbackNote(reported string) string {
	if strings.Contains(reported, "no WebGPU") {
		return "no usable GPU: falling back to the CPU; lgos-sim devices shows what is missing"
	}
	return "running without ONNX Runtime; lgos-sim devices shows how to install it"
}
