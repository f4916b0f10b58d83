package com.rechain.dao.e2e.strangers;

import com.rechain.dao.devstack.fleet.ServiceInstance;
import com.rechain.dao.devstack.port.Ports;
import com.rechain.dao.e2e.support.Platform;
import com.rechain.dao.e2e.support.Suite;
import com.rechain.dao.e2e.support.TestCertificate;
import com.rechain.dao.e2e.support.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * A way into the platform: its gateway, or a proxy in front of it.
 *
 * @param http2 the address for HTTP/2
 * @param http2Options what curl needs for that address
 */
record Entrance(String http1, String http2, List<String> http2Options, Runnable stop)
        implements AutoCloseable {
    /** The gateway speaks HTTP/2 only with TLS, so a further one is started for that. */
    static Entrance gateway(Path folder) throws IOException, InterruptedException {
        TestCertificate certificate = TestCertificate.in(folder);
        ServiceInstance secure =
                Suite.get()
                        .anotherGateway(
                                "-Ddao.gateway.http.tls-configuration-name=public -Dquarkus.tls.public.key-store.p12.path=%s -Dquarkus.tls.public.key-store.p12.password=%s"
                                        .formatted(certificate.keys(), TestCertificate.PASSWORD));
        secure.server().start();
        secure.server().awaitReady(Duration.ofMinutes(5));
        return new Entrance(
                Platform.url().toString(),
                "https://127.0.0.1:" + secure.ports().http(),
                List.of("--http2", "--cacert", certificate.pem().toString()),
                secure.server()::stop);
    }

    static Entrance nginx(Path folder) throws IOException {
        return proxy(
                folder,
                "nginx.conf",
                Programs.find("nginx", "nginx-light"),
                "-e",
                "stderr",
                "-g",
                "user " + System.getProperty("user.name") + ";",
                "-p",
                folder + "/",
                "-c",
                "nginx.conf");
    }

    static Entrance haproxy(Path folder) throws IOException {
        return proxy(
                folder,
                "haproxy.cfg",
                Programs.find("haproxy", "haproxy"),
                "-db",
                "-f",
                "haproxy.cfg");
    }

    private static Entrance proxy(Path folder, String configuration, String... command)
            throws IOException {
        int[] ports = Ports.free(2);
        int port = ports[0];
        int second = ports[1];
        Files.writeString(
                folder.resolve(configuration),
                Files.readString(Programs.FILES.resolve(configuration))
                        .replace("@port@", Integer.toString(port))
                        .replace("@second-port@", Integer.toString(second))
                        .replace("@gateway@", Integer.toString(Platform.url().getPort())));
        Process proxy =
                new ProcessBuilder(command)
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(folder.resolve(configuration + ".log").toFile())
                        .start();
        Waiting.until(() -> Ports.answers(port) && Ports.answers(second), answers -> answers);
        return new Entrance(
                "http://127.0.0.1:" + port,
                "http://127.0.0.1:" + second,
                List.of("--http2-prior-knowledge"),
                proxy::destroy);
    }

    @Override
    public void close() {
        stop.run();
    }
}
