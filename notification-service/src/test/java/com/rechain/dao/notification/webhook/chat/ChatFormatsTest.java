package com.rechain.dao.notification.webhook.chat;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.notification.mail.phrase.Phrases;
import com.rechain.dao.notification.webhook.WebhookEvents;
import java.io.IOException;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChatFormatsTest {
    private static final String LINK = "https://dao.example/p/1";
    private static final ChatMessage MESSAGE =
            new ChatMessage(
                    "R&D <!here>\n@all",
                    LINK,
                    "[Claim](x) *now*",
                    new ChatMessage.End("Closes:", Instant.ofEpochSecond(60, 5)));

    private final ObjectMapper json = new ObjectMapper();

    @Test
    void discordGetsNoMarkupAndAllowsNoMention() throws IOException {
        JsonNode body = json.readTree(DiscordFormat.body(MESSAGE));

        assertThat(body.path("allowed_mentions")).hasToString("{\"parse\":[]}");
        assertThat(body.at("/embeds/0/title").asText()).isEqualTo("R&D \\<!here\\> @\u200ball");
        assertThat(body.at("/embeds/0/description").asText())
                .isEqualTo("\\[Claim\\](x) \\*now\\*\nCloses: <t:60:F>");
    }

    @Test
    void slackGetsItsControlCharactersEscaped() throws IOException {
        JsonNode body = json.readTree(SlackFormat.body(MESSAGE));

        String title = "R&amp;D &lt;!here&gt; @\u200ball";
        assertThat(body.path("text").asText()).isEqualTo(title);
        assertThat(body.at("/blocks/0/text/verbatim").asBoolean()).isTrue();
        assertThat(body.at("/blocks/0/text/text").asText())
                .startsWith("<" + LINK + "|" + title + ">\n")
                .endsWith("Closes: <!date^60^{date_long} {time}|1970-01-01T00:01:00Z>");
    }

    @ParameterizedTest
    @CsvSource({"a, a, 255", "*, \\*, 127", "😀, 😀, 127", "&, &, 255"})
    void aCutSplitsNoCharacterAndNoEscape(String typed, String sent, int count) throws IOException {
        ChatMessage large =
                new ChatMessage(typed.repeat(5_000), LINK, typed.repeat(5_000), MESSAGE.end());

        assertThat(json.readTree(DiscordFormat.body(large)).at("/embeds/0/title").asText())
                .isEqualTo(sent.repeat(count) + "…");
        assertThat(json.readTree(SlackFormat.body(large)).at("/blocks/0/text/text").asText())
                .hasSizeBetween(1, 3_000);
    }

    @ParameterizedTest
    @CsvSource({
        "'', ?wait=true",
        "?, ?wait=true",
        "?wait=false&thread_id=7, ?thread_id=7&wait=true"
    })
    void discordIsAlwaysAskedToConfirm(String query, String sent) {
        assertThat(DiscordFormat.url(LINK + query)).isEqualTo(LINK + sent);
    }

    @Test
    void everyEventHasATitleButTheResultAndMemberships() {
        Phrases phrases = new Phrases();

        assertThat(WebhookEvents.ALL)
                .filteredOn(event -> !phrases.has("chat." + event))
                .containsExactlyInAnyOrder("proposal.concluded.v1", "membership.changed.v1");
    }
}
