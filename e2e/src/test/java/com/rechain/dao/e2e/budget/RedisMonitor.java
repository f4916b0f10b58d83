package com.rechain.dao.e2e.budget;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/** The commands that clients send to Redis, as its MONITOR shows them. */
final class RedisMonitor implements AutoCloseable {
    private static final String MARK = "end-of-count";

    private final Socket watching;
    private final Socket marking;
    private final BufferedReader lines;

    RedisMonitor(int port) throws IOException {
        watching = new Socket(InetAddress.getLoopbackAddress(), port);
        marking = new Socket(InetAddress.getLoopbackAddress(), port);
        lines = new BufferedReader(new InputStreamReader(watching.getInputStream(), US_ASCII));
        watching.getOutputStream().write("MONITOR\r\n".getBytes(US_ASCII));
        lines.readLine();
    }

    /** The commands since the last call. A script counts as one. */
    List<String> take() throws IOException {
        marking.getOutputStream().write(("ECHO " + MARK + "\r\n").getBytes(US_ASCII));
        List<String> commands = new ArrayList<>();
        for (String line = lines.readLine(); !line.contains(MARK); line = lines.readLine()) {
            if (!line.contains(" lua] ")) {
                commands.add(line.substring(line.indexOf("] ") + 2));
            }
        }
        return commands;
    }

    @Override
    public void close() throws IOException {
        watching.close();
        marking.close();
    }
}
