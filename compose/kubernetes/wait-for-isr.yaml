# Keeps a broker's pod unready until the broker is back in the ISR of its partitions. Copy this file, and edit the lines that say CHANGE.
# Applying it restarts the pods:
#
#     kubectl patch statefulset kafka --patch-file wait-for-isr.yaml
#
# docs/guides/kubernetes.md explains it.
spec:
  template:
    spec:
      containers:
        - name: kafka # CHANGE
          env:
            # By default, a JVM keeps connecting to the address of a replaced pod for up to 30 s.
            - name: JAVA_TOOL_OPTIONS
              value: -Dsun.net.inetaddr.ttl=1 # CHANGE if you set this variable already: add your options
          # Kubernetes runs a startup probe only until it has succeeded once. Keep your readiness probe.
          startupProbe:
            periodSeconds: 10
            timeoutSeconds: 60
            # A broker that is still catching up must not be killed.
            failureThreshold: 100000
            exec:
              command:
                - bash
                - -ec
                - |
                  port=9092 data=/var/lib/kafka/data/log # CHANGE
                  : <"/dev/tcp/localhost/$port"
                  id=$(grep -E '^(node|broker)\.id=' "$data/meta.properties")
                  # The options of the broker's JVM would open its JMX port again, and take its heap size.
                  unset JMX_PORT KAFKA_JMX_OPTS KAFKA_OPTS KAFKA_HEAP_OPTS JAVA_TOOL_OPTIONS
                  PATH=$PATH:/opt/kafka/bin
                  # For a login, add --command-config. It needs Describe and DescribeConfigs on all topics.
                  topics() { kafka-topics.sh --bootstrap-server "localhost:$port" "$@"; }
                  behind=$(topics --describe --under-replicated-partitions)
                  # Only this broker's replicas count, and only those with a leader. Otherwise brokers could wait for each other.
                  me="([0-9]+,)*${id#*=}\b"
                  if grep -E "Leader: [0-9]+\s+Replicas: $me" <<<"$behind" | grep -Ev "Isr: $me"; then exit 1; fi
                  # Kafka hides the topics that the login may not describe, so they never seem to be behind.
                  # A login that cannot see __consumer_offsets has no permission for all topics.
                  if [ -n "$(find "$data" -maxdepth 1 -name '__consumer_offsets-*')" ] && ! grep -qx __consumer_offsets <(topics --list); then
                    echo 'The login needs Describe and DescribeConfigs on all topics.'; exit 1
                  fi
