package com.rechain.dao.user.spaces.imports.weightimport;

import com.rechain.dao.platform.background.event.outbox.Outbox;
import com.rechain.dao.platform.background.event.outbox.OutboxMessage;
import com.rechain.dao.platform.background.event.outbox.OutboxRows;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.user.spaces.core.changelog.ChangeKind;
import com.rechain.dao.user.spaces.core.changelog.ChangeLog;
import com.rechain.dao.user.spaces.core.changelog.LoggedChange;
import com.rechain.dao.user.spaces.core.roster.MembershipChanged;
import com.rechain.dao.user.spaces.core.roster.MembershipState;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceKey;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;
import com.rechain.dao.user.spaces.core.weight.Weight;
import com.rechain.dao.user.spaces.core.weight.WeightCheckpoint;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import com.rechain.dao.user.spaces.core.weight.WeightSource;
import com.rechain.dao.user.spaces.imports.list.LeftOut;
import com.rechain.dao.user.spaces.imports.list.ListLine;
import com.rechain.dao.user.spaces.imports.list.ListPreview;
import com.rechain.dao.user.spaces.imports.list.ListPreview.RowView;
import com.rechain.dao.user.spaces.imports.list.PeopleList;
import com.rechain.dao.user.spaces.imports.list.Question;
import com.rechain.dao.user.spaces.imports.list.cell.PersonReference;
import com.rechain.dao.user.spaces.imports.list.upload.LineErrors;
import com.rechain.dao.user.spaces.imports.list.upload.ListAccess;
import com.rechain.dao.user.spaces.imports.list.upload.ListAccess.Editor;
import com.rechain.dao.user.spaces.imports.list.upload.ListPurpose;
import com.rechain.dao.user.spaces.imports.weightimport.RosterLookup.MatchedMember;
import com.rechain.dao.user.spaces.imports.weightimport.WeightChecks.Assignment;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Sets many weights at once, effective from the same instant. If one line is not valid, none is
 * set, unless the uploader chose to skip invalid rows.
 */
@ApplicationScoped
public class WeightImportService {
    private static final int BATCH = 1_000;

    private final ListAccess access;
    private final WeightLedger ledger;
    private final Primary primary;
    private final Outbox outbox;
    private final ChangeLog log;

    WeightImportService(
            ListAccess access, WeightLedger ledger, Primary primary, Outbox outbox, ChangeLog log) {
        this.access = access;
        this.ledger = ledger;
        this.primary = primary;
        this.outbox = outbox;
        this.log = log;
    }

    /** The lines of a list, with the decimals of the space or with those that the list needs. */
    static List<WeightLine> lines(PeopleList list, SpaceView space) {
        int decimals = list.decimals(space.weightDecimals());
        return list.lines().stream()
                .map(line ->
                        new WeightLine(
                                line.place(),
                                line.person(),
                                Objects.requireNonNull(line.weight(decimals))))
                .toList();
    }

    /** Imports the lines of a JSON request. */
    @Transactional
    ImportView run(SpaceKey key, Editor uploader, List<WeightLine> lines) {
        Instant effectiveAt = ledger.lockExisting(uploader.space().id());
        Editor editor = access.reauthorize(key, uploader);
        LineErrors errors = new LineErrors();
        List<Assignment> valid =
                WeightChecks.check(
                        lines,
                        members(editor, lines, 0),
                        editor,
                        (i, rule, message) -> errors.add(lines.get(i).place(), rule, message));
        if (!errors.isEmpty()) {
            throw new ProblemException(errors.problem(ListPurpose.WEIGHTS.consequence()));
        }
        return write(editor, effectiveAt, valid, List.of(), List.of());
    }

    /** A member's name and weight, and whether the editor may change the weight. */
    public record CurrentMemberWeight(String name, Weight weight, boolean mayBeSet) {}

    /** Finds the members among the people. Their weights are scaled up by the extra decimals. */
    public Map<UUID, CurrentMemberWeight> find(
            Editor editor, Collection<UUID> people, int extraDecimals) {
        return members(
                        editor,
                        people.stream().map(id -> line(id, Weight.ZERO)).toList(),
                        extraDecimals)
                .values()
                .stream()
                .collect(
                        Collectors.toMap(
                                MatchedMember::accountId,
                                one ->
                                        new CurrentMemberWeight(
                                                one.name(),
                                                one.weight(),
                                                WeightChecks.maySetWeight(editor, one))));
    }

    /** Sets the weights of members, as an import does. */
    @Transactional
    public void set(SpaceKey key, Editor editor, Map<UUID, Weight> weights) {
        run(
                key,
                editor,
                weights.entrySet().stream()
                        .map(one -> line(one.getKey(), one.getValue()))
                        .toList());
    }

    /** The number of members of a space and their total weight. */
    public HeadcountAndWeight total(UUID spaceId) {
        return primary.call(c -> RosterLookup.total(c, spaceId));
    }

    private static WeightLine line(UUID id, Weight weight) {
        return new WeightLine(
                "member " + id,
                new PersonReference(PersonReference.Kind.USER_ID, id.toString()),
                weight);
    }

