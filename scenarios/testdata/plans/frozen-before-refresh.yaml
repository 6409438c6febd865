lgos-sim-plan: 1
seed: 1
nodes: 5
device: cpu
scenario:
  name: frozen-before-refresh
  about: A tab freezes after it applies a write and before it refreshes its views.
  nodes: 5
  duration: 9s
  sample: 1.5s
  network:
    kind: regions
    jitter: 0.08
    loss: 0.02
    congestion: true
  spaces:
    - project
    - lobby
  groups:
    - name: ann
      count: 1
      all: true
      role: owner
      site: EU
    - name: bob
      count: 1
      all: true
      role: member
      site: NA
    - name: cat
      count: 1
      all: true
      role: member
      site: EU
    - name: dan
      count: 1
      all: true
      role: member
      site: EU
    - name: liars
      count: 1
      all: true
      role: member
      liar:
        kind: timewarper
  faults:
    - kind: frozen-tab
      groups:
        - bob
      begin: 4.72s
      end: 8.41s
      least: 3.69s
  node:
    kernel: 5
    gone: 2
  durable: 1e-12
  durable_why: the plan was shrunk for another failure
  steps:
    - {at: 2.1s, by: cat, do: build_course, with: {lessons: [{minutes: 10, module: Basics, title: "Topic 1"}], title: Onboarding}, space: project, as: course, line: 17}
    - {at: 2.12s, by: cat, do: create_module, with: {course: $course, title: "Start here"}, space: project, as: module, line: 18}
    - {at: 2.14s, by: cat, do: create_lesson, with: {module: $module, title: "Entry test"}, space: project, as: lesson, line: 19}
    - {at: 3.12s, by: bob, do: view_gradebook, with: {course: $course, subscribe: true}, space: project, line: 20}
    - {at: 4.58s, by: dan, do: complete_lesson, with: {lesson: $lesson}, space: project, line: 21}
plan: |
  calm 9s
  end 1m31.29208s
  sample 1.5s
  sample 3s
  sample 4.5s
  sample 6s
  sample 7.5s
  sample 9s
  sample 10.5s
  sample 12s
  sample 13.5s
  sample 15s
  sample 16.5s
  sample 18s
  sample 19.5s
  sample 21s
  sample 22.5s
  sample 24s
  sample 25.5s
  sample 27s
  sample 28.5s
  sample 30s
  sample 31.5s
  sample 33s
  sample 34.5s
  sample 36s
  sample 37.5s
  sample 39s
  sample 40.5s
  sample 42s
  sample 43.5s
  sample 45s
  sample 46.5s
  sample 48s
  sample 49.5s
  sample 51s
  sample 52.5s
  sample 54s
  sample 55.5s
  sample 57s
  sample 58.5s
  sample 1m0s
  sample 1m1.5s
  sample 1m3s
  sample 1m4.5s
  sample 1m6s
  sample 1m7.5s
  sample 1m9s
  sample 1m10.5s
  sample 1m12s
  sample 1m13.5s
  sample 1m15s
  sample 1m16.5s
  sample 1m18s
  sample 1m19.5s
  sample 1m21s
  sample 1m22.5s
  sample 1m24s
  sample 1m25.5s
  sample 1m27s
  sample 1m28.5s
  sample 1m30s
  script 3 step name=line-17 line=17 times=2.1s space=project do=build_course with="{\"lessons\":[{\"minutes\":10,\"module\":\"Basics\",\"title\":\"Topic 1\"}],\"title\":\"Onboarding\"}" as=course
  script 3 step name=line-18 line=18 times=2.12s space=project do=create_module with="{\"course\":\"$course\",\"title\":\"Start here\"}" as=module
  script 3 step name=line-19 line=19 times=2.14s space=project do=create_lesson with="{\"module\":\"$module\",\"title\":\"Entry test\"}" as=lesson
  script 4 step name=line-20 line=20 times=3.12s space=project do=view_gradebook with="{\"course\":\"$course\",\"subscribe\":true}"
  script 2 step name=line-21 line=21 times=4.58s space=project do=complete_lesson with="{\"lesson\":\"$lesson\"}"
  fault frozen-tab 4.72s 8.41s hosts=4
