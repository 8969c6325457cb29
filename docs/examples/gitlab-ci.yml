# Runs the suite "nightly" on four runners, and combines the results in one report: see ../guides/nightly-runs.md.
# The repository needs kafka-chaos in its package.json, and the runners need Node.js 24.
chaos:
  stage: test
  tags: [docker-host]
  parallel: 4
  timeout: 2h
  script:
    - npm ci
    - npx kafka-chaos run --suite nightly --shard "$CI_NODE_INDEX/$CI_NODE_TOTAL" --seed "$CI_PIPELINE_IID" --out "shard-$CI_NODE_INDEX"
  artifacts:
    when: always
    paths: ["shard-*"]
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"

report:
  stage: deploy
  needs: [chaos]
  when: always
  script:
    - npm ci
    - npx kafka-chaos report shard-* --out nightly
  artifacts:
    when: always
    paths: [nightly/report.html, nightly/summary.md]
    reports:
      junit: nightly/junit.xml
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
