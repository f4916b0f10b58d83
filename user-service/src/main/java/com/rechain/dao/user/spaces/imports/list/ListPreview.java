package com.rechain.dao.user.spaces.imports.list;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.user.spaces.core.register.MemberDetails;
import com.rechain.dao.user.spaces.core.weight.Weight;
import com.rechain.dao.user.spaces.imports.list.file.ListFile;
import com.rechain.dao.user.spaces.imports.list.file.ListFormat;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The preview of a list import. Weights are integers in the smallest unit, as given by {@code
 * weightDecimals}.
 */
@Schema(name = "ListPreview")
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ListPreview(
        ListFormat format,
        @Schema(description = "The sheet that was read") @Nullable String sheet,
        @Schema(description = "All sheets with content") List<String> sheets,
        List<PeopleList.ColumnView> columns,
        @Schema(
                        description =
                                "Those without a chosen answer stop the list, and some leave the rows unread.")
                List<Question> questions,
        @Schema(description = "How many people would be invited or added, or changed") int people,
        @Schema(description = "The first of them") List<RowView> rows,
        @Schema(description = "How many of them would get each role") Map<String, Long> roles,
        List<LeftOut> leftOut,
        @Schema(description = "Those of the space, or more if the list needs them")
                int weightDecimals,
        @Schema(description = "The sum of the weights in the rows that are used, if they have any")
                @Nullable String weightSum,
        @Nullable WeightChange change,
        @Schema(description = "For weights: the first rows that change nothing")
                @Nullable List<RowView> unchangedRows) {

    /** A person as they would be imported. */
    @Schema(name = "ListRow")
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record RowView(
            int number,
            @Schema(description = "The address, handle or id in the list") String person,
            @Nullable String name,
            @Nullable String weight,
            @Nullable SpaceRole role,
            @Nullable String language,
            @Nullable String message,
            @Schema(description = "The member, if the person is one") @Nullable UUID userId,
            @Schema(description = "The present one of a member or an invitee")
                    @Nullable String weightBefore,
            @Schema(
                            description =
                                    "True if the person becomes a member without an address of their own. Then person is the shared address, or empty")
                    @Nullable Boolean addressless,
            @Nullable MemberDetails details,
            @Schema(description = "For invitations: what changes for a member or an invitee")
                    @Nullable List<Change> changes) {}

    /** A value of a person, before and after. An empty text stands for none. */
    @Schema(name = "ListChange")
    public record Change(
            @Schema(enumeration = {"weight", "role", "name", "number", "postalAddress"})
                    String field,
            String before,
            String after) {}

    /** What a list does to the space. For invitations, invitees count as members. */
    @Schema(name = "ListWeightChange")
    public record WeightChange(
            @Schema(description = "Rows with the weight that the member has") int unchanged,
            @Schema(description = "The weight of all members now") String totalBefore,
            String totalAfter,
            int peopleBefore,
            int peopleAfter) {}

    /**
     * The preview of {@code list}, which would use {@code rows}. The first {@code limit} are shown.
     */
    public static ListPreview of(
            PeopleList list,
            List<RowView> rows,
            int limit,
            int decimals,
            Stream<Weight> weights,
            @Nullable WeightChange change,
            @Nullable List<RowView> unchanged) {
        ListFile file = list.file();
        Map<String, Long> roles = new TreeMap<>();
        rows.stream()
                .flatMap(row -> Stream.ofNullable(row.role()))
                .forEach(role -> roles.merge(role.name(), 1L, Long::sum));
        BigInteger sum = weights.map(Weight::value).reduce(BigInteger::add).orElse(null);
        return new ListPreview(
                file.format(),
                file.sheetsWithPeople().stream().findFirst().orElse(null),
                file.sheets(),
                list.columns(),
                list.questions(),
                rows.size(),
                rows.stream().limit(Math.max(0, limit)).toList(),
                roles,
                list.leftOut(),
                decimals,
                Objects.toString(sum, null),
                change,
                unchanged == null ? null : unchanged.stream().limit(Math.max(0, limit)).toList());
    }
}
