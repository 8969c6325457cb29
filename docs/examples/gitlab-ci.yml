# Tests the setup in kafka-chaos.yaml every night, and compares the results with those of earlier nights.
# Include this file in .gitlab-ci.yml, and create a schedule under Build > Pipeline schedules.
# Commit kafka-chaos-VERSION.tgz to the root of the repository: kafka-chaos is not on npm yet, and "npm pack"
# in a clone of kafka-chaos builds that file.
variables:
  ACCEPT_WORSE:
    value: ""
    description: Experiments whose worse results become the baseline (comma-separated, or "all")

kafka-chaos:
  # A runner with Docker on its own machine keeps the images between nights. Use a Docker executor that
  # mounts /var/run/docker.sock, or a shell executor with Node.js 24. For the service docker:dind, see
  # docs/reference/engines.md in kafka-chaos.
  tags: [docker-host]
  image: node:24
  timeout: 2h
  # Each night builds on the one before it.
  resource_group: kafka-chaos
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule" || $CI_PIPELINE_SOURCE == "web"
  variables:
    NIGHT: nights/$CI_JOB_ID
  # If several runners have the tag, they need a distributed cache.
  cache:
    key: kafka-chaos-nights-$CI_COMMIT_REF_SLUG
    paths: [nights]
    when: always
  script:
    # A shell executor cannot write to npm's default folder.
    - export npm_config_prefix="$PWD/.npm-global" PATH="$PWD/.npm-global/bin:$PATH"
    - npm install --global ./kafka-chaos-*.tgz
    - |
      if grep -q '^[^#]*librdkafka' kafka-chaos.yaml; then
        npm install --global @confluentinc/kafka-javascript
      fi
    # If kafka-chaos.yaml has an "app", build it and install its dependencies here.
    # To test your cluster as it is tonight, set the variable KAFKA_CHAOS_ADDRESS to one of its brokers. If it
    # needs a login, put a client.properties into the file variable KAFKA_CHAOS_LOGIN.
    - |
      if [ -n "$KAFKA_CHAOS_LOGIN" ]; then
        kafka-chaos init --refresh "$KAFKA_CHAOS_ADDRESS" --client-config "$KAFKA_CHAOS_LOGIN"
      elif [ -n "$KAFKA_CHAOS_ADDRESS" ]; then
        kafka-chaos init --refresh "$KAFKA_CHAOS_ADDRESS"
      fi
    - kafka-chaos run --since nights --out "$NIGHT" --accept-worse "$ACCEPT_WORSE"
  after_script:
    - cp -r "$NIGHT" chaos-report
    # Keep only the measurements of the last seven nights.
    - find nights -maxdepth 2 -name suite.json -printf '%h\n' | sort -V | head -n -7 | xargs -r rm -r
    - find nights -type f ! -name suite.json ! -name run.json ! -name baseline.json.gz -delete
    - find nights -type d -empty -delete
  artifacts:
    when: always
    expire_in: 14 days
    paths: [chaos-report]
    reports:
      junit: chaos-report/junit.xml
