package com.rechain.dao.notification.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.devstack.port.Ports;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** An SMTP server on the loopback interface that replies as a test tells it to. */
public final class SmtpServer implements AutoCloseable {
    /** What a script is asked before the greeting. */
    public static final String CONNECT = "CONNECT";

    /** What a script is asked after a whole mail, followed by the recipient. */
    public static final String END = "END ";

    /** The reply that sends nothing. */
    public static final String SILENCE = "";

    private final int port = Ports.free(1)[0];
    private final List<Socket> clients = new CopyOnWriteArrayList<>();
    private final List<String> commands = new CopyOnWriteArrayList<>();
    private final List<Received> received = new CopyOnWriteArrayList<>();
    private volatile Script script = _ -> null;
    private @Nullable ServerSocket listener;
    private @Nullable Thread accepting;

    /** Chooses replies, and may take its time. */
    public interface Script {
        /** The reply to a command; null for the usual one. */
        @Nullable String replyTo(String command) throws InterruptedException;
    }

    private record Received(String recipient, String source) {}

    public SmtpServer() {
        start();
    }

    public int port() {
        return port;
    }

    public void follow(Script next) {
        script = next;
    }

    /** Gives this reply to all commands that begin with {@code start}, and the usual to others. */
    public void reply(String start, String reply) {
        follow(command -> command.startsWith(start) ? reply : null);
    }

    /** The commands so far that begin with {@code start}. */
    public List<String> commands(String start) {
        return commands.stream().filter(command -> command.startsWith(start)).toList();
    }

    /** The mails that it has accepted for an address. */
    public List<MimeMessage> receivedFor(String address) {
        return sourcesFor(address).stream().map(SmtpServer::parse).toList();
    }

    public List<String> sourcesFor(String address) {
        return received.stream()
                .filter(mail -> mail.recipient().equals(address))
                .map(Received::source)
                .toList();
    }

    public void start() {
        try {
            ServerSocket socket = new ServerSocket();
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress("127.0.0.1", port));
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
            // The port stays open until this thread has left the system call.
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

    public static MimeMessage parse(String source) {
        try {
            return new MimeMessage(null, new ByteArrayInputStream(source.getBytes(UTF_8)));
        } catch (MessagingException e) {
            throw new IllegalStateException("Failed to read a mail", e);
        }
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
        try (client) {
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
            String recipient = "";
            for (String line = CONNECT; line != null; line = in.readLine()) {
                recipient = line.startsWith("RCPT") ? line.replaceAll("^.*<|>.*$", "") : recipient;
                String reply = replyTo(line);
                if (reply.startsWith("354")) {
                    write(client, reply);
                    String source = content(in);
                    reply = replyTo(END + recipient);
                    if (reply.startsWith("250")) {
                        received.add(new Received(recipient, source));
                    }
                }
                write(client, reply);
                if (reply.startsWith("421") || reply.startsWith("221")) {
                    return;
                }
            }
        } catch (IOException | InterruptedException _) {
            // The client has closed the connection.
        }
    }

    private String replyTo(String command) throws InterruptedException {
        commands.add(command);
        String usual =
                switch (command) {
                    case CONNECT -> "220 mail.example";
                    case "DATA" -> "354 Go on";
                    case "QUIT" -> "221 Bye";
                    default -> "250 OK";
                };
        return Objects.requireNonNullElse(script.replyTo(command), usual);
    }

    private static void write(Socket client, String reply) throws IOException {
        if (!reply.equals(SILENCE)) {
            client.getOutputStream().write((reply + "\r\n").getBytes(UTF_8));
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
