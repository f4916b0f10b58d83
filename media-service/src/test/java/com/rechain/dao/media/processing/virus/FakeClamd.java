package com.rechain.dao.media.processing.virus;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** Reads files as clamd does, on a free port of the loopback interface, and has one answer. */
final class FakeClamd implements AutoCloseable {
    private final ServerSocket server;
    private final String answer;
    private final Thread reader;
    private volatile byte[] received = {};

    private FakeClamd(ServerSocket server, String answer) {
        this.server = server;
        this.answer = answer;
        this.reader = Thread.ofVirtual().start(this::serve);
    }

    static FakeClamd answering(String answer) throws IOException {
        return new FakeClamd(new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1")), answer);
    }

    int port() {
        return server.getLocalPort();
    }

    /** The file that was sent. */
    byte[] received() {
        return received;
    }

    @Override
    public void close() throws IOException {
        server.close();
        reader.interrupt();
    }

    private void serve() {
        try (Socket client = server.accept();
                DataInputStream in = new DataInputStream(client.getInputStream())) {
            String command = new String(in.readNBytes("zINSTREAM\0".length()), UTF_8);
            if (!command.equals("zINSTREAM\0")) {
                return;
            }
            ByteArrayOutputStream content = new ByteArrayOutputStream();
            for (int length = in.readInt(); length > 0; length = in.readInt()) {
                content.write(in.readNBytes(length));
            }
            received = content.toByteArray();
            client.getOutputStream().write(answer.getBytes(UTF_8));
        } catch (IOException e) {
            // The test has ended, or its client has.
        }
    }
}
