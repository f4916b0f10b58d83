package com.rechain.dao.notification.webhook.chat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.notification.facts.client.VoteResults;
import com.rechain.dao.notification.facts.copy.KnownProposal;
import com.rechain.dao.notification.facts.copy.Proposals;
import com.rechain.dao.notification.facts.copy.SpaceName;
import com.rechain.dao.notification.facts.copy.Spaces;
import com.rechain.dao.notification.facts.kind.VoteMessage;
import com.rechain.dao.notification.mail.MailConfig;
import com.rechain.dao.notification.mail.phrase.Language;
import com.rechain.dao.notification.mail.phrase.Phrases;
import com.rechain.dao.notification.mail.voteresult.ResultText;
import com.rechain.dao.notification.webhook.WebhookEvents;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Builds the chat message for an event of a space: a title, the end or the outcome, and a link. */
@ApplicationScoped
public class ChatMessages {
    private static final Set<String> WITH_END =
            Set.of("proposal.published.v1", "proposal.started.v1", "proposal.extended.v1");

    private final Proposals proposals;
    private final Spaces spaces;
    private final VoteResults results;
    private final Phrases phrases;
    private final ObjectMapper json;
    private final String publicUrl;
    private final String proposalPath;

    ChatMessages(
            Proposals proposals,
            Spaces spaces,
            VoteResults results,
            Phrases phrases,
            ObjectMapper json,
            MailConfig config,
            @ConfigProperty(name = "dao.public-url") String publicUrl) {
        this.proposals = proposals;
        this.spaces = spaces;
        this.results = results;
        this.phrases = phrases;
        this.json = json;
        this.publicUrl = publicUrl.replaceAll("/+$", "");
        this.proposalPath = config.proposalPath().orElse("/p/{id}");
    }

    /**
     * The message for the JSON body of a delivery. Must not be called in a transaction. Throws if
     * another service does not respond.
     */
    public ChatMessage of(String body, Language language) {
        JsonNode delivery = parse(body);
        String event = delivery.path("event").asText();
        return event.equals(WebhookEvents.TEST)
                ? test(UUID.fromString(delivery.path("spaceId").asText()), language)
                : aboutProposal(event, delivery.path("data"), language);
    }

    private ChatMessage test(UUID spaceId, Language language) {
        SpaceName space = spaces.names(List.of(spaceId)).get(spaceId);
        String name = space == null ? phrases.text(language, "space") : space.name();
        return new ChatMessage(
                phrases.text(language, "chat.test", Map.of("space", name)),
                publicUrl + "/s/" + (space == null ? spaceId : space.slug()),
                phrases.text(language, "chat.test.text"),
                null);
    }

    private ChatMessage aboutProposal(String event, JsonNode data, Language language) {
        UUID id = UUID.fromString(data.path("proposalId").asText());
        // A proposal that collects signatures is not stored yet.
        Optional<KnownProposal> proposal = proposals.find(id);
        String title =
                proposal.map(KnownProposal::title)
                        .orElseGet(() ->
                                data.path("title").asText(phrases.text(language, "chat.untitled")));
        Map<String, String> values = Map.of("proposal", title);
        String link = publicUrl + proposalPath.replace("{id}", id.toString());
        if (event.equals("proposal.concluded.v1")) {
            return result(id, data.path("outcome").asText(), values, link, language);
        }
        return new ChatMessage(
                phrases.text(language, "chat." + event, values),
                link,
                phrases.failure(language, data.path("reason").asText("")).orElse(""),
                proposal.filter(known -> known.kind().sends(VoteMessage.END_TIME))
                        .filter(_ -> WITH_END.contains(event))
                        .map(known ->
                                new ChatMessage.End(
                                        phrases.text(language, "chat.end"), known.endsAt()))
                        .orElse(null));
    }

    private ChatMessage result(
            UUID id, String outcome, Map<String, String> values, String link, Language language) {
        return results.find(id)
                .map(result -> new ResultText(result, phrases, language, values))
                .map(text ->
                        new ChatMessage(text.title(), link, String.join(" · ", text.lead()), null))
                .orElseGet(() ->
                        new ChatMessage(
                                phrases.text(language, "news.RESULT." + outcome + ".title", values),
                                link,
                                "",
                                null));
    }

    private JsonNode parse(String body) {
        try {
            return json.readTree(body);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException("A stored delivery is not JSON", e);
        }
    }
}
