FROM maven:3.10.3-eclipse-temurin-25 AS plugins
RUN mvn --batch-mode --quiet org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy \
      -DoutputDirectory=/plugins \
      -Dartifact=io.debezium:debezium-connector-postgres:3.7.1.Final:tar.gz:plugin \
 && cd /plugins && tar xzf *.tar.gz && rm *.tar.gz

FROM apache/kafka:4.3.1
COPY --from=plugins /plugins /plugins
ENTRYPOINT ["/opt/kafka/bin/connect-distributed.sh"]
