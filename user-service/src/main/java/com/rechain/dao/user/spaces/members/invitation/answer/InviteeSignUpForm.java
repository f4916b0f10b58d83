package com.rechain.dao.user.spaces.members.invitation.answer;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.text.TextRule;
import com.rechain.dao.platform.text.WrittenText;
import com.rechain.dao.user.identity.account.NewAccount;
import com.rechain.dao.user.identity.link.action.LinkAnswers;
import com.rechain.dao.user.shared.text.Handle;
import com.rechain.dao.user.shared.text.LanguageTag;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The registration form of an invitee who has no account.
 *
 * @param account the values to register the account with
 * @param password not checked yet; null if the person signs in by mail
 */
record InviteeSignUpForm(NewAccount account, @Nullable String password) {
    private static final TextRule NAME = TextRule.line(1, 100);

    sealed interface SignUpValidation {
        record ValidForm(InviteeSignUpForm newcomer) implements SignUpValidation {}

        record InvalidForm(Problem problem) implements SignUpValidation {}
    }

    static SignUpValidation read(LinkAnswers answers, EmailAddress address, boolean needsPassword) {
        Handle handle =
                answers.handle() == null ? null : Handle.parse(answers.handle()).orElse(null);
        if (handle == null) {
            return invalid("handle", "must have 3 to 32 of the characters a-z, 0-9, _ and -");
        }
        String name =
                answers.displayName() == null ? "" : WrittenText.cleanLine(answers.displayName());
        if (NAME.check("displayName", name).isPresent()) {
            return invalid(
                    "displayName", "must have 1 to 100 characters and no control characters");
        }
        if (needsPassword && answers.password() == null) {
            return invalid("password", "must not be null");
        }
        String locale = answers.locale();
        if (locale != null && !LanguageTag.Check.isTag(locale)) {
            return invalid("locale", "must be a language tag such as de-CH");
        }
        NewAccount account = new NewAccount(handle, address, name, locale);
        return new SignUpValidation.ValidForm(new InviteeSignUpForm(account, answers.password()));
    }

    private static SignUpValidation invalid(String field, String message) {
        return new SignUpValidation.InvalidForm(
                PlatformProblem.MALFORMED_REQUEST
                        .with(field + " " + message + ".")
                        .because(field, "form", message));
    }

    /** The personal names that the password policy checks the password against. */
    List<String> names() {
        return List.of(account.email().text(), account.handle().text(), account.displayName());
    }

    /** Omits the password to keep it out of logs. */
    @Override
    public String toString() {
        return "InviteeSignUpForm[" + account.handle().text() + "]";
    }
}
