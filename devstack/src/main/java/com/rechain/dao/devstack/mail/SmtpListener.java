package com.rechain.dao.devstack.mail;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.devstack.port.Ports;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A bare SMTP server on the loopback interface, for tests and benchmarks. Unlike the mail catcher
 * it can give any reply at any step, and costs little processor time.
 */
public abstract class SmtpListener implements AutoCloseable {
    /** The pseudo-command whose reply is the greeting. */
    public static final String CONNECT = "CONNECT";

    /** The pseudo-command after a whole mail, followed by the recipient. */
    public static final String END = "END ";

    /** The reply that sends nothing. */
    public static final String SILENCE = "";

    private static final int BACKLOG = 256;

    private final int port = Ports.free(1)[0];
    private final Set<Socket> clients = ConcurrentHashMap.newKeySet();
    private @Nullable ServerSocket listener;
    private @Nullable Thread accepting;

    /** The reply to a command; null for the default reply. May block, to simulate delays. */
    protected abstract @Nullable String replyTo(String command) throws InterruptedException;

    /** Called for each accepted mail, with its raw source. */
    protected abstract void accepted(String recipient, String source);

    public int port() {
        return port;
    }

    /** Opens the port. Can be called again after {@link #stop}. */
    public final void listen() {
        try {
            ServerSocket socket = new ServerSocket();
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress("127.0.0.1", port), BACKLOG);
            listener = socket;
            accepting = Thread.ofPlatform().daemon().start(() -> accept(socket));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Closes the port and all connections. */
    public void stop() {
        try {
            Objects.requireNonNull(listener).close();
            // The port stays open until the accepting thread has returned from accept().
            Objects.requireNonNull(accepting).join();
            for (Socket client : clients) {
                client.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while stopping", e);
        }
    }

    @Override
    public void close() {
        stop();
    }

    private void accept(ServerSocket socket) {
        try {
            while (true) {
                Socket client = socket.accept();
                clients.add(client);
                Thread.ofPlatform().daemon().start(() -> serve(client));
            }
        } catch (IOException _) {
            // The server was stopped.
        }
    }

    private void serve(Socket client) {
        try (client;
                Writer out = new OutputStreamWriter(client.getOutputStream(), UTF_8)) {
            client.setTcpNoDelay(true);
            converse(
                    new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8)), out);
        } catch (IOException | InterruptedException _) {
            // The client has closed the connection.
        } finally {
            clients.remove(client);
        }
    }

    private void converse(BufferedReader in, Writer out) throws IOException, InterruptedException {
        String recipient = "";
        for (String line = CONNECT; line != null; line = in.readLine()) {
            recipient = line.startsWith("RCPT") ? line.replaceAll("^.*<|>.*$", "") : recipient;
            String reply = answer(line);
            if (reply.startsWith("354")) {
                write(in, out, reply);
                String source = content(in);
                reply = answer(END + recipient);
                if (reply.startsWith("250")) {
                    accepted(recipient, source);
                }
            }
            write(in, out, reply);
            if (reply.startsWith("421") || reply.startsWith("221")) {
                return;
            }
        }
    }

    private String answer(String command) throws InterruptedException {
        String usual =
                switch (command) {
                    case CONNECT -> "220 mail.example";
                    case "DATA" -> "354 Go on";
                    case "QUIT" -> "221 Bye";
                    default -> "250 OK";
                };
        return Objects.requireNonNullElse(replyTo(command), usual);
    }

    /** Flushes only when no command is waiting, so pipelined replies share one packet. */
    private static void write(BufferedReader in, Writer out, String reply) throws IOException {
        if (!reply.equals(SILENCE)) {
            out.write(reply + "\r\n");
        }
        if (!in.ready()) {
            out.flush();
        }
    }

    private static String content(BufferedReader in) throws IOException {
        StringBuilder source = new StringBuilder();
        for (String line = in.readLine(); !".".equals(line); line = in.readLine()) {
            if (line == null) {
                throw new IOException("The mail has no end");
            }
            source.append(line.startsWith(".") ? line.substring(1) : line).append("\r\n");
        }
        return source.toString();
    }
}
