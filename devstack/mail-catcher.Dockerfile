# The image of the mail catcher, for a trial of the chart. Context: the root of the repository, after ./dao images has built the jars.
FROM eclipse-temurin:25-jre
COPY devstack/target/mail-catcher/ /app/lib/
COPY devstack/target/devstack-*.jar /app/lib/
USER 10001:10001
EXPOSE 2525
ENTRYPOINT ["java", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData", "-Xmx128m", "-XX:+ExitOnOutOfMemoryError", \
    "-Dslf4j.internal.verbosity=ERROR", "-cp", "/app/lib/*", "com.rechain.dao.devstack.mail.MailCatcherMain", "2525", "8190", "0.0.0.0"]
