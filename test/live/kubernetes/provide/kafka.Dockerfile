# Kafka with tini and bash, which Strimzi's image has too. The base is our own Kafka image or the official one.
ARG BASE
FROM ${BASE}
USER 0:0
COPY tini bash /usr/bin/
# The tests start Java with this file, which the official image does not have.
RUN [ -f /opt/kafka/jvm.args ] || { echo -cp; printf '%s:' /opt/kafka/libs/*.jar; } > /opt/kafka/jvm.args
USER 1000:1000
