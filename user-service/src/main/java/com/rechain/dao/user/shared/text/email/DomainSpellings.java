package com.rechain.dao.user.shared.text.email;

import com.ibm.icu.text.IDNA;
import com.rechain.dao.user.shared.text.CaseFolding;
import java.text.Normalizer;
import java.text.Normalizer.Form;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the Unicode and Punycode spellings of a domain: {@code müller.example} is {@code
 * xn--mller-kva.example}.
 */
final class DomainSpellings {
    private static final Pattern LABEL = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{M}\\p{N}-]*");
    private static final IDNA UTS46 =
            IDNA.getUTS46Instance(IDNA.NONTRANSITIONAL_TO_ASCII | IDNA.NONTRANSITIONAL_TO_UNICODE);
    // ICU writes this character into a label that it cannot convert.
    private static final String FAILURE_MARKER = "\uFFFD";

    private DomainSpellings() {}

    /** All spellings of {@code domain}, in lower case. */
    static Set<String> of(String domain) {
        // Not case-folded: that would turn ß into ss, which is another domain.
        String lower = Normalizer.normalize(domain, Form.NFKC).toLowerCase(Locale.ROOT);
        String readable = eachLabel(lower, DomainSpellings::readable);
        Set<String> spellings = new LinkedHashSet<>();
        spellings.add(readable);
        spellings.add(eachLabel(readable, DomainSpellings::ascii));
        spellings.add(eachLabel(CaseFolding.fold(readable), DomainSpellings::ascii));
        return spellings;
    }

    /** Decodes a Punycode label. Leaves it unchanged if the result is not a valid label. */
    private static String readable(String label) {
        if (!label.startsWith("xn--")) {
            return label;
        }
        String text = UTS46.labelToUnicode(label, new StringBuilder(), new IDNA.Info()).toString();
        return LABEL.matcher(CaseFolding.fold(text)).matches() ? text : label;
    }

    /** Encodes a label in Punycode. Leaves it unchanged if it is not a valid label. */
    private static String ascii(String label) {
        String text = UTS46.labelToASCII(label, new StringBuilder(), new IDNA.Info()).toString();
        return text.contains(FAILURE_MARKER) ? label : text;
    }

    private static String eachLabel(String domain, UnaryOperator<String> change) {
        return Stream.of(domain.split("\\.", -1)).map(change).collect(Collectors.joining("."));
    }
}