    /** Imports an uploaded list. */
    @Transactional
    ImportView run(SpaceKey key, Editor uploader, PeopleList list) {
        Instant effectiveAt = ledger.lockExisting(uploader.space().id());
        Editor editor = access.reauthorize(key, uploader);
        List<Assignment> valid = check(editor, list);
        list.requireUsable();
        return write(editor, effectiveAt, valid, list.reasons(), list.doubts());
    }

    /** Shows what a list would change. Writes nothing. */
    @Transactional
    ListPreview preview(Editor editor, PeopleList list, int limit) {
        List<ListLine> listLines = list.lines();
        List<Assignment> valid = check(editor, list);
        List<RowView> rows =
                valid.stream()
                        .filter(Assignment::changes)
                        .map(one -> view(listLines.get(one.index()), one))
                        .toList();
        int decimals = list.decimals(editor.space().weightDecimals());
        HeadcountAndWeight total = total(editor.space().id());
        BigInteger before =
                total.weight()
                        .multiply(BigInteger.TEN.pow(decimals - editor.space().weightDecimals()));
        BigInteger after =
                valid.stream()
                        .map(one -> one.weight().value().subtract(one.member().weight().value()))
                        .reduce(before, BigInteger::add);
        return ListPreview.of(
                list,
                rows,
                limit,
                decimals,
                valid.stream().map(Assignment::weight),
                new ListPreview.WeightChange(
                        valid.size() - rows.size(),
                        before.toString(),
                        after.toString(),
                        total.people(),
                        total.people()),
                valid.stream()
                        .filter(one -> !one.changes())
                        .map(one -> view(listLines.get(one.index()), one))
                        .toList());
    }

    private static RowView view(ListLine line, Assignment one) {
        MatchedMember member = one.member();
        return new RowView(
                line.row().number(),
                line.text(),
                member.name(),
                one.weight().toString(),
                null,
                null,
                null,
                member.accountId(),
                member.weight().toString(),
                null,
                null,
                null);
    }

    private List<Assignment> check(Editor editor, PeopleList list) {
        List<ListLine> listLines = list.lines();
        List<WeightLine> lines = lines(list, editor.space());
        int extraDecimals =
                list.decimals(editor.space().weightDecimals()) - editor.space().weightDecimals();
        return WeightChecks.check(
                lines,
                members(editor, lines, extraDecimals),
                editor,
                (i, rule, message) -> list.refuse(listLines.get(i), rule, message));
    }

    /** Finds the members that the lines name, with weights scaled up by the extra decimals. */
    private Map<PersonReference, MatchedMember> members(
            Editor editor, List<WeightLine> lines, int extraDecimals) {
        Map<PersonReference, MatchedMember> members =
                primary.call(c -> RosterLookup.find(c, editor.space().id(), lines));
        BigInteger factor = BigInteger.TEN.pow(extraDecimals);
        members.replaceAll((_, one) ->
                new MatchedMember(
                        one.accountId(),
                        one.name(),
                        one.role(),
                        new Weight(one.weight().value().multiply(factor)),
                        one.confirmed()));
        return members;
    }

    private ImportView write(
            Editor editor,
            Instant effectiveAt,
            List<Assignment> valid,
            List<LeftOut.Reason> leftOut,
            List<Question.Doubt> doubts) {
        UUID spaceId = editor.space().id();
        List<Assignment> changed = valid.stream().filter(Assignment::changes).toList();
        ledger.append(
                spaceId,
                effectiveAt,
                changed.stream().map(one -> checkpoint(one, editor, effectiveAt)).toList());
        log.add(
                spaceId,
                ChangeLog.Author.person(editor.accountId(), effectiveAt),
                changed.stream().map(WeightImportService::change).toList());
        List<OutboxMessage> events =
                changed.stream().map(one -> event(one, editor, effectiveAt)).toList();
        primary.call(connection -> announce(connection, events));
        return new ImportView(
                spaceId,
                effectiveAt,
                changed.size(),
                valid.size() - changed.size(),
                leftOut,
                doubts);
    }

    private static WeightCheckpoint checkpoint(Assignment one, Editor editor, Instant effectiveAt) {
        return new WeightCheckpoint(
                one.member().accountId(),
                effectiveAt,
                one.weight(),
                WeightSource.IMPORTED,
                editor.accountId());
    }

    private static LoggedChange change(Assignment one) {
        return new LoggedChange(
                ChangeKind.WEIGHT, one.member().accountId(), one.member().weight(), one.weight());
    }

    private OutboxMessage event(Assignment one, Editor editor, Instant effectiveAt) {
        MatchedMember member = one.member();
        SpaceView space = editor.space();
        return outbox.message(
                MembershipChanged.TYPE,
                space.id(),
                new MembershipChanged(
                        space.id(),
                        member.accountId(),
                        member.role(),
                        MembershipState.ACTIVE,
                        one.weight(),
                        effectiveAt,
                        false,
                        new MembershipChanged.Before(
                                member.role(),
                                member.weight(),
                                space.weightDecimals(),
                                editor.accountId())));
    }

    private static int announce(Connection connection, List<OutboxMessage> events)
            throws SQLException {
        for (int from = 0; from < events.size(); from += BATCH) {
            OutboxRows.insert(
                    connection, events.subList(from, Math.min(events.size(), from + BATCH)));
        }
        return events.size();
    }
}
