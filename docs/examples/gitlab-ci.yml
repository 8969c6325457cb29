# Tests the setup in kafka-chaos.yaml every night, and compares the results with those of earlier nights.
# "kafka-chaos init --ci gitlab" writes this job, and a .gitlab-ci.yml that includes it in place of your own
# jobs if a schedule sets the variable KAFKA_CHAOS_NIGHTLY=true.
# Commit kafka-chaos-VERSION.tgz beside kafka-chaos.yaml: kafka-chaos is not on npm yet, and "npm pack"
# in a clone of kafka-chaos builds that file.
kafka-chaos:
  # A runner with Docker on its own machine keeps the images between nights. Use a Docker executor that
  # mounts /var/run/docker.sock, or a shell executor with Node.js 26 and curl.
  # For docker:dind, enable the lines below.
  tags: [docker-host]
  image: node:26
  # If you raise it, also raise RUNNER_SCRIPT_TIMEOUT.
  timeout: 2h
  # Each night builds on the one before it.
  resource_group: kafka-chaos
  # To make worse results the baseline, start a pipeline manually with this variable, and with ACCEPT_WORSE
  # set to the experiments (comma-separated, or "all").
  rules:
    - if: $KAFKA_CHAOS_NIGHTLY == "true"
  # A night that passes without a baseline ends with a warning.
  allow_failure:
    exit_codes: 75
  # services: [docker:dind]
  variables:
    NIGHT: nights/$CI_JOB_ID
    # The project's package registry keeps the earlier nights. Unlike a cache, it is the same for all runners.
    NIGHTS_URL: $CI_API_V4_URL/projects/$CI_PROJECT_ID/packages/generic/$CI_JOB_NAME_SLUG/$CI_COMMIT_REF_SLUG/nights.tar.gz
    # After the timeout of the whole job, GitLab would upload no report.
    RUNNER_SCRIPT_TIMEOUT: 110m
    # DOCKER_HOST: tcp://docker:2376
    # DOCKER_TLS_CERTDIR: /certs
    # DOCKER_TLS_VERIFY: "1"
    # DOCKER_CERT_PATH: /certs/client
  script:
    # A shell executor cannot write to npm's default folder.
    - export npm_config_prefix="$PWD/.npm-global" PATH="$PWD/.npm-global/bin:$PATH"
    - npm install --global ./kafka-chaos-*.tgz
    - |
      if grep -q '^[^#]*librdkafka' kafka-chaos.yaml; then
        npm install --global --allow-scripts=@confluentinc/kafka-javascript @confluentinc/kafka-javascript
      fi
    # If kafka-chaos.yaml has a "service-command", build it and install its dependencies here.
    # To test your cluster as it is tonight, set the variable KAFKA_CHAOS_ADDRESS to one of its brokers. If it
    # needs a login, put a client.properties into the file variable KAFKA_CHAOS_LOGIN.
    - |
      if [ -n "$KAFKA_CHAOS_LOGIN" ]; then
        kafka-chaos init --refresh "$KAFKA_CHAOS_ADDRESS" --client-config "$KAFKA_CHAOS_LOGIN"
      elif [ -n "$KAFKA_CHAOS_ADDRESS" ]; then
        kafka-chaos init --refresh "$KAFKA_CHAOS_ADDRESS"
      fi
    # Restore the earlier nights.
    - |
      call_registry() {
        curl --silent --show-error --location --retry 3 --header "JOB-TOKEN: $CI_JOB_TOKEN" \
          ${CI_SERVER_TLS_CA_FILE:+--cacert "$CI_SERVER_TLS_CA_FILE"} "$@" "$NIGHTS_URL"
      }
      download=$(call_registry --output nights.tar.gz --write-out '%{http_code}')
      case $download in
        200) tar -xzf nights.tar.gz ;;
        404) mkdir -p nights ;;
        *) echo "The package registry answered $download for the earlier nights. Is it enabled?"; exit 2 ;;
      esac
    # Stop early enough to remove the clusters and write the reports.
    - |
      status=0
      timeout --foreground --kill-after=5m "$((CI_JOB_TIMEOUT * 5 / 6 - SECONDS))" \
        kafka-chaos run --since nights --out "$NIGHT" --accept-worse "$ACCEPT_WORSE" || status=$?
    # Save the measurements of the last seven nights, also after a red one.
    - |
      if [ -f "$NIGHT/suite.json" ]; then
        find nights -maxdepth 2 -name suite.json -printf '%h\n' | sort -V | tail -n 7 |
          xargs -I NIGHT find NIGHT -name suite.json -o -name run.json -o -name baseline.json.gz |
          tar -czf nights.tar.gz --files-from -
        call_registry --fail --upload-file nights.tar.gz > /dev/null
      fi
    - |
      if [ "$download" = 404 ]; then
        echo "No earlier night was found, so nothing was compared. Unless this is the first night, the package was deleted."
        if [ "$status" = 0 ]; then status=75; fi
      fi
      exit "$status"
  after_script:
    - cp -r "$NIGHT" chaos-report
  artifacts:
    when: always
    expire_in: 14 days
    paths: [chaos-report]
    reports:
      junit: chaos-report/junit.xml
