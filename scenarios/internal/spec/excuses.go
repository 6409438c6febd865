package spec

import (
	"cmp"
	"errors"
	"fmt"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/input/excuses"
)

func (s *Scenario) checkNoExcuse() error {
	var errs []error
	for i, id := range s.NoExcuse {
		_, err := excuses.Find(id)
		if err != nil {
			errs = append(errs, fmt.Errorf("no_excuse[%d]: %w", i, err))
		}
	}
	return errors.Join(errs...)
}

func noExcuseSetting(s *Scenario) string { return cmp.Or(strings.Join(s.NoExcuse, ","), excuses.None) }

// setNoExcuse turns off the excuses that v names, besides those that the scenario does.
func setNoExcuse(s *Scenario, v string) (err error) {
	if v == excuses.None {
		s.NoExcuse = nil
		return nil
	}
	s.NoExcuse, err = excuses.Add(s.NoExcuse, v)
	return err
}
