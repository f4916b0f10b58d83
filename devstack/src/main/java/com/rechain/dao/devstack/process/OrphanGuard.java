package com.rechain.dao.devstack.process;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Kills the child processes if this JVM ends without doing so, for example after {@code kill -9},
 * which skips shutdown hooks. A shell waits for the end of a pipe from this JVM, and then kills the
 * processes in the remaining pid files.
 */
public final class OrphanGuard {
    private static final String SCRIPT =
            """
            trap '' INT HUP TERM
            while IFS= read -r file; do files="$files
            $file"; done
            printf '%s\\n' "$files" | while IFS= read -r file; do
                [ -n "$file" ] && [ -f "$file" ] || continue
                read -r pid _ < "$file" && kill -9 "$pid" 2>/dev/null
                rm -f "$file"
            done
            """;

    private static @Nullable OutputStream pipe;

    private OrphanGuard() {}

    /** Runs shell commands after this JVM exits, to clean up things such as containers. */
    public static void runAtEnd(List<String> commands) {
        String script = "trap '' INT HUP TERM; read -r _; " + String.join("; ", commands);
        try {
            new ProcessBuilder("sh", "-c", script)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static synchronized void watch(Path pidFile) {
        try {
            if (pipe == null) {
                pipe = new ProcessBuilder("sh", "-c", SCRIPT).start().getOutputStream();
            }
            pipe.write((pidFile.toAbsolutePath() + "\n").getBytes(StandardCharsets.UTF_8));
            pipe.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
