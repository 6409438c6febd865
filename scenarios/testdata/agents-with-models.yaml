about: The built-in agents use the multilingual embeddings and the instruction-tuned model, and name them in their hints.
duration: 70s
groups:
  - {name: ann, count: 1, role: owner, device: desktop}
  - {name: bob, count: 2, role: member}
steps:
  - {by: ann, do: create_channel, with: {name: engineering}, as: work}
  - {by: ann, do: create_channel, with: {name: food}, as: food}
  - {by: ann, do: send_message, with: {channel: $work, text: The build is broken after the merge.}}
  - {by: ann, do: send_message, with: {channel: $work, text: Сборка падает после слияния веток.}}
  - {by: ann, do: send_message, with: {channel: $work, text: "Where shall we have lunch?"}}
  - {by: ann, do: create_thread, with: {channel: $food, title: Party}, as: party}
  - {by: ann, do: send_message, with: {channel: $food, thread: $party, text: The venue for the summer party is booked.}}
  - {by: ann, do: send_message, with: {channel: $food, thread: $party, text: Please send the invitations by Friday.}}
  - {by: ann, do: create_document, with: {title: Garden}, as: notes}
  - {by: ann, do: apply_block_op, with: {document: $notes, block: $notes.2, op: type, text: "Tomatoes need sun, water and"}}
  - {by: ann, do: create_goal, with: {title: Вырастить помидоры в саду}, as: garden}
  - {by: ann, do: create_goal, with: {title: Renew the car insurance}}
  - {at: 16s, by: ann, do: run_agent, with: {agent: triage, args: {channel: $work, models: [text.embed.multilingual]}}}
  - {at: 24s, by: ann, do: run_agent, with: {agent: linker, args: {element: $notes, models: true}}}
  - {at: 28s, by: ann, do: run_agent, with: {agent: writer, args: {document: $notes, block: $notes.2, models: true}}}
  - {at: 36s, by: ann, do: run_agent, with: {agent: triage, args: {channel: $food, models: true}}}
  - {at: 42s, by: ann, do: run_agent, with: {agent: summary, args: {channel: $food, thread: $party, models: true}}}
  - {at: 48s, by: ann, do: run_agent, with: {agent: course, args: {topic: SQL, models: true}}}
  - {at: 56s, by: ann, do: run_agent, with: {agent: roomsearch, args: {phrase: обед, models: true}}}
  - {at: 58s, by: ann, do: run_agent, with: {agent: search, args: {query: обед, limit: 1, models: true}}}
assert:
  - {name: russian-class, view: view_channel, with: {channel: $work}, field: messages.1.hints.0.value, contains: {class: problem}}
  - {name: one-topic-in-two-languages, view: view_links, with: {element: $work}, field: hints.1.value.topics, matches: build|Сборка, lacks_text: lunch}
  - {name: fallback-is-named, view: view_links, with: {element: $work}, contains_text: [SumBasic, clusters by multilingual MiniLM]}
  - {name: route, view: view_links, with: {element: $work}, field: hints.0.value.routes.name, equals: [food]}
  - {name: link, view: view_links, with: {element: $notes}, contains_text: Вырастить помидоры в саду, lacks_text: insurance}
  - {name: completion, view: view_links, with: {element: $notes}, field: hints.0.value, contains_text: SmolLM2, matches: "soil|nutrients"}
  - {name: summary-hint, view: view_links, with: {element: $food}, contains_text: [party, SmolLM2]}
  - {name: summary-message, view: view_chat, with: {channel: $food}, contains_text: [by SmolLM2, "Tasks:\n- Please send"]}
  - {name: outline, view: view_courses, field: courses.0, contains_text: [SQL, Data, SmolLM2]}
