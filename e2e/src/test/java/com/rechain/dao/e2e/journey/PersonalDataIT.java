package com.rechain.dao.e2e.journey;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.devstack.backing.SchemaRole;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.e2e.support.Community;
import com.rechain.dao.e2e.support.LetterMeeting;
import com.rechain.dao.e2e.support.Platform;
import com.rechain.dao.e2e.support.Suite;
import com.rechain.dao.e2e.support.Vote;
import com.rechain.dao.e2e.support.Waiting;
import com.rechain.dao.services.Schema;
import com.rechain.dao.test.stored.StoredTexts;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;

/** People take their data with them, and leave only their votes. */
class PersonalDataIT {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Community community = Community.of(1);
    private final SignedIn member = community.members().getFirst();

    @Test
    void theArchiveHasTheDataOfAllServices() throws IOException, InterruptedException {
        Vote vote = community.openVote(Duration.ofMinutes(10));
        vote.cast(member, Vote.FOR).orFail();
        member.api()
                .post(vote.path() + "/comments", Map.of("body", "I have voted for it."))
                .orFail();

        Map<String, JsonNode> files = download();

        assertThat(files.get("account.json").at("/account/handle").asText())
                .isEqualTo(member.handle());
        assertThat(files.get("proposals.json").at("/comments/0/body").asText())
                .isEqualTo("I have voted for it.");
        assertThat(files.get("votes.json").at("/votes/0/proposalId").asText())
                .isEqualTo(vote.proposalId().toString());
        assertThat(files.get("notifications.json").path("preferences")).isNotEmpty();
        assertThat(files.get("files.json").path("files").isArray()).isTrue();
    }

    @Test
    void noDatabaseHasTheNameOrAddressOfAClosedAccount() {
        Vote vote = community.openVote(Duration.ofMinutes(10));
        vote.cast(member, Vote.FOR).orFail();
        assertThat(traces(member.handle())).isNotEmpty();

        member.api().delete("/api/v1/users/me").orFail();

        Waiting.until(() -> traces(member.handle()), List::isEmpty);
        assertThat(vote.tallyOf(1).json().path("ballots").asInt()).isEqualTo(1);
    }

    @Test
    void theDataOfAMemberWithoutAnAddressAreReadAndErased() {
        String space = community.spaceId().toString();
        // One attempt sends no idempotency key, under which the name would be kept for a day.
        LetterMeeting meeting =
                LetterMeeting.begin(community.owner().api().withAttempts(1), space, Map.of());
        meeting.voteByCode(Platform.anyone());
        assertThat(traces("Finn of " + space)).isNotEmpty();
        assertThat(traces(meeting.code())).isEmpty();
        Waiting.until(
                () -> readInternally(meeting.memberId()),
                data -> data.contains("Finn of " + space) && data.contains(meeting.voteId()));

        community
                .owner()
                .api()
                .delete("/api/v1/spaces/" + space + "/addressless-members/" + meeting.memberId())
                .orFail();

        Waiting.until(() -> traces("Finn of " + space), List::isEmpty);
    }

    /** The files of all services, read as docs/personal-data.md says. */
    private static String readInternally(String personId) {
        ApiClient internal =
                Platform.anyone()
                        .with(
                                "Dao-Internal-Secret",
                                Suite.get().backing().secrets().value("internal"));
        return Suite.get().fleet().instances().stream()
                .filter(instance -> instance.service().schema().isPresent())
                .map(instance ->
                        internal.at(URI.create(instance.url()))
                                .get("/internal/v1/people/" + personId + "/data")
                                .orFail()
                                .body())
                .collect(Collectors.joining());
    }

    private Map<String, JsonNode> download() throws IOException, InterruptedException {
        HttpRequest request =
                HttpRequest.newBuilder(Platform.url().resolve("/api/v1/users/me/data"))
                        .header("Authorization", "Bearer " + member.accessToken())
                        .build();
        Map<String, JsonNode> files = new HashMap<>();
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpResponse<byte[]> response = client.send(request, BodyHandlers.ofByteArray());
            assertThat(response.statusCode()).isEqualTo(200);
            try (ZipInputStream zip =
                    new ZipInputStream(new ByteArrayInputStream(response.body()))) {
                for (ZipEntry file = zip.getNextEntry(); file != null; file = zip.getNextEntry()) {
                    String text = new String(zip.readAllBytes(), UTF_8);
                    if (file.getName().endsWith(".json")) {
                        files.put(file.getName(), JSON.readTree(text));
                    }
                }
            }
        }
        return files;
    }

    /** Where the databases of all services have a text. A handle is also in its address. */
    private List<String> traces(String text) {
        BackingServices backing = Suite.get().backing();
        List<String> traces = new ArrayList<>();
        for (Schema schema : Schema.values()) {
            try (Connection connection =
                    backing.primary()
                            .connect(
                                    SchemaRole.APP.accountIn(schema, backing.secrets()),
                                    schema.schemaName())) {
                traces.addAll(StoredTexts.find(connection, text));
            } catch (SQLException e) {
                throw new IllegalStateException("Failed to search " + schema.schemaName(), e);
            }
        }
        return traces;
    }
}
