about: The messages of a thread that was deleted are shown nowhere, instead of apart in their channel.
file: node/app/chat/view.go
find: |2-
  		if t := cv.items[it.thread]; t != nil && t.isThread {
  			t.content = append(t.content, it)
  		} else {
  			rest = append(rest, it)
  		}
replace: |2-
  		if it.thread == (op.Element{}) {
  			rest = append(rest, it)
  		} else if t := cv.items[it.thread]; t != nil && t.isThread {
  			t.content = append(t.content, it)
  		}
scenario: chat-day
caught_by: convergence
silent: [policy]
seeds: 8
