package com.rechain.dao.user.shared.text.email;

import com.rechain.dao.platform.text.WrittenText;
import com.rechain.dao.user.shared.text.CaseFolding;
import com.rechain.dao.user.shared.text.WellFormed;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A well-formed e-mail address.
 *
 * @param text as its owner wrote it, without invisible characters
 * @param key the form that is compared. Two accounts never have the same key
 * @param typed exactly as it was typed or pasted
 */
public record EmailAddress(String text, String key, String typed) {
    /** The longest address a mail path can carry (RFC 5321, erratum 1690). */
    public static final int MAX_LENGTH = 254;

    // An address that is copied from a page may have blanks and invisible characters around it.
    private static final int MAX_TYPED_LENGTH = 2 * MAX_LENGTH;

    // Simpler than the official grammar, which allows addresses that no mail system accepts. All
    // parts are bounded, so that matching cannot take long.
    private static final Pattern FORM =
            Pattern.compile(
                    "[^\\s@\\p{Cntrl}\"(),:;<>\\[\\\\\\]]{1,64}"
                            + "@[\\p{L}\\p{N}][\\p{L}\\p{M}\\p{N}-]{0,62}(\\.[\\p{L}\\p{N}][\\p{L}\\p{M}\\p{N}-]{0,62}){1,8}");

    /** The address in {@code typed}; empty if the text is not an address. */
    public static Optional<EmailAddress> parse(String typed) {
        if (typed.length() > MAX_TYPED_LENGTH) {
            return Optional.empty();
        }
        String text = WrittenText.cleanLine(typed);
        String key = CaseFolding.fold(text);
        boolean fits = text.length() <= MAX_LENGTH && key.length() <= MAX_LENGTH;
        return fits && WellFormed.isPlain(text) && FORM.matcher(key).matches()
                ? Optional.of(new EmailAddress(text, key, typed))
                : Optional.empty();
    }

    /**
     * The other keys of the same mailbox. Its domain can be written in Unicode or Punycode, and
     * older accounts may have invisible characters in their address. Most addresses have no other
     * keys.
     */
    public Set<String> otherKeys() {
        int at = text.lastIndexOf('@');
        Stream<String> domains =
                DomainSpellings.of(text.substring(at + 1)).stream()
                        .flatMap(domain -> parse(text.substring(0, at + 1) + domain).stream())
                        .map(EmailAddress::key);
        return Stream.concat(domains, Stream.of(CaseFolding.fold(typed)))
                .filter(other -> !other.equals(key))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** The {@link #key}, followed by the {@link #otherKeys}. */
    public List<String> allKeys() {
        return Stream.concat(Stream.of(key), otherKeys().stream()).toList();
    }

    /** The canonical key, which is the same for all spellings of this address. */
    public String mailbox() {
        return otherKeys().stream().reduce(key, BinaryOperator.minBy(Comparator.naturalOrder()));
    }
}
