# Alerts for Kafka, with ZooKeeper or KRaft. kafka-chaos tests them: `npm run chaos -- alerts docs/alerts/kafka.rules.yml`.
#
# The names of the metrics are those of compose/prometheus/metrics-agent.yaml, a configuration of Prometheus' JMX agent.
# The jobs are "kafka" (brokers), "kafka-controller" and "zookeeper". Consumer lag comes from kafka_exporter.
# If one Prometheus reads several clusters, their metrics need a label "cluster".
# Most alerts name an experiment in which they fire, or would fire if the failure lasted.
groups:
  - name: kafka
    rules:
      - alert: KafkaBrokerDown
        expr: up{job="kafka"} == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: Broker {{ $labels.instance }} does not answer.
          description: Other brokers lead its partitions now. Start it again before a second broker fails.
          experiments: kill-leader, pause-leader

      - alert: KafkaOfflinePartitions
        expr: max by (cluster) (kafka_controller_kafkacontroller_offlinepartitionscount) > 0
        for: 15s
        labels: { severity: critical }
        annotations:
          summary: "{{ $value }} partitions have no leader, and cannot be written or read."
          description: Start the brokers that have their replicas. "kafka-topics.sh --describe --unavailable-partitions" lists them.
          experiments: unclean-off

      - alert: KafkaUnderMinIsr
        expr: sum by (cluster) (kafka_server_replicamanager_underminisrpartitioncount) > 0
        for: 15s
        labels: { severity: critical }
        annotations:
          summary: "{{ $value }} partitions refuse writes with acks=all: fewer replicas are in sync than min.insync.replicas."
          description: Start the missing brokers, or repair the network between brokers.
          experiments: two-followers-cut

      # Longer than a rolling restart.
      - alert: KafkaUnderReplicated
        expr: sum by (cluster) (kafka_server_replicamanager_underreplicatedpartitions) > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} partitions lack a replica."
          description: A broker is down, or too slow to follow. "kafka-topics.sh --describe --under-replicated-partitions" shows which one.
          experiments: kill-leader

      # Without any controller, the metric does not exist.
      - alert: KafkaNoActiveController
        expr: >-
          (
            sum by (cluster) (kafka_controller_kafkacontroller_activecontrollercount)
            or 0 * group by (cluster) (up{job=~"kafka|kafka-controller"})
          ) != 1
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: The cluster has {{ $value }} active controllers instead of one. No leader can be elected.
          description: Start the controllers, or the servers of ZooKeeper. A majority of them must run.
          experiments: all-controllers-down

      # KRaft has a new epoch for each controller. In ZooKeeper mode, brokers count each change twice: one controller ends, one begins.
      - alert: KafkaControllerChangesOften
        expr: >-
          max by (cluster) (changes(kafka_server_raft_metrics_current_epoch[10m])) > 4
          or quantile by (cluster) (0.5, increase(kafka_controller_controllerstats_controllerchangerateandtimems_count[10m])) / 2 > 4
        labels: { severity: warning }
        annotations:
          summary: The active controller changed more than four times in ten minutes.
          description: Look for long garbage collections, slow disks and a slow network of the controllers.
          experiments: controller-changes-often

      # KRaft has this metric only since Kafka 3.9.
      - alert: KafkaUncleanLeaderElection
        expr: sum by (cluster) (increase(kafka_controller_controllerstats_uncleanleaderelections_total[5m])) > 0
        labels: { severity: critical }
        annotations:
          summary: A replica that was not in sync became the leader. Acknowledged records may be lost.
          description: Compare the topics with their sources. Set unclean.leader.election.enable=false to prefer an outage.
          experiments: unclean-on

      # It needs a listener of its own for clients: brokers connect, too.
      - alert: KafkaBrokerLostItsClients
        expr: >-
          sum by (cluster, instance, listener) (kafka_server_socket_server_metrics_connection_count) == 0
          and sum by (cluster, instance, listener) (max_over_time(kafka_server_socket_server_metrics_connection_count[6h])) > 0
          and on (cluster, listener) sum by (cluster, listener) (kafka_server_socket_server_metrics_connection_count) > 0
          and on (cluster, instance) kafka_server_replicamanager_leadercount > 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: Broker {{ $labels.instance }} has leaders, but nobody is connected to its listener {{ $labels.listener }} any more.
          description: Check what is between clients and this broker, such as a firewall, a load balancer or a certificate.
          experiments: clients-cut-from-leader

      # The lag in seconds: records behind, by records a second. At least one new record a second is assumed.
      - alert: KafkaConsumerBehind
        expr: >-
          sum by (cluster, consumergroup, topic) (kafka_consumergroup_lag)
          / on (cluster, topic) group_left ()
          clamp_min(sum by (cluster, topic) (deriv(kafka_topic_partition_current_offset[5m])), 1)
          > 30
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: Consumer group {{ $labels.consumergroup }} is {{ $value | humanizeDuration }} behind in {{ $labels.topic }}.
          description: Look for errors in the logs of the consumers. If there are none, start more consumers.
          experiments: consumer-cut-off

      # 0 means that the broker has just started. Before Kafka 4.2, a node with both roles has only the second metric, which
      # includes the idle threads of its controller and therefore misses an overload.
      - alert: KafkaRequestHandlersBusy
        expr: >-
          0 < (
            kafka_server_kafkarequesthandlerpool_brokerrequesthandleravgidle_percent{job="kafka"}
            or kafka_server_kafkarequesthandlerpool_requesthandleravgidle_percent{job="kafka"}
          ) < 0.1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: Broker {{ $labels.instance }} is overloaded.
          description: Move leaders to other brokers, or add brokers.

      - alert: KafkaHeapAlmostFull
        expr: jvm_memory_used_bytes{area="heap", job=~"kafka.*"} / jvm_memory_max_bytes{area="heap"} > 0.95
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The heap of {{ $labels.instance }} is almost full.
          description: Long garbage collections follow. Give the node a larger heap (KAFKA_HEAP_OPTS).

      - alert: KafkaLogDirectoryOffline
        expr: kafka_log_logmanager_offlinelogdirectorycount > 0
        labels: { severity: critical }
        annotations:
          summary: Broker {{ $labels.instance }} lost a disk.
          description: Replace the disk, and restart the broker. It copies the partitions from other brokers.

  - name: kraft
    rules:
      - alert: KafkaControllerDown
        expr: up{job="kafka-controller"} == 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: Controller {{ $labels.instance }} does not answer.
          description: Start it again. Without a majority of the controllers, no leader can be elected.
          experiments: kill-controller

      - alert: KafkaBrokerFenced
        expr: max by (cluster) (kafka_controller_kafkacontroller_fencedbrokercount) > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} brokers are fenced: the controllers removed them from the ISR."
          description: Start them, or repair their way to the controllers. Unregister a removed broker with "kafka-cluster.sh unregister --id ID".
          experiments: kill-leader

  - name: zookeeper
    rules:
      - alert: ZooKeeperServerDown
        expr: up{job="zookeeper"} == 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: ZooKeeper server {{ $labels.instance }} does not answer.
          description: Start it again. Without a majority of the servers, Kafka cannot elect leaders.
          experiments: zk-one-of-three-down

      - alert: ZooKeeperWithoutMajority
        expr: sum by (cluster) (up{job="zookeeper"}) <= count by (cluster) (up{job="zookeeper"}) / 2
        for: 15s
        labels: { severity: critical }
        annotations:
          summary: Only {{ $value }} ZooKeeper servers answer, which is no majority. Kafka cannot elect leaders.
          description: Start the other servers. Do not restart brokers meanwhile, because they could not register.
          experiments: drop-quorum

      - alert: KafkaZooKeeperSessionsExpire
        expr: sum by (cluster) (increase(kafka_server_sessionexpirelistener_zookeeperexpires_total[5m])) > 0
        labels: { severity: warning }
        annotations:
          summary: A broker lost its ZooKeeper session, and with it the leadership of its partitions.
          description: Look for long garbage collections of the broker, and for an unreliable network to ZooKeeper.
          experiments: session-expiry-storm

      # As the brokers see it: the metrics of ZooKeeper do not include the network. Without new requests, the value stays what it was.
      - alert: ZooKeeperSlow
        expr: >-
          kafka_server_zookeeperclientmetrics_zookeeperrequestlatencyms{quantile="0.50"} > 20
          and ignoring (quantile) increase(kafka_server_zookeeperclientmetrics_zookeeperrequestlatencyms_count[5m]) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: Half of the requests of broker {{ $labels.instance }} to ZooKeeper take longer than {{ $value }} ms.
          description: Look at the disks of the ZooKeeper servers, and at the network.
          experiments: zk-slow-18s
