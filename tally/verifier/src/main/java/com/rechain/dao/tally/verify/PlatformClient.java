package com.rechain.dao.tally.verify;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.note.NoteKey;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The HTTP client with which the command line calls a REChain DAO server. */
final class PlatformClient {
    private static final Pattern SITE = Pattern.compile("https?://[^/?#\\s]+");
    private static final Pattern ID =
            Pattern.compile(
                    "/(?:p|proposals)/(\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12})");
    private static final Pattern MEETING_ID =
            Pattern.compile(
                    "/(?:m|meetings)/(\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12})");
    private static final Pattern AUDIT_LINK = Pattern.compile("/auditor#([\\w-]+)$");
    private static final String AUDIT = "/api/v1/auditor-link";
    private static final int MAX_AUDIT_BYTES = 16 << 20;
    private static final int TIMEOUT_MILLIS = 60_000;
    private static final int MAX_ATTEMPTS = 10;
    private static final int PROOF_ATTEMPTS = 5;
    private static final int MAX_WAIT_SECONDS = 60;
    private static final int MAX_SMALL_BODY_BYTES = 1 << 16;
    private static final int MAX_JSON_BYTES = 1 << 20;

    static final String ARCHIVE = "archive";
    static final String ENCRYPTED_ARCHIVE = "encrypted-archive";

    private final String site;

    /** The secret of an auditor's link, or null. */
    private final @Nullable String auditLink;

    private PlatformClient(String site, @Nullable String auditLink) {
        this.site = site;
        this.auditLink = auditLink;
    }

    static boolean isUrl(String text) {
        return SITE.matcher(text).lookingAt();
    }

    /** A client for the platform that hosts this URL. */
    static PlatformClient of(String url) throws CannotVerifyException {
        Matcher site = SITE.matcher(url);
        if (!site.lookingAt()) {
            throw new CannotVerifyException(url + " is no address. It must begin with https://.");
        }
        Matcher link = AUDIT_LINK.matcher(url);
        return new PlatformClient(site.group(), link.find() ? link.group(1) : null);
    }

    /** The proposal id in the URL of its page or of its API resource. */
    static UUID proposalIn(String url) throws CannotVerifyException {
        Matcher id = ID.matcher(url);
        if (!id.find()) {
            throw new CannotVerifyException(
                    url
                            + " is not the address of a proposal, such as https://vote.example.org/p/<id>.");
        }
        return UUID.fromString(id.group(1));
    }

    static boolean isOfMeeting(String url) {
        return MEETING_ID.matcher(url).find();
    }

    /**
     * Downloads the archive of the proposal or meeting at a URL, and returns its id.
     *
     * @param since the size of an earlier checkpoint, or 0
     */
    UUID downloadArchive(String url, String export, long since, @Nullable String token, Path file)
            throws CannotVerifyException, InterruptedException {
        Matcher meeting = MEETING_ID.matcher(url);
        boolean isMeeting = meeting.find();
        UUID id = isMeeting ? UUID.fromString(meeting.group(1)) : proposalIn(url);
        String ofMeeting =
                auditLink == null
                        ? "/api/v1/meetings/" + id + "/floor/"
                        : AUDIT + "/meetings/" + id + "/";
        String path =
                (isMeeting ? ofMeeting : "/api/v1/proposals/" + id + "/ballots/export/")
                        + export
                        + "?since="
                        + since;
        try (InputStream body = open(path, token, null)) {
            Files.copy(body, file, StandardCopyOption.REPLACE_EXISTING);
            return id;
        } catch (IOException e) {
            throw failed(path, e);
        }
    }

    /** The keys of checkpoints and receipts that the platform publishes. */
    List<NoteKey> readKeys() throws CannotVerifyException, InterruptedException {
        if (!(StrictJson.parse(readLog("keys"))
                instanceof Parsed.Accepted<JsonNode>(JsonNode keys))) {
            throw new CannotVerifyException("The platform's /log/keys is no list of keys.");
        }
        return keys.findValuesAsText("key").stream()
                .flatMap(key -> NoteKey.parse(key).stream())
                .toList();
    }

    /** Reads JSON through the auditor's link; an empty object if the URL is no such link. */
    JsonNode readAudit(String subPath) throws CannotVerifyException, InterruptedException {
        if (auditLink == null) {
            return JsonNodeFactory.instance.objectNode();
        }
        try (InputStream body = open(AUDIT + subPath, null, null)) {
            if (StrictJson.parse(body.readNBytes(MAX_AUDIT_BYTES))
                    instanceof Parsed.Accepted<JsonNode>(JsonNode json)) {
                return json;
            }
            throw new IOException("the answer is no JSON");
        } catch (IOException e) {
            throw failed(AUDIT + subPath, e);
        }
    }

