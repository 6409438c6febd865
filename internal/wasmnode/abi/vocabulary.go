package abi

import "github.com/lifegraph-os/lgos-sim/node/step"

// Type codes of the inputs and effects of release 4c0cc62. Later ones begin at firstLaterCode.
const (
	codeBoot = iota + 1
	codeConnUp
	codeConnDown
	codePacket
	codeDrained
	codeTimer
	codeRequest
	codeCommitted
	codeLoaded
	codeJobDone
	codeDial
	codeDescribe
	codeClose
	codeSend
	codeSetTimer
	codeCommit
	codeRead
	codeRun
	codeReply
	codeNote

	firstLaterCode
)

// fields codes the fields that an input or effect has in release 4c0cc62, and returns its type code, or 0 for a later
// type.
func (c *coder) fields(item any) uint8 {
	switch x := item.(type) {
	case *step.Boot:
		number(c, &x.Life)
		c.hash(&x.Entropy)
		list(c, &x.Disk, (*coder).record)
		return codeBoot
	case *step.ConnUp:
		number(c, &x.Conn)
		number(c, &x.Peer)
		c.bool(&x.Dialed)
		return codeConnUp
	case *step.ConnDown:
		number(c, &x.Conn)
		number(c, &x.Reason)
		return codeConnDown
	case *step.Packet:
		number(c, &x.Conn)
		number(c, &x.Channel)
		c.bytes(&x.Bytes)
		return codePacket
	case *step.Drained:
		number(c, &x.Conn)
		return codeDrained
	case *step.Timer:
		number(c, &x.ID)
		return codeTimer
	case *step.Request:
		number(c, &x.ID)
		c.bytes(&x.Body)
		return codeRequest
	case *step.Committed:
		number(c, &x.ID)
		c.bool(&x.Strict)
		number(c, &x.Err)
		return codeCommitted
	case *step.Loaded:
		number(c, &x.ID)
		list(c, &x.Records, (*coder).record)
		return codeLoaded
	case *step.JobDone:
		number(c, &x.ID)
		c.bytes(&x.Out)
		number(c, &x.Work)
		c.text(&x.Err)
		return codeJobDone
	case *step.Dial:
		number(c, &x.Conn)
		number(c, &x.Peer)
		return codeDial
	case *step.Describe:
		number(c, &x.Type)
		number(c, &x.Peer)
		number(c, &x.Session)
		return codeDescribe
	case *step.Close:
		number(c, &x.Conn)
		return codeClose
	case *step.Send:
		number(c, &x.Conn)
		number(c, &x.Channel)
		c.bytes(&x.Bytes)
		return codeSend
	case *step.SetTimer:
		number(c, &x.ID)
		number(c, &x.After)
		return codeSetTimer
	case *step.Commit:
		number(c, &x.ID)
		c.bool(&x.Strict)
		list(c, &x.Put, (*coder).record)
		list(c, &x.Delete, (*coder).text)
		return codeCommit
	case *step.Read:
		number(c, &x.ID)
		c.text(&x.Prefix)
		return codeRead
	case *step.Run:
		number(c, &x.ID)
		c.text(&x.Kernel)
		c.bytes(&x.Input)
		c.bytes(&x.Model)
		return codeRun
	case *step.Reply:
		number(c, &x.Request)
		number(c, &x.Status)
		c.bytes(&x.Body)
		return codeReply
	case *step.Note:
		number(c, &x.Kind)
		number(c, &x.Peer)
		c.hash(&x.Op)
		number(c, &x.N)
		c.text(&x.Text)
		c.bytes(&x.Data)
		return codeNote
	}
	return 0
}

func (c *coder) record(r *step.Record) {
	c.text(&r.Key)
	c.bytes(&r.Value)
}

// newInput returns an empty input of a type, or nil if this revision has no such input.
func newInput(code uint8) step.Input {
	switch code {
	case codeBoot:
		return new(step.Boot)
	case codeConnUp:
		return new(step.ConnUp)
	case codeConnDown:
		return new(step.ConnDown)
	case codePacket:
		return new(step.Packet)
	case codeDrained:
		return new(step.Drained)
	case codeTimer:
		return new(step.Timer)
	case codeRequest:
		return new(step.Request)
	case codeCommitted:
		return new(step.Committed)
	case codeLoaded:
		return new(step.Loaded)
	case codeJobDone:
		return new(step.JobDone)
	}
	return newLaterInput(code)
}

// newEffect returns an empty effect of a type, or nil if this revision has no such effect.
func newEffect(code uint8) step.Effect {
	switch code {
	case codeDial:
		return new(step.Dial)
	case codeDescribe:
		return new(step.Describe)
	case codeClose:
		return new(step.Close)
	case codeSend:
		return new(step.Send)
	case codeSetTimer:
		return new(step.SetTimer)
	case codeCommit:
		return new(step.Commit)
	case codeRead:
		return new(step.Read)
	case codeRun:
		return new(step.Run)
	case codeReply:
		return new(step.Reply)
	case codeNote:
		return new(step.Note)
	}
	return newLaterEffect(code)
}
