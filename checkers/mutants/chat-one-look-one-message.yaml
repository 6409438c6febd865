about: Who looks into a channel once, without watching it, sees its last message alone.
file: node/app/chat/view.go
find: out.Reply(request, step.Shown, c.read(s, op.Element(r.Channel), int(last)))
replace: out.Reply(request, step.Shown, c.read(s, op.Element(r.Channel), min(int(last), 1)))
scenario: calm-day
caught_by: convergence
silent: [policy]
