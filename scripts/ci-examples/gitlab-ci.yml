# An example for GitLab CI: include it, or copy it to .gitlab-ci.yml. Failures appear in the merge request's test and code
# quality reports, and the shrunk plans and their explanations are kept as artifacts.
.lgos-sim:
  stage: test
  image: golang:1.26
  timeout: 30 minutes
  before_script:
    - CGO_ENABLED=0 go build -buildvcs=false -o bin/lgos-sim ./cmd/lgos-sim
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

lgos-sim:
  extends: .lgos-sim
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
  script:
    - git fetch --quiet origin "$CI_MERGE_REQUEST_DIFF_BASE_SHA"
    - bin/lgos-sim ci --strict --budget 15m --commit "$CI_COMMIT_SHA" --base "$CI_MERGE_REQUEST_DIFF_BASE_SHA" --compare "$CI_MERGE_REQUEST_DIFF_BASE_SHA" --fail-slower 25% --corpus lgos-sim-corpus --known scripts/ci-examples/known-failures.yaml --out lgos-sim-ci

# Start this one from a pipeline schedule. Older bugs fail it too.
lgos-sim-nightly:
  extends: .lgos-sim
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
  cache:
    policy: pull-push
    when: always
  script:
    - bin/lgos-sim ci --strict --budget 15m --commit "$CI_COMMIT_SHA" --corpus lgos-sim-corpus --known scripts/ci-examples/known-failures.yaml --out lgos-sim-ci
