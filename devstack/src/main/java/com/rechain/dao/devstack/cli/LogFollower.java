package com.rechain.dao.devstack.cli;

import com.rechain.dao.devstack.workspace.Console;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Prints new lines of log files until it is interrupted. */
final class LogFollower implements Runnable {
    private static final long PAUSE_MILLIS = 200;

    private final List<Path> files;
    private final Console console;

    LogFollower(List<Path> files, Console console) {
        this.files = files;
        this.console = console;
    }

    @Override
    public void run() {
        try {
            List<BufferedReader> readers = new ArrayList<>();
            for (Path file : files) {
                BufferedReader reader = Files.newBufferedReader(file);
                reader.skip(Files.size(file));
                readers.add(reader);
            }
            while (!Thread.interrupted()) {
                for (BufferedReader logReader : readers) {
                    print(logReader);
                }
                Thread.sleep(PAUSE_MILLIS);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void print(BufferedReader logReader) throws IOException {
        for (String line = logReader.readLine(); line != null; line = logReader.readLine()) {
            console.print(line);
        }
    }
}
