package com.rechain.dao.e2e.released.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.e2e.support.Waiting;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/** Reads uploaded pictures back, byte for byte in every width and format. */
final class FileChecks {
    static final List<RowCheck> ALL =
            List.of(
                    new RowCheck("media.file", FileChecks::upload),
                    new RowCheck(BackupFile.FILES, FileChecks::content),
                    new RowCheck("users.file_reference", FileChecks::reference),
                    new RowCheck("proposals.file_reference", FileChecks::reference));

    private FileChecks() {}

    private static void upload(RestoredPlatform platform, Row row) {
        JsonNode shown = platform.get(row.text("uploader_id"), "/uploads/" + row.text("id")).json();
        row.assertShownAs(
                shown, "name", "contentType", "bytes", "width", "height", "colour", "createdAt");
        assertThat(shown.path("address").asText()).isEqualTo("/images/" + key(row));
        assertThat(platform.backup().rows(BackupFile.FILES, "file_id", row.text("id")))
                .as("stored files")
                .isNotEmpty();
    }

    /** The name of a stored file is its width and format, such as {@code 800.webp}. */
    private static void content(RestoredPlatform platform, Row row) {
        Row file = platform.backup().row("media.file", "id", row.text("file_id"));
        byte[] expected = HexFormat.of().parseHex(row.text("content"));
        HttpResponse<byte[]> response =
                download(platform.url() + "/images/" + key(file) + "-" + row.text("name"));

        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.headers().firstValue("Content-Type"))
                .contains("image/" + row.text("name").replaceFirst(".*\\.", ""));
        assertThat(Arrays.mismatch(response.body(), expected))
                .as("the first byte that differs")
                .isEqualTo(-1);
    }

    /** A picture that a space or a text uses cannot be deleted, and is not removed as unused. */
    private static void reference(RestoredPlatform platform, Row row) {
        Row file = platform.backup().row("media.file", "hash", row.text("file_hash"));
        ApiClient uploader = platform.signIn(file.text("uploader_id")).api();

        Reply refused = uploader.delete(RestoredPlatform.API + "/uploads/" + key(file));

        // An uploader who is a moderator is asked for a reason instead.
        assertThat(refused.json().at("/errors/0/field").asText(refused.text("code")))
                .as("the response %d", refused.status())
                .isIn("file-in-use", "reason");
    }

    private static String key(Row file) {
        return "%s-%sx%s-%s"
                .formatted(
                        file.text("hash"),
                        file.text("width"),
                        file.text("height"),
                        file.text("colour"));
    }

    /** Waits while the gateway has not yet seen media-service, or a busy machine is too slow. */
    private static HttpResponse<byte[]> download(String url) {
        return Waiting.until(() -> send(url), response -> response.statusCode() < 502);
    }

    private static HttpResponse<byte[]> send(String url) {
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.sendAsync(
                            HttpRequest.newBuilder(URI.create(url)).build(),
                            BodyHandlers.ofByteArray())
                    .join();
        }
    }
}
