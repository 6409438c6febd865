package history

import (
	"github.com/lifegraph-os/lgos-sim/internal/run/clientlog"
)

// checkValues checks that every read shows only what was written.
func (c *Checker) checkValues(o *object) {
	p := c.props.noInventedValue
	begun, most := 0, int64(0) // the writes that were called before the read returned, and the sum of their amounts
	for _, read := range o.reads {
		for ; begun < len(o.writes) && o.writes[begun].Call <= read.Return; begun++ {
			if o.writes[begun].Outcome != clientlog.Denied {
				most += o.writes[begun].Value
			}
		}
		c.check(p)
		switch {
		case read.Malformed != "":
			p.Fail(c.at(read), "%s of %s returned %s", describe(read), o.Key, read.Malformed)
		case o.Type != clientlog.Counter:
			c.checkMembers(o, read)
		case total(read) < 0 || total(read) > most:
			p.Fail(c.at(read).Want("0 to %d", most).Got("%d", total(read)), "%s of %s shows a total that the increments so far cannot give", describe(read), o.Key)
		}
	}
}

func (c *Checker) checkMembers(o *object, read *clientlog.Op) {
	seen := members(read)
	for i, value := range seen {
		write, wrong := o.writeOf(value), ""
		switch {
		case write == nil || write.Call > read.Return:
			wrong = ", which nobody had written there"
		case write.Outcome == clientlog.Denied:
			wrong = ", although " + describe(write) + " was denied"
		case i > 0 && seen[i-1] == value:
			wrong = " twice"
		default:
			continue
		}
		c.props.noInventedValue.Fail(c.at(read, write), "%s of %s shows %s%s", describe(read), o.Key, valueText(o.Type, value), wrong)
		return
	}
}
