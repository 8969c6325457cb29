name: outbox

services:
  connect:
    build: ${CONNECT_BUILD:-.}
    command: /etc/worker.properties
    volumes: ["./worker.properties:/etc/worker.properties:ro"]
    ports: ["127.0.0.1:8083:8083"]
    depends_on: [kafka, db]

  # A task fails when Kafka rejects one of its records, and Connect does not restart it.
  watchdog:
    image: ${PYTHON_IMAGE:-python:3.15-slim}
    command: python3 /watchdog.py
    volumes: ["./watchdog.py:/watchdog.py:ro"]
    stop_signal: SIGINT

  db:
    image: ${POSTGRES_IMAGE:-postgres:17}
    command: postgres -c wal_level=logical -c listen_addresses=*
    environment:
      POSTGRES_PASSWORD: only-for-development

  kafka:
    image: apache/kafka:3.9.2
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@localhost:9093
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
