package com.rechain.dao.perf.peer;

import com.rechain.dao.devstack.launch.Await;
import com.rechain.dao.devstack.port.Ports;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * An nginx with one worker. It serves given bytes as a file and forwards to one or more addresses;
 * an address that accepts no connection within half a second is skipped for ten seconds.
 */
public final class Nginx implements AutoCloseable {
    private static final String CONFIGURATION =
            """
            daemon off;
            worker_processes 1;
            worker_rlimit_nofile 65536;
            pid %1$s/nginx.pid;
            error_log %1$s/error.log warn;
            events { worker_connections 20000; }
            http {
              access_log off;
              sendfile on;
              tcp_nopush on;
              open_file_cache max=100 inactive=60s;
              keepalive_requests 1000000;
              keepalive_timeout 300s;
              client_body_temp_path %1$s/body; proxy_temp_path %1$s/proxy; fastcgi_temp_path %1$s/fastcgi;
              uwsgi_temp_path %1$s/uwsgi; scgi_temp_path %1$s/scgi;
              %3$s
            }
            """;
    private static final String FORWARDING =
            """
              upstream service { %3$s keepalive 128; }
              server {
                listen 127.0.0.1:%2$d backlog=4096;
                location = /file { alias %1$s/list.json; default_type application/json; }
                location / { proxy_pass http://service; proxy_http_version 1.1; proxy_set_header Connection ""; proxy_connect_timeout 500ms; }
              }
            """;
    private static final String ORIGIN =
            """
              server {
                listen 127.0.0.1:%2$d backlog=4096;
                root %1$s;
                location / { try_files /list.json =404; default_type application/json; add_header Cache-Control "private, no-store"; }
              }
            """;

    private final Process process;
    private final URI address;

    private Nginx(Process process, URI address) {
        this.process = process;
        this.address = address;
    }

    /** Starts nginx in {@code folder}; empty if nginx is not installed. */
    public static Optional<Nginx> start(Path folder, byte[] file, List<URI> services)
            throws IOException, InterruptedException {
        Optional<Path> program = ExternalProgram.NGINX.find();
        return program.isEmpty()
                ? Optional.empty()
                : Optional.of(run(program.get(), folder, file, FORWARDING, services));
    }

    /**
     * Starts an nginx that forwards to {@code service} and serves {@code file} at {@code /file}.
     */
    public static Nginx startProxy(Path folder, byte[] file, URI service)
            throws IOException, InterruptedException, MissingToolException {
        return run(ExternalProgram.NGINX.require(), folder, file, FORWARDING, List.of(service));
    }

    /**
     * Starts an nginx that returns the same uncacheable bytes for every path: the cheapest possible
     * service.
     */
    public static Nginx startOrigin(Path folder, byte[] file)
            throws IOException, InterruptedException, MissingToolException {
        return run(ExternalProgram.NGINX.require(), folder, file, ORIGIN, List.of());
    }

    public URI address() {
        return address;
    }

    public long workerPid() {
        return process.descendants().findFirst().orElseThrow().pid();
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroy);
        process.destroy();
        try {
            process.waitFor(5, TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static Nginx run(
            Path program, Path folder, byte[] file, String site, List<URI> services)
            throws IOException, InterruptedException {
        int port = Ports.free(1)[0];
        Path home = Files.createDirectories(folder).toAbsolutePath();
        Files.write(home.resolve("list.json"), file);
        String servers = site.formatted(home, port, servers(services));
        Path written =
                Files.writeString(
                        home.resolve("nginx.conf"), CONFIGURATION.formatted(home, port, servers));
        Process process =
                new ProcessBuilder(
                                program.toString(), "-p", home.toString(), "-c", written.toString())
                        .redirectErrorStream(true)
                        .redirectOutput(home.resolve("out.log").toFile())
                        .start();
        Nginx nginx = new Nginx(process, URI.create("http://127.0.0.1:" + port));
        // Stop the server even if the benchmark is interrupted.
        Runtime.getRuntime().addShutdownHook(new Thread(nginx::close));
        if (!Await.until(Duration.ofSeconds(10), () -> Ports.answers(port))) {
            nginx.close();
            throw new IOException("nginx did not start; see " + home.resolve("error.log"));
        }
        return nginx;
    }

    private static String servers(List<URI> services) {
        return services.stream()
                .map(service -> "server " + service.getAuthority() + "; ")
                .collect(Collectors.joining());
    }
}
