# The defences of Messenger's sound and captions.
# "go doc ./internal/repotest/mutantcheck" describes the keys.

- defence: The jitter buffer waits for a frame that another has overtaken.
  file: node/internal/apps/messenger/jitter_buffer.go
  mutants: [messenger-buffer-waits-for-nothing]
  test: TestJitterBuffer
- defence: The jitter buffer holds at most 64 frames, and none for long, whatever their timestamps.
  file: node/internal/apps/messenger/jitter_buffer.go
  untested: No Byzantine strategy forges voice frames. FuzzJitterBuffer covers it.
- defence: A speaker sends one frame for every 20 ms.
  file: node/internal/apps/messenger/voice.go
  mutants: [messenger-voice-in-bursts]
- defence: A repeated caption is acknowledged, and not shown again.
  file: node/internal/apps/messenger/captions.go
  mutants: [messenger-caption-shown-twice]
- defence: A caption is repeated until it is acknowledged or expires.
  file: node/internal/apps/messenger/captions.go
  untested: The reliable channel loses a caption only with its link, and caption-delivery skips the cases in which a fault was in the way.
  test: node.TestCaptionsAreRepeatedUntilTheyExpire
- defence: At most four utterances wait for their translation.
  file: node/internal/apps/messenger/translation.go
  untested: The scenarios' devices keep up with their speakers.
  test: node.TestTranslationsTakeTurnsOnTheSpeakersDevice
