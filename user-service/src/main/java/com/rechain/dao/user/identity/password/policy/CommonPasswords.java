package com.rechain.dao.user.identity.password.policy;

import com.nulabinc.zxcvbn.StandardDictionaries;
import com.rechain.dao.user.shared.text.CaseFolding;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.Set;

/**
 * The 30,000 most frequent leaked passwords (the list of the zxcvbn library). Also detects variants
 * that are padded or repeated.
 */
public final class CommonPasswords {
    // A password is common if less than this remains without its padding and repetition.
    private static final int MIN_CORE_LENGTH = 3;

    private final Set<String> words;

    private CommonPasswords(Set<String> words) {
        this.words = words;
    }

    public static CommonPasswords load() {
        try {
            Set<String> words = new HashSet<>();
            StandardDictionaries.PASSWORDS_LOADER
                    .load()
                    .getFrequencies()
                    .forEach(word -> words.add(CaseFolding.fold(word)));
            return new CommonPasswords(words);
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to read the list of common passwords", e);
        }
    }

    public int size() {
        return words.size();
    }

    /**
     * Whether the case-folded {@code password} is a common one, also if it is repeated or padded
     * with digits and punctuation, or a sequence like {@code 1234567890} or {@code abcdefgh}.
     */
    public boolean contains(String password) {
        String core = PasswordPadding.strip(password);
        return words.contains(password)
                || Repetition.isSequence(password)
                || Repetition.isSequence(core)
                || isCommonCore(Repetition.unit(password))
                || isCommonCore(PasswordPadding.strip(Repetition.unit(password)))
                || isCommonCore(core)
                || isCommonCore(Repetition.unit(core));
    }

    private boolean isCommonCore(String core) {
        return !core.isEmpty() && (core.length() < MIN_CORE_LENGTH || words.contains(core));
    }
}
