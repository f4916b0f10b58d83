package com.rechain.dao.user.identity.password.policy;

import com.rechain.dao.user.shared.text.CaseFolding;
import com.rechain.dao.user.shared.text.WellFormed;
import jakarta.inject.Singleton;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether a password may be used, by the rules of NIST SP 800-63B-4: it must be long and
 * not one of the well-known ones. Any characters are allowed, and none are required.
 */
@Singleton
public class PasswordPolicy {
    public static final int MIN_LENGTH = 15;
    public static final int MAX_LENGTH = 128;

    private static final List<String> PRODUCT_WORDS =
            List.of("rechain dao", "rechain-dao", "rechaindao", "rechain");
    private static final int MIN_CONTEXT_WORD_LENGTH = 3;
    // The minimum number of characters that must remain once names are removed.
    private static final int MIN_REMAINING_LENGTH = 8;

    private final CommonPasswords common = CommonPasswords.load();

    /**
     * The first flaw of {@code password}; empty if it can be used.
     *
     * @param names the names of its owner, which make a password easy to guess
     */
    public Optional<PasswordFlaw> flawOf(String password, Collection<String> names) {
        int characters = password.codePointCount(0, password.length());
        if (characters < MIN_LENGTH) {
            return Optional.of(PasswordFlaw.TOO_SHORT);
        }
        if (characters > MAX_LENGTH) {
            return Optional.of(PasswordFlaw.TOO_LONG);
        }
        if (!WellFormed.isUnicode(password)) {
            return Optional.of(PasswordFlaw.ILL_FORMED);
        }
        String folded = CaseFolding.fold(password);
        if (common.contains(folded)) {
            return Optional.of(PasswordFlaw.COMMON);
        }
        return isMostlyContextWords(folded, names)
                ? Optional.of(PasswordFlaw.ABOUT_YOU)
                : Optional.empty();
    }

    private boolean isMostlyContextWords(String folded, Collection<String> names) {
        String rest = folded;
        for (String word : contextWords(names)) {
            rest = rest.replace(word, "");
        }
        return rest.length() < folded.length()
                && Repetition.unit(PasswordPadding.strip(rest)).length() < MIN_REMAINING_LENGTH;
    }

    /**
     * All names and their parts, longest first, so that whole names are removed before their parts.
     */
    private static List<String> contextWords(Collection<String> names) {
        return Stream.concat(names.stream().map(CaseFolding::fold), PRODUCT_WORDS.stream())
                .flatMap(name ->
                        Stream.concat(Stream.of(name), Stream.of(name.split("[^\\p{L}\\p{N}]+"))))
                .filter(word -> word.length() >= MIN_CONTEXT_WORD_LENGTH)
                .distinct()
                .sorted((a, b) -> Integer.compare(b.length(), a.length()))
                .toList();
    }
}
