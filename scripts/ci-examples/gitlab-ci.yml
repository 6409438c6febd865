# An example for GitLab CI: include it, or copy it to .gitlab-ci.yml. Failures appear in the merge request's test and code
# quality reports. The artifacts have the shrunk plans, and report.html, which lists the findings with their explanations.
.lgos-sim:
  stage: test
  image: golang:1.27
  timeout: 30 minutes
  variables:
    CGO_ENABLED: "0"
    GOFLAGS: -trimpath -gcflags=all=-dwarf=false # as in the Makefile, so that the base's build reuses the compiled packages
  before_script:
    - go build -buildvcs=false -ldflags "-X github.com/lifegraph-os/lgos-sim/scenarios.Commit=$CI_COMMIT_SHA" -o bin/lgos-sim ./cmd/lgos-sim
  cache: # the nightly job records which runs reach which functions, and merge requests read that
    key: lgos-sim-corpus
    unprotect: true
    policy: pull
    paths:
      - lgos-sim-corpus/
  artifacts:
    when: always
    expire_in: 4 weeks
    paths:
      - lgos-sim-ci/
    reports:
      junit: lgos-sim-ci/junit.xml
      codequality: lgos-sim-ci/gl-code-quality-report.json

# A pipeline for merged results tests the merge with the target's newest commit. Any other tests the branch as it is, whose
# base is where it left the target.
.lgos-sim-base: &base
  - base="${CI_MERGE_REQUEST_TARGET_BRANCH_SHA:-$CI_MERGE_REQUEST_DIFF_BASE_SHA}"
  - git fetch --quiet origin "$base"

lgos-sim:
  extends: .lgos-sim
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
  script:
    - *base
    - bin/lgos-sim ci --strict --budget 15m --commit "$CI_COMMIT_SHA" --base "$base" --compare "$base" --performance off --corpus lgos-sim-corpus --known scripts/ci-examples/known-failures.yaml --out lgos-sim-ci

# A job of its own, so that it takes no time from the search.
lgos-sim-performance:
  extends: .lgos-sim
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
  cache: []
  script:
    - *base
    - bin/lgos-sim ci --strict --budget 15m --commit "$CI_COMMIT_SHA" --performance only --compare "$base" --fail-slower 25% --out lgos-sim-ci

# A merge request shows code quality findings only if the commit of its target branch has a report too, so each gets an empty one.
lgos-sim-quality-baseline:
  stage: test
  image: alpine:3
  variables:
    GIT_STRATEGY: none
  rules:
    - if: $CI_PIPELINE_SOURCE == "push" && $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
  script:
    - echo '[]' >gl-code-quality-report.json
  artifacts:
    expire_in: never
    reports:
      codequality: gl-code-quality-report.json

# Start this one from a pipeline schedule. It has new seeds each night, and older bugs fail it too.
lgos-sim-nightly:
  extends: .lgos-sim
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
  cache:
    policy: pull-push
    when: always
  script:
    - bin/lgos-sim ci --strict --budget 15m --commit "$CI_COMMIT_SHA" --seed "$CI_PIPELINE_IID" --corpus lgos-sim-corpus --known scripts/ci-examples/known-failures.yaml --out lgos-sim-ci
