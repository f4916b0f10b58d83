package com.rechain.dao.devstack.demo;

import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.demo.picture.Drawing;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Uploads the pictures of a space. Retries for a while, because media-service starts after the rest
 * of the platform. If an upload still fails, the demo continues without pictures.
 */
public final class DemoPictures {
    /** Attempts per upload, one second apart. */
    private static final int ATTEMPTS = 30;

    private static final Pattern PICTURE = Pattern.compile("(!\\[[^]]+]\\()([a-z-]+\\.png)\\)");

    private final String spaceId;
    private boolean uploadFailed;

    public DemoPictures(String spaceId) {
        this.spaceId = spaceId;
    }

    /** Whether the text shows pictures, by file names that {@link Drawing#named} knows. */
    static boolean hasPictures(List<String> markdown) {
        return markdown.stream().anyMatch(line -> PICTURE.matcher(line).find());
    }

    /** The file names of the pictures in the text. */
    static List<String> namesIn(List<String> markdown) {
        return markdown.stream()
                .flatMap(line -> PICTURE.matcher(line).results())
                .map(picture -> picture.group(2))
                .toList();
    }

    /**
     * Uploads the text's pictures as its author, and returns the text with their URLs. Leaves out
     * lines whose picture could not be uploaded.
     */
    List<String> uploadAndLink(List<String> markdown, ApiClient author) {
        List<String> lines = new ArrayList<>();
        for (String line : markdown) {
            Matcher picture = PICTURE.matcher(line);
            if (picture.find()) {
                upload(picture.group(2), author)
                        .map(file -> picture.replaceFirst("$1" + file.text("address") + ")"))
                        .ifPresent(lines::add);
            } else {
                lines.add(line);
            }
        }
        return lines;
    }

    /** Uploads a drawing and returns its key; empty if the upload fails. */
    public Optional<String> uploadDrawing(String fileName, ApiClient member) {
        return upload(fileName, member).map(file -> file.text("key"));
    }

    private Optional<Reply> upload(String fileName, ApiClient member) {
        if (uploadFailed) {
            return Optional.empty();
        }
        byte[] png = Drawing.named(fileName).orElseThrow().png();
        String path = "/api/v1/uploads?spaceId=%s&name=%s".formatted(spaceId, fileName);
        try {
            return Optional.of(
                    member.withAttempts(ATTEMPTS)
                            .with("Content-Type", "image/png")
                            .post(path, png)
                            .orFail());
        } catch (IllegalStateException | UncheckedIOException _) {
            // Skip later uploads, which would also wait and fail.
            uploadFailed = true;
            return Optional.empty();
        }
    }
}
