package com.rechain.dao.perf.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The current commit of a repository. */
public final class GitRevision {
    private GitRevision() {}

    /**
     * The abbreviated commit with at least {@code digits} digits, and a plus sign if files have
     * been changed; empty without git.
     */
    public static String of(Path root, int digits) {
        String commit = git(root, "rev-parse", "--short=" + digits, "HEAD");
        if (commit.isEmpty()) {
            return "";
        }
        boolean changed = !git(root, "status", "--porcelain", "--untracked-files=no").isEmpty();
        return changed ? commit + "+" : commit;
    }

    private static String git(Path root, String... words) {
        List<String> command = new ArrayList<>(List.of("git", "-C", root.toString()));
        command.addAll(List.of(words));
        try {
            return Programs.run(
                    "git",
                    new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD));
        } catch (IOException _) {
            return "";
        }
    }
}
