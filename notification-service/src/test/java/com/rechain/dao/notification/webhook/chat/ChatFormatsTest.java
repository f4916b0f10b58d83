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
        assertThat(body.at("/embeds/0/author/name").asText()).isEqualTo("R&D <!here> @\u200ball");
        assertThat(body.at("/embeds/0/description").asText())
                .isEqualTo("\\[Claim\\](x) \\*now\\*\nCloses: <t:60:F>");
    }

    @Test
    void slackGetsRichTextWhichHasNoMarkup() throws IOException {
        JsonNode body = json.readTree(SlackFormat.body(MESSAGE));

        String title = "R&amp;D &lt;!here&gt; @\u200ball";
        assertThat(body.path("text").asText()).isEqualTo(title);
        assertThat(body.path("mrkdwn")).hasToString("false");
        assertThat(body.findValuesAsText("type"))
                .containsExactly("rich_text", "rich_text_section", "link", "text", "text", "date");
        assertThat(body.path("blocks").findValuesAsText("text"))
                .containsExactly("R&D <!here> @\u200ball", "\n[Claim](x) *now*", "\nCloses: ");
        assertThat(body.findValuesAsText("url")).containsExactly(LINK);
        assertThat(body.findValuesAsText("timestamp")).containsExactly("60");
    }

    @ParameterizedTest
    @CsvSource({"a, a, 255, 1999", "*, \\*, 255, 999", "😀, 😀, 127, 999", "&, &, 255, 1999"})
    void aCutSplitsNoCharacterAndNoEscape(String typed, String sent, int inTitle, int inText)
            throws IOException {
        ChatMessage large =
                new ChatMessage(typed.repeat(5_000), LINK, typed.repeat(5_000), MESSAGE.end());

        assertThat(json.readTree(DiscordFormat.body(large)).at("/embeds/0/author/name").asText())
                .isEqualTo(typed.repeat(inTitle) + "…");
        assertThat(json.readTree(DiscordFormat.body(large)).at("/embeds/0/description").asText())
                .startsWith(sent.repeat(inText) + "…");
        assertThat(json.readTree(SlackFormat.body(large)).at("/blocks/0").toString())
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

    @ParameterizedTest
    @CsvSource({"api, api/v10", "api/v6, api/v10", "api/v11, api/v11"})
    void discordIsCalledInAVersionThatCountsSeconds(String copied, String called) {
        assertThat(DiscordFormat.url("https://chat.example/" + copied + "/webhooks/1/a"))
                .isEqualTo("https://chat.example/" + called + "/webhooks/1/a?wait=true");
    }

    @Test
    void everyEventHasATitleButTheResultAndMemberships() {
        Phrases phrases = new Phrases();

        assertThat(WebhookEvents.ALL)
                .filteredOn(event -> !phrases.has("chat." + event))
                .containsExactlyInAnyOrder("proposal.concluded.v1", "membership.changed.v1");
    }
}
