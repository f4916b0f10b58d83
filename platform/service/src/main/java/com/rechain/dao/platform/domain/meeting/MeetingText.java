package com.rechain.dao.platform.domain.meeting;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The wording of a meeting's agenda item: the part that amendments can change. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record MeetingText(
        String title,
        @Schema(description = "Markdown.") String body,
        List<String> choices,
        @Schema(description = "SHA-256 of the canonical JSON of bodyHash, choices and title.")
                String hash) {}
