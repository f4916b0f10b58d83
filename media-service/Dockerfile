# The image of media-service. Context: the root of the repository, after ./dao images has built the jars. Why so: docs/adr/0029-jvm-start.md.
FROM eclipse-temurin:25-jre AS parts
COPY media-service/target/quarkus-app/lib/ /parts/lib/
# Our own libraries change with every commit, the others hardly ever: a layer each.
RUN mkdir /parts/own && mv /parts/lib/com.rechain.dao.* /parts/own/

FROM eclipse-temurin:25-jre AS untrained
# Encodes pictures faster and smaller than Java does. Ubuntu calls it libvips42t64, and Debian 12 libvips42. Empty leaves it out, for a
# build that can't reach the distribution's packages.
ARG LIBVIPS='^libvips42(t64)?$'
RUN [ -z "$LIBVIPS" ] || { \
        apt-get update && apt-get install -y --no-install-recommends "$LIBVIPS" && rm -rf /var/lib/apt/lists/*; \
    }
COPY docker/java.options /app/
COPY docker/run docker/probe docker/train /app/bin/
COPY --from=parts /parts/lib/ /app/lib/
COPY --from=parts /parts/own/ /app/lib/
COPY media-service/target/quarkus-app/service-runner.jar /app/
USER 10001:10001
EXPOSE 8080 9000
ENTRYPOINT ["/app/bin/run"]

# An AOT cache trained without traffic. ./dao images replaces it with one trained with traffic.
FROM untrained
USER 0
RUN /app/bin/train
USER 10001:10001
