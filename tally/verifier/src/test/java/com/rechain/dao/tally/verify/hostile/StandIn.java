package com.rechain.dao.tally.verify.hostile;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.tally.ballot.EncryptedChoice;
import com.rechain.dao.tally.log.LogEntry;
import com.rechain.dao.tally.record.RecordedBallot;
import com.rechain.dao.tally.secret.group.Messages;
import com.rechain.dao.tally.verify.SecretMain;
import com.rechain.dao.tally.verify.VerifyMain;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Plays a platform on the loopback interface, and runs the commands against it. */
final class StandIn implements AutoCloseable {
    private static final Pattern PARTIAL = Pattern.compile("(.*)[.]p/(\\d+)");

    /** The bodies that the commands have sent. */
    final List<String> sent = new CopyOnWriteArrayList<>();

    volatile boolean givesReceipts = true;
    private final HttpServer server;
    private volatile Map<String, byte[]> answers = Map.of();

    /** The output of a command, and its exit status. */
    record Ran(int status, String output) {}

    StandIn() {
        // Otherwise each answer waits 40 ms for an acknowledgement.
        System.setProperty("sun.net.httpserver.nodelay", "true");
        try {
            server =
                    HttpServer.create(
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/", this::answer);
        server.start();
    }

    /** Returns the address of the vote. */
    String serve(Map<String, byte[]> byPath) {
        answers = byPath;
        sent.clear();
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/p/" + OperatedVote.ID;
    }

    static Ran verify(Object... words) throws InterruptedException {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(output, true, UTF_8);
        return new Ran(VerifyMain.run(texts(words), null, out, out), output.toString(UTF_8));
    }

    static Ran secret(SecretMain.Device device, Object... words) throws InterruptedException {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(output, true, UTF_8);
        return new Ran(
                SecretMain.run(texts(words), "a token", out, out, device), output.toString(UTF_8));
    }

    @Override
    public void close() {
        server.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] body =
                    exchange.getRequestMethod().equals("PUT")
                            ? take(new String(exchange.getRequestBody().readAllBytes(), UTF_8))
                            : find(exchange.getRequestURI().getPath());
            exchange.sendResponseHeaders(body == null ? 404 : 200, body == null ? -1 : body.length);
            exchange.getResponseBody().write(body == null ? new byte[0] : body);
        }
    }

    private byte[] find(String path) {
        Matcher tile = PARTIAL.matcher(path);
        if (!tile.matches()) {
            return answers.get(path);
        }
        byte[] whole = answers.get(tile.group(1));
        int length =
                Integer.parseInt(tile.group(2))
                        * (path.contains("entries") ? 2 + LogEntry.LENGTH : 32);
        return length > whole.length ? null : Arrays.copyOf(whole, length);
    }

    private byte[] take(String body) {
        sent.add(body);
        String choice =
                EncryptedChoice.of(Messages.parse(body).path("encrypted").asText()).canonical();
        RecordedBallot ballot =
                new RecordedBallot(
                        OperatedVote.ID,
                        OperatedVote.ADA,
                        1,
                        choice,
                        null,
                        BigInteger.ONE,
                        "00",
                        "00",
                        OperatedVote.START);
        return (givesReceipts ? ballot.receipt(ballot.hash()) : "{}").getBytes(UTF_8);
    }

    private static String[] texts(Object... words) {
        return Stream.of(words).map(String::valueOf).toArray(String[]::new);
    }
}
