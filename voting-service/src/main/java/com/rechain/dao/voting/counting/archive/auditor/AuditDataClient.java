package com.rechain.dao.voting.counting.archive.auditor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.userservice.AuditApi;
import com.rechain.dao.platform.domain.userservice.BulkCalls;
import com.rechain.dao.platform.domain.userservice.IdsRequest;
import com.rechain.dao.platform.domain.userservice.SpacesApi;
import com.rechain.dao.platform.http.paging.Page;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.ProcessingException;
import jakarta.ws.rs.WebApplicationException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jspecify.annotations.Nullable;

/** Fetches a space's name, its people's names and their weight changes from user-service. */
@ApplicationScoped
public class AuditDataClient {
    private static final Pattern ID =
            Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private final AuditApi users;
    private final SpacesApi spaces;

    AuditDataClient(@RestClient AuditApi users, @RestClient SpacesApi spaces) {
        this.users = users;
        this.spaces = spaces;
    }

    /** The names of all people whose ids are values in these documents. */
    public List<AuditedName> namedIn(UUID spaceId, JsonNode... documents) {
        return List.copyOf(
                names(spaceId, Stream.of(documents).flatMap(AuditDataClient::idsIn).toList())
                        .values());
    }

    /** How many voting codes were printed on letters, and how many were used. */
    public ObjectNode letterCodes(Meeting meeting) {
        return callService(() -> users.letterCodes(meeting.spaceId(), meeting.id()));
    }

    /** The names by the ids of accounts or invitations. */
    Map<UUID, AuditedName> names(UUID spaceId, Collection<UUID> ids) {
        return callService(
                        () -> BulkCalls.of(ids, some -> users.names(spaceId, new IdsRequest(some))))
                .stream()
                .collect(
                        Collectors.toMap(
                                AuditApi.Name::id, one -> new AuditedName(one.id(), one.name())));
    }

    public AuditView.Space space(UUID spaceId) {
        return callService(() ->
                new AuditView.Space(
                        spaceId,
                        spaces.space(spaceId).name(),
                        users.settings(spaceId).at("/settings/voting/timeZone").textValue()));
    }

    Page<WeightChangeView> weightChanges(
            UUID spaceId, AuditScope.Period period, @Nullable String cursor) {
        Page<AuditApi.Change> changes =
                callService(() ->
                        users.weightChanges(
                                spaceId,
                                period.from().toString(),
                                period.until().toString(),
                                cursor));
        Map<UUID, AuditedName> names =
                names(
                        spaceId,
                        changes.items().stream()
                                .flatMap(one -> Stream.of(one.userId(), one.changedBy()))
                                .filter(Objects::nonNull)
                                .toList());
        return changes.map(one -> WeightChangeView.of(one, names));
    }

    /**
     * Runs a remote call, and wraps its error so that its HTTP status is not passed to the auditor.
     */
    static <T> T callService(Supplier<T> call) {
        try {
            return call.get();
        } catch (WebApplicationException e) {
            throw new ProcessingException(e);
        }
    }

    private static Stream<UUID> idsIn(JsonNode json) {
        return json.isTextual() && ID.matcher(json.textValue()).matches()
                ? Stream.of(UUID.fromString(json.textValue()))
                : json.valueStream().flatMap(AuditDataClient::idsIn);
    }
}