    /** Downloads a file below {@code /log/}, such as the checkpoint or a tile. */
    byte[] readLog(String name) throws CannotVerifyException, InterruptedException {
        try (InputStream body = open("/log/" + name, null, null)) {
            return body.readNBytes(MAX_SMALL_BODY_BYTES);
        } catch (IOException e) {
            throw failed("/log/" + name, e);
        }
    }

    /**
     * Calls a path below a proposal: GET, or PUT if {@code requestBody} is not null. Safe to retry.
     */
    JsonNode call(UUID proposalId, String subPath, String token, @Nullable JsonNode requestBody)
            throws CannotVerifyException, InterruptedException {
        String path = "/api/v1/proposals/" + proposalId + subPath;
        try (InputStream body = open(path, token, requestBody)) {
            return StrictJson.parse(body.readNBytes(MAX_JSON_BYTES))
                            instanceof Parsed.Accepted<JsonNode>(JsonNode json)
                    ? json
                    : JsonNodeFactory.instance.objectNode();
        } catch (IOException e) {
            throw new CannotVerifyException("Failed to call " + site + path + ": " + why(e));
        }
    }

    private InputStream open(String path, @Nullable String token, @Nullable JsonNode requestBody)
            throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            HttpURLConnection request = request(path, token);
            if (requestBody != null) {
                put(request, requestBody);
            }
            int status = request.getResponseCode();
            if (status / 100 == 2) {
                return request.getInputStream();
            }
            String detail = detail(request);
            // A log entry's proof appears about a second after it was stored, so retry a 404.
            boolean isRetryable =
                    status == 429
                            || status == 503
                            || (status == 404
                                    && path.startsWith("/log/proof/")
                                    && attempt < PROOF_ATTEMPTS);
            if (!isRetryable || attempt == MAX_ATTEMPTS) {
                boolean mayBePrivate =
                        status == 404
                                && token == null
                                && (detail.contains("proposal") || detail.contains("meeting"));
                throw new IOException(
                        status
                                + " "
                                + detail
                                + (mayBePrivate
                                        ? " For a private space, put an access token in DAO_TOKEN."
                                        : ""));
            }
            TimeUnit.SECONDS.sleep(
                    Math.clamp(request.getHeaderFieldInt("Retry-After", 1), 1, MAX_WAIT_SECONDS));
        }
    }

    private HttpURLConnection request(String path, @Nullable String token) throws IOException {
        HttpURLConnection request =
                (HttpURLConnection) URI.create(site + path).toURL().openConnection();
        request.setConnectTimeout(TIMEOUT_MILLIS);
        request.setReadTimeout(TIMEOUT_MILLIS);
        request.setInstanceFollowRedirects(false);
        request.setRequestProperty("Accept", "*/*");
        if (auditLink != null && path.startsWith("/api/")) {
            request.setRequestProperty("Auditor-Link", auditLink);
        }
        if (token != null) {
            request.setRequestProperty("Authorization", "Bearer " + token.strip());
        }
        return request;
    }

    private static void put(HttpURLConnection request, JsonNode requestBody) throws IOException {
        request.setRequestMethod("PUT");
        request.setRequestProperty("Content-Type", "application/json");
        request.setDoOutput(true);
        try (OutputStream body = request.getOutputStream()) {
            body.write(requestBody.toString().getBytes(UTF_8));
        }
    }

    private static String detail(HttpURLConnection request) throws IOException {
        try (InputStream body = request.getErrorStream()) {
            String text =
                    body == null ? "" : new String(body.readNBytes(MAX_SMALL_BODY_BYTES), UTF_8);
            return StrictJson.parse(text) instanceof Parsed.Accepted<JsonNode>(JsonNode problem)
                    ? problem.path("detail").asText().replaceAll("\\p{Cc}", "?")
                    : "";
        }
    }

    private CannotVerifyException failed(String path, IOException cause) {
        return new CannotVerifyException("Failed to download " + site + path + ": " + why(cause));
    }

    private static @Nullable String why(IOException cause) {
        return cause instanceof UnknownHostException ? "the host is not known" : cause.getMessage();
    }
}
