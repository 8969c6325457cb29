# One image for every role of one Kafka version. build-kafka.ts downloads the version's jars into libs/.
ARG JAVA_IMAGE
FROM ${JAVA_IMAGE}

# As in the official image: an unprivileged user, the jars in /opt/kafka/libs, the data in /var/lib/kafka/data.
RUN echo 'root:x:0:0:root:/root:/bin/sh' > /etc/passwd \
 && echo 'appuser:x:1000:1000::/opt/kafka:/bin/sh' >> /etc/passwd \
 && echo 'root:x:0:' > /etc/group \
 && echo 'appuser:x:1000:' >> /etc/group \
 && mkdir -p /var/lib/kafka/data \
 && chown 1000:1000 /var/lib/kafka/data

COPY libs/ /opt/kafka/libs/

USER 1000:1000
WORKDIR /opt/kafka
VOLUME /var/lib/kafka/data
