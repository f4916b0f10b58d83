package com.rechain.dao.notification.mail.smtp;

import com.ibm.icu.text.IDNA;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A mail address in its SMTP form, with the domain in Punycode. */
record MailAddress(String localPart, String domain) {
    private static final Pattern FORM =
            Pattern.compile("([^\\s\\p{Cntrl}<>@]+)@([^\\s\\p{Cntrl}<>@]+)");

    // ICU is used because java.net.IDN turns ß into ss, which is a different domain.
    private static final IDNA PUNYCODE = IDNA.getUTS46Instance(IDNA.NONTRANSITIONAL_TO_ASCII);

    /** Empty if the text is not an address. */
    static Optional<MailAddress> parse(String text) {
        Matcher parts = FORM.matcher(text);
        return parts.matches()
                ? asciiDomain(parts.group(2)).map(name -> new MailAddress(parts.group(1), name))
                : Optional.empty();
    }

    /** Converts a domain to Punycode; empty if it is not a valid domain name. */
    static Optional<String> asciiDomain(String domain) {
        if (isAscii(domain)) {
            return Optional.of(domain);
        }
        IDNA.Info info = new IDNA.Info();
        String ascii = PUNYCODE.nameToASCII(domain, new StringBuilder(), info).toString();
        return info.hasErrors() ? Optional.empty() : Optional.of(ascii);
    }

    static boolean isAscii(String text) {
        return text.chars().allMatch(c -> c < 0x7F);
    }

    /** Whether the local part is not ASCII, so that the server must offer SMTPUTF8 (RFC 6531). */
    boolean needsUtf8() {
        return !isAscii(localPart);
    }

    String text() {
        return localPart + "@" + domain;
    }
}
