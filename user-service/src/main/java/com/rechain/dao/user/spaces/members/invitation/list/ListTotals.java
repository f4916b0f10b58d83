package com.rechain.dao.user.spaces.members.invitation.list;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;
import com.rechain.dao.user.spaces.core.weight.Weight;
import com.rechain.dao.user.spaces.imports.list.ListPreview;
import com.rechain.dao.user.spaces.imports.list.ListPreview.RowView;
import com.rechain.dao.user.spaces.imports.list.PeopleList;
import com.rechain.dao.user.spaces.imports.weightimport.HeadcountAndWeight;
import com.rechain.dao.user.spaces.imports.weightimport.WeightImportService;
import jakarta.enterprise.context.ApplicationScoped;
import java.math.BigInteger;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Computes the number and total weight of members and invitees before and after an import. */
@ApplicationScoped
class ListTotals {
    private static final String INVITED =
            """
            SELECT COUNT(*), COALESCE(SUM(COALESCE(weight, ?)), 0) FROM invitation
            WHERE space_id = ? AND state = 'PENDING' AND kind <> 'LINK' AND expires_at > ?\
            """;

    private final WeightImportService weights;
    private final Primary primary;
    private final Clock clock;

    ListTotals(WeightImportService weights, Primary primary, Clock clock) {
        this.weights = weights;
        this.primary = primary;
        this.clock = clock;
    }

    /** The space's default weight applies to rows and invitations without one. */
    ListPreview.WeightChange beforeAndAfter(
            SpaceView space, PeopleList list, List<RowView> rows, Weight defaultWeight) {
        HeadcountAndWeight members = weights.total(space.id());
        Sql select = Sql.of(INVITED, defaultWeight.value(), space.id(), clock.instant());
        HeadcountAndWeight invited = select.first(primary, HeadcountAndWeight::read).orElseThrow();
        BigInteger before = InviteeLine.scaled(members.weight().add(invited.weight()), list, space);
        BigInteger after = before;
        for (RowView row : rows) {
            after =
                    after.add(
                                    row.weight() == null
                                            ? InviteeLine.scaled(defaultWeight.value(), list, space)
                                            : new BigInteger(row.weight()))
                            .subtract(new BigInteger(Objects.toString(row.weightBefore(), "0")));
        }
        int people = members.people() + invited.people();
        return new ListPreview.WeightChange(
                (int)
                        list.leftOut().stream()
                                .filter(row -> Set.of("invited", "joined").contains(row.rule()))
                                .count(),
                before.toString(),
                after.toString(),
                people,
                people + (int) rows.stream().filter(row -> row.changes() == null).count());
    }
}
