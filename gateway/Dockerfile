# The image of gateway. Build it from the root of the repository, after ./dao images has built the jars. Reasons:
# docs/adr/0029-jvm-start.md.
FROM eclipse-temurin:25-jre AS parts
COPY gateway/target/quarkus-app/lib/ /parts/lib/
# Our own libraries change with every commit, the others rarely, so each group has its own layer.
RUN mkdir /parts/own && mv /parts/lib/com.rechain.dao.* /parts/own/

FROM eclipse-temurin:25-jre AS untrained
COPY docker/java.options /app/
COPY docker/run docker/probe docker/train /app/bin/
COPY --from=parts /parts/lib/ /app/lib/
COPY --from=parts /parts/own/ /app/lib/
COPY gateway/target/quarkus-app/service-runner.jar /app/
USER 10001:10001
EXPOSE 8080 9000
ENTRYPOINT ["/app/bin/run"]

# Trains the AOT cache without any backing servers. ./dao images uses the stage before this one and trains with real traffic.
FROM untrained
USER 0
RUN /app/bin/train
USER 10001:10001
