name: shop

x-app: &app
  build:
    context: .
    args:
      PYTHON_IMAGE: ${PYTHON_IMAGE:-python:3.15-slim}
  environment:
    KAFKA: kafka:9092
    DATABASE_HOST: db
    DATABASE_PASSWORD: only-for-development
  restart: unless-stopped

services:
  api:
    <<: *app
    command: python3 api.py
    ports: ["127.0.0.1:8080:8080"]
    depends_on:
      kafka: { condition: service_healthy }

  worker:
    <<: *app
    command: python3 worker.py
    depends_on:
      kafka: { condition: service_healthy }
      db: { condition: service_healthy }

  db:
    image: ${POSTGRES_IMAGE:-postgres:17}
    container_name: shop-db
    environment:
      POSTGRES_PASSWORD: only-for-development
    volumes: ["invoices:/var/lib/postgresql/data"]
    healthcheck:
      test: pg_isready -h 127.0.0.1
      interval: 2s
      retries: 30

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
    healthcheck:
      test: /opt/kafka/bin/kafka-topics.sh --bootstrap-server kafka:9092 --list
      interval: 10s

volumes:
  invoices:
    name: shop-invoices
