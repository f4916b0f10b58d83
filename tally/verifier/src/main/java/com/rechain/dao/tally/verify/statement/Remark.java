package com.rechain.dao.tally.verify.statement;

import org.jspecify.annotations.Nullable;

/** A fact about a vote that breaks no rule, but that the verifier points out to the user. */
public enum Remark {
    AMENDMENT("This is the vote on an amendment.", null),
    SECOND_ROUND("This is a second round.", null),
    AMENDED("The text was amended by a vote.", null),
    BY_CHAIR("The chair amended the text without a vote.", null),
    OTHER_OPTIONS(
            "Its options are not those of the notice.",
            "An amendment has changed the options of an item."),
    NO_BALLOTS("No ballot was cast, so it has decided nothing.", null),
    FEW_BALLOTS("Too few encrypted ballots were cast to decrypt them.", null),
    FIXED_AMOUNT(
            "A threshold is a fixed amount, and only the platform states its unit. Compare it with the announcement.",
            "A threshold is a fixed amount: compare it with the announcement."),
    ROUND_DUE(
            "Its result calls for a second round, which this meeting did not hold.",
            "A second round was due, and was not held."),
    UNANNOUNCED("This item was not in the notice.", "An item was not in the notice."),
    REPEATED("This vote repeats an earlier one.", "A vote was repeated."),
    EARLY(
            "It was held before the time in the notice.",
            "A vote was held before the time in the notice."),
    LATE(
            "It was held after the end in the notice.",
            "A vote was held after the end in the notice."),
    AFTERWARDS("It was entered afterwards.", "A vote was entered afterwards."),
    CLOSED_EARLY(
            "The chair closed it before all had voted.",
            "The chair has closed a vote before all present had voted."),
    EXTENDED("The chair moved its end to a later time.", "The chair has extended a vote."),
    WITHDRAWN("A candidate was withdrawn before or during the vote.", "A candidate was withdrawn."),
    READDRESSED(
            "An admin passed an invited person's vote to another address.",
            "An admin has passed an invited person's vote to another address."),
    WAIVED("It was counted without paper ballots.", "A vote was counted without paper."),
    CORRECTED(
            "The attendance list was corrected after the count.",
            "The journal was corrected after a vote."),
    LAPSED("A proxy did not count, because its holder could not vote.", null),
    REGISTER(
            "It has other voters or weights than the votes before it.",
            "The voters or their weights changed during the meeting."),
    UNLOGGED_SHEET(
            "An earlier version logged it. The log cannot prove that no paper ballots were left out.",
            "An earlier version has logged a vote: its log cannot prove that no paper ballots were left out."),
    UNLOGGED_REGISTER(
            "An earlier version logged it. The log cannot prove that all weights are as in the votes before.",
            "An earlier version has logged a vote: its log cannot prove that all weights stayed the same."),
    UNSIGNED_TIME(
            "Some wallets did not sign the time of the balances. Compare it with the announcement.",
            "Some wallets have not signed the time of the balances, so the log cannot prove that it was announced."),
    SIGNED_CODES(
            "The wallets signed only a code. That it stands for the voter's choice rests on the voting page.",
            "The wallets have signed only codes, so the choices rest on the voting page.");

    final String sentence;

    /** The sentence for the last line of the verdict; null if the remark is no warning. */
    final @Nullable String caveat;

    Remark(String sentence, @Nullable String caveat) {
        this.sentence = sentence;
        this.caveat = caveat;
    }
}
