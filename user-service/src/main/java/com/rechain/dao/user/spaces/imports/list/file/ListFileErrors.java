package com.rechain.dao.user.spaces.imports.list.file;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;

/** The errors for an unreadable file. The web app translates each by its rule name. */
public final class ListFileErrors {
    private ListFileErrors() {}

    public static ProblemException unreadable(String rule, String detail) {
        return new ProblemException(
                PlatformProblem.MALFORMED_REQUEST.with(detail).because("file", rule, detail));
    }

    public static ProblemException damaged() {
        return unreadable(
                "format",
                "The file is damaged, or is no list that can be read. Save it as Excel Workbook"
                        + " (.xlsx), OpenDocument (.ods) or CSV, without a password, and send that file.");
    }

    /** {@code limit} is a sentence without its full stop. */
    public static ProblemException tooLarge(String limit) {
        String detail = limit + ". Remove what is not needed, or send the list in parts.";
        return new ProblemException(
                PlatformProblem.PAYLOAD_TOO_LARGE.with(detail).because("file", "size", detail));
    }
}
