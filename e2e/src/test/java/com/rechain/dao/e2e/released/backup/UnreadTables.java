package com.rechain.dao.e2e.released.backup;

import java.util.Map;
import java.util.Set;

/** The tables that have rows in a backup and no {@link RowCheck}, each with the reason. */
final class UnreadTables {
    /** Tables that every service has. */
    private static final Map<String, String> IN_EVERY_SCHEMA =
            Map.of(
                    "flyway_schema_history", "A service starts only if it fits the migrations.",
                    "heartbeat", "Measures the lag of the replica; overwritten at the start.",
                    "outbox_lease", "Locks without content.",
                    "inbox", "Ids of events that were applied; no route shows them.",
                    "idempotency_key", "Responses for retries; they expire within days.");

    private static final String IN_ARCHIVES =
            "Part of the archives that LogChecks and SecretVoteChecks verify.";

    private static final Map<String, String> OTHERS =
            Map.ofEntries(
                    Map.entry("users.refresh_token", "Only hashes; the tokens are not known."),
                    Map.entry("users.mail_link", "The tokens need a secret that no backup holds."),
                    Map.entry(
                            "users.token_address",
                            "The addresses that a scan has found; their balances are read."),
                    Map.entry("users.token_reading", "Replaced every day; the balances are read."),
                    Map.entry(
                            "proposals.meeting_person",
                            "An index of the people in meetings, which are read."),
                    Map.entry(
                            "users.used_token",
                            "Prevents a second use of a challenge; it expires after a day."),
                    Map.entry(
                            "voting.ballot_reweighting",
                            "The history of a delegate's weight; the ballot's current weight is read."),
                    Map.entry("users.roster", "A lock for changes of weights."),
                    Map.entry("users.signing_key_rotation", "A lock for the rotation of keys."),
                    Map.entry(
                            "users.space_execution",
                            "Prevents a second execution; the action and the settings that it made are read."),
                    Map.entry("proposals.calendar_address", "Only hashes; the keys are not known."),
                    Map.entry(
                            "proposals.proposal_number",
                            "A new proposal gets the next number; see NewVote."),
                    Map.entry(
                            "proposals.proposal_sort_counter",
                            "Keeps the order of pages for a day."),
                    Map.entry(
                            "proposals.proposal_sort_history",
                            "Keeps the order of pages for a day."),
                    Map.entry(
                            "voting.tally_announcement", "When a tally was last sent as an event."),
                    Map.entry(
                            "voting.voter_space",
                            "An index for pending votes, and those of a backup end."),
                    Map.entry("voting.log_entry", IN_ARCHIVES),
                    Map.entry("voting.log_node", IN_ARCHIVES),
                    Map.entry("voting.secret_ballot", IN_ARCHIVES),
                    Map.entry("voting.secret_credential", IN_ARCHIVES),
                    Map.entry("voting.secret_decryption", IN_ARCHIVES),
                    Map.entry(
                            "notifications.known_space_name",
                            "Names for the notifications of former members, which are read."),
                    Map.entry(
                            "notifications.mail_sending", "The pace of mails; no route shows it."),
                    Map.entry("notifications.installation", "How far the service has caught up."),
                    Map.entry("notifications.member", "A copy, to find recipients; see NewVote."),
                    Map.entry(
                            "notifications.delegation",
                            "A copy, to find recipients; no route shows it."),
                    Map.entry(
                            "notifications.space_clock",
                            "Time zones for mails; no route shows them."),
                    Map.entry("notifications.mail", "The queue of mails; no route shows it."),
                    Map.entry(
                            "notifications.summary",
                            "When daily mails are due; no route shows it."),
                    Map.entry(
                            "media.space",
                            "A copy, to decide who may read files; every file is read."),
                    Map.entry("media.space_usage", "A counter for a quota; no route shows it."),
                    Map.entry("media.daily_usage", "A counter for the quota of a past day."));

    private UnreadTables() {}

    static boolean hasReason(String table) {
        return OTHERS.containsKey(table)
                || IN_EVERY_SCHEMA.containsKey(table.substring(table.indexOf('.') + 1));
    }

    /** The tables that have a reason of their own. */
    static Set<String> named() {
        return OTHERS.keySet();
    }
}
