package com.rechain.dao.media.processing.virus;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.media.MediaConfig;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Scans uploaded files with ClamAV's daemon, if one is configured. Uses its {@code INSTREAM}
 * command: length-prefixed blocks, then an empty block.
 */
@ApplicationScoped
public class VirusScanner {
    private static final byte[] COMMAND = "zINSTREAM\0".getBytes(UTF_8);
    private static final int BLOCK = 65_536;
    private static final int MAX_RESPONSE_BYTES = 1_000;
    private static final Pattern FOUND = Pattern.compile("stream: (.+) FOUND");
    private static final String CLEAN = "stream: OK";

    private final MediaConfig.Clamd config;

    VirusScanner(MediaConfig config) {
        this.config = config.clamd();
    }

    /**
     * Scans a file. Blocks until clamd has answered, or for as long as the configuration allows.
     */
    public ScanResult scan(Path file) {
        Optional<String> host = config.host();
        return host.isEmpty() ? new ScanResult.Clean() : scan(file, host.get());
    }

    private ScanResult scan(Path file, String host) {
        int timeoutMillis = Math.toIntExact(config.timeout().toMillis());
        try (Socket clamd = new Socket()) {
            clamd.connect(new InetSocketAddress(host, config.port()), timeoutMillis);
            clamd.setSoTimeout(timeoutMillis);
            send(file, new DataOutputStream(clamd.getOutputStream()));
            return read(new String(clamd.getInputStream().readNBytes(MAX_RESPONSE_BYTES), UTF_8));
        } catch (IOException e) {
            return new ScanResult.Unknown(e.toString());
        }
    }

    private static void send(Path file, DataOutputStream out) throws IOException {
        out.write(COMMAND);
        byte[] block = new byte[BLOCK];
        try (InputStream in = Files.newInputStream(file)) {
            for (int read = in.read(block); read > 0; read = in.read(block)) {
                out.writeInt(read);
                out.write(block, 0, read);
            }
        }
        out.writeInt(0);
        out.flush();
    }

    static ScanResult read(String answer) {
        String text = answer.replace("\0", "").strip();
        if (text.equals(CLEAN)) {
            return new ScanResult.Clean();
        }
        Matcher found = FOUND.matcher(text);
        return found.matches()
                ? new ScanResult.Infected(found.group(1))
                : new ScanResult.Unknown("unexpected answer: " + text);
    }
}
