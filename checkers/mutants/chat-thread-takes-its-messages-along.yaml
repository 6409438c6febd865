about: The messages of a thread that was deleted are shown nowhere, instead of apart in their channel.
file: node/app/chat/pages.go
find: cv.contentOf(it.thread).add(1, encoded)
replace: if it.thread == (op.Element{}) || cv.hasThread(it.thread) { cv.contentOf(it.thread).add(1, encoded) }
scenario: chat-day
caught_by: convergence
silent: [policy]
seeds: 8
