# Adds the class archive to an image of ../Dockerfile. It is made by running Kafka.
ARG KAFKA_IMAGE
FROM ${KAFKA_IMAGE}
ARG JVM_OPTIONS
USER 0:0
COPY . /opt/kafka/training/
RUN sh /opt/kafka/training/make-archive.sh && rm -r /opt/kafka/training
USER 1000:1000
