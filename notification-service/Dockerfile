# The image of notification-service. Context: the root of the repository, after ./dao images has built the jars. Why so: docs/adr/0029-jvm-start.md.
FROM eclipse-temurin:25-jre AS parts
COPY notification-service/target/quarkus-app/lib/ /parts/lib/
# Our own libraries change with every commit, the others hardly ever: a layer each.
RUN mkdir /parts/own && mv /parts/lib/com.rechain.dao.* /parts/own/

FROM eclipse-temurin:25-jre AS untrained
COPY docker/java.options /app/
COPY docker/run docker/probe docker/train /app/bin/
COPY --from=parts /parts/lib/ /app/lib/
COPY --from=parts /parts/own/ /app/lib/
COPY notification-service/target/quarkus-app/service-runner.jar /app/
USER 10001:10001
EXPOSE 8080 9000
ENTRYPOINT ["/app/bin/run"]

# An AOT cache trained without traffic. ./dao images replaces it with one trained with traffic.
FROM untrained
USER 0
RUN /app/bin/train
USER 10001:10001
