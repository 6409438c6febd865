package spec

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/input/deviceprofile"
)

// checkDevice checks the name of a group's device. The builder reads the file, if it is one.
func checkDevice(path, device string) error {
	switch {
	case device == "" || slices.Contains(Devices(), device):
		return nil
	case !deviceprofile.IsFile(device):
		return fmt.Errorf("%w; a profile's file ends in .yaml", NotOneOf(path, device, Devices()))
	case len(deviceprofile.Name(device)) > deviceprofile.MaxName:
		return fmt.Errorf("%s: the file's name has over %d bytes", path, deviceprofile.MaxName)
	}
	return nil
}

func checkRounding(path string, g *Group) error {
	switch {
	case g.Rounding == "":
		return nil
	case !slices.Contains(gpu.Roundings(), g.Rounding):
		return NotOneOf(path, g.Rounding, gpu.Roundings())
	case g.Device == "":
		return fmt.Errorf("%s: the group has no device that could round: give it one, as in device: laptop", path)
	}
	return nil
}

func (s *Scenario) hasDevices() bool {
	return slices.ContainsFunc(s.Groups, func(g Group) bool { return g.Device != "" })
}

// setDevice replaces the device of every group that has one.
func setDevice(s *Scenario, device string) error {
	if device == "" {
		return errors.New("give a built-in profile or a profile's file")
	}
	err := checkDevice("device", device)
	if err != nil {
		return errors.New(strings.TrimPrefix(err.Error(), "device: "))
	}
	s.Groups = slices.Clone(s.Groups)
	for i, g := range s.Groups {
		if g.Device != "" {
			s.Groups[i].Device = device
		}
	}
	return nil
}
