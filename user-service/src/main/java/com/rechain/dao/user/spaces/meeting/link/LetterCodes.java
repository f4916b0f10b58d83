package com.rechain.dao.user.spaces.meeting.link;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.shared.web.UserProblem;
import com.rechain.dao.user.spaces.core.changelog.ChangeKind;
import com.rechain.dao.user.spaces.core.changelog.ChangeLog;
import com.rechain.dao.user.spaces.core.changelog.LoggedChange;
import com.rechain.dao.user.spaces.core.limit.SpaceLimits;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import com.rechain.dao.user.spaces.meeting.link.MeetingLinkRows.Key;
import com.rechain.dao.user.spaces.meeting.link.MeetingLinkRows.StoredCode;
import com.rechain.dao.user.spaces.members.ballotlink.BallotLinkRows;
import com.rechain.dao.user.spaces.members.ballotlink.BallotLinks;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Issues the codes printed in the letters for a meeting. Anyone who sees a code could vote with it,
 * so only members without an email address get one.
 */
@ApplicationScoped
public class LetterCodes {

    private static final String ADDRESSLESS =
            """
            SELECT a.id FROM account a JOIN membership m ON m.space_id = a.home_space_id AND m.account_id = a.id
            WHERE a.home_space_id = ? AND a.status = 'ACTIVE' AND m.state = 'ACTIVE' AND a.id IN \
            """;
    private static final String REVOKE =
            "UPDATE mail_link SET revoked_at = ? WHERE revoked_at IS NULL AND id IN ";

    private final BallotLinkRows links;
    private final WeightLedger ledger;
    private final SpaceLimits limits;
    private final ChangeLog log;
    private final Primary primary;

    LetterCodes(
            BallotLinkRows links,
            WeightLedger ledger,
            SpaceLimits limits,
            ChangeLog log,
            Primary primary) {
        this.links = links;
        this.ledger = ledger;
        this.limits = limits;
        this.log = log;
        this.primary = primary;
    }

    /**
     * A summary of the codes issued to one member.
     *
     * @param issuedAt when the newest was issued
     * @param isUsed whether any of them was used
     */
    public record Issued(int count, Instant issuedAt, boolean isUsed) {
        private Issued and(Issued other) {
            return new Issued(
                    count + other.count,
                    issuedAt.isAfter(other.issuedAt) ? issuedAt : other.issuedAt,
                    isUsed || other.isUsed);
        }
    }

    /** The codes of a meeting, by member. */
    public Map<UUID, Issued> issuedByMember(UUID meetingId) {
        return primary.call(c -> MeetingLinkRows.codes(c, meetingId)).stream()
                .collect(
                        Collectors.toMap(
                                code -> code.key().accountId(),
                                code -> new Issued(1, code.issuedAt(), code.isUsed()),
                                Issued::and));
    }

    /** Issues codes to the addressless members among {@code memberIds}, revoking their old ones. */
    @Transactional
    LetterCodesView issue(Meeting meeting, List<UUID> memberIds, boolean reprint, UUID by) {
        UUID spaceId = meeting.spaceId();
        // The lock ensures only one valid code if two officers print at the same time.
        Instant now = ledger.lockExisting(spaceId);
        limits.requireOpen(spaceId);
        Sql select = Sql.of(ADDRESSLESS, spaceId).inList(memberIds);
        List<UUID> members = select.ids(primary);
        if (members.isEmpty()) {
            return new LetterCodesView(List.of());
        }
        Set<UUID> reprinted = revokeOldCodes(meeting.id(), Set.copyOf(members), reprint, now);
        Map<Key, LetterCode> codes = new LinkedHashMap<>();
        members.forEach(
                id -> codes.put(new Key(meeting.id(), id, Ids.next()), LetterCode.random()));
        links.insert(
                spaceId,
                codes.keySet().stream()
                        .map(key -> new BallotLinkRows.Recipient(key.accountId(), "", key.linkId()))
                        .toList(),
                now,
                now.plus(BallotLinks.LIFETIME));
        primary.call(c -> MeetingLinkRows.insertCodes(c, codes, now));
        List<LoggedChange> printings = new ArrayList<>();
        for (UUID id : members) {
            String step = reprinted.contains(id) ? "REPRINTED" : "PRINTED";
            printings.add(new LoggedChange(ChangeKind.LETTER_CODE, id, null, step));
        }
        log.add(spaceId, ChangeLog.Author.person(by, now), printings);
        return new LetterCodesView(
                codes.entrySet().stream()
                        .map(one ->
                                new LetterCodesView.Item(
                                        one.getKey().accountId(), one.getValue().printed()))
                        .toList());
    }

    /** Revokes the codes of these members, and returns the members who had one. */
    private Set<UUID> revokeOldCodes(
            UUID meetingId, Set<UUID> members, boolean reprint, Instant now) {
        List<Key> old =
                primary.call(c -> MeetingLinkRows.codes(c, meetingId)).stream()
                        .map(StoredCode::key)
                        .filter(key -> members.contains(key.accountId()))
                        .toList();
        if (old.isEmpty()) {
            return Set.of();
        }
        if (!reprint) {
            throw UserProblem.LETTER_CODE_EXISTS.exception(
                    "A new code ends the old one. Send reprint=true, or leave these members out.");
        }
        Sql.of(REVOKE, now).inList(old.stream().map(Key::linkId).toList()).update(primary);
        return old.stream().map(Key::accountId).collect(Collectors.toSet());
    }
}
