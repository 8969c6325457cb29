# One image for every role of one Kafka version. The context is put together by build-kafka.ts:
# libs/ are the version's jars, training/ lies beside this file.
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

# The class archive halves the CPU time of a start. It is made by running the very classes, so it comes last.
COPY training/ /opt/kafka/training/
RUN sh /opt/kafka/training/make-archive.sh && rm -r /opt/kafka/training

USER 1000:1000
WORKDIR /opt/kafka
VOLUME /var/lib/kafka/data
LABEL kafka-chaos.java-arguments=@/opt/kafka/jvm.args
