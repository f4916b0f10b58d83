package com.rechain.dao.tally.verify;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.verify.check.Archive;
import com.rechain.dao.tally.verify.check.Findings;
import com.rechain.dao.tally.verify.register.RegisterCheck;
import com.rechain.dao.tally.verify.register.RegisterException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The options that compare the voters with the user's member list, or export them.
 *
 * @param source the archive's path or URL
 * @param registerCheck the check to run; null if none of these options is given
 */
record RegisterOptions(String source, @Nullable RegisterCheck registerCheck) {
    private static final int MAX_PAGES = 1_000;

    static RegisterOptions of(String source, Arguments given) throws CannotVerifyException {
        String register = given.one("--register").orElse(null);
        String names = given.one("--names").orElse(null);
        Path voters = given.one("--voters").map(Path::of).orElse(null);
        if (register == null && voters == null) {
            if (names != null) {
                throw new CannotVerifyException("--names needs --register or --voters.");
            }
            return new RegisterOptions(source, null);
        }
        if (source.endsWith(".bel")) {
            throw new CannotVerifyException("--register and --voters need the whole archive.");
        }
        if (voters != null && Files.exists(voters)) {
            throw new CannotVerifyException(
                    voters + " exists already. Give --voters the name of a new file.");
        }
        try {
            return new RegisterOptions(source, new RegisterCheck(register, names, voters));
        } catch (RegisterException e) {
            throw new CannotVerifyException(String.valueOf(e.getMessage()));
        }
    }

    /** Call this after all other checks. Skips an archive that has discrepancies. */
    void check(Archive archive, Findings findings)
            throws CannotVerifyException, InterruptedException {
        if (registerCheck == null) {
            return;
        }
        if (findings.discrepancies() > 0) {
            findings.note(
                    "The voters of an archive with discrepancies are neither compared nor listed.");
            return;
        }
        try {
            registerCheck.run(archive, this::names, findings);
        } catch (RegisterException e) {
            throw new CannotVerifyException(String.valueOf(e.getMessage()));
        }
    }

    private Map<String, String> names(UUID voteId) throws RegisterException, InterruptedException {
        Map<String, String> names = new HashMap<>();
        if (!PlatformClient.isUrl(source)) {
            return names;
        }
        try {
            PlatformClient platform = PlatformClient.of(source);
            if (!platform.readAudit("").path("showsNames").asBoolean()) {
                return names;
            }
            String query = "";
            for (int pages = 0; pages < MAX_PAGES; pages++) {
                JsonNode page = platform.readAudit("/votes/" + voteId + "/names" + query);
                page.path("items")
                        .forEach(one ->
                                names.put(one.path("id").asText(), one.path("name").asText()));
                if (!page.path("nextCursor").isTextual()) {
                    return names;
                }
                query =
                        "?cursor="
                                + URLEncoder.encode(
                                        page.path("nextCursor").asText(), StandardCharsets.UTF_8);
            }
            throw new RegisterException("The platform's list of names does not end.");
        } catch (CannotVerifyException e) {
            throw new RegisterException(String.valueOf(e.getMessage()));
        }
    }
}
