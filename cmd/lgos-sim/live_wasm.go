//go:build !lean

package main

import "github.com/spf13/cobra"

// liveCommands returns nothing under WebAssembly, which has neither sockets to listen on nor files to map.
func liveCommands() []*cobra.Command { return nil }
