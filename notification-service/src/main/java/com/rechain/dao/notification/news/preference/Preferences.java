package com.rechain.dao.notification.news.preference;

import com.rechain.dao.notification.NotificationConfig;
import com.rechain.dao.notification.news.preference.PreferenceRows.PreferenceSetRow;
import com.rechain.dao.platform.cache.response.EntityTag;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.storage.sql.Primary;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Stores the notification preferences of people. */
@ApplicationScoped
public class Preferences {
    private final Primary primary;
    private final DailySummaries summaries;
    private final NotificationConfig config;

    Preferences(Primary primary, DailySummaries summaries, NotificationConfig config) {
        this.primary = primary;
        this.summaries = summaries;
        this.config = config;
    }

    /** When each of these people wants to be notified of a kind of news in a space. */
    public Map<UUID, ChannelTimings> of(
            Collection<UUID> accountIds, NotificationKind kind, @Nullable UUID spaceId) {
        Map<UUID, ChannelTimings> timings = new HashMap<>();
        if (accountIds.isEmpty()) {
            return timings;
        }
        ChosenPreferences chosen =
                new ChosenPreferences(
                        primary.call(connection ->
                                PreferenceRows.of(connection, accountIds, kind, spaceId)));
        accountIds.forEach(
                account -> timings.put(account, chosen.timingsFor(account, kind, spaceId)));
        return timings;
    }

    /** Loads all stored preferences of these people. */
    public ChosenPreferences of(Collection<UUID> accountIds) {
        return new ChosenPreferences(
                accountIds.isEmpty()
                        ? List.of()
                        : primary.call(connection -> PreferenceRows.all(connection, accountIds)));
    }

    /** All preferences of a person, with the defaults of those kinds that they have not set. */
    public PreferencesView view(UUID accountId) {
        return primary.call(connection -> {
            PreferenceSetRow head = PreferenceRows.head(connection, accountId);
            return view(
                    head.version(), PreferenceRows.of(connection, accountId), head.summaryHour());
        });
    }

    /** Replaces all preferences of a person, if {@code ifMatch} names the current version. */
    @Transactional
    PreferencesOutcome replace(UUID accountId, String ifMatch, PreferencesRequest request) {
        Optional<FieldError> error = request.error();
        if (error.isPresent()) {
            return new PreferencesOutcome.Malformed(error.get());
        }
        return primary.call(connection -> {
            PreferenceSetRow head = PreferenceRows.lock(connection, accountId);
            if (!new EntityTag(head.version()).isNamedBy(ifMatch)) {
                return new PreferencesOutcome.Stale();
            }
            Integer hour = request.summaryHour();
            PreferenceRows.replace(connection, accountId, request.items(), hour);
            if (!Objects.equals(hour, head.summaryHour())) {
                summaries.planAgain(accountId);
            }
            return new PreferencesOutcome.Changed(view(head.version() + 1, request.items(), hour));
        });
    }

    private PreferencesView view(long version, List<Preference> chosen, @Nullable Integer hour) {
        return new PreferencesView(
                version, withDefaults(chosen), hour == null ? config.summaryHour() : hour);
    }

    /** Turns off mails of these kinds in all spaces. The app still shows the notifications. */
    @Transactional
    public void stopMail(UUID accountId, Set<NotificationKind> kinds) {
        primary.call(connection -> {
            PreferenceSetRow head = PreferenceRows.lock(connection, accountId);
            List<Preference> preferences =
                    withDefaults(PreferenceRows.of(connection, accountId)).stream()
                            .map(preference ->
                                    kinds.contains(preference.kind())
                                            ? withoutMail(preference)
                                            : preference)
                            .toList();
            PreferenceRows.replace(connection, accountId, preferences, head.summaryHour());
            return preferences.size();
        });
    }

    private static Preference withoutMail(Preference preference) {
        return new Preference(
                preference.kind(), preference.spaceId(), preference.app(), Timing.NEVER);
    }

    private static List<Preference> withDefaults(List<Preference> chosen) {
        Set<NotificationKind> missing = EnumSet.allOf(NotificationKind.class);
        chosen.stream()
                .filter(preference -> preference.spaceId() == null)
                .forEach(preference -> missing.remove(preference.kind()));
        List<Preference> all = new ArrayList<>(chosen);
        for (NotificationKind kind : missing) {
            ChannelTimings timings = kind.byDefault();
            all.add(new Preference(kind, null, timings.app(), timings.mail()));
        }
        return all;
    }
}
