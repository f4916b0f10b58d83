package com.rechain.dao.user.identity.wallet;

import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.user.identity.secondfactor.proof.OneTimeTokens;
import com.rechain.dao.user.shared.web.PlatformUrl;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Builds Sign-In with Ethereum (EIP-4361) messages, and validates them when they come back signed.
 * The nonce is a one-time token that is bound to the rest of the text and to one browser, so
 * nothing is stored before a sign-in, and any change to the text is detected.
 */
@ApplicationScoped
class WalletSignInMessages {
    /** The owners of a multisig wallet may need hours to sign. */
    static final Duration VALID_FOR = Duration.ofDays(1);

    private static final String TEXT =
            """
            %s wants you to sign in with your Ethereum account:
            %s

            Signing in is free and sends no transaction.

            URI: %s
            Version: 1
            Chain ID: %s
            Nonce: %s
            Issued At: %s
            Expiration Time: %s\
            """;
    private static final Pattern FIELDS =
            Pattern.compile(
                    "(?s)[^\n]*\n(?<address>\\w+)\n.*\nChain ID: (?<chain>\\d+)\nNonce: (?<nonce>[0-9a-f]{"
                            + 2 * OneTimeTokens.LENGTH
                            + "})\n.*");

    private final OneTimeTokens tokens;
    private final String origin;
    private final Clock clock;

    WalletSignInMessages(OneTimeTokens tokens, PlatformUrl address, Clock clock) {
        this.tokens = tokens;
        // Wallets compare it with the origin of the page, which has no default port.
        origin =
                address.origin()
                        .replaceFirst(address.scheme().equals("https") ? ":443$" : ":80$", "");
        this.clock = clock;
    }

    /** The fields of a message that we have written. */
    record Challenge(long chainId, Address address, String nonce) {}

    String write(long chainId, Address address, String browserId) {
        Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        Instant end = now.plus(VALID_FOR);
        // Omit https: it is the default, and parsers from before 2024 accept no scheme.
        String domain = origin.replaceFirst("^https://", "");
        UnaryOperator<String> text =
                nonce ->
                        TEXT.formatted(
                                domain, address.checksummed(), origin, chainId, nonce, now, end);
        return text.apply(
                HexFormat.of().formatHex(tokens.make(purpose(browserId, text.apply("")), end)));
    }

    /**
     * Empty unless we wrote exactly this text for this browser, and it is neither used nor expired.
     */
    Optional<Challenge> read(String message, String browserId) {
        Matcher fields = FIELDS.matcher(message);
        if (!fields.matches()) {
            return Optional.empty();
        }
        String nonce = fields.group("nonce");
        String rest =
                message.substring(0, fields.start("nonce"))
                        + message.substring(fields.end("nonce"));
        return tokens.isValid(purpose(browserId, rest), HexFormat.of().parseHex(nonce))
                ? Optional.of(
                        new Challenge(
                                Long.parseLong(fields.group("chain")),
                                Address.of(fields.group("address")),
                                nonce))
                : Optional.empty();
    }

    /** Marks the message as used, in the current transaction; false if it already was. */
    boolean use(Challenge challenge) {
        return tokens.use(HexFormat.of().parseHex(challenge.nonce()));
    }

    private static String purpose(String browserId, String textWithoutNonce) {
        return "sign-in with a wallet\n" + browserId + "\n" + textWithoutNonce;
    }
}
