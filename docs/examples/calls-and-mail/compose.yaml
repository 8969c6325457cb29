name: billing

services:
  worker:
    build:
      context: .
      args:
        PYTHON_IMAGE: ${PYTHON_IMAGE:-python:3.15-slim}
    command: python3 worker.py
    environment:
      KAFKA: kafka:9092
      PAYMENTS_URL: http://payments:8080
      SMTP_HOST: mail
    restart: unless-stopped
    depends_on:
      kafka: { condition: service_started }
      payments: { condition: service_healthy }
      mail: { condition: service_healthy }

  payments:
    image: ${WIREMOCK_IMAGE:-wiremock/wiremock:3.13.2}
    volumes: ["./charges.json:/home/wiremock/mappings/charges.json:ro"]

  mail:
    image: ${MAILPIT_IMAGE:-axllent/mailpit:v1.30.1}
    environment:
      MP_MAX_MESSAGES: 0 # the default keeps only the last 500 mails
      MP_DATABASE: /data/mailpit.db # the default is deleted when Mailpit stops
      MP_SMTP_DISABLE_RDNS: "true" # a reverse lookup can delay each connection by seconds
    volumes: ["mails:/data"]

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

volumes:
  mails:
